package dev.anvil.backup;

import dev.anvil.model.io.BulkInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;

/** Joins numbered pieces, up to the first empty one. */
public final class PieceInputStream extends BulkInputStream {
    @FunctionalInterface
    public interface Pieces {
        byte[] get(long index) throws IOException;
    }

    private final Pieces pieces;
    private ByteArrayInputStream piece = new ByteArrayInputStream(new byte[0]);
    private long next;
    private boolean ended;

    public PieceInputStream(Pieces pieces) {
        this.pieces = pieces;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        if (piece.available() == 0 && !ended) {
            piece = new ByteArrayInputStream(pieces.get(next++));
            ended = piece.available() == 0;
        }
        return piece.read(bytes, offset, length);
    }
}
