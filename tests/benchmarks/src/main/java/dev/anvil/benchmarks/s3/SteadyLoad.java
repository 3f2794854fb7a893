package dev.anvil.benchmarks.s3;

import java.io.IOException;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/**
 * Clients that replace objects without a pause: each stores a new object, reads one, and deletes its oldest. The
 * number of objects stays the same, so any growth on the disks is space that the store has not reclaimed.
 */
final class SteadyLoad implements AutoCloseable {
    static final int CLIENTS = 32;
    static final int OBJECTS_PER_CLIENT = 16;
    static final int OBJECT_BYTES = 4 << 10;

    /** The response times of the successful requests in a period, in microseconds. */
    record Interval(double seconds, Histogram puts, Histogram gets, Histogram deletions) {}

    private interface Request {
        void send() throws IOException;
    }

    private final S3Session session;
    private final ExecutorService clients = Executors.newFixedThreadPool(CLIENTS);
    private final Recorder puts = new Recorder(3);
    private final Recorder gets = new Recorder(3);
    private final Recorder deletions = new Recorder(3);
    private final LongAdder failures = new LongAdder();
    private volatile String lastFailure = "";
    private volatile boolean closed;
    private long intervalStart;

    SteadyLoad(S3BenchmarkCommand.Target target) {
        this.session = new S3Session(target);
    }

    void fill() throws IOException {
        session.createBucket();
        SplittableRandom random = new SplittableRandom(CLIENTS);
        for (int client = 0; client < CLIENTS; client++) {
            for (int number = 0; number < OBJECTS_PER_CLIENT; number++) {
                session.put(key(client, number), content(random));
            }
        }
    }

    void start() {
        intervalStart = System.nanoTime();
        IntStream.range(0, CLIENTS).forEach(client -> clients.execute(() -> replaceObjects(client)));
    }

    private void replaceObjects(int client) {
        SplittableRandom random = new SplittableRandom(client);
        long replaced = 0;
        while (!closed) {
            long oldest = replaced;
            byte[] content = content(random);
            if (measure(puts, () -> session.put(key(client, oldest + OBJECTS_PER_CLIENT), content))) {
                measure(gets, () -> session.get(key(client, oldest + random.nextInt(OBJECTS_PER_CLIENT))));
                measure(deletions, () -> session.delete(key(client, oldest)));
                replaced++;
            }
        }
    }

    private boolean measure(Recorder micros, Request request) {
        long began = System.nanoTime();
        try {
            request.send();
            micros.recordValue((System.nanoTime() - began) / 1_000);
            return true;
        } catch (IOException e) {
            lastFailure = String.valueOf(e.getMessage());
            failures.increment();
            return false;
        }
    }

    /** Each object is different, because Garage stores equal contents only once. */
    private static byte[] content(SplittableRandom random) {
        byte[] content = new byte[OBJECT_BYTES];
        random.nextBytes(content);
        return content;
    }

    private static String key(int client, long number) {
        return "object-" + client + "-" + number;
    }

    /** Waits until this time has passed since the previous interval. */
    Interval awaitInterval(Duration length) throws InterruptedException {
        long began = intervalStart;
        TimeUnit.NANOSECONDS.sleep(began + length.toNanos() - System.nanoTime());
        intervalStart = System.nanoTime();
        return new Interval(
                (intervalStart - began) / 1e9,
                puts.getIntervalHistogram(),
                gets.getIntervalHistogram(),
                deletions.getIntervalHistogram());
    }

    long failures() {
        return failures.sum();
    }

    String lastFailure() {
        return lastFailure;
    }

    @Override
    public void close() throws IOException {
        closed = true;
        clients.close();
        session.close();
    }
}
