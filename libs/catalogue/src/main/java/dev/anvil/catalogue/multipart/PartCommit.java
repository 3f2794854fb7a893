package dev.anvil.catalogue.multipart;

import dev.anvil.catalogue.UncommittedContent;

/** A part to be added to an upload. It replaces a part with the same number. */
public record PartCommit(UploadRef upload, int number, UncommittedContent content) {
    public PartCommit {
        if (number < 1 || number > UploadCatalogue.MAX_PARTS) {
            throw new IllegalArgumentException(
                    "a part number must be from 1 to " + UploadCatalogue.MAX_PARTS + ", not " + number);
        }
    }
}
