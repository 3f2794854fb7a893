package dev.anvil.catalogue.rebalancing;

import dev.anvil.model.BlobId;

/**
 * A range of blobs whose rebalancing is not finished.
 *
 * @param after the exclusive start
 * @param last the inclusive end
 * @param ranges the number of ranges of the pass
 * @param paused whether an operator has paused the rebalancing
 */
public record UnfinishedBlobRange(BlobId after, BlobId last, int ranges, boolean paused) {}
