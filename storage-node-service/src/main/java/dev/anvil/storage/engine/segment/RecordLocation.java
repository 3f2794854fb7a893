package dev.anvil.storage.engine.segment;

/**
 * The location of a record, packed into one long because the index stores one per shard and per unit: the
 * {@linkplain Segment#key() key} of its segment (24 bits), offset and size in units of 64 bytes (24 and 15 bits).
 */
public record RecordLocation(int segment, long offset, int size) {
    static final int ALIGNMENT = 64;
    public static final int MAX_SEGMENT = (1 << 24) - 1;
    public static final long MAX_OFFSET = ((1L << 24) - 1) * ALIGNMENT;
    public static final int MAX_SIZE = ((1 << 15) - 1) * ALIGNMENT;

    public RecordLocation {
        if (segment < 1 || segment > MAX_SEGMENT) {
            throw new IllegalArgumentException("segment " + segment);
        }
        if (offset < 0 || offset > MAX_OFFSET || offset % ALIGNMENT != 0) {
            throw new IllegalArgumentException("offset " + offset);
        }
        if (size <= 0 || size > MAX_SIZE || size % ALIGNMENT != 0) {
            throw new IllegalArgumentException("size " + size);
        }
    }

    public static RecordLocation unpack(long packed) {
        return new RecordLocation(segmentOf(packed), ((packed >>> 15) & 0xff_ffff) * ALIGNMENT, sizeOf(packed));
    }

    public static int segmentOf(long packed) {
        return (int) (packed >>> 39);
    }

    public static int sizeOf(long packed) {
        return (int) (packed & 0x7fff) * ALIGNMENT;
    }

    /** Returns the location of a record of the same size directly behind this one, and 0 for 0. */
    public static long following(long packed) {
        return packed + ((packed & 0x7fff) << 15);
    }

    /** Returns a positive number. */
    public long pack() {
        return (long) segment << 39 | offset / ALIGNMENT << 15 | size / ALIGNMENT;
    }
}
