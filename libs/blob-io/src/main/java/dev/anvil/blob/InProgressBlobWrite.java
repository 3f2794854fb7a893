package dev.anvil.blob;

import dev.anvil.blob.BlobIoStatistics.Event;
import dev.anvil.erasure.ErasureCoder;
import dev.anvil.erasure.UnitBuffer;
import dev.anvil.model.BlobId;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.DriveId;
import dev.anvil.model.RedundancyScheme;
import dev.anvil.model.ShardPlacement;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Writes one blob to its drives. Not thread-safe. The writing thread waits for the slowest drive, which limits the
 * speed at which the body is read.
 *
 * <p>A shard is <em>open</em> after its first unit, then <em>sealing</em>, then <em>sealed</em>; or it has
 * <em>failed</em>. While the first stripe is in memory, a failed shard is restarted on the next spare drive. Later it
 * remains failed, and the write continues as long as the quorum can be reached.
 *
 * <p>A drive that hangs accepts a small shard and never answers. If such drives keep a blob of one stripe from its
 * quorum, their shards are also sent to spare drives, and the first one that is sealed counts (a hedged request).
 * They go only to the same node or to an unused one, so that the blob survives the loss of as many nodes.
 */
final class InProgressBlobWrite implements AutoCloseable {
    /** Added to the numbers of the attempts of hedges, so that their ids differ from those of both writes of a blob. */
    private static final int HEDGE_ATTEMPTS = 2 * RetryableShardWrite.MAX_ATTEMPTS;

    private final BlobIoComponents context;
    private final BlobId blob;
    private final RedundancyScheme scheme;
    private final List<DriveId> drives;
    private final Set<DriveId> failedDrives = new HashSet<>();

    /** Drives that were skipped, because they could not be reached a moment ago. */
    private final Set<DriveId> skippedDrives = new LinkedHashSet<>();

    private final ErasureCoder coder;
    private final List<RetryableShardWrite> slots = new ArrayList<>();
    private final List<RetryableShardWrite> hedges = new ArrayList<>();
    private final int firstAttempt;
    private final Deque<DriveId> spares = new ArrayDeque<>();
    private final SingleConsumerQueue<RetryableShardWrite> settled = new SingleConsumerQueue<>();
    private final List<String> failures = new ArrayList<>();
    private final byte[] parity;

    private UnitBuffer[] stripe = new UnitBuffer[0];
    private int fullDrives;
    private int unitLength;
    private int stripes;
    private long length;
    private boolean started;
    private boolean ended;

    InProgressBlobWrite(
            BlobIoComponents context, BlobId blob, RedundancyScheme scheme, List<DriveId> drives, int firstAttempt) {
        this.context = context;
        this.blob = blob;
        this.scheme = scheme;
        this.coder = context.coding().coder(scheme.data(), scheme.parity());
        for (int slot = 0; slot < scheme.shards(); slot++) {
            slots.add(new RetryableShardWrite(context, blob, slot, firstAttempt, settled));
        }
        this.drives = drives;
        this.firstAttempt = firstAttempt;
        List<DriveId> unreachable = new ArrayList<>();
        for (DriveId drive : drives) {
            (context.drives().isLikelyReachable(drive) ? spares : unreachable).add(drive);
        }
        spares.addAll(unreachable);
        if (spares.size() < scheme.writeQuorum()) {
            throw new TooFewDrivesException(
                    blob, scheme, spares.size(), "no more drives are available for new shards", false);
        }
        // With copies, the parity units are the data itself.
        this.parity = scheme.isCopies()
                ? new byte[0]
                : context.buffers().acquire(scheme.parity() * context.settings().unitBytes());
    }

    /**
     * Sends a stripe, or only the end of the blob. The caller may reuse the array when this method returns, except for
     * the last stripe, which must not be changed before {@link #finish} returns.
     */
    void writeStripe(byte[] data, int bytes, boolean last) {
        length += bytes;
        ended = last;
        boolean withUnit = bytes > 0;
        if (withUnit) {
            encode(data, bytes);
            stripes++;
        }
        for (RetryableShardWrite slot : slots) {
            if (started) {
                continueWriting(slot, withUnit);
            } else {
                start(slot, withUnit);
            }
        }
        if (!started) {
            retrySkippedDrives(withUnit);
        }
        started = true;
        requireQuorum();
    }

