package dev.anvil.gateway.s3.object;

import dev.anvil.catalogue.ReplicaSourceVersion;
import dev.anvil.catalogue.attribute.Encryption;
import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.gateway.s3.S3Request;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a request states about an earlier existence of the version that it writes. Usually nothing. */
public interface ReplicaOrImportOrigin {
    /** Reads the headers of a request. */
    interface Parser {
        ReplicaOrImportOrigin parse(S3Request.OfObject request);
    }

    /** Adds the times at which the attributes were changed. */
    ObjectAttributes addTo(ObjectAttributes attributes);

    /**
     * How the version is committed.
     *
     * @param original the id and time that the version keeps, or null if it gets new ones
     * @param attributes those of the request; for a repair with the encryption of the stored version
     */
    record Accepted(@Nullable ReplicaSourceVersion original, ObjectAttributes attributes) {
        boolean isRepair() {
            return original != null && original.lostBlob() != null;
        }

        public Optional<Encryption> encryption() {
            return Optional.ofNullable(attributes.protection().encryption());
        }
    }

    /** Fails if the version is stored already and needs no repair. */
    Accepted requireNew(ObjectAttributes attributes);
}
