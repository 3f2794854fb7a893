package dev.anvil.storage.drive;

import dev.anvil.storage.engine.LoadProgress;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Opens one drive on a thread of its own, because the rebuild of its index takes long and its disk may hang. */
public final class DriveLoad implements AutoCloseable {
    static final Duration STALL_LIMIT = Duration.ofMinutes(2);

    /** A rebuild that is not half done after this time is not worth waiting for. */
    static final Duration SHORT_REBUILD = Duration.ofSeconds(3);

    interface Work {
        LocalDrive.Open open(Consumer<LoadProgress> progress) throws IOException;
    }

    private final InstantSource clock;
    private final CompletableFuture<LocalDrive.Open> result = new CompletableFuture<>();
    private final CountDownLatch doneOrLong = new CountDownLatch(1);
    private volatile LoadProgress progress = new LoadProgress(false, 0);
    private volatile Instant lastProgress;
    private volatile boolean cancelled;
    private @Nullable Instant rebuildingSince;

    private DriveLoad(InstantSource clock) {
        this.clock = clock;
        this.lastProgress = clock.instant();
    }

    static DriveLoad start(String name, InstantSource clock, Work work) {
        DriveLoad load = new DriveLoad(clock);
        Thread.ofPlatform().daemon().name("load-" + name).start(() -> load.run(work));
        return load;
    }

    private void run(Work work) {
        try {
            result.complete(work.open(this::note));
        } catch (IOException | RuntimeException | Error e) {
            result.completeExceptionally(e);
        }
        doneOrLong.countDown();
    }

    private void note(LoadProgress reported) {
        if (cancelled) {
            throw new CancellationException("the drive was closed while it was loading");
        }
        progress = reported;
        lastProgress = clock.instant();
        if (!reported.rebuilding()) {
            return;
        }
        if (rebuildingSince == null) {
            rebuildingSince = lastProgress;
        } else if (reported.percent() < 50
                && rebuildingSince.plus(SHORT_REBUILD).isBefore(lastProgress)) {
            doneOrLong.countDown();
        }
    }

    /**
     * Returns the open drive, or empty if it is still loading after this time or in a long rebuild.
     *
     * @throws java.util.concurrent.CompletionException if the drive cannot be opened
     */
    Optional<LocalDrive.Open> await(Duration limit) {
        try {
            var _ = doneOrLong.await(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return isDone() ? Optional.of(result.join()) : Optional.empty();
    }

    boolean isDone() {
        return result.isDone();
    }

    /** A stalled drive counts as failed, but it continues to load if its disk answers again. */
    boolean isStalled() {
        return lastProgress.plus(STALL_LIMIT).isBefore(clock.instant());
    }

    int percent() {
        return progress.percent();
    }

    public String describe() {
        LoadProgress current = progress;
        String activity =
                (current.rebuilding() ? "rebuilding" : "loading") + " its index (" + current.percent() + " %)";
        return isStalled() ? "no progress for " + STALL_LIMIT.toMinutes() + " minutes in " + activity : activity;
    }

    /** Cancels the load or closes its drive. Afterwards, nothing writes to the folder. */
    @Override
    public void close() throws IOException {
        cancelled = true;
        if (result.handle((_, failure) -> failure == null).join()) {
            result.join().drive().close();
        }
    }
}
