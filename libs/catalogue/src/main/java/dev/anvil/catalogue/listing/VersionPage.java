package dev.anvil.catalogue.listing;

import java.util.List;

/** Versions in order, and the starting point of the next page. */
public record VersionPage(List<ListEntry> entries, boolean more, String nextKeyMarker, String nextVersionMarker) {
    public VersionPage {
        entries = List.copyOf(entries);
    }
}
