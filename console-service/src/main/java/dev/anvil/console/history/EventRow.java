package dev.anvil.console.history;

import dev.anvil.api.v1.Event;

/** An event of the change feed in the words of the console. */
public record EventRow(Event event) {
    public String action() {
        return switch (event.getType()) {
            case PUT, POST, COPY, COMPLETE_UPLOAD -> "Written";
            case DELETE -> event.hasCurrent() ? "Version deleted" : "Deleted";
            case DELETE_MARKER -> "Deleted";
            case PUT_TAGS -> "Tagged";
            case DELETE_TAGS -> "Tags removed";
            case PUT_ACL -> "Grants changed";
            case PUT_RETENTION -> "Retention changed";
            case PUT_LEGAL_HOLD -> "Legal hold changed";
            case TYPE_UNSPECIFIED, UNRECOGNIZED -> "Changed";
        };
    }

    public boolean isDeletion() {
        return event.getType() == Event.Type.DELETE || event.getType() == Event.Type.DELETE_MARKER;
    }

    /** Returns an empty text if the author already explains the event. */
    public String cause() {
        return switch (event.getCause()) {
            case REPLICATION -> "by replication";
            case PURGE -> "in a purge";
            case RESTORE, UNDELETE -> "in a restore";
            case UNDO -> "in an undo";
            case MERGE -> "in a merge";
            case EXTRACT -> "from an archive";
            case REQUEST, LIFECYCLE, CAUSE_UNSPECIFIED, UNRECOGNIZED -> "";
        };
    }
}
