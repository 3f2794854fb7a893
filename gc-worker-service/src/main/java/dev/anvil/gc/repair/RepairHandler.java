package dev.anvil.gc.repair;

import dev.anvil.blob.BlobRepairer;
import dev.anvil.blob.ShardDamage;
import dev.anvil.blob.ShardException;
import dev.anvil.blob.ShardFailure;
import dev.anvil.blob.TooFewShardsException;
import dev.anvil.catalogue.blob.BlobStatus;
import dev.anvil.gc.blob.BlobCatalogue;
import dev.anvil.gc.blob.LostDriveDetector;
import dev.anvil.gc.blob.TargetDriveSelector;
import dev.anvil.gc.lease.LeaseCheck;
import dev.anvil.gc.lease.RetryDelay;
import dev.anvil.gc.lease.Task;
import dev.anvil.gc.lease.TaskOutcome;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.DriveId;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardPlacement;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Restores the missing shards of a live blob.
 *
 * <p>The task contains only the id of the blob. If the catalogue lists missing shards, these are reconstructed.
 * Otherwise, or if damage was reported, every shard is read, and those that are corrupt, missing or on a lost drive are
 * reconstructed. A drive that does not answer is not a loss, since it may return with its shards.
 */
@Component
final class RepairHandler {
    private static final Logger LOG = LoggerFactory.getLogger(RepairHandler.class);

    /** The number of target drives that one run tries for a shard. */
    private static final int MAX_TARGETS = 3;

    private final BlobCatalogue catalogue;
    private final BlobRepairer repairer;
    private final ShardCheck check;
    private final TargetDriveSelector targets;
    private final LostDriveDetector lostDrives;
    private final RetryDelay retryDelay;
    private final RepairThrottle throttle;
    private final InstantSource clock;

    RepairHandler(
            BlobCatalogue catalogue,
            BlobRepairer repairer,
            ShardCheck check,
            TargetDriveSelector targets,
            LostDriveDetector lostDrives,
            RetryDelay retryDelay,
            RepairThrottle throttle,
            InstantSource clock) {
        this.catalogue = catalogue;
        this.repairer = repairer;
        this.check = check;
        this.targets = targets;
        this.lostDrives = lostDrives;
        this.retryDelay = retryDelay;
        this.throttle = throttle;
        this.clock = clock;
    }

    /** @param status may be outdated, because the catalogue refuses a shard for a placement that has changed */
    TaskOutcome handle(Task task, BlobStatus status, LeaseCheck lease) throws InterruptedException {
        Findings findings = new Findings();
        List<String> problems = new ArrayList<>();
        int rebuilt = 0;
        BlobStatus current = status;
        // Each round restores one shard. A further one reads the catalogue again, because the placement has changed.
        for (int round = 0; ; round++) {
            if (!(current instanceof BlobStatus.Live live)) {
                return new TaskOutcome.Done("the blob is not live; nothing to repair");
            }
            yieldToClients(live.layout(), findings);
            lease.requireHeld();
            if (round == 0) {
                examine(live, findings, lease);
            }
            Optional<Integer> slot = findings.nextLost(live.layout());
            if (slot.isEmpty()) {
                break;
            }
            Optional<String> problem = rebuild(live, slot.get(), findings);
            problem.ifPresent(problems::add);
            rebuilt += problem.isEmpty() ? 1 : 0;
            if (problem.isEmpty() && findings.areAllAttempted()) {
                break;
            }
            current = catalogue.lookUp(live.layout().blob());
        }
        if (problems.isEmpty()) {
            return new TaskOutcome.Done("rebuilt " + rebuilt + " shards" + findings.unreachableMessage());
        }
        return new TaskOutcome.Postponed(retryDelay.delayFor(task, clock.instant()), String.join("; ", problems));
    }

    /**
     * A blob that one more failure would make unreadable does not wait for clients. That holds until its task ends,
     * because a pause before its second shard would keep the next such blob waiting for a slot.
     */
    private void yieldToClients(BlobLayout layout, Findings findings) {
        long usable = layout.shards().values().stream()
                .filter(shard -> !findings.isUnusable(shard))
                .filter(shard -> !lostDrives.isAbsent(shard.drive()) && !lostDrives.isLost(shard.drive()))
                .count();
        findings.urgent |= usable <= layout.scheme().data();
        if (!findings.urgent) {
            throttle.pauseIfDue();
        }
    }

