package dev.anvil.metadata.usage;

import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * The usage of a bucket.
 *
 * @param objects the number of keys whose current version is not a delete marker
 * @param versions the number of versions without delete markers
 * @param bytes the size of all versions
 * @param pendingBytes the size of parts of incomplete uploads, and of what running archives and changes add
 * @param historyBytes the size of the deleted and overwritten objects that are still kept
 * @param snapshotBytes the part of the history that snapshots and branches keep
 * @param metadataBytes what the rows in the catalogue count, without those of history that can be deleted early
 * @param historyMetadataBytes what the rows of that history and the events of the change feed count
 */
public record BucketUsage(
        long objects,
        long versions,
        long bytes,
        long pendingBytes,
        long historyBytes,
        long snapshotBytes,
        long metadataBytes,
        long historyMetadataBytes) {
    public static final BucketUsage ZERO = new BucketUsage(0, 0, 0, 0, 0, 0, 0, 0);

    /** The columns that all tables of usage have. */
    static final String COLUMNS =
            "objects, versions, bytes, pending_bytes, history_bytes, snapshot_bytes, metadata_bytes, history_metadata_bytes";

    static final String SUMS = COLUMNS.replaceAll("\\w+", "sum($0) as $0");

    static BucketUsage of(ResultSet row) throws SQLException {
        return new BucketUsage(
                row.getLong("objects"),
                row.getLong("versions"),
                row.getLong("bytes"),
                row.getLong("pending_bytes"),
                row.getLong("history_bytes"),
                row.getLong("snapshot_bytes"),
                row.getLong("metadata_bytes"),
                row.getLong("history_metadata_bytes"));
    }

    /** Returns the size of everything that the bucket keeps. */
    public long totalBytes() {
        return bytes + pendingBytes + historyBytes + metadataBytes + historyMetadataBytes;
    }

    /** Returns the part that is never deleted early, and for which quotas therefore refuse writes. */
    public long bytesForQuota() {
        return bytes + pendingBytes + snapshotBytes + metadataBytes;
    }

    public BucketUsage plus(BucketUsage other) {
        return new BucketUsage(
                objects + other.objects,
                versions + other.versions,
                bytes + other.bytes,
                pendingBytes + other.pendingBytes,
                historyBytes + other.historyBytes,
                snapshotBytes + other.snapshotBytes,
                metadataBytes + other.metadataBytes,
                historyMetadataBytes + other.historyMetadataBytes);
    }
}
