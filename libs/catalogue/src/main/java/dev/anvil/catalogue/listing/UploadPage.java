package dev.anvil.catalogue.listing;

import java.util.List;

/** Uploads in order, and the starting point of the next page. */
public record UploadPage(List<UploadEntry> entries, boolean more, String nextKeyMarker, String nextUploadMarker) {
    public UploadPage {
        entries = List.copyOf(entries);
    }
}
