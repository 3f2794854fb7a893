package dev.anvil.gateway.backend.catalogue;

/**
 * The usage of a bucket or tenant.
 *
 * @param bytes all versions, and the parts of incomplete uploads
 * @param historyBytes the deleted and overwritten objects that are still kept
 * @param snapshotBytes the part of the history that snapshots and branches keep
 * @param metadataBytes what the rows in the catalogue count towards quotas
 */
public record Usage(long objects, long bytes, long historyBytes, long snapshotBytes, long metadataBytes) {
    public Usage(long objects, long bytes) {
        this(objects, bytes, 0, 0, 0);
    }

    /** Other history does not count, because it is deleted when its space is needed. */
    public long bytesForQuota() {
        return bytes + snapshotBytes + metadataBytes;
    }
}
