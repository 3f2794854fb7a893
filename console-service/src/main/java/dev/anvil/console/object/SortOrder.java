package dev.anvil.console.object;

import java.time.Instant;
import java.util.Comparator;

/** The order of the files in a folder. Folders come first, because S3 knows neither their size nor their age. */
public enum SortOrder {
    /** The order in which S3 lists. */
    NAME(Comparator.comparing(ListingEntry::key)),
    NAME_REVERSED(NAME.files.reversed()),
    SMALLEST(Comparator.comparingLong(ListingEntry::size)),
    LARGEST(SMALLEST.files.reversed()),
    OLDEST(Comparator.comparing(SortOrder::time)),
    NEWEST(OLDEST.files.reversed());

    private final Comparator<ListingEntry> files;

    SortOrder(Comparator<ListingEntry> files) {
        this.files = files;
    }

    private static Instant time(ListingEntry entry) {
        return entry.modified() == null ? Instant.EPOCH : entry.modified();
    }

    /** Returns whether the smallest value comes first. */
    public boolean ascending() {
        return this == NAME || this == SMALLEST || this == OLDEST;
    }

    Comparator<ListingEntry> entries() {
        return Comparator.comparing(ListingEntry::isFolder).reversed().thenComparing(files);
    }
}
