package dev.anvil.gc.rebalance;

import dev.anvil.gc.move.RepairPace;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Keeps rebalancing behind clients, repairs and drains. While clients are active, every piece of work is followed by a
 * pause in proportion to its duration. Busy drives make the work slower, and thereby the pauses longer. Used by one
 * task at a time.
 */
final class RebalanceThrottle {
    /** The longest pause, after which the caller reports its progress and asks again. */
    private static final Duration MAX_PAUSE = Duration.ofSeconds(1);

    /** Contains the last two samples of the gateways, which cover ten seconds each. */
    private static final Duration TRAFFIC_WINDOW = Duration.ofSeconds(30);

    private static final Duration TRAFFIC_CHECK_INTERVAL = Duration.ofSeconds(2);

    /** Up to one request and 100 KB per second, as from health checks, clients count as idle. */
    private static final ClientTraffic IDLE = new ClientTraffic(20, 2_000_000);

    /** Work that takes longer than this, and a second for each MiB, has waited for a failover or a dead node. */
    private static final Duration LONGEST_SMALL_WORK = Duration.ofSeconds(2);

    /** Lets time pass. */
    @FunctionalInterface
    interface Sleeper {
        void sleep(Duration duration) throws InterruptedException;
    }

    private final Function<Instant, ClientTraffic> trafficSince;
    private final BooleanSupplier isUrgentWorkRunning;
    private final double share;
    private final RepairPace repairPace;
    private final InstantSource clock;
    private final Sleeper sleeper;
    private Duration owed = Duration.ZERO;
    private Instant trafficChecked = Instant.EPOCH;
    private boolean clientsActive;

    RebalanceThrottle(
            Function<Instant, ClientTraffic> trafficSince,
            BooleanSupplier isUrgentWorkRunning,
            double share,
            RepairPace repairPace,
            InstantSource clock,
            Sleeper sleeper) {
        this.trafficSince = trafficSince;
        this.isUrgentWorkRunning = isUrgentWorkRunning;
        this.share = share;
        this.repairPace = repairPace;
        this.clock = clock;
        this.sleeper = sleeper;
    }

    void addWork(Duration duration, long bytes) {
        addWork(duration, bytes, share);
    }

    /** Adds work on blobs that one failure would make unreadable, which is as urgent as a repair. */
    void addUrgentWork(Duration duration, long bytes) {
        addWork(duration, bytes, Math.max(share, repairPace.currentShare()));
    }

    /** Waiting does not count: a timeout of 30 seconds would otherwise stop the rebalancing for ten minutes. */
    private void addWork(Duration duration, long bytes, double allowedShare) {
        long maxNanos = LONGEST_SMALL_WORK.plusSeconds(bytes >> 20).toNanos();
        owed = owed.plusNanos((long) (Math.clamp(duration.toNanos(), 0, maxNanos) * (1 / allowedShare - 1)));
    }

    boolean isWaitingForUrgentWork() {
        return isUrgentWorkRunning.getAsBoolean();
    }

    /** Pauses for a moment and returns true, or returns false if the work may continue. */
    boolean pauseIfDue() throws InterruptedException {
        if (isWaitingForUrgentWork()) {
            sleeper.sleep(MAX_PAUSE);
            return true;
        }
        if (!owed.isPositive() || !areClientsActive()) {
            owed = Duration.ZERO;
            return false;
        }
        Duration pause = owed.compareTo(MAX_PAUSE) < 0 ? owed : MAX_PAUSE;
        sleeper.sleep(pause);
        owed = owed.minus(pause);
        return true;
    }

    private boolean areClientsActive() {
        Instant now = clock.instant();
        if (Duration.between(trafficChecked, now).abs().compareTo(TRAFFIC_CHECK_INTERVAL) >= 0) {
            ClientTraffic traffic = trafficSince.apply(now.minus(TRAFFIC_WINDOW));
            clientsActive = traffic.requests() > IDLE.requests() || traffic.bytes() > IDLE.bytes();
            trafficChecked = now;
        }
        return clientsActive;
    }
}
