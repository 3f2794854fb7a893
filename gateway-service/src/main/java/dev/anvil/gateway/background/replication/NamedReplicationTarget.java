package dev.anvil.gateway.background.replication;

import dev.anvil.catalogue.bucket.ReplicationTarget;
import dev.anvil.metadata.v1.UnreplicatedVersion;

/** The name of a replicated bucket, for the log, and the bucket to which its versions are copied. */
public record NamedReplicationTarget(String name, ReplicationTarget target) {
    /** Control characters of the key are replaced, because they could forge lines of the log. */
    public static String describe(String bucket, UnreplicatedVersion version) {
        return "version " + version.getVersionId() + " of " + bucket + "/"
                + version.getKey().replaceAll("\\p{Cc}", "?");
    }
}
