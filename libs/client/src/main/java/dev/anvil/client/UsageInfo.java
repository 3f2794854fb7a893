package dev.anvil.client;

/** The usage of a bucket or tenant. */
public record UsageInfo(
        long objects, long versions, long bytes, long pendingBytes, long historyBytes, long snapshotBytes) {
    static UsageInfo of(dev.anvil.metadata.v1.Usage usage) {
        return new UsageInfo(
                usage.getObjects(),
                usage.getVersions(),
                usage.getBytes(),
                usage.getPendingBytes(),
                usage.getHistoryBytes(),
                usage.getSnapshotBytes());
    }
}
