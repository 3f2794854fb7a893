package dev.anvil.cli.history;

import dev.anvil.api.v1.Difference;

/** The words for differences. A preview says what will happen, so that it is not read as a report of the past. */
enum Wording {
    PAST("CHANGE", "", "added", "replaced", "deleted"),
    REVERTED("CHANGE", "", "brought back", "reverted", "deleted"),
    WILL_COPY("WILL", "to ", "add", "replace", "delete"),
    WILL_REVERT("WILL", "to ", "bring back", "revert", "delete");

    final String heading;

    /** The format for the added and the replaced objects, their size, and the deleted objects. */
    final String totals;

    private final String added;
    private final String replaced;
    private final String deleted;

    Wording(String heading, String particle, String added, String replaced, String deleted) {
        this.heading = heading;
        this.totals =
                "%,d " + particle + added + " and %,d " + particle + replaced + " (%s), %,d " + particle + deleted;
        this.added = added;
        this.replaced = replaced;
        this.deleted = deleted;
    }

    String verb(Difference.Kind kind) {
        return switch (kind) {
            case ADDED -> added;
            case REPLACED, KIND_UNSPECIFIED, UNRECOGNIZED -> replaced;
            case DELETED -> deleted;
        };
    }
}
