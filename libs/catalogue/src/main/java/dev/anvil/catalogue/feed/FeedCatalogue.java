package dev.anvil.catalogue.feed;

import dev.anvil.model.BucketId;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The change feeds of buckets. The events of a key are in the order of its writes, and all readers see the same order.
 *
 * <p>A read fails with {@code CURSOR_EXPIRED} unless the feed continues from its cursor without a gap. Callers check
 * the permissions.
 */
public interface FeedCatalogue {
    int MAX_EVENTS = 1_000;
    Duration MAX_WAIT = Duration.ofSeconds(20);

    /**
     * Switches the feed on if it is off, and returns the cursor before its first event since a time.
     *
     * @param since null for the end of the feed: every write that a later listing does not show follows that cursor
     */
    FeedStart open(BucketId bucket, @Nullable Instant since);

    /** Like {@link #open}, but leaves a feed off, and returns empty then. */
    Optional<FeedStart> find(BucketId bucket, @Nullable Instant since);

    /** Returns the events after the cursor whose keys have the prefix. Waits if the bucket has no later event. */
    FeedPage read(BucketId bucket, FeedCursor cursor, String prefix, int limit, Duration wait);

    /** Returns the events before the cursor whose keys have the prefix, the newest first. */
    FeedPage readBackwards(BucketId bucket, FeedCursor cursor, String prefix, int limit);
}
