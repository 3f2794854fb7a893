package dev.anvil.gc.drain;

import dev.anvil.catalogue.blob.BlobStatus;
import dev.anvil.gc.blob.BlobCatalogue;
import dev.anvil.gc.blob.TargetDriveSelector;
import dev.anvil.gc.move.BlobMover;
import dev.anvil.gc.move.MoveResult;
import dev.anvil.model.BlobId;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.DriveId;
import dev.anvil.model.ShardPlacement;
import dev.anvil.placement.ShardRelocationPlan;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.springframework.stereotype.Component;

/** Moves the shard of one blob off a drive. */
@Component
final class ShardMover {
    /** The number of target drives that one run tries for a shard. */
    private static final int MAX_TARGETS = 3;

    private final BlobCatalogue catalogue;
    private final BlobMover mover;
    private final TargetDriveSelector targets;

    ShardMover(BlobCatalogue catalogue, BlobMover mover, TargetDriveSelector targets) {
        this.catalogue = catalogue;
        this.mover = mover;
        this.targets = targets;
    }

    MoveResult moveFrom(DriveId drive, BlobId blob) {
        if (catalogue.lookUp(blob) instanceof BlobStatus.Live live) {
            for (Map.Entry<Integer, ShardPlacement> entry :
                    live.layout().shards().entrySet()) {
                if (entry.getValue().drive().equals(drive)) {
                    // A drive holds at most one shard of a blob.
                    return move(live, entry.getKey());
                }
            }
        }
        return new MoveResult.Changed();
    }

    private MoveResult move(BlobStatus.Live live, int slot) {
        BlobLayout layout = live.layout();
        Set<DriveId> usedDrives = new HashSet<>();
        layout.shards().values().forEach(shard -> usedDrives.add(shard.drive()));
        List<DriveId> candidates = targets.candidates(layout.blob(), usedDrives).stream()
                .limit(MAX_TARGETS)
                .toList();
        if (candidates.isEmpty()) {
            return new MoveResult.Failed("every available drive already has a shard of this blob: add drives");
        }
        List<String> refusals = new ArrayList<>();
        for (DriveId target : candidates) {
            MoveResult result = mover.move(live, new ShardRelocationPlan(layout.scheme(), Map.of(slot, target)), false);
            if (!(result instanceof MoveResult.Refused refused)) {
                return result;
            }
            refusals.add("drive " + target + ": " + refused.reason());
        }
        return new MoveResult.Failed("no drive accepts the shard " + refusals);
    }
}
