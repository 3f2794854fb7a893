package dev.anvil.gc.reconcile;

import dev.anvil.blob.BlobRewriter;
import dev.anvil.blob.ShardException;
import dev.anvil.catalogue.blob.BlobStatus;
import dev.anvil.catalogue.blob.ShardReplacement;
import dev.anvil.gc.blob.BlobCatalogue;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.DriveId;
import dev.anvil.model.ShardPlacement;
import dev.anvil.model.Urgency;
import dev.anvil.placement.Goal;
import dev.anvil.placement.Relocation;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.membership.ClusterView;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Executes the plans for repairs, drains and rebalancing. It writes all new shards of a blob, and then replaces the old
 * ones in one transaction (docs/PROTOCOL.md, "Replacing the shards of a live blob"). Thread-safe.
 */
final class Reconciler {
    private static final int MAX_ATTEMPTS = 3;

    private final BlobCatalogue catalogue;
    private final Function<Urgency, BlobRewriter> createRewriter;
    private final Map<Urgency, BlobRewriter> rewriters = new ConcurrentHashMap<>();
    private final Predicate<DriveId> isLost;
    private final Supplier<ClusterView> views;
    private final PlannerSource planners;

    Reconciler(
            BlobCatalogue catalogue,
            Function<Urgency, BlobRewriter> createRewriter,
            Predicate<DriveId> isLost,
            Supplier<ClusterView> views) {
        this.catalogue = catalogue;
        this.createRewriter = createRewriter;
        this.isLost = isLost;
        this.views = views;
        this.planners = new PlannerSource(views);
    }

    Set<Integer> lostSlots(BlobLayout blob, BlobFindings findings) {
        Set<Integer> lost = new TreeSet<>(blob.missingSlots());
        lost.addAll(blob.slotsOf(shard -> findings.damaged().contains(shard) || isLost.test(shard.drive())));
        return lost;
    }

    Urgency urgencyOfRepair(BlobLayout blob, BlobFindings findings) {
        return planners.current()
                .goalOfRepair(blob.without(lostSlots(blob, findings)), findings.avoided())
                .urgency();
    }

    /**
     * Repairs or drains a blob. It plans again if a target has refused its shard, or a read has found further damage.
     *
     * @throws TooFewShardsException if the blob cannot be read
     */
    MoveResult reconcile(BlobStatus.Live blob, Goal goal, BlobFindings findings) {
        BlobStatus current = blob;
        try {
            for (int attempt = 1; current instanceof BlobStatus.Live live; attempt++) {
                Optional<Relocation> plan = planners.current()
                        .plan(live.layout(), lostSlots(live.layout(), findings), findings.avoided(), goal);
                if (plan.isEmpty()) {
                    break;
                }
                MoveResult result = execute(live, plan.get(), findings);
                boolean isComplete =
                        result instanceof MoveResult.Moved && findings.damaged().isEmpty();
                if (isComplete || plan.get().targets().isEmpty() || attempt == MAX_ATTEMPTS) {
                    return result;
                }
                current = catalogue.lookUp(live.layout().blob());
            }
            return new MoveResult.Changed();
        } finally {
            reportDamage(findings);
        }
    }

    /** Writes all shards of a blob anew, with content that does not come from the drives. */
    MoveResult recreate(BlobStatus.Live blob, BlobFindings findings, BlobRewriter.Content content) {
        Relocation plan = planners.current().planAnew(blob.layout(), findings.avoided());
        return plan.obstacle()
                .map(findings::failure)
                .orElseGet(() -> new Execution(blob, plan, findings, content).run());
    }

    /**
     * Executes a plan of the rebalancing, which depends on the loads that only its caller knows.
     *
     * @throws TooFewShardsException if the blob cannot be read
     */
    MoveResult move(BlobStatus.Live blob, Relocation plan) {
        BlobFindings findings = new BlobFindings();
        try {
            return execute(blob, plan, findings);
        } finally {
            reportDamage(findings);
        }
    }

    /** The damage outlasts this run, and the census would count these shards until the next audit. */
    private void reportDamage(BlobFindings findings) {
        findings.damaged().forEach(shard -> catalogue.noteBroken(shard.drive(), List.of(shard.shard()), "repair"));
    }

    private MoveResult execute(BlobStatus.Live blob, Relocation plan, BlobFindings findings) {
        MoveResult result =
                plan.targets().isEmpty() ? new MoveResult.Changed() : new Execution(blob, plan, findings, null).run();
        return plan.obstacle().map(findings::failure).orElse(result);
    }

    /** The execution of one plan. */
    private final class Execution {
        private final BlobStatus.Live blob;
        private final Relocation plan;
        private final BlobFindings findings;
        private final BlobLayout intact;
        private final BlobRewriter rewriter;
        private final BlobRewriter.@Nullable Content content;
        private final boolean isRewrite;

