package dev.anvil.postgres.backup;

import dev.anvil.model.FailureMessage;
import dev.anvil.runtime.background.BackgroundTask;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Gives up the calls of a place that make no progress, so that the caller can end its snapshots and record the failure.
 * The calls run on threads of their own, because I/O on a mount that hangs cannot be interrupted.
 */
record WatchedPlace(BackupPlace place, Duration maxStall) implements BackupPlace {
    private static final int PIECE_BYTES = 1 << 20;

    /** The final sync of a file shows no progress, so its time follows from the size. */
    private static final int MIN_SYNC_BYTES_PER_SECOND = 1 << 20;

    /** A place gets no further call while one hangs, which bounds the threads. */
    private static final Map<String, Thread> ABANDONED = new ConcurrentHashMap<>();

    @Override
    public String address() {
        return place.address();
    }

    @Override
    public Map<BackupName, Long> list() throws IOException {
        return call(place::list);
    }

    @Override
    public void write(BackupName name, long estimatedBytes, Source source) throws IOException, InterruptedException {
        AtomicLong lastProgress = new AtomicLong(System.nanoTime());
        call(lastProgress, () -> {
            place.write(name, estimatedBytes, file -> {
                AtomicLong written = new AtomicLong();
                PieceOutputStream out = new PieceOutputStream(PIECE_BYTES, (bytes, length) -> {
                    file.write(bytes, 0, length);
                    written.addAndGet(length);
                    lastProgress.set(System.nanoTime());
                });
                source.writeTo(out);
                out.finish();
                lastProgress.addAndGet(TimeUnit.SECONDS.toNanos(written.get() / MIN_SYNC_BYTES_PER_SECOND));
            });
            return name;
        });
    }

    @Override
    public InputStream read(BackupName name) throws IOException {
        InputStream file = call(() -> place.read(name));
        return new FilterInputStream(new PieceInputStream(_ -> call(() -> file.readNBytes(PIECE_BYTES)))) {
            @Override
            public void close() throws IOException {
                call(() -> {
                    file.close();
                    return name;
                });
            }
        };
    }

    @Override
    public void delete(BackupName name) throws IOException {
        call(() -> {
            place.delete(name);
            return name;
        });
    }

    private <T> T call(Callable<T> work) throws IOException {
        try {
            return call(new AtomicLong(System.nanoTime()), work);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the access to " + address() + " was interrupted");
        }
    }

    private <T> T call(AtomicLong lastProgress, Callable<T> work) throws IOException, InterruptedException {
        ABANDONED.values().removeIf(thread -> !thread.isAlive());
        if (ABANDONED.containsKey(address())) {
            throw stalled();
        }
        FutureTask<T> task = new FutureTask<>(work);
        Thread thread = Thread.ofPlatform().daemon().name("backup-io").start(task);
        try {
            while (!thread.join(maxStall.minusNanos(System.nanoTime() - lastProgress.get()))) {
                if (System.nanoTime() - lastProgress.get() >= maxStall.toNanos()) {
                    ABANDONED.put(address(), thread);
                    throw stalled();
                }
                BackgroundTask.noteProgress();
            }
            BackgroundTask.noteProgress();
            return task.get();
        } catch (ExecutionException e) {
            switch (Objects.requireNonNull(e.getCause())) {
                case IOException failure -> throw failure;
                case RuntimeException failure -> throw failure;
                case Throwable failure -> throw new IOException(FailureMessage.of(failure), failure);
            }
        } finally {
            thread.interrupt();
        }
    }

    private IOException stalled() {
        return new IOException("the access to " + address() + " has made no progress for " + maxStall.toSeconds()
                + " s: check its disk or its server");
    }

    @Override
    public void close() {
        place.close();
    }
}
