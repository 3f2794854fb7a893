package dev.anvil.metadata.blob;

import static dev.anvil.metadata.database.SqlValues.interval;

import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.model.AppId;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.ShardPlacement;
import dev.anvil.runtime.failure.ServiceFailure;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The parameters for a new blob that the SQL functions commit_objects and commit_part share. */
public final class BlobSqlParameters {
    /** The parameters in the order of the functions' declarations. */
    public static final String SQL = """
            :blob, :length, :data::smallint, :parity::smallint, :unitBytes, :placement, :strays, :repair,
            :oldest, :newest""";

    private final ShardDeletionSafetySettings settings;

    public BlobSqlParameters(ShardDeletionSafetySettings settings) {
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

    /**
     * Adds the parameters of a blob. {@code oldest} and {@code newest} cover the creation times of its shards and of
     * the commit.
     */
    public void put(Map<String, @Nullable Object> parameters, @Nullable BlobLayout blob, @Nullable Instant created) {
        Collection<ShardPlacement> shards =
                blob == null ? List.of() : blob.shards().values();
        int slots = blob == null ? 0 : blob.scheme().shards();
        parameters.put("blob", blob == null ? null : blob.blob().value());
        parameters.put("length", blob == null ? null : blob.length());
        parameters.put("data", blob == null ? null : blob.scheme().data());
        parameters.put("parity", blob == null ? null : blob.scheme().parity());
        parameters.put("unitBytes", blob == null ? null : blob.unitBytes());
        parameters.put("placement", blob == null ? null : ShardPlacementCodec.encode(blob.shards(), slots));
        parameters.put("strays", blob == null ? null : strays(blob));
        parameters.put("repair", shards.size() < slots);
        Instant oldest = created;
        Instant newest = created;
        for (ShardPlacement placement : shards) {
            Instant createdAt = placement.shard().createdAt();
            oldest = oldest == null || createdAt.isBefore(oldest) ? createdAt : oldest;
            newest = newest == null || createdAt.isAfter(newest) ? createdAt : newest;
        }
        parameters.put("oldest", timestampOrNull(oldest));
        parameters.put("newest", timestampOrNull(newest));
        putAgeLimits(parameters);
    }

    /** Returns the shards whose ids are not derived from the blob's id; null if there are none. */
    private static byte @Nullable [] strays(BlobLayout blob) {
        Map<Integer, ShardPlacement> strays = new HashMap<>();
        for (ShardPlacement placement : blob.shards().values()) {
            if (!placement.shard().isOf(blob.blob())) {
                strays.put(strays.size(), placement);
            }
        }
        return strays.isEmpty() ? null : ShardPlacementCodec.encode(strays, strays.size());
    }

    public void putAgeLimits(Map<String, @Nullable Object> parameters) {
        parameters.put("commitAge", interval(settings.commitAge()));
        parameters.put("reclaimDelay", interval(settings.reclaimDelay()));
    }

    public static @Nullable OffsetDateTime timestampOrNull(@Nullable Instant instant) {
        return instant == null ? null : timestamp(instant);
    }

    public static OffsetDateTime timestamp(Instant instant) {
        return instant.atOffset(ZoneOffset.UTC);
    }

    /** Adds the conditions on the current version of the key, and the app that writes. */
    public static void putWrite(
            Map<String, @Nullable Object> parameters, WritePreconditions conditions, @Nullable AppId writtenBy) {
        parameters.put("writtenBy", writtenBy == null ? null : writtenBy.value());
        parameters.put("ifMatch", conditions.ifMatch());
        parameters.put("ifNoneMatch", conditions.ifNoneMatch());
        parameters.put("ifUnmodifiedSince", timestampOrNull(conditions.ifUnmodifiedSince()));
    }
}
