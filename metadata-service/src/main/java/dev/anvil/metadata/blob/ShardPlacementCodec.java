package dev.anvil.metadata.blob;

import dev.anvil.model.BlobId;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.DriveId;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardPlacement;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The format in which the catalogue stores the locations of a blob's shards. The full form has 32 bytes per position in
 * the stripe, with the ids of the drive and the shard. They are zero for a missing shard.
 *
 * <p>If all shards exist and have {@linkplain ShardId#of derived ids}, the short form keeps only the two bytes of each
 * shard id that differ from the blob's id. It ends with a zero byte, and is recognized by its odd length.
 */
public final class ShardPlacementCodec {
    private static final int SLOT_BYTES = 32;
    private static final int SHORT_SLOT_BYTES = 18;

    private ShardPlacementCodec() {}

    static byte[] encode(BlobLayout blob) {
        int slots = blob.scheme().shards();
        ByteBuffer buffer = ByteBuffer.allocate(slots * SHORT_SLOT_BYTES + 1);
        for (int slot = 0; slot < slots; slot++) {
            ShardPlacement shard = blob.shards().get(slot);
            if (shard == null || !shard.shard().isOf(blob.blob())) {
                return encodeFully(blob.shards(), slots);
            }
            put(buffer, shard.drive().value());
            buffer.putShort((short) shard.shard().value().getMostSignificantBits());
        }
        return buffer.array();
    }

    static byte[] encodeFully(Map<Integer, ShardPlacement> shards, int slots) {
        ByteBuffer buffer = ByteBuffer.allocate(slots * SLOT_BYTES);
        for (int slot = 0; slot < slots; slot++) {
            ShardPlacement shard = shards.get(slot);
            put(buffer, shard == null ? null : shard.drive().value());
            put(buffer, shard == null ? null : shard.shard().value());
        }
        return buffer.array();
    }

    private static void put(ByteBuffer buffer, @Nullable UUID id) {
        buffer.putLong(id == null ? 0 : id.getMostSignificantBits())
                .putLong(id == null ? 0 : id.getLeastSignificantBits());
    }

    private static boolean isShort(byte[] packed) {
        return packed.length % SHORT_SLOT_BYTES == 1;
    }

    public static int slots(byte[] packed) {
        if (isShort(packed)) {
            return packed.length / SHORT_SLOT_BYTES;
        }
        if (packed.length % SLOT_BYTES != 0) {
            throw new IllegalArgumentException("a placement of " + packed.length + " bytes is corrupt");
        }
        return packed.length / SLOT_BYTES;
    }

    public static Map<Integer, ShardPlacement> decode(BlobId blob, byte[] packed) {
        int slots = slots(packed);
        ByteBuffer buffer = ByteBuffer.wrap(packed);
        Map<Integer, ShardPlacement> shards = new HashMap<>();
        for (int slot = 0; slot < slots; slot++) {
            UUID drive = new UUID(buffer.getLong(), buffer.getLong());
            UUID shard = isShort(packed)
                    ? ShardId.of(blob, buffer.getShort() % ShardId.MAX_DERIVED_IDS)
                            .value()
                    : new UUID(buffer.getLong(), buffer.getLong());
            if (shard.getMostSignificantBits() != 0 || shard.getLeastSignificantBits() != 0) {
                shards.put(slot, new ShardPlacement(new DriveId(drive), new ShardId(shard)));
            }
        }
        return shards;
    }
}
