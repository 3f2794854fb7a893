package dev.anvil.gc.reconcile;

import dev.anvil.blob.BlobRewriter;
import dev.anvil.blob.DamageListener;
import dev.anvil.blob.ShardException;
import dev.anvil.blob.ShardFailure;
import dev.anvil.gc.blob.BlobCatalogue;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.DriveId;
import dev.anvil.model.RedundancyScheme;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardPlacement;
import dev.anvil.model.Urgency;
import dev.anvil.runtime.membership.ClusterView;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** Creates the ids of new shards without any content. */
final class FakeShardWrites {
    final Set<DriveId> refusing = ConcurrentHashMap.newKeySet();
    final Set<DriveId> lostDrives = ConcurrentHashMap.newKeySet();
    final List<ShardPlacement> discarded = new CopyOnWriteArrayList<>();
    /** The slots that were reconstructed instead of copied. */
    final List<Integer> rebuilt = new CopyOnWriteArrayList<>();
    /** One entry for each read of a blob. */
    final List<Urgency> reads = new CopyOnWriteArrayList<>();

    final AtomicLong recreatedBytes = new AtomicLong();

    /** Runs while a shard is written. */
    BiConsumer<BlobLayout, DamageListener> onWrite = (_, _) -> {};

    Reconciler reconciler(BlobCatalogue catalogue, Supplier<ClusterView> views) {
        return new Reconciler(catalogue, Rewriter::new, lostDrives::contains, views);
    }

    private final class Rewriter implements BlobRewriter {
        private final Urgency urgency;

        Rewriter(Urgency urgency) {
            this.urgency = urgency;
        }

        @Override
        public BlobLayout copy(
                BlobLayout blob,
                Set<Integer> lost,
                Map<Integer, DriveId> targets,
                DamageListener damage,
                BiConsumer<DriveId, ShardException> refusals) {
            if (!Collections.disjoint(blob.without(lost).drives().values(), targets.values())) {
                throw new AssertionError("a target already has a shard");
            }
            Map<Integer, ShardPlacement> shards = write(blob, targets, damage, refusals);
            shards.keySet().stream().filter(lost::contains).forEach(rebuilt::add);
            return blob.withShards(shards);
        }

        @Override
        public BlobLayout rewrite(
                BlobLayout blob, RedundancyScheme scheme, List<DriveId> drives, DamageListener damage) {
            Map<Integer, DriveId> targets = new HashMap<>();
            drives.forEach(drive -> targets.put(targets.size(), drive));
            return new BlobLayout(
                    blob.blob(), blob.length(), scheme, blob.unitBytes(), write(blob, targets, damage, (_, refusal) -> {
                        throw refusal;
                    }));
        }

        @Override
        public BlobLayout recreate(BlobLayout blob, RedundancyScheme scheme, List<DriveId> drives, Content content) {
            try {
                content.writeTo(bytes -> recreatedBytes.addAndGet(bytes.remaining()));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            Map<Integer, ShardPlacement> shards = new TreeMap<>();
            drives.forEach(
                    drive -> shards.put(shards.size(), new ShardPlacement(drive, ShardId.create(Instant.EPOCH))));
            return new BlobLayout(blob.blob(), blob.length(), scheme, blob.unitBytes(), shards);
        }

        private Map<Integer, ShardPlacement> write(
                BlobLayout blob,
                Map<Integer, DriveId> targets,
                DamageListener damage,
                BiConsumer<DriveId, ShardException> refusals) {
            reads.add(urgency);
            Map<Integer, ShardPlacement> shards = new TreeMap<>();
            targets.forEach((slot, target) -> {
                if (refusing.contains(target)) {
                    refusals.accept(target, new ShardException(ShardFailure.DRIVE_FULL, "full"));
                } else {
                    onWrite.accept(blob, damage);
                    shards.put(slot, new ShardPlacement(target, ShardId.create(Instant.EPOCH)));
                }
            });
            return shards;
        }

        @Override
        public void discard(BlobLayout newShards) {
            discarded.addAll(newShards.shards().values());
        }
    }
}
