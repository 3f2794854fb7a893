package dev.anvil.catalogue.feed;

import java.time.Instant;

/**
 * Where a reader begins.
 *
 * @param completeSince the feed has all events after this time
 */
public record FeedStart(FeedCursor cursor, Instant completeSince) {}
