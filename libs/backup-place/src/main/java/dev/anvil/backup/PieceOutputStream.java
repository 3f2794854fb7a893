package dev.anvil.backup;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;

/** Cuts its bytes into pieces of one size. Only {@link #finish} passes a shorter one on, and none is empty. */
public final class PieceOutputStream extends OutputStream {
    @FunctionalInterface
    public interface Receiver {
        /** The array is used again for the next piece. */
        void accept(byte[] bytes, int length) throws IOException;
    }

    private final ByteBuffer piece;
    private final byte[] array;
    private final Receiver receiver;

    public PieceOutputStream(int pieceBytes, Receiver receiver) {
        this.array = new byte[pieceBytes];
        this.piece = ByteBuffer.wrap(array);
        this.receiver = receiver;
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        int written = 0;
        while (written < length) {
            int count = Math.min(length - written, piece.remaining());
            piece.put(bytes, offset + written, count);
            written += count;
            if (!piece.hasRemaining()) {
                finish();
            }
        }
    }

    public void finish() throws IOException {
        int length = piece.position();
        piece.clear();
        if (length > 0) {
            receiver.accept(array, length);
        }
    }
}
