package dev.anvil.blob;

import dev.anvil.blob.BlobIoStatistics.Event;
import dev.anvil.model.BlobId;
import dev.anvil.model.DriveId;
import dev.anvil.model.RedundancyScheme;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Applies rule SEALED (docs/PROTOCOL.md) to one new blob: it chooses the drives of each attempt, and decides which
 * drives to wait for and whether the result is safe enough. Not thread-safe.
 */
final class WriteAttempts implements BlobWrite.Supervisor {
    /** A blob has a limited number of shard ids. */
    private static final int MAX_ATTEMPTS = 64;

    private final BlobIoContext context;
    private final BlobId blob;
    private final RedundancyScheme preferred;
    private final List<DriveId> drives;
    private final int minNodes;
    private final int maxLength;
    private final Map<DriveId, ShardException> failures = new HashMap<>();

    /** Whether any drive was avoided or has failed. Otherwise the first attempt is the best one. */
    private boolean disturbed;

    private int attempts;
    private long deadline;

    WriteAttempts(
            BlobIoContext context,
            BlobId blob,
            RedundancyScheme preferred,
            List<DriveId> drives,
            int minNodes,
            int maxLength) {
        this.context = context;
        this.blob = blob;
        this.preferred = preferred;
        this.drives = drives;
        this.minNodes = minNodes;
        this.maxLength = maxLength;
        renewDeadline();
    }

    /** Attempts begin only for a limited time, which does not include the time in which the client sends the body. */
    void renewDeadline() {
        deadline = System.nanoTime() + context.settings().sealTimeout().toNanos();
    }

    /**
     * Opens the shards of the next attempt.
     *
     * @param repeatable whether the caller has the content without reading it from the shards of this attempt
     */
    BlobWrite begin(boolean repeatable, int unitBytes) {
        while (true) {
            WritePlan plan = planFor(working());
            if (!isSufficient(plan)) {
                // Drives that did not answer a moment ago are the last resort.
                plan = planFor(notFailed());
                requireSufficient(plan);
                plan.drives().forEach(context.drives()::resetFailures);
            }
            if (attempts == 1) {
                context.statistics().add(Event.REPEATED_WRITE, 1);
            }
            BlobWrite write = new BlobWrite(context, blob, plan, unitBytes, attempts++, repeatable, this);
            WritePlan opened = write.remaining();
            boolean repeat = shouldRepeat(opened);
            if (!repeat && isSufficient(opened)) {
                return write;
            }
            write.close();
            if (!repeat) {
                throw tooFewDrives(opened);
            }
        }
    }

    /** Returns whether another attempt is possible and would be better. */
    boolean shouldRepeat(WritePlan achieved) {
        return disturbed
                && attempts < MAX_ATTEMPTS
                && System.nanoTime() - deadline < 0
                && isBetter(planFor(isSufficient(achieved) ? working() : notFailed()), achieved);
    }

    boolean isBetter(WritePlan plan, WritePlan other) {
        return isSufficient(plan) && (!isSufficient(other) || plan.isSaferThan(other, context.drives()::nodeOf));
    }

    /** One of two copies is a quorum, but not for a blob that was meant to survive two losses. */
    boolean isSufficient(WritePlan plan) {
        return plan.hasQuorum() && (plan.spareShards() > 0 || preferred.parity() < 2) && hasEnoughNodes(plan);
    }

    private boolean hasEnoughNodes(WritePlan plan) {
        if (minNodes == 1) {
            return true;
        }
        Set<Object> nodes = new HashSet<>();
        plan.drives().forEach(drive -> nodes.add(context.drives().nodeOf(drive)));
        return nodes.size() >= minNodes;
    }

    /** Returns whether the blob would not survive a node, although three or more working nodes can avoid it. */
    boolean needlesslyDependsOnANode(WritePlan achieved) {
        if (!disturbed || achieved.survivesANode(context.drives()::nodeOf)) {
            return false;
        }
        List<DriveId> working = working();
        return countNodes(working) > 2 && planFor(working).survivesANode(context.drives()::nodeOf);
    }

    void requireSufficient(WritePlan achieved) {
        if (!isSufficient(achieved)) {
            throw tooFewDrives(achieved);
        }
    }

