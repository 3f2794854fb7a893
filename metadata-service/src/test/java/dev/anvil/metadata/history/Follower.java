package dev.anvil.metadata.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.api.v1.Event;
import dev.anvil.api.v1.EventPage;
import dev.anvil.catalogue.feed.FeedCursor;
import dev.anvil.catalogue.feed.Feeds;
import dev.anvil.metadata.feed.FeedStore;
import dev.anvil.model.BucketId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Lists a bucket once, and then keeps the sizes of its objects up to date with the change feed. */
final class Follower {
    private final FeedStore feeds;
    private final BucketId bucket;
    private final Map<String, Long> sizes;
    private FeedCursor cursor;

    /** @param listed the bucket, or the snapshot that has the cursor */
    Follower(HistoryFixture history, BucketId listed, FeedCursor cursor) {
        this.feeds = history.catalogue.feeds;
        this.bucket = new BucketId(listed.value());
        this.cursor = cursor;
        this.sizes = history.list(listed, "", "", 5);
    }

    static Follower of(HistoryFixture history, BucketId bucket) {
        return new Follower(
                history,
                bucket,
                FeedCursor.parse(history.catalogue.feeds.open(bucket, null).getCursor()));
    }

    /** Applies and returns the next page. */
    EventPage read(int limit) {
        EventPage page = feeds.read(bucket, cursor, "", limit, Duration.ZERO);
        for (Event event : page.getEventsList()) {
            assertErasedUpTo(FeedCursor.positionOf(event.getCursor()) - 1);
            cursor = FeedCursor.parse(event.getCursor());
            if (!event.hasCurrent()) {
                sizes.remove(event.getKey());
            } else {
                sizes.put(event.getKey(), event.getCurrent().getSize());
            }
        }
        assertErasedUpTo(FeedCursor.positionOf(page.getCursor()));
        cursor = FeedCursor.parse(page.getCursor());
        return page;
    }

    /** A reader may skip only the events that a purge has erased. */
    private void assertErasedUpTo(long position) {
        int skipped = Math.toIntExact(position - cursor.position());
        if (skipped != 0) {
            assertThat(feeds.readAfter(bucket, cursor.position(), skipped).getEventsList())
                    .hasSize(skipped)
                    .allMatch(event -> event.getKey().isEmpty());
        }
    }

    /** Applies and returns all new events. */
    List<Event> catchUp() {
        List<Event> events = new ArrayList<>();
        EventPage page;
        do {
            page = read(Feeds.MAX_EVENTS);
            events.addAll(page.getEventsList());
        } while (page.getMore());
        return events;
    }

    Map<String, Long> currentSizes() {
        catchUp();
        return sizes;
    }
}
