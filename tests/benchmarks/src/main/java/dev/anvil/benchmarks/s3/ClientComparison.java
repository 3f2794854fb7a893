package dev.anvil.benchmarks.s3;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;

/** Measures how many clients a store serves at once, in how much memory, and what a further client notices. */
final class ClientComparison {
    static final List<Scenario> QUICK = List.of(
            new Scenario(ClientCrowd.Kind.BURST, 512),
            new Scenario(ClientCrowd.Kind.IDLE, 2_000),
            new Scenario(ClientCrowd.Kind.DOWNLOAD, 300));

    /** The lighter scenarios come first, because stores keep the memory that they have once needed. */
    static final List<Scenario> ALL = Stream.concat(
                    QUICK.stream(),
                    Stream.of(
                            new Scenario(ClientCrowd.Kind.BURST, 2_000),
                            new Scenario(ClientCrowd.Kind.IDLE, 10_000),
                            new Scenario(ClientCrowd.Kind.DOWNLOAD, 2_000),
                            new Scenario(ClientCrowd.Kind.UPLOAD, 1_000)))
            .toList();

    /** Some stores would otherwise take all memory of the machine. */
    private static final int MAX_MEBIBYTES = 6 << 10;

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(1);
    private static final Duration PROBE_INTERVAL = Duration.ofMillis(20);

    record Scenario(ClientCrowd.Kind kind, int clients) {
        String row() {
            String count = ResultTable.number(clients);
            return switch (kind) {
                case BURST -> "a burst of " + count + " small GETs";
                case IDLE -> count + " idle connections";
                case DOWNLOAD -> count + " downloads at 100 KB/s";
                case UPLOAD -> count + " uploads at 100 KB/s";
            };
        }
    }

    private final List<Scenario> scenarios;
    private final Duration duration;
    private final Path proc;
    private final Consumer<String> progress;
    private final ResultTable served;
    private final ResultTable responses;
    private final ResultTable memory;

    ClientComparison(
            List<Scenario> scenarios, Duration duration, List<String> names, Path proc, Consumer<String> progress) {
        this.scenarios = scenarios;
        this.duration = duration;
        this.proc = proc;
        this.progress = progress;
        this.served = new ResultTable("Clients that were served", names);
        this.responses = new ResultTable("Small GETs with the same key", names);
        this.memory = new ResultTable("MiB of memory at most", names);
    }

    void measure(String name, StoreProcess store) throws IOException, InterruptedException {
        try (S3Session session = new S3Session(store.target())) {
            session.createBucket();
            session.put(ClientCrowd.SMALL_KEY, WorkloadRunner.content(4 << 10));
            session.put(
                    ClientCrowd.LARGE_KEY,
                    WorkloadRunner.content(ClientCrowd.slowBytes(duration) + ClientCrowd.REMAINING_BYTES));
            long warm = System.nanoTime() + duration.toNanos();
            for (int request = 0; System.nanoTime() - warm < 0; request++) {
                session.get(request % 100 == 0 ? ClientCrowd.LARGE_KEY : ClientCrowd.SMALL_KEY);
            }
            ProcessorUse use = new ProcessorUse(proc, store);
            WorkloadResult alone = probe(session);
            addResponses("alone", name, alone.micros(), alone.failures(), use.result());
            for (Scenario scenario : scenarios) {
                measure(name, store, session, scenario);
            }
        }
    }

    private void measure(String name, StoreProcess store, S3Session session, Scenario scenario)
            throws IOException, InterruptedException {
        ProcessorUse use = new ProcessorUse(proc, store);
        ClientCrowd crowd = new ClientCrowd(session, scenario.kind(), scenario.clients(), duration);
        FutureTask<Double> peak = new FutureTask<>(() -> watch(store, crowd));
        Thread.ofPlatform().start(peak);
        crowd.awaitArrival();
        WorkloadResult beside = scenario.kind() == ClientCrowd.Kind.BURST ? null : probe(session);
        double mebibytes;
        try {
            mebibytes = peak.get();
        } catch (ExecutionException e) {
            throw new IOException("the memory cannot be measured", e);
        }
        ProcessorUse.Result processors = use.result();
        String row = scenario.row();
        memory.add(row, name, mebibytes);
        if (mebibytes > MAX_MEBIBYTES) {
            throw new IOException("it needs more than " + MAX_MEBIBYTES + " MiB for " + row);
        }
        progress.accept(name + ", " + row + ": " + crowd.served() + " served" + processors.remark() + " "
                + crowd.firstFailure());
        // Foreign load can only lower the number.
        served.add(row, name, (double) crowd.served(), processors.isVoid() && crowd.served() < scenario.clients());
        if (beside == null) {
            addResponses("in " + row, name, crowd.burstMicros(), scenario.clients() - crowd.served(), processors);
        } else {
            addResponses("beside " + row, name, beside.micros(), beside.failures(), processors);
        }
    }

    /** Returns the most memory that the store has had until the clients have ended or were sent away. */
    private double watch(StoreProcess store, ClientCrowd crowd) throws InterruptedException {
        long end = System.nanoTime() + duration.plus(TIMEOUT).toNanos();
        double peak = 0;
        try {
            boolean ended = false;
            while (!ended && peak <= MAX_MEBIBYTES && System.nanoTime() - end < 0) {
                ended = crowd.awaitEnd(SAMPLE_INTERVAL);
                peak = Math.max(peak, ResourceUsage.memory(store));
            }
            return peak;
        } finally {
            crowd.disperse();
        }
    }

    /**
     * Sends small GETs at a fixed rate, so that a stall counts for all requests that it would delay. It omits the
     * first and the last quarter of the time, in which the transfers begin and end all at once.
     */
    private WorkloadResult probe(S3Session session) throws InterruptedException {
        Thread.sleep(duration.dividedBy(4));
        WorkloadRunner.Meter meter = new WorkloadRunner.Meter();
        Duration time = duration.dividedBy(2);
        long began = System.nanoTime();
        // Virtual threads would queue behind those of the crowd.
        try (ExecutorService requests = Executors.newCachedThreadPool()) {
            for (long due = 0; due < time.toNanos(); due += PROBE_INTERVAL.toNanos()) {
                TimeUnit.NANOSECONDS.sleep(began + due - System.nanoTime());
                requests.execute(() -> meter.measure(() -> session.get(ClientCrowd.SMALL_KEY)));
            }
        }
        return meter.result(Workload.get, time.toNanos());
    }

    private void addResponses(String row, String name, Histogram micros, long failures, ProcessorUse.Result use) {
        if (micros.getTotalCount() > 0) {
            responses.add(row + ": ms, median", name, micros.getValueAtPercentile(50) / 1e3, use.isVoid());
            responses.add(row + ": ms, 99th percentile", name, micros.getValueAtPercentile(99) / 1e3, use.isVoid());
        }
        responses.add(row + ": failed", name, (double) failures);
    }

    String markdown() {
        return served.markdown() + responses.markdown() + memory.markdown();
    }
}
