package dev.anvil.gateway.background.replication;

import dev.anvil.catalogue.queue.ReplicationTarget;
import dev.anvil.catalogue.queue.UnreplicatedVersion;

/** The name of a replicated bucket, for the log, and the bucket to which its versions are copied. */
public record NamedReplicationTarget(String name, ReplicationTarget target) {
    /** Control characters of the key are replaced, because they could forge lines of the log. */
    public static String describe(String bucket, UnreplicatedVersion version) {
        return "version " + version.version() + " of " + bucket + "/"
                + version.key().toString().replaceAll("\\p{Cc}", "?");
    }
}
