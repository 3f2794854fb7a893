package dev.anvil.catalogue.multipart;

import dev.anvil.catalogue.listing.Upload;
import java.util.List;

/** Parts ordered by number. */
public record PartPage(Upload upload, List<Part> parts, boolean more) {
    public PartPage {
        parts = List.copyOf(parts);
    }
}
