package dev.anvil.client.history;

import java.time.Instant;
import java.util.List;

/**
 * A change of many objects that becomes visible at once.
 *
 * @param bytes the size of the added objects and of those that replace others
 * @param conflicts the first keys with a conflict
 * @param undoAt a restore to this point in time undoes the change; empty until it is visible
 */
public record BucketChangeInfo(
        String id,
        Kind kind,
        State state,
        String prefix,
        Instant started,
        long added,
        long replaced,
        long deleted,
        long bytes,
        List<String> conflicts,
        String undoAt) {
    /** The cause of a change. */
    public enum Kind {
        RESTORE,
        UNDELETE,
        MERGE,
        /** The files of an archive that was uploaded for extraction. */
        EXTRACT,
        /** A kind of a later release. */
        OTHER
    }

    /** The progress of a change. */
    public enum State {
        /** Nothing is visible yet. */
        PREPARING,
        /** Everything is visible, and is being stored in its final form. */
        APPLYING,
        DONE,
        /** Nothing was changed. */
        CONFLICT,
        /** Nothing was changed. */
        CANCELLED
    }

    public BucketChangeInfo {
        conflicts = List.copyOf(conflicts);
    }

    public long objects() {
        return added + replaced + deleted;
    }

    public boolean isVisible() {
        return state == State.APPLYING || state == State.DONE;
    }

    public boolean hasEnded() {
        return state != State.PREPARING && state != State.APPLYING;
    }

    static BucketChangeInfo of(dev.anvil.api.v1.BucketChange message) {
        return new BucketChangeInfo(
                message.getChangeId(),
                switch (message.getKind()) {
                    case RESTORE -> Kind.RESTORE;
                    case UNDELETE -> Kind.UNDELETE;
                    case MERGE -> Kind.MERGE;
                    case EXTRACT -> Kind.EXTRACT;
                    case KIND_UNSPECIFIED, UNRECOGNIZED -> Kind.OTHER;
                },
                switch (message.getState()) {
                    case PREPARING, STATE_UNSPECIFIED, UNRECOGNIZED -> State.PREPARING;
                    case APPLYING -> State.APPLYING;
                    case DONE -> State.DONE;
                    case CONFLICT -> State.CONFLICT;
                    case CANCELLED -> State.CANCELLED;
                },
                message.getPrefix(),
                TimeProtoConverter.instant(message.getStarted()),
                message.getAdded(),
                message.getReplaced(),
                message.getDeleted(),
                message.getBytes(),
                message.getConflictsList(),
                message.getUndoAt());
    }
}
