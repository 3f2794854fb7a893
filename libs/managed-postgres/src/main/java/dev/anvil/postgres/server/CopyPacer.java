package dev.anvil.postgres.server;

import dev.anvil.model.HumanReadableText;
import dev.anvil.model.QuantityFormat;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Reports the progress of a copy, and gives it a sixth of the time while clients use the primary. Unlike a rate in
 * bytes, a share of the time suits any disk, network and processor. A copy for which commits wait runs at full speed.
 */
final class CopyPacer {
    private static final Duration BURST = Duration.ofSeconds(1);
    private static final Duration PAUSE = Duration.ofSeconds(5);
    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(10);

    /** A small catalogue is copied before clients notice. */
    private static final long UNPACED_BYTES = 128L << 20;

    /** More than the polls of an idle cluster. */
    private static final long BUSY_TRANSACTIONS_PER_SECOND = 50;

    private final long totalBytes;
    private final long lastPacedPosition;
    private final LongSupplier logPosition;
    private final LongSupplier transactions;
    private final Consumer<String> progress;
    private Duration burstEnd = BURST;
    private Duration nextReport = REPORT_INTERVAL;
    private Duration countedAt = Duration.ZERO;
    private long counted;

    /** @param transactions counts those of the primary */
    CopyPacer(
            long totalBytes,
            long maxLogBytes,
            LongSupplier logPosition,
            LongSupplier transactions,
            Consumer<String> progress) {
        this.totalBytes = totalBytes;
        // A copy includes the log since its beginning, and fails if the primary or its own disk has no room for that.
        this.lastPacedPosition = logPosition.getAsLong() + Math.min(totalBytes, maxLogBytes) / 4;
        this.logPosition = logPosition;
        this.transactions = transactions;
        this.progress = progress;
        this.counted = transactions.getAsLong();
        progress.accept(QuantityFormat.bytes(totalBytes) + " to copy");
    }

    /** Takes the bytes and the time since the beginning, and returns how long the copy pauses now. */
    Duration pauseAfter(long bytes, Duration elapsed) {
        if (elapsed.compareTo(burstEnd) < 0) {
            return Duration.ZERO;
        }
        long count = transactions.getAsLong();
        boolean busy = (count - counted) * 1000 / elapsed.minus(countedAt).toMillis() >= BUSY_TRANSACTIONS_PER_SECOND;
        counted = count;
        countedAt = elapsed;
        boolean pauses = busy && bytes > UNPACED_BYTES && logPosition.getAsLong() < lastPacedPosition;
        Duration pause = pauses ? PAUSE : Duration.ZERO;
        burstEnd = elapsed.plus(pause).plus(BURST);
        if (elapsed.compareTo(nextReport) >= 0) {
            nextReport = elapsed.plus(REPORT_INTERVAL);
            progress.accept(describe(bytes, elapsed.plus(pause)));
        }
        return pause;
    }

    private String describe(long bytes, Duration elapsed) {
        if (bytes >= totalBytes) {
            return QuantityFormat.bytes(bytes) + ", and only the changes since its beginning are left";
        }
        Duration left = elapsed.multipliedBy(totalBytes - bytes).dividedBy(bytes);
        return "%s of %s, about %s left"
                .formatted(
                        QuantityFormat.bytes(bytes), QuantityFormat.bytes(totalBytes), HumanReadableText.about(left));
    }
}
