package dev.anvil.benchmarks.s3;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Makes a disk cold. The content of other disks stays in the cache, and so do the programs. */
final class PageCache {
    private static final int POSIX_FADV_DONTNEED = 4;

    /** Folders and inodes have caches of their own, and their blocks belong to the device. */
    private static final String EVICT_METADATA = """
            echo 2 > /proc/sys/vm/drop_caches
            for folder; do
                device=$(findmnt --noheadings --nofsroot --output SOURCE --target "$folder")
                [ ! -b "$device" ] || blockdev --flushbufs "$device"
            done
            """;

    private PageCache() {}

    static void evict(List<Path> folders) throws IOException, InterruptedException {
        // The exit code of find is ignored, because files vanish meanwhile.
        String files = Shell.run("sync --file-system \"$@\"; find \"$@\" -type f || true", folders.toArray());
        for (String file : files.lines().toList()) {
            try {
                long descriptor = SystemCall.open.call(file, SystemCall.READ_ONLY);
                SystemCall.posix_fadvise.call(descriptor, 0, 0, POSIX_FADV_DONTNEED);
                SystemCall.close.call(descriptor);
            } catch (IOException e) {
                if (Files.exists(Path.of(file))) {
                    throw e;
                }
            }
        }
        Shell.run(EVICT_METADATA, folders.toArray());
    }
}