    /** Tries the skipped drives if the write would otherwise fail, because they may be reachable again. */
    private void retrySkippedDrives(boolean withUnit) {
        if (aliveSlots() < scheme.writeQuorum() && !skippedDrives.isEmpty()) {
            skippedDrives.forEach(context.drives()::resetFailures);
            spares.addAll(skippedDrives);
            slots.forEach(slot -> start(slot, withUnit));
        }
    }

    private void encode(byte[] data, int bytes) {
        unitLength = StripeLayout.unitLength(bytes, scheme.data());
        Arrays.fill(data, bytes, unitLength * scheme.data(), (byte) 0);
        stripe = new UnitBuffer[scheme.shards()];
        for (int slot = 0; slot < stripe.length; slot++) {
            if (slot < scheme.data()) {
                stripe[slot] = new UnitBuffer(data, slot * unitLength);
            } else {
                stripe[slot] =
                        scheme.isCopies() ? stripe[0] : new UnitBuffer(parity, (slot - scheme.data()) * unitLength);
            }
        }
        if (!scheme.isCopies()) {
            coder.encode(
                    Arrays.copyOfRange(stripe, 0, scheme.data()),
                    Arrays.copyOfRange(stripe, scheme.data(), stripe.length),
                    unitLength);
        }
    }

    private void start(RetryableShardWrite slot, boolean withUnit) {
        while (!slot.isAlive() && slot.mayTryAgain() && !spares.isEmpty()) {
            startOn(spares.remove(), slot, withUnit);
        }
    }

    private void startOn(DriveId drive, RetryableShardWrite slot, boolean withUnit) {
        try {
            slot.open(drive);
            send(slot, withUnit);
        } catch (ShardException e) {
            onFailure(slot, e);
        }
    }

    private void continueWriting(RetryableShardWrite slot, boolean withUnit) {
        if (slot.isOpen()) {
            try {
                send(slot, withUnit);
            } catch (ShardException e) {
                onFailure(slot, e);
            }
        }
    }

    private void send(RetryableShardWrite slot, boolean withUnit) {
        if (withUnit) {
            slot.append(stripe[slot.index()], unitLength, ended);
        } else if (ended) {
            slot.seal();
        }
    }

    private void onFailure(RetryableShardWrite slot, ShardException failure) {
        failedDrives.add(slot.placement().drive());
        if (!failure.wasTried()) {
            skippedDrives.add(slot.placement().drive());
        }
        fullDrives += failure.failure() == ShardFailure.DRIVE_FULL ? 1 : 0;
        failures.add("slot " + slot.index() + " on drive " + slot.driveName() + ": " + failure.getMessage());
        slot.fail();
    }

