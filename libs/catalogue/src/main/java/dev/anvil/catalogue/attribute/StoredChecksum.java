package dev.anvil.catalogue.attribute;

import dev.anvil.model.Checksum;
import java.util.Base64;

/** The stored checksum of an object: of all its bytes, or of its parts' checksums. */
public record StoredChecksum(Checksum checksum, boolean composite, int parts) {
    public static StoredChecksum ofFullObject(Checksum checksum) {
        return new StoredChecksum(checksum, false, 0);
    }

    /** Returns S3's format: Base64, followed by the number of parts of a composite checksum. */
    public String text() {
        String base64 = Base64.getEncoder().encodeToString(checksum.bytes());
        return composite && parts > 0 ? base64 + "-" + parts : base64;
    }
}
