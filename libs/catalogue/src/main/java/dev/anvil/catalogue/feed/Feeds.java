package dev.anvil.catalogue.feed;

import dev.anvil.api.v1.Event;
import java.time.Duration;

/** The limits and names of change feeds, on which the gateway and the metadata service must agree. */
public final class Feeds {
    public static final int MAX_EVENTS = 1_000;
    public static final Duration MAX_WAIT = Duration.ofSeconds(20);

    /** For this long, no other gateway sends the events of a delivery. */
    public static final Duration DELIVERY_LEASE = Duration.ofMinutes(1);

    private Feeds() {}

    /** Returns the name in a notification, without {@code s3:}. S3 has none for locks, so these are MinIO's. */
    public static String s3Name(Event event) {
        String removal = event.getCause() == Event.Cause.LIFECYCLE ? "LifecycleExpiration" : "ObjectRemoved";
        return switch (event.getType()) {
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
            case TYPE_UNSPECIFIED, UNRECOGNIZED ->
                throw new IllegalArgumentException("unknown type of event: " + event.getTypeValue());
        };
    }
}
