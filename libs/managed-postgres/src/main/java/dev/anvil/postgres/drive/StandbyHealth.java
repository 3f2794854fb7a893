package dev.anvil.postgres.drive;

import java.time.Duration;
import java.util.Optional;

/** Judges a standby by what the primary reports about it. Times are durations on a monotonic clock. */
final class StandbyHealth {
    /** How long commits wait for a standby that they need, before it leaves the quorum. */
    static final Duration PATIENCE = Duration.ofSeconds(10);

    /** After this time without progress, a standby is replaced. */
    static final Duration MAX_SILENCE = Duration.ofMinutes(1);

    static final Duration MAX_REPLAY_PAUSE = Duration.ofMinutes(5);

    private Duration lastFlush;
    private Duration lastReplay;
    private long flushed;
    private long replayed;
    private boolean caughtUp;
    private boolean hasWorked;

    StandbyHealth(Duration now) {
        lastFlush = now;
        lastReplay = now;
    }

    /** @param earlierPosition where the primary was at the previous observation */
    void observe(Optional<PrimarySession.Progress> reported, long earlierPosition, Duration now) {
        caughtUp = reported.filter(progress -> progress.streaming() && progress.flushed() >= earlierPosition)
                .isPresent();
        hasWorked |= caughtUp;
        reported.ifPresent(progress -> {
            if (caughtUp || progress.flushed() > flushed) {
                lastFlush = now;
            }
            if (progress.replayed() > replayed || progress.replayed() >= progress.flushed()) {
                lastReplay = now;
            }
            flushed = Math.max(flushed, progress.flushed());
            replayed = Math.max(replayed, progress.replayed());
        });
    }

    /** Forgives the silence until now, for example because the primary was down. */
    void excuse(Duration now) {
        lastFlush = now;
        lastReplay = now;
    }

    boolean isCaughtUp() {
        return caughtUp;
    }

    boolean hasWorked() {
        return hasWorked;
    }

    boolean isWorthWaitingFor(Duration now) {
        return now.minus(lastFlush).compareTo(PATIENCE) < 0;
    }

    boolean isStuck(Duration now) {
        return now.minus(lastFlush).compareTo(MAX_SILENCE) > 0
                || now.minus(lastReplay).compareTo(MAX_REPLAY_PAUSE) > 0;
    }
}
