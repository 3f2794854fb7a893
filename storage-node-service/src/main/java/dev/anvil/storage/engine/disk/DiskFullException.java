package dev.anvil.storage.engine.disk;

import java.io.IOException;

/** Thrown if the file system has no space left. Unlike after other I/O errors, the drive still works. */
public final class DiskFullException extends IOException {
    public DiskFullException(String message) {
        super(message);
    }
}
