package dev.anvil.backup;

import dev.anvil.backup.BackupPlace.StoredFile;
import dev.anvil.model.FailureMessage;
import dev.anvil.runtime.background.BackgroundTask;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import software.amazon.awssdk.core.exception.SdkException;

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
    public List<StoredFile> list(String folder) throws IOException {
        return call(() -> place.list(folder));
    }

    @Override
    public StoredFile write(String path, long estimatedBytes, Source source) throws IOException, InterruptedException {
        AtomicLong lastProgress = new AtomicLong(System.nanoTime());
        return call(
                lastProgress,
                () -> place.write(path, estimatedBytes, file -> {
                    AtomicLong written = new AtomicLong();
                    PieceOutputStream out = new PieceOutputStream(PIECE_BYTES, (bytes, length) -> {
                        file.write(bytes, 0, length);
                        written.addAndGet(length);
                        lastProgress.set(System.nanoTime());
                    });
                    source.writeTo(out);
                    out.finish();
                    lastProgress.addAndGet(TimeUnit.SECONDS.toNanos(written.get() / MIN_SYNC_BYTES_PER_SECOND));
                }));
    }

    @Override
    public StoredFile write(String path, byte[] content, int length) throws IOException {
        return call(() -> place.write(path, content, length));
    }

    @Override
    public byte[] read(String path, String version, long offset, int length) throws IOException {
        return call(() -> place.read(path, version, offset, length));
    }

    @Override
    public boolean delete(String path) throws IOException {
        return call(() -> place.delete(path));
    }

    @Override
    public OptionalLong freeBytes() throws IOException {
        return call(place::freeBytes);
    }

    @Override
    public Optional<Duration> lockPeriod() throws IOException {
        return call(place::lockPeriod);
    }

    @Override
    public void extendLock(String path, String version, Instant until) throws IOException {
        call(() -> {
            place.extendLock(path, version, until);
            return path;
        });
    }

    @Override
    public boolean isInOwnStore(String path, Callable<Boolean> findsUpload) throws IOException {
        return call(() -> place.isInOwnStore(path, findsUpload));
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
                case SdkException failure ->
                    throw new IOException(address() + ": " + FailureMessage.of(failure), failure);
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
