package dev.anvil.catalogue.multipart;

import dev.anvil.catalogue.CommittedVersion;
import dev.anvil.catalogue.listing.Upload;
import dev.anvil.catalogue.listing.UploadPage;
import dev.anvil.catalogue.listing.UploadQuery;
import java.time.Instant;

/** Multipart uploads and their parts. */
public interface UploadCatalogue {
    int MAX_PARTS = 10_000;

    Upload create(NewUpload upload);

    Upload lookUp(UploadRef upload);

    /**
     * Adds a part and returns its modification time. As with objects, its shards belong to the catalogue from then on.
     */
    Instant commitPart(PartCommit commit);

    /** Returns parts with numbers greater than {@code after}. */
    PartPage listParts(UploadRef upload, int after, int limit);

    UploadPage list(UploadQuery query);

    CommittedVersion complete(UploadCompletion completion);

    void abort(UploadRef upload);
}
