package dev.anvil.catalogue;

import dev.anvil.catalogue.attribute.StoredChecksum;
import java.util.List;

/** A part of a completed multipart object. */
public record ObjectPart(int number, long size, List<StoredChecksum> checksums) {
    public ObjectPart {
        checksums = List.copyOf(checksums);
    }
}
