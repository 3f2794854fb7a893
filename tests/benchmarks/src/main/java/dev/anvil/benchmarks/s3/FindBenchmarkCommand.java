package dev.anvil.benchmarks.s3;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code anvil bench find}: compares {@code anvil find --tag} with {@code mc find --tags} against MinIO. */
@Command(
        name = "find",
        mixinStandardHelpOptions = true,
        description = {
            "Measures a search by tag.",
            "",
            "Starts Anvil, and MinIO if minio and mc are on the PATH, with six folders as drives."
                    + " Stores empty objects, tags one in a hundred, and measures the commands that find these,"
                    + " from their start to their end."
        })
public final class FindBenchmarkCommand implements Callable<Integer> {
    private static final int CLIENTS = 32;
    private static final int OBJECTS_PER_MATCH = 100;
    private static final int OBJECTS_PER_FOLDER = 1_000;
    private static final int ROUNDS = 3;
    private static final Pattern NEXT_PAGE = Pattern.compile("\"nextPageToken\": \"([^\"]+)\"");

    private final Deque<StoreProcess> running = new ConcurrentLinkedDeque<>();

    @Spec
    private @Nullable CommandSpec spec;

    @Option(names = "--objects", defaultValue = "30000", description = "In each store. Default: ${DEFAULT-VALUE}.")
    private int objects;

    /** @param start the seconds of the same command for a folder with one object */
    private record Times(double total, double start) {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (objects < 1) {
            throw new ParameterException(commandLine(), "--objects is " + objects + ": give at least 1");
        }
        String path = System.getenv().getOrDefault("PATH", "");
        String command = System.getenv().getOrDefault("ANVIL_COMMAND", "anvil");
        Path folder = Files.createTempDirectory(Path.of("").toAbsolutePath(), "anvil-bench-");
        // Also after Ctrl-C or a failure, because Anvil runs in the background.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> cleanUp(folder)));

        Path data = folder.resolve("anvil");
        StoreProcess instance = AnvilProcess.start(command, data, 6, Map.of());
        Times anvil = measure(
                "anvil find",
                instance,
                location -> new ProcessBuilder(command, "find", location, "--tag", "status=draft", "--data=" + data));
        measureCountByHttp(instance.target());
        stop();
        if (RivalStoreProcess.isOnPath("minio", path) && RivalStoreProcess.isOnPath("mc", path)) {
            StoreProcess store =
                    RivalStoreProcess.start("minio", Map.of("PATH", path), folder.resolve("minio"), List.of());
            Times minio = measure("mc find", store, location -> mcFind(store.target(), location, folder));
            commandLine()
                    .getOut()
                    .printf(Locale.ROOT, "anvil find is %.1f times as fast%n", minio.total() / anvil.total())
                    .flush();
        }
        return 0;
    }

    private static ProcessBuilder mcFind(S3BenchmarkCommand.Target target, String location, Path folder) {
        ProcessBuilder mc = new ProcessBuilder(
                "mc",
                "--quiet",
                "--config-dir",
                folder.resolve("mc").toString(),
                "find",
                "minio/" + location,
                "--tags",
                "status=draft");
        mc.environment()
                .put(
                        "MC_HOST_minio",
                        "http://" + target.accessKey() + ":" + target.secretKey() + "@"
                                + target.endpoint().getAuthority());
        return mc;
    }

    private Times measure(String name, StoreProcess store, Function<String, ProcessBuilder> search)
            throws IOException, InterruptedException {
        running.add(store);
        try (S3Session session = new S3Session(store.target())) {
            session.createBucket();
            fill(session, "one/", 1);
            fill(session, "all/", objects);
        }
        String bucket = store.target().bucket();
        double start = medianSeconds(search.apply(bucket + "/one/"), 1);
        Times times = new Times(medianSeconds(search.apply(bucket + "/all/"), objects), start);
        commandLine()
                .getOut()
                .printf(
                        Locale.ROOT,
                        "%-10s %7.2f s for %,d objects, %.2f s for one%n",
                        name,
                        times.total(),
                        objects,
                        times.start())
                .flush();
        return times;
    }

    private void measureCountByHttp(S3BenchmarkCommand.Target target) throws IOException {
        double[] seconds = new double[ROUNDS];
        try (S3Session session = new S3Session(target)) {
            for (int round = 0; round < ROUNDS; round++) {
                long began = System.nanoTime();
                for (String token = ""; token != null; ) {
                    Matcher next = NEXT_PAGE.matcher(session.find("""
                            {"prefix": "all/", "filter": {"tags": [{"name": "status", "value": "draft"}]},
                             "sumDepth": 0, "pageToken": "%s"}""".formatted(token)));
                    token = next.find() ? next.group(1) : null;
                }
                seconds[round] = (System.nanoTime() - began) / 1e9;
            }
        }
        Arrays.sort(seconds);
        commandLine()
                .getOut()
                .printf(Locale.ROOT, "%-10s %7.2f s to count the matches%n", "by HTTP", seconds[ROUNDS / 2])
                .flush();
    }

    private static void fill(S3Session session, String prefix, int count) throws IOException, InterruptedException {
        AtomicInteger next = new AtomicInteger();
        Callable<Boolean> client = () -> {
            for (int i = next.getAndIncrement(); i < count; i = next.getAndIncrement()) {
                String key = prefix + (i / OBJECTS_PER_FOLDER) + "/" + i;
                session.put(key, new byte[0]);
                if (i % OBJECTS_PER_MATCH == 0) {
                    session.putTag(key, "status", "draft");
                }
            }
            return true;
        };
        try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<Boolean> result : clients.invokeAll(Collections.nCopies(CLIENTS, client))) {
                result.get();
            }
        } catch (ExecutionException e) {
            throw new IOException("cannot store the objects: " + e.getMessage(), e);
        }
    }

    private static double medianSeconds(ProcessBuilder search, int stored) throws IOException, InterruptedException {
        int expected = Math.ceilDiv(stored, OBJECTS_PER_MATCH);
        double[] seconds = new double[ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            long began = System.nanoTime();
            Process process =
                    search.redirectError(ProcessBuilder.Redirect.INHERIT).start();
            long found = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .count();
            if (process.waitFor() != 0 || found != expected) {
                throw new IOException(String.join(" ", search.command()) + " has failed, with " + found + " of "
                        + expected + " objects");
            }
            seconds[round] = (System.nanoTime() - began) / 1e9;
        }
        Arrays.sort(seconds);
        return seconds[ROUNDS / 2];
    }

    private void stop() throws IOException, InterruptedException {
        StoreProcess store = running.poll();
        if (store != null) {
            store.close();
        }
    }

    private void cleanUp(Path folder) {
        try {
            stop();
            StoreProcess.deleteFolder(folder);
        } catch (IOException e) {
            commandLine().getErr().println("cannot stop the store and delete " + folder + ": " + e.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private CommandLine commandLine() {
        return Objects.requireNonNull(spec).commandLine();
    }
}
