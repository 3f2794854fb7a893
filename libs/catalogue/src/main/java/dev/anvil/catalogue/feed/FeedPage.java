package dev.anvil.catalogue.feed;

import java.time.Instant;
import java.util.List;

/**
 * Consecutive events. With a prefix, a page can be empty although its cursor has moved.
 *
 * @param cursor continues in the same direction
 * @param more whether further events exist already
 * @param completeSince the feed has all events after this time
 */
public record FeedPage(List<FeedEvent> events, FeedCursor cursor, boolean more, Instant completeSince) {
    public FeedPage {
        events = List.copyOf(events);
    }
}
