package dev.anvil.client;

import dev.anvil.admin.v1.ReplicationProgress;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The replication of a bucket to another store.
 *
 * @param target the URL of the target bucket
 * @param targetName the target that the tenant has chosen; empty if an operator has created the replication
 * @param prefixes empty if all keys are copied
 * @param sameVersionIds whether copies have the ids of their originals
 * @param progress null if the gateway is in another region than the bucket
 */
public record ReplicationInfo(
        String bucket,
        String region,
        String target,
        String targetName,
        String targetRegion,
        String accessKey,
        List<String> prefixes,
        boolean sameVersionIds,
        @Nullable Progress progress) {
    /**
     * What is still to be copied.
     *
     * @param pendingVersions the number of versions, at most 100,000
     * @param oldestPending the time since which the oldest of them has waited, or null
     * @param scanning whether versions from before the replication are not all counted yet
     * @param failedVersions the number of versions whose last attempt failed
     * @param error empty if there is none
     */
    public record Progress(
            long pendingVersions,
            @Nullable Instant oldestPending,
            boolean scanning,
            long failedVersions,
            String error) {}

    /** Returns the text that selects it among the replications of its bucket. */
    public String selector() {
        return targetName.isEmpty() ? target : targetName;
    }

    /** Returns the target with its name and the prefixes, in words. */
    public String destination() {
        // Tenants choose prefixes, and control characters could forge the output in a terminal.
        return (targetName.isEmpty() ? target : targetName + " at " + target)
                + (prefixes.isEmpty()
                        ? ""
                        : " (only " + String.join(", ", prefixes).replaceAll("\\p{Cc}", "?") + ")");
    }

    /** Returns the state in words. */
    public String state() {
        if (progress == null) {
            return "see region " + region;
        }
        if (!progress.error().isEmpty()) {
            return (progress.failedVersions() > 0 ? progress.failedVersions() + " failed: " : "") + progress.error();
        }
        return progress.scanning() || progress.pendingVersions() > 0 ? "copying" : "up to date";
    }

    static ReplicationInfo of(dev.anvil.admin.v1.Replication message) {
        String endpoint = message.getTarget().getEndpoint();
        return new ReplicationInfo(
                message.getBucket(),
                message.getRegion(),
                (endpoint.endsWith("/") ? endpoint : endpoint + "/")
                        + message.getTarget().getBucket(),
                message.getTargetName(),
                message.getTarget().getRegion(),
                message.getTarget().getAccessKey(),
                List.copyOf(message.getPrefixesList()),
                message.getTarget().getSameVersionIds(),
                message.hasProgress() ? progress(message.getProgress()) : null);
    }

    private static Progress progress(ReplicationProgress message) {
        return new Progress(
                message.getPending(),
                message.getOldestMillis() == 0 ? null : Instant.ofEpochMilli(message.getOldestMillis()),
                message.getScanning(),
                message.getFailed(),
                message.getError());
    }
}
