package dev.anvil.gc.drain;

import dev.anvil.blob.BlobRepairer;
import dev.anvil.blob.ShardException;
import dev.anvil.blob.TooFewShardsException;
import dev.anvil.catalogue.blob.BlobStatus;
import dev.anvil.gc.blob.BlobCatalogue;
import dev.anvil.gc.blob.TargetDriveSelector;
import dev.anvil.model.BlobId;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.DriveId;
import dev.anvil.model.ShardPlacement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Moves the shard of one blob off a drive. */
final class ShardMover {
    /** The number of target drives that one run tries for a shard. */
    private static final int MAX_TARGETS = 3;

    /** The result of a move. */
    sealed interface Result {
        /** The catalogue refers to the new shard. */
        record Moved() implements Result {}

        /** There was nothing to move, or another worker has moved it. */
        record NothingToMove() implements Result {}

        /** The shard is still on the drive. */
        record NotMoved(String reason) implements Result {}
    }

    private final BlobCatalogue catalogue;
    private final BlobRepairer repairer;
    private final TargetDriveSelector targets;

    ShardMover(BlobCatalogue catalogue, BlobRepairer repairer, TargetDriveSelector targets) {
        this.catalogue = catalogue;
        this.repairer = repairer;
        this.targets = targets;
    }

    Result moveFrom(DriveId drive, BlobId blob) {
        if (!(catalogue.lookUp(blob) instanceof BlobStatus.Live live)) {
            return new Result.NothingToMove();
        }
        BlobLayout layout = live.layout();
        for (Map.Entry<Integer, ShardPlacement> entry : layout.shards().entrySet()) {
            if (entry.getValue().drive().equals(drive)) {
                // A drive holds at most one shard of a blob.
                return move(live, entry.getKey(), drive);
            }
        }
        return new Result.NothingToMove();
    }

    private Result move(BlobStatus.Live live, int slot, DriveId drive) {
        BlobLayout layout = live.layout();
        Set<DriveId> usedDrives = new HashSet<>();
        layout.shards().values().forEach(shard -> usedDrives.add(shard.drive()));
        List<DriveId> candidates = targets.candidates(layout.blob(), usedDrives).stream()
                .filter(target -> !target.equals(drive))
                .limit(MAX_TARGETS)
                .toList();
        if (candidates.isEmpty()) {
            return new Result.NotMoved("every available drive already has a shard of this blob: add drives");
        }
        List<String> refusals = new ArrayList<>();
        for (DriveId target : candidates) {
            try {
                ShardPlacement replacement = repairer.move(layout, slot, target, _ -> {});
                return catalogue.swap(layout.blob(), slot, live.placementVersion(), replacement)
                        ? new Result.Moved()
                        // The other change is kept and this shard is garbage. The next scan checks whether a shard is
                        // left on the drive.
                        : new Result.NotMoved("the placement was changed in the meantime");
            } catch (ShardException e) {
                refusals.add("drive " + target + ": " + e.getMessage());
            } catch (TooFewShardsException e) {
                return new Result.NotMoved(String.valueOf(e.getMessage()));
            }
        }
        return new Result.NotMoved("no drive accepts the shard " + refusals);
    }
}
