package dev.anvil.blob;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides how long a writer waits for a silent drive. It counts intervals instead of reading a clock, so that a pause
 * of this process is not held against the drive. Not thread-safe.
 */
public final class SilenceTimer {
    public static final Duration INTERVAL = Duration.ofMillis(100);

    private final Predicate<Duration> givesUpAfter;
    private @Nullable CompletableFuture<?> awaited;
    private int intervals;
    private boolean exhausted;

    SilenceTimer(Predicate<Duration> givesUpAfter) {
        this.givesUpAfter = givesUpAfter;
    }

    /** Only the timeout of the call ends the wait. */
    public static SilenceTimer unlimited() {
        return new SilenceTimer(_ -> false);
    }

    /**
     * Called by the writer's thread after each {@link #INTERVAL} of waiting.
     *
     * @param answer completes when the drive makes progress, or when its connection ends
     * @throws ShardException if the writer gives up
     */
    public void waitedFor(CompletableFuture<?> answer) {
        intervals = answer.equals(awaited) ? intervals + 1 : 1;
        awaited = answer;
        Duration silence = INTERVAL.multipliedBy(intervals);
        if (givesUpAfter.test(silence) && !answer.isDone()) {
            exhausted = true;
            throw new ShardException(ShardFailure.UNREACHABLE, "no response for " + silence.toMillis() + " ms");
        }
    }

    void restart() {
        intervals = 0;
    }

    /** Returns the answer on which the writer has given up, if it has. */
    @Nullable
    CompletableFuture<?> overdueAnswer() {
        return exhausted ? awaited : null;
    }
}
