package dev.anvil.gateway.protocol.s3.archive;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.Optional;

/** Reads tar archives, which may be compressed with gzip or S2. */
public final class FuzzedArchives {
    private FuzzedArchives() {}

    public static void archive(byte[] input) throws IOException {
        try (ArchiveReader archive = new ArchiveReader(new ByteArrayInputStream(input))) {
            for (Optional<ArchiveReader.File> next = archive.next(); next.isPresent(); next = archive.next()) {
                ArchiveReader.File file = next.get();
                if (Arrays.asList(file.name().split("/", -1)).contains("..")) {
                    throw new AssertionError("'" + file.name() + "' is outside of the archive");
                }
                long read = file.content().transferTo(OutputStream.nullOutputStream());
                if (read != file.size()) {
                    throw new AssertionError("a file of " + file.size() + " bytes ends after " + read);
                }
            }
        }
    }
}
