package dev.anvil.storage.engine.disk;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Checks a drive by writing a small file and reading it back from the device. Fails if the drive is broken or its file
 * system is read-only.
 */
public final class DriveProbe {
    private static final String NAME = "probe";
    private static final int BYTES = 4096;

    private DriveProbe() {}

    /** @throws IOException if the drive does not work */
    public static void run(DriveDirectory directory) throws IOException {
        // The file exists if a process was killed during an earlier probe.
        directory.delete(NAME);
        try {
            write(directory);
            read(directory);
        } catch (DiskFullException _) {
            // A full drive works.
            return;
        } finally {
            directory.delete(NAME);
        }
    }

    private static void write(DriveDirectory directory) throws IOException {
        try (DriveFile file = directory.create(NAME)) {
            file.write(0, ByteBuffer.allocate(BYTES));
            file.sync();
        }
    }

    private static void read(DriveDirectory directory) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(BYTES);
        try (ReadableFile stored = directory.openUncached(NAME)) {
            stored.read(0, buffer);
        }
        if (buffer.hasRemaining()) {
            throw new IOException("the drive returns different data from what was written");
        }
    }
}
