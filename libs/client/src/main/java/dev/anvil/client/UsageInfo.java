package dev.anvil.client;

/**
 * The usage of a bucket or tenant.
 *
 * @param bytesForQuota the sum of {@code bytes}, {@code pendingBytes}, {@code snapshotBytes} and {@code metadataBytes}
 */
public record UsageInfo(
        long objects,
        long versions,
        long bytes,
        long pendingBytes,
        long historyBytes,
        long snapshotBytes,
        long metadataBytes,
        long bytesForQuota) {
    static UsageInfo of(dev.anvil.admin.v1.Usage usage) {
        return new UsageInfo(
                usage.getObjects(),
                usage.getVersions(),
                usage.getBytes(),
                usage.getPendingBytes(),
                usage.getHistoryBytes(),
                usage.getSnapshotBytes(),
                usage.getMetadataBytes(),
                usage.getBytes() + usage.getPendingBytes() + usage.getSnapshotBytes() + usage.getMetadataBytes());
    }
}
