package dev.anvil.storage.engine.segment;

import org.jspecify.annotations.Nullable;

/** The type of a record. The codes are stored on the drives, so their meaning must never change. */
public enum RecordType {
    /** The first record of a segment, with its number and salt. */
    SEGMENT(1),
    /** A unit of a shard that is not complete yet. */
    UNIT(2),
    /** The last unit of a shard together with its seal. */
    LAST_UNIT(3),
    /** The seal of a shard whose units were written before. */
    SEAL(4),
    /** The deletion of a shard, wherever its records are. */
    DELETE(5),
    /** The last record of a full segment: the list of its other records. */
    FOOTER(6);

    private final byte code;

    RecordType(int code) {
        this.code = (byte) code;
    }

    byte code() {
        return code;
    }

    public static @Nullable RecordType of(byte code) {
        return switch (code) {
            case 1 -> SEGMENT;
            case 2 -> UNIT;
            case 3 -> LAST_UNIT;
            case 4 -> SEAL;
            case 5 -> DELETE;
            case 6 -> FOOTER;
            default -> null;
        };
    }
}
