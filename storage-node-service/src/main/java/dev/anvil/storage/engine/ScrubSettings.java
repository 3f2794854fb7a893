package dev.anvil.storage.engine;

import java.time.Duration;

/**
 * Settings of the scrub.
 *
 * @param bytesPerSecond the rate at which records are read and verified; 0 disables scrubbing
 * @param automatic whether the rate is raised for drives that would otherwise need more than twelve days
 * @param every the pause between two scrubs
 */
public record ScrubSettings(long bytesPerSecond, boolean automatic, Duration every) {
    public static final ScrubSettings DEFAULTS = new ScrubSettings(8 << 20, true, Duration.ofDays(1));

    /** Together with the pause between two scrubs and a day for delays, each record is verified every two weeks. */
    private static final Duration MAX_DURATION = Duration.ofDays(12);

    public ScrubSettings {
        if (bytesPerSecond < 0 || !every.isPositive()) {
            throw new IllegalArgumentException("the rate and the pause of a scrub must not be negative");
        }
    }

    /** A scrub with a fixed rate. */
    public ScrubSettings(long bytesPerSecond, Duration every) {
        this(bytesPerSecond, false, every);
    }

    long bytesPerSecondFor(long storedBytes) {
        return automatic ? Math.max(bytesPerSecond, storedBytes / MAX_DURATION.toSeconds()) : bytesPerSecond;
    }

    boolean isOff() {
        return bytesPerSecond == 0;
    }
}
