package dev.anvil.gc.reconcile;

import dev.anvil.blob.DamageListener;
import dev.anvil.blob.ShardDamage;
import dev.anvil.blob.ShardException;
import dev.anvil.model.DriveId;
import dev.anvil.model.ShardPlacement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** What the reads and writes of one run have found out about the shards and targets of a blob. */
final class BlobFindings implements DamageListener {
    private final Set<ShardPlacement> damaged = new HashSet<>();
    private final Set<DriveId> avoided = new HashSet<>();
    private final List<String> refusals = new ArrayList<>();

    /** A drive that does not answer is not a loss, since it may return with its shards. */
    @Override
    public void onDamage(ShardDamage damage) {
        if (damage.isLoss()) {
            damaged.add(damage.shard());
        } else {
            avoided.add(damage.shard().drive());
        }
    }

    void onRefusal(DriveId target, ShardException failure) {
        avoided.add(target);
        refusals.add("drive " + target + ": " + failure.getMessage());
    }

    void onReplaced(ShardPlacement shard) {
        damaged.remove(shard);
    }

    Set<ShardPlacement> damaged() {
        return damaged;
    }

    Set<DriveId> avoided() {
        return avoided;
    }

    MoveResult failure(String reason) {
        return new MoveResult.Failed(refusals.isEmpty() ? reason : reason + " " + refusals);
    }
}
