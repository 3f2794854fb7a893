package dev.anvil.postgres.backup;

import dev.anvil.model.HumanReadableText;
import dev.anvil.runtime.background.BackgroundTask;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/** Reports the progress of a long step at intervals, with its expected end. */
final class TransferProgress {
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    private final LongFunction<String> amount;
    private final String verb;
    private final long total;
    private final Consumer<String> output;
    private final long started = System.nanoTime();
    private long reported = started;
    private long done;

    /** @param amount puts a number of the counted unit into words */
    TransferProgress(String verb, long total, LongFunction<String> amount, Consumer<String> output) {
        this.verb = verb;
        this.total = total;
        this.amount = amount;
        this.output = output;
    }

    void add(long units) {
        BackgroundTask.noteProgress();
        done += units;
        long now = System.nanoTime();
        if (now - reported >= INTERVAL.toNanos() && done > 0 && done < total) {
            reported = now;
            Duration left = Duration.ofSeconds((long) ((now - started) / 1e9 * (total - done) / done));
            output.accept("%s %s of %s (%s %%), done in about %s"
                    .formatted(
                            verb,
                            amount.apply(done),
                            amount.apply(total),
                            100 * done / total,
                            HumanReadableText.about(left)));
        }
    }
}
