package dev.anvil.catalogue.multipart;

import dev.anvil.model.Checksum;
import dev.anvil.model.ETag;
import java.util.List;

/** A part as listed in the client's completion request. */
public record CompletedPart(int number, ETag etag, List<Checksum> checksums) {
    public CompletedPart {
        checksums = List.copyOf(checksums);
    }
}
