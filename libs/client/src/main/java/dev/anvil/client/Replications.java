package dev.anvil.client;

import dev.anvil.admin.v1.Replication;
import dev.anvil.admin.v1.ReplicationProgress;
import dev.anvil.admin.v1.ReplicationTarget;
import dev.anvil.admin.v1.TenantReplicationTarget;
import java.net.URI;

/** Reads the addresses of other stores, and describes replications in words. */
public final class Replications {
    private Replications() {}

    /** @param to the S3 endpoint of the other store, followed by the bucket unless that is the default one */
    public static ReplicationTarget target(
            String defaultBucket, URI to, String region, String accessKey, String secretKey) {
        String path = to.getPath() == null ? "" : to.getPath().replaceAll("^/|/$", "");
        return ReplicationTarget.newBuilder()
                .setEndpoint(to.resolve("/").toString())
                .setBucket(path.isEmpty() ? defaultBucket : path)
                .setRegion(region)
                .setAccessKey(accessKey)
                .setSecretKey(secretKey)
                .build();
    }

    public static String url(ReplicationTarget target) {
        String endpoint = target.getEndpoint();
        return (endpoint.endsWith("/") ? endpoint : endpoint + "/") + target.getBucket();
    }

    /** Returns the destination that the rules of PutBucketReplication contain. */
    public static String arn(TenantReplicationTarget target) {
        return AllowPolicyBuilder.ARN + target.getName();
    }

    /** Returns the text that selects a replication among those of its bucket. */
    public static String selector(Replication replication) {
        return replication.getTargetName().isEmpty() ? url(replication.getTarget()) : replication.getTargetName();
    }

    /** Returns the target with its name and the prefixes. */
    public static String destination(Replication replication) {
        String name = replication.getTargetName();
        // Tenants choose prefixes, and control characters could forge the output in a terminal.
        String prefixes = String.join(", ", replication.getPrefixesList()).replaceAll("\\p{Cc}", "?");
        return (name.isEmpty() ? "" : name + " at ")
                + url(replication.getTarget())
                + (replication.getPrefixesCount() == 0 ? "" : " (only " + prefixes + ")");
    }

    public static String state(Replication replication) {
        if (!replication.hasProgress()) {
            return "see region " + replication.getRegion();
        }
        ReplicationProgress progress = replication.getProgress();
        if (!progress.getError().isEmpty()) {
            return (progress.getFailed() > 0 ? progress.getFailed() + " failed: " : "") + progress.getError();
        }
        return progress.getScanning() || progress.getPending() > 0 ? "copying" : "up to date";
    }
}
