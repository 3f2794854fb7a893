package dev.anvil.gc.move;

import dev.anvil.blob.BlobRepairer;
import dev.anvil.blob.BlobRewriter;
import dev.anvil.blob.DamageListener;
import dev.anvil.blob.ShardDamage;
import dev.anvil.blob.ShardException;
import dev.anvil.blob.ShardFailure;
import dev.anvil.gc.blob.BlobCatalogue;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.DriveId;
import dev.anvil.model.RedundancyScheme;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardPlacement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/** Creates the ids of new shards without any content. */
public final class FakeShardWrites implements BlobRepairer, BlobRewriter {

    public final Set<DriveId> refusing = new HashSet<>();
    public final Set<DriveId> removed = new HashSet<>();
    public final List<ShardPlacement> discarded = new ArrayList<>();
    public final List<ShardDamage> reported = new ArrayList<>();

    /** Runs while a shard is written. */
    public BiConsumer<BlobLayout, DamageListener> onWrite = (_, _) -> {};

    public BlobMover mover(BlobCatalogue catalogue) {
        return new BlobMover(catalogue, this, this, reported::add, drive -> !removed.contains(drive));
    }

    @Override
    public ShardPlacement rebuild(
            BlobLayout blob, int slot, DriveId target, DamageListener damage, Runnable betweenStripes) {
        throw new AssertionError("shards that are moved must be copied, not reconstructed");
    }

    @Override
    public ShardPlacement move(BlobLayout blob, int slot, DriveId target, DamageListener damage) {
        if (refusing.contains(target)) {
            throw new ShardException(ShardFailure.DRIVE_FULL, "full");
        }
        onWrite.accept(blob, damage);
        return new ShardPlacement(target, ShardId.create(Instant.EPOCH));
    }

    @Override
    public BlobLayout rewrite(BlobLayout blob, RedundancyScheme scheme, List<DriveId> drives, DamageListener damage) {
        Map<Integer, ShardPlacement> shards = new HashMap<>();
        drives.forEach(drive -> shards.put(shards.size(), move(blob, shards.size(), drive, damage)));
        return new BlobLayout(blob.blob(), blob.length(), scheme, blob.unitBytes(), shards);
    }

    @Override
    public void discard(BlobLayout newShards) {
        discarded.addAll(newShards.shards().values());
    }
}
