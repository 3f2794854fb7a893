package dev.anvil.gateway.s3.object;

import dev.anvil.catalogue.ReplicaSourceVersion;
import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.gateway.s3.S3Request;
import org.jspecify.annotations.Nullable;

/** What a request states about an earlier existence of the version that it writes. Usually nothing. */
public interface ReplicaOrImportOrigin {
    /** Reads the headers of a request. */
    interface Parser {
        ReplicaOrImportOrigin parse(S3Request.OfObject request);
    }

    /** Adds the times at which the attributes were changed. */
    ObjectAttributes addTo(ObjectAttributes attributes);

    /** Returns the id and time that the version keeps, or null if it gets new ones. Fails if it is stored already. */
    @Nullable
    ReplicaSourceVersion requireNew(ObjectAttributes attributes);
}
