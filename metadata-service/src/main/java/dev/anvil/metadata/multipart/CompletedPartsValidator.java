package dev.anvil.metadata.multipart;

import dev.anvil.catalogue.multipart.CompletedPart;
import dev.anvil.catalogue.multipart.Part;
import dev.anvil.model.Checksum;
import dev.anvil.runtime.failure.RefusalReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Verifies that the parts in a completion request were uploaded, are in order and are large enough. */
final class CompletedPartsValidator {
    static final long MIN_BYTES = 5L << 20;

    private final Map<Integer, Part> uploaded;

    /** @param uploaded the uploaded parts by number */
    CompletedPartsValidator(Map<Integer, Part> uploaded) {
        this.uploaded = uploaded;
    }

    List<Part> check(List<CompletedPart> completedParts) {
        requireAscendingNumbers(completedParts);
        List<Part> parts = new ArrayList<>(completedParts.size());
        for (CompletedPart part : completedParts) {
            parts.add(match(part));
        }
        for (Part part : parts.subList(0, parts.size() - 1)) {
            if (part.size() < MIN_BYTES) {
                throw RefusalReason.PART_TOO_SMALL.failure("part " + part.number() + " has " + part.size()
                        + " bytes; the minimum for every part but the last is " + MIN_BYTES);
            }
        }
        return parts;
    }

    private static void requireAscendingNumbers(List<CompletedPart> completedParts) {
        int previous = 0;
        for (CompletedPart part : completedParts) {
            if (part.number() <= previous) {
                throw RefusalReason.INVALID_PART_ORDER.failure(
                        "part " + part.number() + " is listed after part " + previous);
            }
            previous = part.number();
        }
    }

    private Part match(CompletedPart completedPart) {
        int number = completedPart.number();
        Part part = uploaded.get(number);
        if (part == null) {
            throw RefusalReason.INVALID_PART.failure("part " + number + " was not uploaded");
        }
        if (!part.etag().equals(completedPart.etag())) {
            throw RefusalReason.INVALID_PART.failure("part " + number + " has a different entity tag");
        }
        for (Checksum expected : completedPart.checksums()) {
            Optional<Checksum> stored = MultipartChecksum.find(expected.algorithm(), part.checksums());
            if (stored.isPresent() && !stored.get().equals(expected)) {
                throw RefusalReason.INVALID_PART.failure(
                        "part " + number + " has a different " + expected.algorithm() + " checksum");
            }
        }
        return part;
    }
}
