package dev.anvil.metadata.blob;

import dev.anvil.catalogue.blob.BlobStatus;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.metadata.blob.BlobSimulation.Step;
import dev.anvil.model.BlobId;
import dev.anvil.model.DriveId;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardPlacement;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The background workers. */
final class Workers {
    private final SimulationState state;

    Workers(SimulationState state) {
        this.state = state;
    }

    /** Reclaims one blob, or two in one batch. */
    void reclaim(Deque<Step> rest) {
        List<BlobId> blobs = Stream.generate(state::anyBlob)
                .limit(1 + state.random().nextInt(2))
                .flatMap(Optional::stream)
                .distinct()
                .toList();
        Map<BlobId, List<ShardId>> deletedShards = new HashMap<>();
        state.blobs().lookUp(blobs).forEach((blob, status) -> {
            if (!(status instanceof BlobStatus.Dead dead) || !dead.isReclaimable()) {
                return;
            }
            List<ShardId> deleted = new ArrayList<>();
            deletedShards.put(blob, deleted);
            dead.layout()
                    .shards()
                    .values()
                    .forEach(shard -> rest.add(_ -> {
                        if (state.delete(shard)) {
                            deleted.add(shard.shard());
                        }
                    }));
        });
        rest.add(_ -> state.blobs().forgetShards(deletedShards));
    }

    void repair(Deque<Step> rest) {
        state.anyBlob().ifPresent(blob -> {
            if (!(state.blobs().lookUp(List.of(blob)).get(blob) instanceof BlobStatus.Live live)) {
                return;
            }
            int slot = state.random().nextInt(RegionalCatalogue.DRIVES.size());
            ShardPlacement fresh =
                    new ShardPlacement(RegionalCatalogue.DRIVES.get(slot), ShardId.create(state.simulatedTime()));
            rest.add(_ -> state.store(List.of(fresh)));
            rest.add(_ -> SimulationState.allowRefusal(
                    () -> state.blobs()
                            .replaceShards(RegionalCatalogue.repair(blob, slot, live.placementVersion(), fresh)),
                    "SHARD_TOO_OLD"));
        });
    }

    void sweep(Deque<Step> rest) {
        DriveId drive = state.drive();
        List<ShardId> listed =
                state.on(drive).stream().map(ShardPlacement::shard).sorted().toList();
        rest.add(classify -> {
            List<ShardId> garbage = state.blobs().garbage(drive, listed);
            classify.add(delete -> garbage.forEach(shard -> state.delete(new ShardPlacement(drive, shard))));
        });
    }
}
