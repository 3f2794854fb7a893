package dev.anvil.benchmarks.s3;

import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.HdrHistogram.ConcurrentHistogram;
import org.jspecify.annotations.Nullable;

/** Runs workloads with one thread per client, each with one request in flight. */
final class WorkloadRunner {
    private static final long MAX_MICROS = Duration.ofMinutes(5).toNanos() / 1_000;
    private static final long SEED = 42;
    /** Gives all key numbers the same number of digits. */
    private static final int KEY_BASE = 1_000_000_000;

    private static final int UPLOADED_PART_BYTES = 16 << 20;
    private static final int DOWNLOADED_PART_BYTES = 5 << 20;

    private final S3Session session;
    private final S3BenchmarkCommand.Load load;
    private final @Nullable PrintWriter progress;
    private final byte[] body;
    /** The number of the next put. Keys above it do not exist yet. */
    private final AtomicInteger nextPut = new AtomicInteger();

    /** The number of keys that were put between the existing ones. */
    private final AtomicInteger added = new AtomicInteger();

    /** Makes the added keys differ from those of earlier runs. */
    private final int runId = new SplittableRandom().nextInt(KEY_BASE);

    private boolean keepsExisting;
    private IntFunction<String> keyNames =
            number -> "object-" + Integer.toString(KEY_BASE + number).substring(1);

    WorkloadRunner(S3Session session, S3BenchmarkCommand.Load load, @Nullable PrintWriter progress) {
        this.session = session;
        this.load = load;
        this.progress = progress;
        if (load.bytes() > 1 << 30) {
            throw new IllegalArgumentException("objects of more than 1 GiB are not for this benchmark");
        }
        this.body = content((int) load.bytes());
    }

    static byte[] content(int bytes) {
        byte[] content = new byte[bytes];
        new SplittableRandom(SEED).nextBytes(content);
        return content;
    }

    void prepare(List<Workload> workloads) throws IOException, InterruptedException {
        session.createBucket();
        if (!workloads.isEmpty() && workloads.getFirst().needsObjects()) {
            printProgress("putting " + load.keys() + " objects first");
            putMissingObjects();
        }
    }

    /** Puts the keys that earlier workloads have not reached in their time. */
    void putMissingObjects() throws IOException, InterruptedException {
        int existing = nextPut.getAndAccumulate(load.keys(), Math::max);
        forEachKey((key, random) -> key < existing ? 0 : put(key, random));
    }

    /** Fails unless every object can be read to its end. */
    void getAllObjects() throws IOException, InterruptedException {
        forEachKey((key, _) -> session.get(key(key)));
    }

    /** Replaces {@link #prepare}: all keys exist. Puts add further ones, and deletions remove only those. */
    void useExistingObjects() {
        keepsExisting = true;
        nextPut.set(load.keys());
    }

    void useExistingObjects(IntFunction<String> names) {
        keyNames = names;
        useExistingObjects();
    }

    void cleanUp() throws IOException, InterruptedException {
        forEachKey((key, _) -> {
            session.delete(key(key));
            return 0;
        });
        session.deleteBucket();
    }

    /** Sends a request and returns the number of transferred bytes. */
    private interface Request {
        long send(int key, SplittableRandom random) throws IOException;
    }

    private long put(int key, SplittableRandom random) throws IOException {
        session.put(key(key), body);
        return body.length;
    }

    /** Uploads or downloads so many objects, each once. The order is random, so that no read follows the disk. */
    WorkloadResult runOnce(Workload workload, int objects, int clients) throws InterruptedException {
        List<Integer> keys = new ArrayList<>(IntStream.range(0, nextPut.accumulateAndGet(objects, Math::max))
                .boxed()
                .toList());
        Collections.shuffle(keys, new SplittableRandom(SEED + workload.name().hashCode()));
        List<byte[]> parts = workload == Workload.multipart ? parts(UPLOADED_PART_BYTES) : List.of();
        Request request = switch (workload) {
            case put -> (number, random) -> put(keys.get(number), random);
            case multipart -> (number, _) -> putInParts(keys.get(number), parts);
            case get -> (number, _) -> session.get(key(keys.get(number)));
            default -> throw new IllegalArgumentException(workload + " does not transfer whole objects");
        };
        Meter meter = new Meter();
        long started = System.nanoTime();
        loop(request, clients, meter, started, Long.MAX_VALUE, objects, workload.name());
        return meter.result(workload, System.nanoTime() - started);
    }

    void keepOnly(int objects) throws IOException {
        while (nextPut.get() > objects) {
            session.delete(key(nextPut.decrementAndGet()));
        }
    }

