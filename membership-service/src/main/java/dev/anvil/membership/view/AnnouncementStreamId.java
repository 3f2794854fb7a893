package dev.anvil.membership.view;

/**
 * Identifies the stream on which a node announces itself. Later streams have higher numbers; the latest one of a node
 * counts.
 */
record AnnouncementStreamId(long value) {
    boolean isOlderThan(AnnouncementStreamId other) {
        return value < other.value;
    }
}
