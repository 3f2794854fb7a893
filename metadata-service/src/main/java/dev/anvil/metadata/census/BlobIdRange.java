package dev.anvil.metadata.census;

import dev.anvil.model.BlobId;

/** The blobs with {@code after < id <= last}. */
record BlobIdRange(BlobId after, BlobId last) {}
