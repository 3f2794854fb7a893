package dev.anvil.blob;

import dev.anvil.model.BlobLayout;
import dev.anvil.model.DriveId;
import dev.anvil.model.ShardPlacement;
import java.util.Map;
import java.util.Set;

/** Gives one slot a new shard, and throws the refusal of its target. */
public record SingleShard(BlobIo io) {
    public ShardPlacement rebuild(BlobLayout blob, int slot, DriveId target, DamageListener damage) {
        return write(blob, Set.of(slot), slot, target, damage);
    }

    ShardPlacement move(BlobLayout blob, int slot, DriveId target, DamageListener damage) {
        return write(blob, Set.of(), slot, target, damage);
    }

    private ShardPlacement write(BlobLayout blob, Set<Integer> lost, int slot, DriveId target, DamageListener damage) {
        return io.rewriter()
                .copy(blob, lost, Map.of(slot, target), damage, (_, refusal) -> {
                    throw refusal;
                })
                .shard(slot)
                .orElseThrow();
    }
}
