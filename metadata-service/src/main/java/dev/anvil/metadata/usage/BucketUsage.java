package dev.anvil.metadata.usage;

import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * The usage of a bucket.
 *
 * @param objects the number of keys whose current version is not a delete marker
 * @param versions the number of versions without delete markers
 * @param bytes the size of all versions
 * @param pendingBytes the size of parts of incomplete uploads
 * @param historyBytes the size of the deleted and overwritten objects that are still kept
 * @param snapshotBytes the part of the history that only snapshots and branches keep
 */
public record BucketUsage(
        long objects, long versions, long bytes, long pendingBytes, long historyBytes, long snapshotBytes) {
    public static final BucketUsage ZERO = new BucketUsage(0, 0, 0, 0, 0, 0);

    /** The columns that all tables of usage have. */
    static final String COLUMNS = "objects, versions, bytes, pending_bytes, history_bytes, snapshot_bytes";

    static final String SUMS = COLUMNS.replaceAll("\\w+", "sum($0) as $0");

    static BucketUsage of(ResultSet row) throws SQLException {
        return new BucketUsage(
                row.getLong("objects"),
                row.getLong("versions"),
                row.getLong("bytes"),
                row.getLong("pending_bytes"),
                row.getLong("history_bytes"),
                row.getLong("snapshot_bytes"));
    }

    /** Returns the size of everything that the bucket keeps. */
    public long totalBytes() {
        return bytes + pendingBytes + historyBytes;
    }

    public BucketUsage plus(BucketUsage other) {
        return new BucketUsage(
                objects + other.objects,
                versions + other.versions,
                bytes + other.bytes,
                pendingBytes + other.pendingBytes,
                historyBytes + other.historyBytes,
                snapshotBytes + other.snapshotBytes);
    }
}
