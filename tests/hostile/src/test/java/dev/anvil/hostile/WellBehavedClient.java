package dev.anvil.hostile;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * Uploads and downloads small and medium objects with the default retries of an SDK, and records failures and
 * durations. It uses every port of S3 with a thread of its own, and compares the bytes, because its uploads have no
 * checksum.
 */
final class WellBehavedClient implements AutoCloseable {
    static final String BUCKET = "well-behaved";

    private static final int KEYS = 16;
    private static final int SMALL = 3_000;
    private static final int MEDIUM = 1_500_000;
    private static final Duration PAUSE = Duration.ofMillis(40);

    private final AtomicBoolean running = new AtomicBoolean(true);
    private final ConcurrentLinkedQueue<Long> nanos = new ConcurrentLinkedQueue<>();
    private final ConcurrentLinkedQueue<String> failures = new ConcurrentLinkedQueue<>();
    private final List<Thread> threads = new ArrayList<>();

    WellBehavedClient(AttackedSuite suite, long seed) {
        List<URI> ports = suite.portsOfClients();
        for (int i = 0; i < ports.size(); i++) {
            int number = i;
            URI port = ports.get(i);
            S3Client s3 = suite.wellBehavedClient(port);
            threads.add(Thread.ofPlatform().name("well-behaved-" + i).start(() -> {
                try (s3) {
                    work(s3, port.getScheme() + "-" + port.getPort(), new SplittableRandom(seed + number));
                }
            }));
        }
    }

    /** Also reads a public object without a signature and without retries, as a browser does. */
    void alsoVisit(Target target) {
        threads.add(Thread.ofPlatform().name("visitor").start(() -> {
            for (int i = 0; running.get(); i++) {
                URI port = target.s3Port(i);
                timed("visit", () -> visit(target, port));
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        }));
    }

    private void visit(Target target, URI port) {
        try (RawConnection connection = new RawConnection(port)) {
            int status = connection
                    .send(target.head("GET /" + Target.PUBLIC_BUCKET + "/" + Target.SMALL_OBJECT))
                    .status(Duration.ofMinutes(1));
            if (status != 200) {
                failures.add("a visitor of " + port + " got the status " + status);
            }
        } catch (IOException e) {
            failures.add("a visit of " + port + " failed: " + e);
        }
    }

    private void work(S3Client s3, String folder, SplittableRandom random) {
        while (running.get()) {
            String key = folder + "/" + random.nextInt(KEYS);
            byte[] bytes = new byte[random.nextInt(4) == 0 ? MEDIUM : SMALL];
            random.nextBytes(bytes);
            String connection = random.nextBoolean() ? "keep-alive" : "close";
            boolean stored = timed(
                    "put " + key,
                    () -> s3.putObject(
                            put -> put.bucket(BUCKET)
                                    .key(key)
                                    .overrideConfiguration(with -> with.putHeader("Connection", connection)),
                            RequestBody.fromBytes(bytes)));
            timed("get " + key, () -> {
                byte[] read = s3.getObjectAsBytes(get -> get.bucket(BUCKET)
                                .key(key)
                                .overrideConfiguration(with -> with.putHeader("Connection", connection)))
                        .asByteArrayUnsafe();
                if (stored && !Arrays.equals(read, bytes)) {
                    failures.add("get " + key + " returned other bytes than were put");
                }
            });
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    /** Returns whether the request has succeeded. */
    private boolean timed(String what, Runnable request) {
        long begun = System.nanoTime();
        try {
            request.run();
            return true;
        } catch (SdkException e) {
            failures.add(
                    what + " failed after its retries and " + Duration.ofNanos(System.nanoTime() - begun) + ": " + e);
            return false;
        } finally {
            nanos.add(System.nanoTime() - begun);
        }
    }

    /** Stops the client and returns its results. */
    Outcome finish() throws InterruptedException {
        close();
        for (Thread thread : threads) {
            thread.join();
        }
        return new Outcome(nanos.stream().sorted().toList(), List.copyOf(failures));
    }

    @Override
    public void close() {
        running.set(false);
    }

    /** The durations of all requests in ascending order, and the failures. */
    record Outcome(List<Long> sortedNanos, List<String> failures) {
        /** The slowest request counts only for the 100th percentile, even if there are fewer than 100 requests. */
        Duration percentile(int percent) {
            int highest = sortedNanos.size() - (percent == 100 || sortedNanos.size() == 1 ? 1 : 2);
            return Duration.ofNanos(sortedNanos.get(Math.min(highest, sortedNanos.size() * percent / 100)));
        }

        @Override
        public String toString() {
            return sortedNanos.size() + " requests, p50 " + percentile(50).toMillis() + " ms, p99 "
                    + percentile(99).toMillis() + " ms, longest "
                    + percentile(100).toMillis() + " ms, "
                    + failures.size() + " failures";
        }
    }
}