    /**
     * Waits until the write quorum of shards is durable, and for a limited time for the others.
     *
     * @param repeatable whether the caller can write the blob again with a smaller scheme
     */
    BlobLayout finish(boolean repeatable) {
        BlobIoSettings settings = context.settings();
        long deadline = System.nanoTime() + settings.sealTimeout().toNanos();
        int quorum = scheme.writeQuorum();
        try {
            // While no drive has answered, all may be overloaded, and further shards would make that worse.
            if (stripes <= 1
                    && awaitSealed(1, deadline)
                    && !awaitSealed(quorum, within(settings.stragglerTimeout(), deadline))) {
                hedge();
                if (repeatable && !awaitSealed(quorum, within(settings.openTimeout(), deadline))) {
                    failIfSmallerSchemeIsAsSafe();
                }
            }
            if (awaitSealed(quorum, deadline)) {
                var _ = awaitSealed(slots.size(), within(settings.stragglerTimeout(), deadline));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new TooFewDrivesException(blob, scheme, sealedSlots(), "interrupted", false);
        }
        if (sealedSlots() < scheme.writeQuorum()) {
            failures.add("no response within " + context.settings().sealTimeout());
            throw tooFewDrives(sealedSlots());
        }
        return layout();
    }

    private static long within(Duration timeout, long deadline) {
        long now = System.nanoTime();
        return now + Math.min(timeout.toNanos(), deadline - now);
    }

    /** Returns false if the deadline passes first, or if no more answers are expected. */
    private boolean awaitSealed(int count, long deadline) throws InterruptedException {
        while (sealedSlots() < count) {
            RetryableShardWrite slot = slots.stream().anyMatch(RetryableShardWrite::isSealing)
                    ? settled.poll(deadline - System.nanoTime())
                    : null;
            if (slot == null) {
                return false;
            }
            slot.settle().ifPresent(failure -> failedWhileSealing(slot, failure));
            promoteHedges();
            requireQuorum();
        }
        return true;
    }

    private void hedge() {
        for (RetryableShardWrite slot : slots) {
            if (slot.isSealing()) {
                RetryableShardWrite hedge =
                        new RetryableShardWrite(context, blob, slot.index(), firstAttempt + HEDGE_ATTEMPTS, settled);
                hedges.add(hedge);
                for (DriveId spare : List.copyOf(spares)) {
                    if (!hedge.isAlive() && hedge.mayTryAgain() && (isInNodeOf(slot, spare) || isInUnusedNode(spare))) {
                        spares.remove(spare);
                        startOn(spare, hedge, stripes == 1);
                    }
                }
            }
        }
    }

    private boolean isInUnusedNode(DriveId drive) {
        return Stream.concat(slots.stream(), hedges.stream())
                .noneMatch(slot -> slot.isAlive() && isInNodeOf(slot, drive));
    }

    private boolean isInNodeOf(RetryableShardWrite slot, DriveId drive) {
        return context.drives().shareANode(slot.placement().drive(), drive);
    }

    /** Exchanges each hedge with the write in its slot if it has come further. */
    private void promoteHedges() {
        for (int i = 0; i < hedges.size(); i++) {
            RetryableShardWrite hedge = hedges.get(i);
            RetryableShardWrite slot = slots.get(hedge.index());
            if (!slot.isAlive() || (hedge.isSealed() && !slot.isSealed())) {
                slots.set(hedge.index(), hedge);
                hedges.set(i, slot);
            }
        }
    }

    /** Stops waiting for drives that do not answer, if the others can store the blob with as much parity. */
    private void failIfSmallerSchemeIsAsSafe() {
        List<DriveId> silent = Stream.concat(slots.stream(), hedges.stream())
                .filter(RetryableShardWrite::isSealing)
                .map(slot -> slot.placement().drive())
                .toList();
        RedundancyScheme smaller =
                scheme.forAvailableDrives(drivesWithoutFailure().size() - silent.size());
        boolean theirNodesAnswer = silent.stream()
                .allMatch(drive -> slots.stream().anyMatch(slot -> slot.isSealed() && isInNodeOf(slot, drive)));
        if (theirNodesAnswer && !smaller.equals(scheme) && smaller.parity() >= scheme.parity()) {
            failedDrives.addAll(silent);
            failures.add("no response from the drives " + silent);
            throw tooFewDrives(sealedSlots());
        }
    }

    private void failedWhileSealing(RetryableShardWrite slot, ShardException failure) {
        onFailure(slot, failure);
        if (stripes <= 1 && !hedges.contains(slot)) {
            start(slot, stripes == 1);
        }
    }

    private BlobLayout layout() {
        Map<Integer, ShardPlacement> shards = new HashMap<>();
        for (RetryableShardWrite slot : slots) {
            if (slot.isSealed()) {
                shards.put(slot.index(), slot.placement());
            }
        }
        context.statistics().add(Event.MISSING_SHARD, slots.size() - shards.size());
        return new BlobLayout(blob, length, scheme, context.settings().unitBytes(), shards);
    }

    private int sealedSlots() {
        int sealed = 0;
        for (RetryableShardWrite slot : slots) {
            sealed += slot.isSealed() ? 1 : 0;
        }
        return sealed;
    }

    private void requireQuorum() {
        int alive = aliveSlots();
        if (alive < scheme.writeQuorum()) {
            throw tooFewDrives(alive);
        }
    }

    private int aliveSlots() {
        return (int) slots.stream().filter(RetryableShardWrite::isAlive).count();
    }

    /** Returns the drives that have not failed, including those that were not tried. */
    List<DriveId> drivesWithoutFailure() {
        return drives.stream().filter(drive -> !failedDrives.contains(drive)).toList();
    }

    private TooFewDrivesException tooFewDrives(int possible) {
        boolean outOfSpace = fullDrives > 0 && possible + fullDrives >= scheme.writeQuorum();
        return new TooFewDrivesException(blob, scheme, possible, String.join("; ", failures), outOfSpace);
    }

    /** Deletes the shards that are not durable, or all shards if the write failed. */
    @Override
    public void close() {
        boolean succeeded = ended && sealedSlots() >= scheme.writeQuorum();
        for (RetryableShardWrite slot : slots) {
            slot.close(!succeeded);
        }
        hedges.forEach(hedge -> hedge.close(true));
        context.buffers().release(parity);
    }
}
