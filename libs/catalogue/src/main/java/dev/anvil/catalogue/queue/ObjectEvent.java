package dev.anvil.catalogue.queue;

import dev.anvil.model.ObjectKey;
import dev.anvil.model.UserId;
import dev.anvil.model.VersionId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A change of an object in a bucket with notifications.
 *
 * @param id increases with the changes of a key
 * @param type as in S3, such as {@code ObjectCreated:Put}
 * @param notifications the notification configuration of the bucket; empty if it was removed since
 * @param attempts the number of attempts to send the event including the current one
 */
public record ObjectEvent(
        long id,
        String type,
        String bucket,
        String notifications,
        ObjectKey key,
        VersionId version,
        long size,
        String etag,
        @Nullable UserId writtenBy,
        Instant occurred,
        int attempts) {
    /** For log messages: the configuration may be long. */
    @Override
    public String toString() {
        return "event " + id + " of " + bucket + "/" + key;
    }
}
