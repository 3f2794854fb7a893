package dev.anvil.gateway.backend.cluster;

import dev.anvil.catalogue.redundancy.BlobRedundancy;

/** Tells how many failures the blobs of this region survive, with the drives as this gateway sees them now. */
@FunctionalInterface
public interface BlobRedundancySource {
    /** Throws a {@link dev.anvil.runtime.failure.ServiceFailure} if the catalogue does not answer. */
    BlobRedundancy current();
}
