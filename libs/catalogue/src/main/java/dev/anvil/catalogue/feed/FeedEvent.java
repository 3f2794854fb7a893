package dev.anvil.catalogue.feed;

import dev.anvil.model.Author;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.VersionId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An entry of the change feed.
 *
 * @param cursor continues after this event
 * @param version the version or delete marker that was added, changed or deleted
 * @param current what a listing shows for the key after the event, or null if it shows nothing. With versioning this
 *     can be another version: a deletion may uncover an older one, and a replica may arrive after a newer one.
 * @param author null if it is not known
 */
public record FeedEvent(
        FeedCursor cursor,
        Type type,
        Cause cause,
        ObjectKey key,
        Version version,
        @Nullable Version current,
        Instant time,
        @Nullable Author author) {

    /** The entity tag of a delete marker is empty. */
    public record Version(VersionId id, long size, String etag) {}

    /** What happened to the version. The names are stored in the database. */
    public enum Type {
        PUT,
        /** An upload by an HTML form. */
        POST,
        /** Also an object that a restore or a merge has brought. */
        COPY,
        COMPLETE_UPLOAD,
        DELETE,
        DELETE_MARKER,
        PUT_TAGS,
        DELETE_TAGS,
        PUT_ACL,
        PUT_RETENTION,
        PUT_LEGAL_HOLD
    }

    /** Why it happened. The names are stored in the database, and include the kinds of changes. */
    public enum Cause {
        REQUEST,
        LIFECYCLE,
        REPLICATION,
        PURGE,
        RESTORE,
        UNDELETE,
        UNDO,
        MERGE,
        EXTRACT
    }

    /** Returns the name in a notification, without {@code s3:}. S3 has none for locks, so these are MinIO's. */
    public String s3Name() {
        String removal = cause == Cause.LIFECYCLE ? "LifecycleExpiration" : "ObjectRemoved";
        return switch (type) {
            case PUT -> "ObjectCreated:Put";
            case POST -> "ObjectCreated:Post";
            case COPY -> "ObjectCreated:Copy";
            case COMPLETE_UPLOAD -> "ObjectCreated:CompleteMultipartUpload";
            case DELETE -> removal + ":Delete";
            case DELETE_MARKER -> removal + ":DeleteMarkerCreated";
            case PUT_TAGS -> "ObjectTagging:Put";
            case DELETE_TAGS -> "ObjectTagging:Delete";
            case PUT_ACL -> "ObjectAcl:Put";
            case PUT_RETENTION -> "ObjectCreated:PutRetention";
            case PUT_LEGAL_HOLD -> "ObjectCreated:PutLegalHold";
        };
    }
}
