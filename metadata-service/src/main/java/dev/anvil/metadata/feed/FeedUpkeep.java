package dev.anvil.metadata.feed;

import dev.anvil.metadata.database.RegionalDatabase;
import java.util.List;
import java.util.UUID;

/** Numbers the events that no reader has asked for, deletes the expired ones, and switches unused feeds off. */
public final class FeedUpkeep {
    private static final int FEEDS_PER_PAGE = 1_000;

    private record Feed(UUID bucket, boolean due) {}

    private final RegionalDatabase database;

    public FeedUpkeep(RegionalDatabase database) {
        this.database = database;
    }

    /** Visits all feeds, also if one of them fails. Throws the last failure at the end. */
    public void run() {
        RuntimeException failure = null;
        UUID after = new UUID(0, 0);
        List<Feed> page;
        do {
            page = database.list(
                    (row, _) -> new Feed(row.getObject(1, UUID.class), row.getBoolean(2)),
                    "select bucket_id, needs_upkeep(f) from feed f where bucket_id > ? order by bucket_id limit ?",
                    after,
                    FEEDS_PER_PAGE);
            for (Feed feed : page) {
                after = feed.bucket();
                try {
                    maintain(feed);
                } catch (RuntimeException e) {
                    failure = e;
                }
            }
        } while (page.size() == FEEDS_PER_PAGE);
        if (failure != null) {
            throw failure;
        }
    }

    private void maintain(Feed feed) {
        boolean due = feed.due();
        for (int step = 0; due && step < FeedStore.MAX_STEPS; step++) {
            due = database.value(Boolean.class, "select maintain_feed(?, ?)", feed.bucket(), FeedStore.EVENTS_PER_STEP);
        }
    }
}
