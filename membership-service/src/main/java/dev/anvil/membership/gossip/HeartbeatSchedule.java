package dev.anvil.membership.gossip;

import java.time.Duration;
import java.time.Instant;
import java.util.random.RandomGenerator;

/**
 * Decides when a peer publishes. As in <a href="https://www.rfc-editor.org/rfc/rfc6206">Trickle</a>, a change is
 * published at once and repeated at intervals that double, up to a limit. As in <a
 * href="https://www.rfc-editor.org/rfc/rfc3550#section-6.2">RTCP</a>, the limit grows with the cluster, and long
 * intervals vary at random, so that peers that started together do not publish together.
 */
final class HeartbeatSchedule {
    /** Changes within this time are published together. */
    private static final Duration MIN_INTERVAL = Duration.ofMillis(100);

    private final Duration gossipEvery;
    private final RandomGenerator random;
    private boolean urgent = true;
    private int factor = 1;
    private Duration interval;
    private Instant publishedAt;

    HeartbeatSchedule(Duration gossipEvery, Instant now, RandomGenerator random) {
        this.gossipEvery = gossipEvery;
        this.random = random;
        this.interval = gossipEvery;
        this.publishedAt = now.minus(gossipEvery);
    }

    void publishSoon() {
        urgent = true;
    }

    /** Requests that the next heartbeat follows the last one after this time at the latest. */
    void shortenInterval(Duration limit) {
        interval = Duration.ofNanos(Math.min(interval.toNanos(), Math.max(limit.toNanos(), MIN_INTERVAL.toNanos())));
    }

    boolean isDue(Instant now) {
        // The clock may have been set back.
        publishedAt = FailureDetector.earlier(publishedAt, now);
        return !now.isBefore(publishedAt.plus(urgent ? MIN_INTERVAL : interval));
    }

    void published(int maxFactor, Instant now) {
        factor = urgent ? 1 : Math.min(2 * factor, maxFactor);
        interval = factor == 1
                ? gossipEvery
                : Duration.ofMillis(Math.round(random.nextDouble(0.5, 1.5) * factor * gossipEvery.toMillis()));
        urgent = false;
        publishedAt = now;
    }
}
