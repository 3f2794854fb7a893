package dev.anvil.gc.reconcile;

import dev.anvil.blob.ShardFailure;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.Urgency;
import java.util.Optional;

/** Checks whether a shard is intact. */
@FunctionalInterface
interface ShardCheck {
    /** Returns the failure of the shard at this position, or empty if all of its units are readable. */
    Optional<ShardFailure> check(BlobLayout blob, int slot, Urgency urgency) throws InterruptedException;
}