    private void examine(BlobStatus.Live live, Findings findings, LeaseCheck lease) throws InterruptedException {
        BlobLayout layout = live.layout();
        layout.missingSlots().forEach(slot -> findings.addLost(slot, Optional.empty()));
        layout.shards().forEach((slot, shard) -> {
            if (lostDrives.isLost(shard.drive())) {
                findings.addLost(slot, Optional.of(shard));
            }
        });
        if (findings.hasLost() && !live.damaged()) {
            return;
        }
        List<ShardId> intact = new ArrayList<>();
        for (int slot = 0; slot < layout.scheme().shards(); slot++) {
            if (findings.lost.containsKey(slot)) {
                continue;
            }
            lease.requireHeld();
            Optional<ShardFailure> failure = check.check(layout, slot);
            if (failure.isPresent()) {
                ShardPlacement shard = layout.shard(slot).orElseThrow();
                findings.add(new ShardDamage(layout.blob(), slot, shard, failure.get()));
            } else {
                intact.add(layout.shard(slot).orElseThrow().shard());
            }
        }
        if (live.damaged()) {
            catalogue.noteIntact(layout.blob(), intact);
        }
    }

    /** Returns the reason why the shard could not be restored, or empty on success. */
    private Optional<String> rebuild(BlobStatus.Live live, int slot, Findings findings) {
        BlobLayout layout = live.layout();
        List<String> refusals = new ArrayList<>();
        for (DriveId target : targetsFor(layout, slot)) {
            try {
                ShardPlacement replacement =
                        repairer.rebuild(layout, slot, target, findings::add, () -> yieldToClients(layout, findings));
                if (!catalogue.swap(layout.blob(), slot, live.placementVersion(), replacement)) {
                    // The other change of the blob is kept, and this shard is garbage.
                    return Optional.of("slot " + slot + ": the placement was changed in the meantime");
                }
                LOG.debug("Reconstructed slot {} of blob {} on drive {}", slot, layout.blob(), target);
                return Optional.empty();
            } catch (ShardException e) {
                refusals.add("drive " + target + ": " + e.getMessage());
            } catch (TooFewShardsException e) {
                reportDamage(findings);
                if (e.damages().stream().allMatch(ShardDamage::isLoss)) {
                    // Too many shards are lost, which an operator must see.
                    throw e;
                }
                return Optional.of(String.valueOf(e.getMessage()));
            }
        }
        reportDamage(findings);
        return Optional.of("slot " + slot + ": no drive accepts the shard " + refusals);
    }

    /** The damage outlasts this run, and the census would count these shards until the next audit. */
    private void reportDamage(Findings findings) {
        findings.unreported.forEach(shard -> catalogue.noteBroken(shard.drive(), List.of(shard.shard()), "repair"));
        findings.unreported.clear();
    }

    private List<DriveId> targetsFor(BlobLayout layout, int slot) {
        Set<DriveId> usedDrives = new HashSet<>();
        layout.shards().forEach((other, shard) -> {
            if (other != slot) {
                usedDrives.add(shard.drive());
            }
        });
        return targets.candidates(layout, usedDrives).stream()
                .limit(MAX_TARGETS)
                .toList();
    }

    /** What this run has found out about the blob. */
    private static final class Findings {
        /** The lost shards by position in the stripe; empty if the catalogue has no shard there. */
        private final Map<Integer, Optional<ShardPlacement>> lost = new TreeMap<>();

        private final Set<Integer> attempted = new HashSet<>();
        private final Set<DriveId> unreachableDrives = new HashSet<>();
        private final Set<ShardPlacement> unreported = new HashSet<>();
        private boolean urgent;

        void addLost(int slot, Optional<ShardPlacement> shard) {
            lost.put(slot, shard);
        }

        void add(ShardDamage damage) {
            if (damage.isLoss()) {
                addLost(damage.slot(), Optional.of(damage.shard()));
                unreported.add(damage.shard());
            } else {
                unreachableDrives.add(damage.shard().drive());
            }
        }

        boolean isUnusable(ShardPlacement shard) {
            return lost.containsValue(Optional.of(shard)) || unreachableDrives.contains(shard.drive());
        }

        boolean areAllAttempted() {
            return attempted.containsAll(lost.keySet());
        }

        boolean hasLost() {
            return !lost.isEmpty();
        }

        /**
         * Returns the next shard to restore. If the catalogue has another shard at this position by now, another worker
         * has repaired it.
         */
        Optional<Integer> nextLost(BlobLayout layout) {
            Optional<Integer> next = lost.entrySet().stream()
                    .filter(entry -> !attempted.contains(entry.getKey()))
                    .filter(entry -> layout.shard(entry.getKey()).equals(entry.getValue()))
                    .map(Map.Entry::getKey)
                    .findFirst();
            next.ifPresent(attempted::add);
            return next;
        }

        /**
         * Describes the drives that did not answer. Their shards may return, and otherwise the census will find them.
         */
        String unreachableMessage() {
            return unreachableDrives.isEmpty() ? "" : "; no answer from " + unreachableDrives;
        }
    }
}
