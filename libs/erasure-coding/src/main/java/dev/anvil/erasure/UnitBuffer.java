package dev.anvil.erasure;

import java.nio.ByteBuffer;

/**
 * One unit of a stripe: the bytes of a direct buffer or of an array, from the position of the buffer on. Units may
 * share their memory, so that a stripe that was read in one piece is encoded in place. The length is a property of the
 * stripe and is passed with the call.
 */
public record UnitBuffer(ByteBuffer bytes) {
    public UnitBuffer {
        if (!bytes.isDirect() && !bytes.hasArray()) {
            throw new IllegalArgumentException("a unit in the heap must not be read-only");
        }
        bytes = bytes.slice();
    }

    public UnitBuffer(byte[] array, int offset) {
        this(ByteBuffer.wrap(array).position(offset));
    }

    public static UnitBuffer of(byte[] array) {
        return new UnitBuffer(array, 0);
    }

    /** Fails for a direct buffer. */
    public byte[] array() {
        return bytes.array();
    }

    public int offset() {
        return bytes.arrayOffset();
    }
}