        /** @param content null if the shards of the blob are read */
        Execution(
                BlobStatus.Live blob, Relocation plan, BlobFindings findings, BlobRewriter.@Nullable Content content) {
            this.content = content;
            this.blob = blob;
            this.plan = plan;
            this.findings = findings;
            this.intact = blob.layout().without(lostSlots(blob.layout(), findings));
            this.rewriter = rewriters.computeIfAbsent(plan.goal().urgency(), createRewriter);
            this.isRewrite = content != null || !plan.scheme().equals(intact.scheme());
        }

        MoveResult run() {
            BlobLayout written;
            try {
                written = write();
            } catch (ShardException e) {
                return findings.failure(String.valueOf(e.getMessage()));
            }
            try {
                return commit(written);
            } catch (ServiceFailure e) {
                if (e.kind() != ServiceFailure.Kind.INVALID && !e.is(RefusalReason.SHARD_TOO_OLD)) {
                    // The catalogue may refer to the new shards, so they stay (rule SILENT).
                    throw e;
                }
                rewriter.discard(written);
                return findings.failure(e.message());
            }
        }

        private BlobLayout write() {
            List<DriveId> drives = List.copyOf(new TreeMap<>(plan.targets()).values());
            if (content != null) {
                return rewriter.recreate(blob.layout(), plan.scheme(), drives, content);
            }
            return isRewrite
                    ? rewriter.rewrite(blob.layout(), plan.scheme(), drives, findings)
                    : rewriter.copy(
                            blob.layout(),
                            Set.copyOf(intact.missingSlots()),
                            plan.targets(),
                            findings,
                            findings::onRefusal);
        }

        /** A large blob takes minutes, so its finished shards are kept as far as they still fit. */
        private MoveResult commit(BlobLayout written) {
            BlobStatus current = blob;
            for (int attempt = 0; attempt < MAX_ATTEMPTS && current instanceof BlobStatus.Live live; attempt++) {
                Set<Integer> lost = lostSlots(live.layout(), findings);
                BlobLayout fitting = written.without(outdatedSlots(written, live.layout()));
                if (fitting.shards().size() < (isRewrite ? plan.scheme().shards() : 1)
                        || !planners.current()
                                .isSafe(intact, plan, live.layout().without(lost), fitting.drives())) {
                    break;
                }
                // The sweep does not expect shards whose loss the census has not seen, so those are reclaimed.
                lost.retainAll(intact.missingSlots());
                if (catalogue.replace(new ShardReplacement(fitting, live.placementVersion(), lost, needsSpace()))) {
                    replacedBy(fitting.shards().keySet()).forEach(findings::onReplaced);
                    rewriter.discard(written.without(fitting.shards().keySet()));
                    return fitting.drives().equals(plan.targets()) ? new MoveResult.Moved() : incomplete(current);
                }
                current = catalogue.lookUp(written.blob());
            }
            rewriter.discard(written);
            return incomplete(current);
        }

        private MoveResult incomplete(BlobStatus current) {
            return current.equals(blob)
                    ? findings.failure("a target has refused its shard, or the drives have changed")
                    : new MoveResult.Changed();
        }

        /** The content of a slot depends only on the blob, its scheme and its unit size (rule VERSION). */
        private Set<Integer> outdatedSlots(BlobLayout written, BlobLayout current) {
            boolean hasSameCoding =
                    current.scheme().equals(intact.scheme()) && current.unitBytes() == intact.unitBytes();
            Set<Integer> outdated = new HashSet<>();
            written.drives().forEach((slot, drive) -> {
                boolean isFree = current.shard(slot).equals(blob.layout().shard(slot))
                        && !current.without(Set.of(slot)).drives().containsValue(drive);
                if (!hasSameCoding
                        || !(isRewrite || isFree)
                        || !planners.current().isInService(drive, plan.goal())) {
                    outdated.add(slot);
                }
            });
            return outdated;
        }

        private Stream<ShardPlacement> replacedBy(Set<Integer> slots) {
            return blob.layout().shards().entrySet().stream()
                    .filter(shard -> isRewrite || slots.contains(shard.getKey()))
                    .map(Map.Entry::getValue);
        }

        /** Replaced shards are kept for backups unless a drive is full, or the larger shards of a drain do not fit. */
        private boolean needsSpace() {
            ClusterView view = views.get();
            double growth = (double) intact.scheme().data() / plan.scheme().data() - 1;
            return replacedBy(plan.targets().keySet())
                    .map(ShardPlacement::drive)
                    .filter(id -> !view.draining().contains(id))
                    .flatMap(id -> view.nodeOf(id).stream()
                            .flatMap(node -> node.drives().stream())
                            .filter(drive -> drive.id().equals(id) && drive.readable()))
                    .anyMatch(drive -> plan.goal().isRebalancing()
                            ? drive.bytesAboveHeadroom() <= 0
                            : isRewrite && drive.bytesForMoves() < growth * drive.usedBytes());
        }
    }
}
