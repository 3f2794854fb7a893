package dev.anvil.catalogue.multipart;

import dev.anvil.catalogue.listing.UploadId;
import dev.anvil.model.BucketId;
import dev.anvil.model.ObjectKey;

/** Identifies the upload of a request. The id is only valid together with its bucket and key. */
public record UploadRef(BucketId bucket, ObjectKey key, UploadId id) {}
