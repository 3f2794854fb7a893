package dev.anvil.gateway.operation.object;

import dev.anvil.catalogue.Original;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.operation.bucket.RequestedEncryption;
import dev.anvil.model.ObjectKey;
import org.jspecify.annotations.Nullable;

/**
 * The object that a put, a copy or a multipart upload requests, before the defaults of its bucket are applied.
 *
 * @param encryption null for the default of the bucket
 * @param replica null unless the object is a version of another store
 */
public record NewObject(
        Bucket bucket,
        ObjectKey key,
        ObjectAttributes attributes,
        @Nullable RequestedEncryption encryption,
        WritePreconditions conditions,
        @Nullable Replica replica) {
    /**
     * @param settingsOnly whether the replica is sent only because its tags or its object lock have changed
     * @param hasTags whether the request states the tags, even if there are none
     */
    public record Replica(Original original, boolean settingsOnly, boolean hasTags) {}

    public NewObject(Bucket bucket, ObjectKey key, ObjectAttributes attributes) {
        this(bucket, key, attributes, null, WritePreconditions.NONE, null);
    }

    /** Returns whether the request has a retention, or states that the retention of a replica was removed. */
    boolean statesRetention() {
        return attributes.protection().retention() != null || attributes.times().retention() != null;
    }
}
