package dev.anvil.catalogue.redundancy;

import dev.anvil.model.BlobId;

/** The blobs with {@code after < id <= last}. */
public record BlobIdRange(BlobId after, BlobId last) {}
