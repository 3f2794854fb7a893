package dev.anvil.storage.engine;

import dev.anvil.storage.engine.disk.ReadableFile;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * A file that may have unreadable blocks. They are read as zeros, which are no valid record, so the records around them
 * are found.
 */
final class BadBlockTolerantFile implements ReadableFile {
    private static final int BLOCK = 4096;

    private final ReadableFile bytes;
    private final String file;
    private final ReadErrorClassifier readErrors;
    private boolean fullyReadable = true;

    BadBlockTolerantFile(ReadableFile bytes, String file, ReadErrorClassifier readErrors) {
        this.bytes = bytes;
        this.file = file;
        this.readErrors = readErrors;
    }

    /** Returns whether everything was readable so far. */
    boolean isFullyReadable() {
        return fullyReadable;
    }

    @Override
    public void read(long position, ByteBuffer buffer) throws IOException {
        int start = buffer.position();
        try {
            bytes.read(position, buffer);
        } catch (IOException _) {
            buffer.position(start);
            readBlocks(position, buffer);
        }
    }

    private void readBlocks(long position, ByteBuffer buffer) {
        long at = position;
        boolean more = true;
        while (more && buffer.hasRemaining()) {
            int wanted = (int) Math.min(BLOCK - at % BLOCK, buffer.remaining());
            ByteBuffer block = buffer.slice(buffer.position(), wanted);
            try {
                bytes.read(at, block);
                more = !block.hasRemaining();
            } catch (IOException e) {
                readErrors.add(file, at - at % BLOCK, e);
                fullyReadable = false;
                block.clear().put(new byte[wanted]);
            }
            buffer.position(buffer.position() + block.position());
            at += block.position();
        }
    }

    @Override
    public void close() throws IOException {
        bytes.close();
    }
}