    WorkloadResult run(Workload workload) throws IOException, InterruptedException {
        Request request = switch (workload) {
            case put ->
                (_, _) -> {
                    session.put(writtenKey((keepsExisting ? added : nextPut).getAndIncrement()), body);
                    return body.length;
                };
            case get -> (key, random) -> session.get(key(random.nextInt(existingKeys())));
            case mixed ->
                (key, random) -> random.nextInt(10) < 3
                        ? put(random.nextInt(existingKeys()), random)
                        : session.get(key(random.nextInt(existingKeys())));
            case list -> (key, random) -> session.list(key(random.nextInt(existingKeys())));
            case delete ->
                (key, _) -> {
                    session.delete(writtenKey(key));
                    return 0;
                };
            case head ->
                (key, random) -> {
                    session.head(key(random.nextInt(existingKeys())));
                    return 0;
                };
            case copy ->
                (key, random) -> {
                    int source = random.nextInt(existingKeys());
                    session.copy(key(source), key((source + 1) % load.keys()));
                    return 0;
                };
            case multipart -> {
                List<byte[]> parts = parts(UPLOADED_PART_BYTES);
                yield (_, _) -> putInParts(nextPut.getAndIncrement() % load.keys(), parts);
            }
            case getpart -> {
                List<byte[]> parts = parts(DOWNLOADED_PART_BYTES);
                forEachKey((key, _) -> putInParts(key, parts));
                nextPut.set(load.keys());
                yield (_, random) ->
                        session.getPart(key(random.nextInt(load.keys())), 1 + random.nextInt(parts.size()));
            }
        };
        boolean once = workload == Workload.delete;
        Meter meter = new Meter();
        long started = System.nanoTime();
        long end = once ? Long.MAX_VALUE : started + load.duration().toNanos();
        loop(request, load.clients(), meter, started, end, once ? writtenKeys() : Integer.MAX_VALUE, workload.name());
        return meter.result(workload, System.nanoTime() - started);
    }

    private long putInParts(int key, List<byte[]> parts) throws IOException {
        session.putInParts(key(key), parts);
        return body.length;
    }

    private List<byte[]> parts(int partBytes) {
        List<byte[]> parts = new ArrayList<>();
        for (int from = 0; from < body.length; from += partBytes) {
            parts.add(Arrays.copyOfRange(body, from, Math.min(body.length, from + partBytes)));
        }
        return parts;
    }

    /** Returns the key of the put with this number. Added keys are at random positions between the existing ones. */
    private String writtenKey(int number) {
        if (!keepsExisting) {
            return key(number % load.keys());
        }
        return key(new SplittableRandom((long) runId + number).nextInt(load.keys())) + "-" + runId + "-" + number;
    }

    private int writtenKeys() {
        return keepsExisting ? added.get() : existingKeys();
    }

    private int existingKeys() {
        return Math.max(1, Math.min(load.keys(), nextPut.get()));
    }

    private void forEachKey(Request request) throws InterruptedException, IOException {
        Meter meter = new Meter();
        loop(request, load.clients(), meter, System.nanoTime(), Long.MAX_VALUE, load.keys(), "");
        String failure = meter.firstFailure.get();
        if (failure != null) {
            throw new IOException(failure);
        }
    }

    private void loop(Request request, int threads, Meter meter, long started, long end, int limit, String name)
            throws InterruptedException {
        AtomicInteger next = new AtomicInteger();
        ExecutorService clients = Executors.newFixedThreadPool(threads);
        for (int client = 0; client < threads; client++) {
            SplittableRandom random = new SplittableRandom(SEED + client);
            clients.execute(() -> {
                for (int key = next.getAndIncrement();
                        key < limit && (end == Long.MAX_VALUE || System.nanoTime() < end);
                        key = next.getAndIncrement()) {
                    int current = key;
                    meter.measure(() -> request.send(current, random));
                }
            });
        }
        clients.shutdown();
        while (!clients.awaitTermination(1, TimeUnit.SECONDS)) {
            if (!name.isEmpty()) {
                printProgress(meter.result(Workload.valueOf(name), System.nanoTime() - started)
                        .line());
            }
        }
    }

    private void printProgress(String line) {
        PrintWriter out = progress;
        if (out != null) {
            out.print("\r\033[K" + line + "\r");
            out.flush();
        }
    }

    private String key(int number) {
        return keyNames.apply(number);
    }

    /** The counters of one workload. */
    static final class Meter {
        /** Returns the number of transferred bytes. */
        interface Transfer {
            long run() throws IOException;
        }

        private final ConcurrentHistogram micros = new ConcurrentHistogram(MAX_MICROS, 3);
        private final LongAdder bytes = new LongAdder();
        private final LongAdder failures = new LongAdder();
        private final AtomicReference<@Nullable String> firstFailure = new AtomicReference<>();

        void measure(Transfer transfer) {
            long before = System.nanoTime();
            try {
                bytes.add(transfer.run());
                micros.recordValue(Math.min(MAX_MICROS, (System.nanoTime() - before) / 1_000));
            } catch (IOException e) {
                failures.increment();
                firstFailure.compareAndSet(null, String.valueOf(e.getMessage()));
            }
        }

        WorkloadResult result(Workload workload, long nanos) {
            return new WorkloadResult(
                    workload, nanos / 1e9, micros.copy(), bytes.sum(), failures.sum(), firstFailure.get());
        }
    }
}
