package dev.anvil.storage.engine;

import dev.anvil.model.ShardId;
import java.nio.ByteBuffer;
import java.util.UUID;

/**
 * The kinds of rows in the index, by the first byte of their keys. Ids grow with time, and all other rows sort behind
 * them, so a checkpoint with new shards overlaps only the last files of the store.
 */
enum IndexKey {
    /** By id and page: see {@link IndexedShard}. */
    SHARD(1),
    /** By id: a shard that lacks its seal or a unit. */
    INCOMPLETE(2),
    /** By segment and offset: a {@link DeadRange}. */
    DEAD_RANGE(3),
    /** By number: the state of a segment. */
    SEGMENT(4),
    /** The only row of its kind: the {@link IndexTotals}. */
    TOTALS(5);

    private static final int WITH_ID = 17;

    private final byte code;

    IndexKey(int code) {
        this.code = (byte) code;
    }

    /** Without numbers, returns the lowest key of this kind. */
    byte[] of(int... numbers) {
        ByteBuffer key = ByteBuffer.allocate(1 + Integer.BYTES * numbers.length).put(code);
        for (int number : numbers) {
            key.putInt(number);
        }
        return key.array();
    }

    byte[] of(ShardId shard, int page) {
        ByteBuffer key = ByteBuffer.allocate(page == 0 ? WITH_ID : WITH_ID + Integer.BYTES)
                .put(code)
                .putLong(shard.value().getMostSignificantBits())
                .putLong(shard.value().getLeastSignificantBits());
        return (page == 0 ? key : key.putInt(page)).array();
    }

    /** Returns a key behind all of this kind. */
    byte[] end() {
        return new byte[] {(byte) (code + 1)};
    }

    static int numberIn(byte[] key, int position) {
        return ByteBuffer.wrap(key).getInt(1 + Integer.BYTES * position);
    }

    static ShardId shardIn(byte[] key) {
        ByteBuffer bytes = ByteBuffer.wrap(key);
        return new ShardId(new UUID(bytes.getLong(1), bytes.getLong(1 + Long.BYTES)));
    }

    static boolean isFirstPage(byte[] key) {
        return key.length == WITH_ID;
    }
}
