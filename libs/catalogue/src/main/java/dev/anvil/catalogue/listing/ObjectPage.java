package dev.anvil.catalogue.listing;

import java.util.List;

/** Entries in byte order of the keys, and the starting point of the next page. */
public record ObjectPage(List<ListEntry> entries, boolean more, String nextAfter) {
    public ObjectPage {
        entries = List.copyOf(entries);
    }
}
