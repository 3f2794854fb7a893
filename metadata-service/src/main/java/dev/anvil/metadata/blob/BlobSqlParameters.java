package dev.anvil.metadata.blob;

import static dev.anvil.metadata.database.SqlValues.interval;

import dev.anvil.metadata.database.SqlRecord;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.ShardPlacement;
import dev.anvil.runtime.failure.ServiceFailure;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The parameters of the SQL functions that add and release blobs. */
public final class BlobSqlParameters {
    private final ShardAgeSettings settings;

    public BlobSqlParameters(ShardAgeSettings settings) {
        this.settings = settings;
    }

    /** Refuses a blob of which too few shards are durable. Called before a commit joins a batch. */
    public static void requireDurable(@Nullable BlobLayout blob) {
        if (blob == null) {
            return;
        }
        int quorum = blob.scheme().writeQuorum();
        long written = blob.shards().values().stream()
                .map(ShardPlacement::shard)
                .distinct()
                .count();
        if (written < quorum) {
            throw ServiceFailure.invalid("blob " + blob.blob() + " has " + written + " of at least " + quorum
                    + " shards that make a write of " + blob.scheme() + " durable");
        }
        if (written < blob.shards().size()) {
            throw ServiceFailure.invalid("a shard of blob " + blob.blob() + " occurs twice in its placement");
        }
    }

    /** Returns a value of the SQL type {@code new_blob}. */
    public static SqlRecord newBlob(BlobLayout blob) {
        Instant oldest = Instant.MAX;
        Instant newest = Instant.MIN;
        for (ShardPlacement placement : blob.shards().values()) {
            Instant created = placement.shard().createdAt();
            oldest = created.isBefore(oldest) ? created : oldest;
            newest = created.isAfter(newest) ? created : newest;
        }
        int slots = blob.scheme().shards();
        return new SqlRecord(SqlRecord.Type.NEW_BLOB)
                .with("blob_id", blob.blob().value())
                .with("length", blob.length())
                .with("data", blob.scheme().data())
                .with("parity", blob.scheme().parity())
                .with("unit_bytes", blob.unitBytes())
                .with("placement", ShardPlacementCodec.encode(blob))
                .with("strays", strays(blob))
                .with("needs_repair", blob.shards().size() < slots)
                .with("oldest", oldest)
                .with("newest", newest);
    }

    /** Returns the shards whose ids are not derived from the blob's id; null if there are none. */
    private static byte @Nullable [] strays(BlobLayout blob) {
        Map<Integer, ShardPlacement> strays = new HashMap<>();
        for (ShardPlacement placement : blob.shards().values()) {
            if (!placement.shard().isOf(blob.blob())) {
                strays.put(strays.size(), placement);
            }
        }
        return strays.isEmpty() ? null : ShardPlacementCodec.encodeFully(strays, strays.size());
    }

    public Map<String, String> ageLimits() {
        return Map.of("commitAge", interval(settings.commitAge()), "reclaimDelay", interval(settings.reclaimDelay()));
    }

    public static @Nullable OffsetDateTime timestampOrNull(@Nullable Instant instant) {
        return instant == null ? null : timestamp(instant);
    }

    public static OffsetDateTime timestamp(Instant instant) {
        return instant.atOffset(ZoneOffset.UTC);
    }
}
