package dev.anvil.postgres.server;

import java.time.Duration;
import java.util.Optional;

/**
 * Judges a standby, on a drive or of a member, by its positions in the log. It makes progress if it is current, or has
 * received or replayed more, unless its replay has stood still for {@link #MAX_REPLAY_PAUSE}. Times are durations on a
 * monotonic clock.
 */
public final class StandbyHealth {
    /** How long commits wait for a standby that they need, before it leaves the quorum. */
    public static final Duration QUORUM_TIMEOUT = Duration.ofSeconds(10);

    /** After this time without writes a disk may sleep, and the next write gets {@link #SPIN_UP} in addition. */
    static final Duration MAY_SLEEP_AFTER = Duration.ofMinutes(1);

    public static final Duration SPIN_UP = Duration.ofSeconds(20);

    /** After this time without progress, a standby on a drive is replaced, and that of a member is restarted. */
    public static final Duration MAX_SILENCE = Duration.ofMinutes(1);

    static final Duration MAX_REPLAY_PAUSE = Duration.ofMinutes(5);

    private Duration lastWrite;
    private Duration lastFlush;
    private Duration lastReplay;
    private Duration lastProgress;
    private long flushed;
    private long replayed;
    private boolean connected;
    private boolean caughtUp;
    private boolean hasWorked;

    public StandbyHealth(Duration now) {
        lastWrite = now;
        lastFlush = now;
        lastReplay = now;
        lastProgress = now;
    }

    /** @param earlierPosition where the primary was at the previous observation */
    public void observe(Optional<ControlSession.Progress> reported, long earlierPosition, Duration now) {
        caughtUp = reported.filter(progress -> progress.streaming() && progress.flushed() >= earlierPosition)
                .isPresent();
        hasWorked |= caughtUp;
        connected = reported.isPresent();
        reported.ifPresent(progress -> observe(progress.flushed(), progress.replayed(), now));
    }

    /** Returns whether the standby has made progress since the previous observation. */
    public boolean observe(long flushedNow, long replayedNow, Duration now) {
        boolean receives = caughtUp || flushedNow > flushed;
        boolean replays = replayedNow > replayed;
        if (flushedNow > flushed) {
            lastWrite = now;
        }
        if (receives) {
            lastFlush = now;
        }
        if (replays || replayedNow >= flushedNow) {
            lastReplay = now;
        }
        flushed = Math.max(flushed, flushedNow);
        replayed = Math.max(replayed, replayedNow);
        boolean progresses = (receives || replays) && !isReplayStuck(now);
        if (progresses) {
            lastProgress = now;
        }
        return progresses;
    }

    /** Forgives the silence until now, for example because the primary was down. */
    public void excuse(Duration now) {
        lastFlush = now;
        lastReplay = now;
        lastProgress = now;
    }

    public boolean isCaughtUp() {
        return caughtUp;
    }

    public boolean hasWorked() {
        return hasWorked;
    }

    public boolean isWorthWaitingFor(Duration now) {
        boolean mayHaveSlept = connected && lastFlush.minus(lastWrite).compareTo(MAY_SLEEP_AFTER) >= 0;
        return now.minus(lastFlush).compareTo(mayHaveSlept ? QUORUM_TIMEOUT.plus(SPIN_UP) : QUORUM_TIMEOUT) < 0;
    }

    public boolean isStuck(Duration now) {
        return now.minus(lastProgress).compareTo(MAX_SILENCE) > 0 || isReplayStuck(now);
    }

    private boolean isReplayStuck(Duration now) {
        return now.minus(lastReplay).compareTo(MAX_REPLAY_PAUSE) > 0;
    }
}
