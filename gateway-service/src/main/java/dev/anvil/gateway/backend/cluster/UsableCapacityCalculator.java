package dev.anvil.gateway.backend.cluster;

import dev.anvil.blob.WritePlan;
import dev.anvil.model.DriveId;
import dev.anvil.placement.PlacementView;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/**
 * Calculates the {@link UsableCapacity} within the deadline of a status. New samples can take seconds on busy
 * processors. Callers then get an estimate, while the calculation continues and caches its samples for later calls.
 * Thread-safe.
 */
final class UsableCapacityCalculator {
    /** A virtual thread would keep all other requests from its processor. */
    static final Executor OWN_THREAD =
            work -> Thread.ofPlatform().daemon().name("usable-capacity").start(work);

    record Capacities(UsableCapacity large, UsableCapacity small) {}

    private final Executor executor;
    private final Duration maxWait;
    private final PlacementSampler largeBlobs = new PlacementSampler(UnaryOperator.identity());
    private final PlacementSampler smallBlobs = new PlacementSampler(WritePlan::asCopies);
    private CompletableFuture<Optional<Capacities>> calculation = CompletableFuture.completedFuture(Optional.empty());

    UsableCapacityCalculator(Executor executor, Duration maxWait) {
        this.executor = executor;
        this.maxWait = maxWait;
    }

    /** @param slow the drives that writes avoid, which may cost space */
    Capacities capacities(PlacementView drives, Map<DriveId, Long> free, Set<DriveId> slow) {
        return exact(drives, free, slow)
                .orElseGet(() -> new Capacities(
                        UsableCapacity.estimate(drives, free, slow, largeBlobs),
                        UsableCapacity.estimate(drives, free, slow, smallBlobs)));
    }

    private synchronized Optional<Capacities> exact(PlacementView drives, Map<DriveId, Long> free, Set<DriveId> slow) {
        if (!calculation.isDone()) {
            return Optional.empty();
        }
        calculation = CompletableFuture.supplyAsync(
                () -> Optional.of(new Capacities(
                        UsableCapacity.exact(drives, free, slow, largeBlobs),
                        UsableCapacity.exact(drives, free, slow, smallBlobs))),
                executor);
        return calculation
                .copy()
                .completeOnTimeout(Optional.empty(), maxWait.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }
}
