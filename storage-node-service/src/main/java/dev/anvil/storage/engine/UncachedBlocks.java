package dev.anvil.storage.engine;

import dev.anvil.storage.engine.disk.DriveDirectory;
import dev.anvil.storage.engine.disk.ReadableFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import org.jspecify.annotations.Nullable;

/** Reads a file in large aligned blocks without the page cache, so that neighbouring records cost one access. */
final class UncachedBlocks implements AutoCloseable {
    private final DriveDirectory directory;
    private final String name;
    private final ByteBuffer block;
    private @Nullable ReadableFile file;
    private long blockStart = -1;
    private long readBytes;
    private boolean fileMissing;

    /** @param block may be empty, if only one record is read */
    UncachedBlocks(DriveDirectory directory, String name, ByteBuffer block) {
        this.directory = directory;
        this.name = name;
        this.block = block;
    }

    /** Returns false if the file cannot be opened. The records of a block that fails are read one by one. */
    boolean tryRead(long position, ByteBuffer target) throws IOException {
        for (long at = position; target.hasRemaining(); ) {
            int offset = (int) (at % Math.max(1, block.capacity()));
            if (at - offset != blockStart) {
                load(at - offset);
            }
            int count = Math.min(block.position() - offset, target.remaining());
            if (file == null) {
                return false;
            }
            if (count <= 0) {
                file.read(at, target);
                return true;
            }
            target.put(block.slice(offset, count));
            at += count;
        }
        return true;
    }

    private void load(long start) {
        blockStart = start;
        try {
            if (file == null) {
                file = directory.openUncached(name);
            }
            if (block.clear().hasRemaining()) {
                file.read(start, block);
            }
            readBytes += block.position();
        } catch (IOException e) {
            fileMissing = e instanceof NoSuchFileException;
            block.clear();
        }
    }

    boolean isFileMissing() {
        return fileMissing;
    }

    long readBytes() {
        return readBytes;
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }
}
