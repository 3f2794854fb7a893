package dev.anvil.benchmarks.s3;

import java.io.IOException;
import java.time.Duration;

/** Measures starts, from the command until a client succeeds. Some stores accept buckets before they accept objects. */
record StartTimer(StoreLauncher launcher, ResultTable results) {
    static final String NEW_FOLDER = "seconds until ready, new folder";

    private static final String BUCKET = "anvil-bench-start";
    private static final String KEY = "first";
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private interface Request {
        void send(S3Session session) throws IOException;
    }

    StoreProcess startNew(String name) throws IOException, InterruptedException {
        long began = System.nanoTime();
        StoreProcess store = launcher.start(name);
        results.add(NEW_FOLDER, name, secondsUntil(store, S3Session::createBucket, began));
        results.add("seconds until the first PUT, new folder", name, secondsUntil(store, StartTimer::put, began));
        return store;
    }

    /** Stops a store that {@link #startNew} has started, and starts it again. */
    StoreProcess restart(String name, StoreProcess running) throws IOException, InterruptedException {
        running.stop();
        long began = System.nanoTime();
        StoreProcess store = launcher.start(name);
        results.add(
                "seconds until the first GET, existing data",
                name,
                secondsUntil(store, session -> session.get(KEY), began));
        return store;
    }

    void startEphemeral() throws IOException, InterruptedException {
        long began = System.nanoTime();
        StoreProcess store = launcher.startEphemeralAnvil();
        results.add(
                "seconds until ready, `--ephemeral`",
                StoreLauncher.ANVIL,
                secondsUntil(store, S3Session::createBucket, began));
        launcher.remove(StoreLauncher.ANVIL);
    }

    static void awaitWritable(StoreProcess store) throws IOException, InterruptedException {
        await(store.target(), S3Session::createBucket);
        await(store.target(), S3Session::writeOnce);
    }

    private static void put(S3Session session) throws IOException {
        session.put(KEY, new byte[4 << 10]);
    }

    private static double secondsUntil(StoreProcess store, Request request, long began)
            throws IOException, InterruptedException {
        await(store.target().withBucket(BUCKET), request);
        return (System.nanoTime() - began) / 1e9;
    }

    private static void await(S3BenchmarkCommand.Target target, Request request)
            throws IOException, InterruptedException {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            try (S3Session session = new S3Session(target)) {
                request.send(session);
                return;
            } catch (IOException e) {
                if (System.nanoTime() - end > 0) {
                    throw e;
                }
                Thread.sleep(POLL_INTERVAL);
            }
        }
    }
}
