package dev.anvil.client.history;

import dev.anvil.api.v1.BucketChange;
import dev.anvil.api.v1.History;
import dev.anvil.client.MessageTimes;

/** What follows from the messages about the history of a bucket. */
public final class HistoryMessages {
    private HistoryMessages() {}

    /** Returns whether deletions can be undone. */
    public static boolean isOn(History history) {
        return MessageTimes.duration(history.getRetention()).isPositive();
    }

    public static long objects(BucketChange change) {
        return change.getAdded() + change.getReplaced() + change.getDeleted();
    }

    /** Returns whether changes are gone that the present retention would keep. */
    public static boolean isShorterThanRetention(History history) {
        return history.getTruncated()
                && MessageTimes.instant(history.getEarliest())
                        .isAfter(MessageTimes.instant(history.getNow())
                                .minus(MessageTimes.duration(history.getRetention())));
    }

    public static boolean isVisible(BucketChange change) {
        return change.getState() == BucketChange.State.APPLYING || change.getState() == BucketChange.State.DONE;
    }

    public static boolean hasEnded(BucketChange change) {
        return switch (change.getState()) {
            case DONE, CONFLICT, CANCELLED -> true;
            case PREPARING, APPLYING, STATE_UNSPECIFIED, UNRECOGNIZED -> false;
        };
    }
}
