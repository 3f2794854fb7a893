package dev.anvil.s3.http;

import java.time.Instant;
import java.util.Map;

/**
 * The headers with which another store sends a replica that keeps the id and time of its original. They are those of
 * MinIO, so MinIO can replicate to Anvil and Anvil to MinIO. The id is in the parameter {@code versionId}.
 */
public final class ReplicaHeaders {
    public static final String PREFIX = "x-minio-source-";
    public static final String MODIFIED = PREFIX + "mtime";

    /** The replication status of a replica. */
    public static final String STATUS = "REPLICA";

    /** When the tags, the retention and the legal hold were changed. Absent if they were not. */
    public static final String TAGS_CHANGED = PREFIX + "replication-tagging-timestamp";

    public static final String RETENTION_CHANGED = PREFIX + "replication-retention-timestamp";
    public static final String LEGAL_HOLD_CHANGED = PREFIX + "replication-legalhold-timestamp";

    /** Only Anvil knows these two. */
    private static final String SETTINGS_ONLY = "x-amz-anvil-settings-only";

    private static final String RESTORES = "x-amz-anvil-restores";
    private static final String REPLICATION = PREFIX + "replication-request";
    private static final String DELETE_MARKER = PREFIX + "deletemarker";
    private static final String TRUE = "true";

    private ReplicaHeaders() {}

    public static boolean areIn(RequestHeaders headers) {
        return headers.first(REPLICATION).filter(TRUE::equals).isPresent();
    }

    /** Returns whether a deletion creates the replica of a delete marker. Others delete a version. */
    public static boolean areOfDeleteMarker(RequestHeaders headers) {
        return areIn(headers)
                && headers.first(DELETE_MARKER).filter(TRUE::equals).isPresent();
    }

    /** Returns the headers for sending the replica of a version. */
    public static Map<String, String> ofVersion(Instant modified) {
        return Map.of(REPLICATION, TRUE, MODIFIED, modified.toString(), "x-amz-replication-status", STATUS);
    }

    /** Returns whether a replica is sent only because its tags or its object lock have changed. */
    public static boolean areOfSettings(RequestHeaders headers) {
        return areIn(headers)
                && headers.first(SETTINGS_ONLY).filter(TRUE::equals).isPresent();
    }

    /** Returns whether the replica is to be stored even if the version was deleted here for good. */
    public static boolean restore(RequestHeaders headers) {
        return headers.first(RESTORES).filter(TRUE::equals).isPresent();
    }

    /** Returns the additional header for restoring versions that were deleted for good. */
    public static Map<String, String> ofRestoredVersion() {
        return Map.of(RESTORES, TRUE);
    }

    /** Returns the additional header for sending changed settings. */
    public static Map<String, String> ofSettings() {
        return Map.of(SETTINGS_ONLY, TRUE);
    }

    /** Returns the additional header for sending the replica of a delete marker. */
    public static Map<String, String> ofDeleteMarker() {
        return Map.of(DELETE_MARKER, TRUE);
    }
}