    private WritePlan planFor(List<DriveId> available) {
        // A node that is down is not among the drives, but the preferred scheme then has as much parity as data.
        RedundancyScheme scheme = disturbed && (countNodes(drives) > 2 || preferred.parity() == preferred.data())
                ? preferred.forRemainingNodes(drivesPerNode(available))
                : preferred;
        WritePlan plan = WritePlan.of(scheme, available, context.drives()::nodeOf);
        WritePlan faster = plan.avoiding(context.drives()::isSlow, available, context.drives()::nodeOf, this::forSize);
        return isSufficient(faster) ? faster : forSize(plan);
    }

    private WritePlan forSize(WritePlan plan) {
        return WritePlan.onFirstOf(plan.drives(), context.settings().schemeFor(maxLength, plan.scheme()));
    }

    private List<DriveId> working() {
        List<DriveId> working = new ArrayList<>(drives.size());
        for (DriveId drive : drives) {
            if (isWorking(drive)) {
                working.add(drive);
            } else {
                disturbed = true;
            }
        }
        return working;
    }

    private boolean isWorking(DriveId drive) {
        return !failures.containsKey(drive)
                && context.drives().isLikelyReachable(drive)
                && !context.hangingDrives().contains(drive);
    }

    private List<DriveId> notFailed() {
        return drives.stream()
                .filter(drive ->
                        !failures.containsKey(drive) || !failures.get(drive).wasTried())
                .toList();
    }

    @Override
    public boolean givesUp(DriveId drive, Duration silence, List<DriveId> holders, int neededHolders) {
        BlobIoSettings settings = context.settings();
        if (silence.compareTo(settings.suspectTimeout()) >= 0) {
            var _ = context.drives().probeNode(drive);
        }
        // The drives of a machine often hang together, and each attempt would wait for the next ones.
        boolean isSuspect = context.drives().isSuspect(drive)
                || (context.hangingDrives().containsAnyOfItsNode(drive) && countNodes(drives) > 2);
        Duration limit = isSuspect ? settings.suspectTimeout() : settings.hangTimeout();
        if (isWorking(drive) && silence.compareTo(limit) < 0) {
            return false;
        }
        List<DriveId> others = working();
        others.removeIf(other -> context.hangingDrives().hangsWith(drive, other));
        // If most of the cluster seems to hang, the cause is more likely an overload, or this machine.
        boolean mostAnswer =
                2 * others.size() >= drives.size() || countNodes(others) > Math.max(1, countNodes(drives) / 2);
        return mostAnswer
                && holders.stream().filter(others::contains).count() >= neededHolders
                && isSufficient(planFor(others));
    }

    private int countNodes(List<DriveId> some) {
        return drivesPerNode(some).size();
    }

    private Collection<Integer> drivesPerNode(List<DriveId> some) {
        return some.stream()
                .collect(Collectors.toMap(context.drives()::nodeOf, _ -> 1, Integer::sum))
                .values();
    }

    @Override
    public void onFailure(DriveId drive, ShardException failure, boolean silent) {
        disturbed = true;
        // A silent drive is used again as soon as it answers, unless it is down.
        if (!silent || !context.drives().isLikelyReachable(drive)) {
            failures.put(drive, failure);
        }
    }

    /** Returns whether a drive has refused its shard although it works. */
    boolean wasRefused() {
        return failures.values().stream().anyMatch(failure -> switch (failure.failure()) {
            case DRIVE_FAILED, DRIVE_UNKNOWN, DRIVE_FOREIGN, UNREACHABLE -> false;
            case DRIVE_FULL, DRIVE_BUSY, SHARD_UNKNOWN, CORRUPT, OUT_OF_ORDER, EXPIRED -> true;
        });
    }

    @Override
    public TooFewDrivesException tooFewDrives(WritePlan achieved) {
        long full = failures.values().stream()
                .filter(failure -> failure.failure() == ShardFailure.DRIVE_FULL)
                .count();
        String reasons = failures.entrySet().stream()
                .limit(RedundancyScheme.MAX_SHARDS)
                .map(failure ->
                        "drive " + failure.getKey() + ": " + failure.getValue().getMessage())
                .collect(Collectors.joining("; "));
        boolean outOfSpace = full > 0 && 2 * full >= failures.size();
        if (achieved.hasQuorum() && !hasEnoughNodes(achieved)) {
            return new TooFewDrivesException(
                    "blob " + blob + " needs shards on " + minNodes + " nodes, but the other nodes take none"
                            + (reasons.isEmpty() ? "" : ": " + reasons),
                    outOfSpace);
        }
        return new TooFewDrivesException(
                blob,
                achieved.scheme(),
                achieved.drives().size(),
                reasons.isEmpty() ? "no more drives are available for new shards" : reasons,
                outOfSpace);
    }
}
