package dev.anvil.client;

import java.time.Instant;
import java.util.List;

/**
 * The result of comparing the catalogue with the drives. Long lists are truncated; the numbers include everything.
 *
 * @param contentsRead false if only the indexes of the drives were asked, which do not know of unnoticed damage
 */
public record CatalogueVerificationResult(
        boolean fine,
        boolean contentsRead,
        boolean catalogueWentBack,
        BlobCounts blobs,
        List<DriveFindings> drives,
        List<Silent> silent) {

    public CatalogueVerificationResult {
        drives = List.copyOf(drives);
        silent = List.copyOf(silent);
    }

    /**
     * @param fine all shards are in place
     * @param reduced readable, but with missing shards
     * @param inBackup with too few shards, but read and repaired from a backup
     * @param uncertain readable only if unreachable drives return, or if its damaged shards, which were not read,
     *     have enough intact units in each stripe
     * @param lost not readable
     */
    public record BlobCounts(
            long total, long fine, long reduced, long inBackup, long uncertain, long lost, List<Damaged> damaged) {
        public BlobCounts {
            damaged = List.copyOf(damaged);
        }
    }

    /**
     * @param state reduced, in backup, uncertain or lost
     * @param objects the objects that reference the blob; copies share one. Empty if they have been deleted meanwhile
     */
    public record Damaged(
            String blobId,
            String state,
            int needed,
            int present,
            int unknown,
            List<Missing> missing,
            List<StoredObject> objects) {
        public Damaged {
            missing = List.copyOf(missing);
            objects = List.copyOf(objects);
        }
    }

    /**
     * An object version, or the parts of an unfinished upload if there is an upload id.
     *
     * @param versionId ends with " (history)" if the version is only in the history, a snapshot or a branch
     */
    public record StoredObject(String bucket, String key, String versionId, String uploadId) {}

    /**
     * A missing shard. The drive and shard ids are empty if it was never written.
     *
     * @param damaged whether the drive has a part of it
     */
    public record Missing(int slot, String driveId, String shardId, boolean damaged) {}

    /**
     * @param orphaned shards that nothing references
     * @param recent how many of them are so new that their upload may still be running
     * @param corrupt shards that the drive reports as corrupt
     */
    public record DriveFindings(
            String driveId,
            String node,
            long shards,
            long orphaned,
            long recent,
            long orphanedBytes,
            long corrupt,
            List<Orphan> orphans) {
        public DriveFindings {
            orphans = List.copyOf(orphans);
        }
    }

    /** A shard that nothing references. */
    public record Orphan(String shardId, long bytes, Instant created) {}

    /** A drive that did not respond. */
    public record Silent(String driveId, String problem) {}
}
