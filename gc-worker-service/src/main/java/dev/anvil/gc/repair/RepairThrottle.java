package dev.anvil.gc.repair;

import dev.anvil.gc.move.RepairPace;
import dev.anvil.gc.rebalance.ClientTraffic;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Leaves most of the time to busy clients: repairs run in the first part of each second, and pause for the rest. This
 * limits what clients lose, whether disks, processors or the network are the bottleneck. The part shrinks in proportion
 * to the traffic, so that a few requests hardly delay a repair. Workers with the same time pause together, which
 * matters because all of them use the same drives. Thread-safe.
 */
final class RepairThrottle implements RepairPace {
    private static final Logger LOG = LoggerFactory.getLogger(RepairThrottle.class);
    private static final long PERIOD_MILLIS = 1_000;
    private static final Duration TRAFFIC_CHECK_INTERVAL = Duration.ofSeconds(2);

    /** Contains the last two samples of the gateways, which cover {@link #SAMPLED_SECONDS} together. */
    private static final Duration TRAFFIC_WINDOW = Duration.ofSeconds(30);

    private static final int SAMPLED_SECONDS = 20;

    /** The traffic per second and drive from which clients count as busy. It is chosen for rotating disks. */
    private static final double BUSY_REQUESTS = 25;

    private static final double BUSY_BYTES = 10e6;

    private final Function<Instant, ClientTraffic> trafficSince;
    private final IntSupplier drives;
    private final double minShare;
    private final InstantSource clock;
    private final Consumer<Duration> sleeper;
    private Instant trafficChecked = Instant.EPOCH;
    private double share = 1;

    RepairThrottle(
            Function<Instant, ClientTraffic> trafficSince,
            IntSupplier drives,
            double minShare,
            InstantSource clock,
            Consumer<Duration> sleeper) {
        this.trafficSince = trafficSince;
        this.drives = drives;
        this.minShare = minShare;
        this.clock = clock;
        this.sleeper = sleeper;
    }

    /** Pauses for less than a second, which is far below the timeouts of reads and writes. */
    void pauseIfDue() {
        long allowed = Math.round(currentShare() * PERIOD_MILLIS);
        long elapsed = Math.floorMod(clock.millis(), PERIOD_MILLIS);
        if (elapsed >= allowed) {
            sleeper.accept(Duration.ofMillis(PERIOD_MILLIS - elapsed));
        }
    }

    @Override
    public synchronized double currentShare() {
        Instant now = clock.instant();
        if (Duration.between(trafficChecked, now).abs().compareTo(TRAFFIC_CHECK_INTERVAL) >= 0) {
            try {
                ClientTraffic traffic = trafficSince.apply(now.minus(TRAFFIC_WINDOW));
                double busyDrives =
                        (traffic.requests() / BUSY_REQUESTS + traffic.bytes() / BUSY_BYTES) / SAMPLED_SECONDS;
                share = 1 - (1 - minShare) * Math.min(1, busyDrives / Math.max(1, drives.getAsInt()));
            } catch (RuntimeException e) {
                LOG.warn("Cannot read the traffic; repairs keep their pace: {}", e.getMessage());
            }
            trafficChecked = clock.instant();
        }
        return share;
    }
}
