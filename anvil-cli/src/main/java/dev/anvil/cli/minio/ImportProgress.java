package dev.anvil.cli.minio;

import dev.anvil.model.HumanReadableBytes;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** What was done with the versions of a bucket so far. */
final class ImportProgress {
    /** The result for one bucket; lists the first problems. */
    record Result(
            String bucket, long versions, long copied, long deleted, long bytes, long missing, List<String> problems) {}

    private static final int MAX_PROBLEMS = 1_000;
    private static final long INTERVAL_NANOS = 10_000_000_000L;

    private final String bucket;
    private final Consumer<String> log;
    private final AtomicLong versions = new AtomicLong();
    private final AtomicLong copied = new AtomicLong();
    private final AtomicLong changed = new AtomicLong();
    private final AtomicLong deleted = new AtomicLong();
    private final AtomicLong bytes = new AtomicLong();
    private final AtomicLong missing = new AtomicLong();
    private final AtomicLong lastLine = new AtomicLong(System.nanoTime());
    private final List<String> problems = new ArrayList<>();

    /** @param log receives a line every ten seconds */
    ImportProgress(String bucket, Consumer<String> log) {
        this.bucket = bucket;
        this.log = log;
    }

    void compared(int count) {
        versions.addAndGet(count);
        long last = lastLine.get();
        long now = System.nanoTime();
        if (now - last > INTERVAL_NANOS && lastLine.compareAndSet(last, now)) {
            log.accept("%s: %,d versions compared, %,d copied (%s), %,d missing"
                    .formatted(
                            bucket, versions.get(), copied.get(), new HumanReadableBytes(bytes.get()), missing.get()));
        }
    }

    void copied(ListedVersion version) {
        copied.incrementAndGet();
        bytes.addAndGet(version.size());
    }

    void changedSettings() {
        changed.incrementAndGet();
    }

    void deleted() {
        deleted.incrementAndGet();
    }

    void missing(Object version, String reason) {
        missing.incrementAndGet();
        synchronized (problems) {
            if (problems.size() < MAX_PROBLEMS) {
                problems.add(version + ": " + reason);
            }
        }
    }

    Result result() {
        synchronized (problems) {
            return new Result(
                    bucket,
                    versions.get(),
                    copied.get() + changed.get(),
                    deleted.get(),
                    bytes.get(),
                    missing.get(),
                    List.copyOf(problems));
        }
    }
}
