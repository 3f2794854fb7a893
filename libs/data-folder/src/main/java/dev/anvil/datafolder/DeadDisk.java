package dev.anvil.datafolder;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;

/** Finds the processes that use a data folder on a failed disk. Linux lists their open files. */
public final class DeadDisk {
    private DeadDisk() {}

    public static boolean holds(DataFolder folder) {
        return !Files.isRegularFile(folder.root()) && !Files.isSymbolicLink(folder.lock()) && fails(folder.lock());
    }

    /** Returns the instance, or the PostgreSQL servers that have outlived it. Returns nothing if the disk works. */
    public static List<ProcessHandle> processesOf(DataFolder folder) {
        if (!holds(folder)) {
            return List.of();
        }
        DataFolder real = withoutLinks(folder);
        List<ProcessHandle> instance = ProcessHandle.allProcesses()
                .filter(process -> hasOpen(process, real.lock()))
                .limit(1)
                .toList();
        if (!instance.isEmpty()) {
            return instance;
        }
        // The servers on the drives also write their log into the data folder.
        return ProcessHandle.allProcesses()
                .filter(process -> isPostgres(process)
                        && process.parent().filter(DeadDisk::isPostgres).isEmpty())
                .filter(process -> hasOpen(process, real.root()))
                .toList();
    }

    private static DataFolder withoutLinks(DataFolder folder) {
        try {
            return new DataFolder(folder.root().toRealPath());
        } catch (IOException _) {
            // The disk may not even be able to look up the folder.
            return folder;
        }
    }

    private static boolean isPostgres(ProcessHandle process) {
        return process.info().command().orElse("").endsWith("/postgres");
    }

    /** After an error, a file system may become read-only and still serve reads from the cache. */
    private static boolean fails(Path file) {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            int _ = channel.read(ByteBuffer.allocate(1));
            return false;
        } catch (NoSuchFileException | AccessDeniedException _) {
            return false;
        } catch (IOException _) {
            return true;
        }
    }

    /** The path alone is not enough, because a healthy instance in a container can have the same one. */
    private static boolean hasOpen(ProcessHandle process, Path fileOrFolder) {
        return Stream.ofNullable(new File("/proc/" + process.pid() + "/fd").listFiles())
                .flatMap(Stream::of)
                .map(File::toPath)
                .anyMatch(descriptor -> {
                    try {
                        return Files.readSymbolicLink(descriptor).startsWith(fileOrFolder)
                                && !Files.isDirectory(descriptor)
                                && fails(descriptor);
                    } catch (IOException _) {
                        // The file was closed meanwhile.
                        return false;
                    }
                });
    }
}
