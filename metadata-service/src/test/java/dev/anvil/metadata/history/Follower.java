package dev.anvil.metadata.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.catalogue.feed.FeedCatalogue;
import dev.anvil.catalogue.feed.FeedCursor;
import dev.anvil.catalogue.feed.FeedEvent;
import dev.anvil.catalogue.feed.FeedPage;
import dev.anvil.model.BucketId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Lists a bucket once, and then keeps the sizes of its objects up to date with the change feed. */
final class Follower {
    private final FeedCatalogue feeds;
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
                history, bucket, history.catalogue.feeds.open(bucket, null).cursor());
    }

    /** Applies and returns the next page. */
    FeedPage read(int limit) {
        FeedPage page = feeds.read(bucket, cursor, "", limit, Duration.ZERO);
        for (FeedEvent event : page.events()) {
            assertThat(event.cursor().position()).isEqualTo(cursor.position() + 1);
            cursor = event.cursor();
            if (event.current() == null) {
                sizes.remove(event.key().value());
            } else {
                sizes.put(event.key().value(), event.current().size());
            }
        }
        assertThat(page.cursor()).isEqualTo(cursor);
        return page;
    }

    /** Applies and returns all new events. */
    List<FeedEvent> catchUp() {
        List<FeedEvent> events = new ArrayList<>();
        FeedPage page;
        do {
            page = read(FeedCatalogue.MAX_EVENTS);
            events.addAll(page.events());
        } while (page.more());
        return events;
    }

    Map<String, Long> currentSizes() {
        catchUp();
        return sizes;
    }
}
