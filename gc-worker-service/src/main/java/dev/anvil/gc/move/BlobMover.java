package dev.anvil.gc.move;

import dev.anvil.blob.BlobRepairer;
import dev.anvil.blob.BlobRewriter;
import dev.anvil.blob.DamageListener;
import dev.anvil.blob.ShardDamage;
import dev.anvil.blob.ShardException;
import dev.anvil.blob.TooFewShardsException;
import dev.anvil.catalogue.blob.BlobStatus;
import dev.anvil.gc.blob.BlobCatalogue;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.DriveId;
import dev.anvil.model.ShardPlacement;
import dev.anvil.placement.Relocation;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;

/**
 * Writes the new shards of a relocation, and then replaces the old ones in one transaction. Until then the blob has all
 * its old shards, and afterwards all new ones. Thread-safe.
 */
public final class BlobMover {
    private final BlobCatalogue catalogue;
    private final BlobRepairer repairer;
    private final BlobRewriter rewriter;
    private final DamageListener damageListener;
    private final Predicate<DriveId> isInService;

    /**
     * @param damageListener is notified of a lost shard that the blob still has after the move
     * @param isInService whether a drive may become the location of a shard
     */
    public BlobMover(
            BlobCatalogue catalogue,
            BlobRepairer repairer,
            BlobRewriter rewriter,
            DamageListener damageListener,
            Predicate<DriveId> isInService) {
        this.catalogue = catalogue;
        this.repairer = repairer;
        this.rewriter = rewriter;
        this.damageListener = damageListener;
        this.isInService = isInService;
    }

    /** With {@code needsSpace}, the replaced shards are deleted as soon as running reads allow it. */
    public MoveResult move(BlobStatus.Live blob, Relocation relocation, boolean needsSpace) {
        Queue<ShardDamage> losses = new ConcurrentLinkedQueue<>();
        MoveResult result = move(blob, relocation, needsSpace, damage -> {
            if (damage.isLoss() && losses.stream().noneMatch(known -> known.slot() == damage.slot())) {
                losses.add(damage);
            }
        });
        losses.stream()
                .filter(loss -> !(result instanceof MoveResult.Moved
                        && relocation.targets().containsKey(loss.slot())))
                .findFirst()
                .ifPresent(damageListener::onDamage);
        return result;
    }

    private MoveResult move(BlobStatus.Live blob, Relocation relocation, boolean needsSpace, DamageListener damage) {
        if (!areInService(relocation)) {
            return new MoveResult.Refused("a target drive is not in service, or other nodes cannot reach it");
        }
        BlobLayout replacements;
        try {
            replacements = relocation.scheme().equals(blob.layout().scheme())
                    ? copy(blob.layout(), relocation, damage)
                    : rewriter.rewrite(
                            blob.layout(),
                            relocation.scheme(),
                            List.copyOf(new TreeMap<>(relocation.targets()).values()),
                            damage);
        } catch (ShardException e) {
            return new MoveResult.Refused(String.valueOf(e.getMessage()));
        } catch (TooFewShardsException e) {
            return new MoveResult.Failed(String.valueOf(e.getMessage()));
        }
        // A large blob takes minutes, in which a target may have failed or been removed.
        if (!areInService(relocation)) {
            rewriter.discard(replacements);
            return new MoveResult.Refused("a target drive is no longer in service");
        }
        try {
            if (catalogue.replace(replacements, blob.placementVersion(), needsSpace)) {
                return new MoveResult.Moved();
            }
        } catch (ServiceFailure e) {
            if (e.kind() != ServiceFailure.Kind.INVALID && !e.is(RefusalReason.SHARD_TOO_OLD)) {
                // The catalogue may refer to the new shards, so they stay (rule SILENT).
                throw e;
            }
            rewriter.discard(replacements);
            return new MoveResult.Failed(e.message());
        }
        rewriter.discard(replacements);
        return new MoveResult.Changed();
    }

    private boolean areInService(Relocation relocation) {
        return relocation.targets().values().stream().allMatch(isInService);
    }

    private BlobLayout copy(BlobLayout blob, Relocation relocation, DamageListener damage) {
        Map<Integer, ShardPlacement> copies = new HashMap<>();
        try {
            relocation.targets().forEach((slot, target) -> copies.put(slot, repairer.move(blob, slot, target, damage)));
        } catch (RuntimeException e) {
            rewriter.discard(withShards(blob, copies));
            throw e;
        }
        return withShards(blob, copies);
    }

    private static BlobLayout withShards(BlobLayout blob, Map<Integer, ShardPlacement> shards) {
        return new BlobLayout(blob.blob(), blob.length(), blob.scheme(), blob.unitBytes(), shards);
    }
}
