package dev.anvil.benchmarks.s3;

import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** Measures nodes with generated catalogues: a nearly empty one, and two whose sizes differ by a factor of ten. */
final class CatalogueBenchmark {
    private static final Path PROC = Path.of("/proc");
    private static final int CLIENTS = 16;
    private static final int WORKING_SET = 4_000;
    private static final int COLD_REQUESTS = 200;
    private static final int ATTEMPTS = 3;
    private static final Duration TURN = Duration.ofMillis(500);
    private static final List<Integer> EXTRAPOLATED = List.of(100_000_000, 1_000_000_000);

    /** An idle session of PostgreSQL reports its statistics after ten seconds. */
    private static final Duration STATISTICS_DELAY = Duration.ofSeconds(11);

    /** A node stops its upkeep ten minutes after its start or the last change. */
    private static final Duration UNTIL_IDLE = Duration.ofMinutes(11);

    /** Both would read all blobs after each start, and the rebalancing would move the shards that they share. */
    private static final Map<String, String> SETTINGS = Map.of("ANVIL_AUDIT_EVERY", "0", "ANVIL_REBALANCE_EVERY", "0");

    /** The deletions remove what the puts have added. */
    private static final List<Workload> WORKLOADS =
            List.of(Workload.get, Workload.head, Workload.list, Workload.put, Workload.delete);

    private static final String PAGES_READ = """
            select sum(heap_blks_read + idx_blks_read) from pg_statio_user_tables
            where relname ~ '^(object_|blob$)'""";

    private interface Action {
        void run() throws IOException, InterruptedException;
    }

    private interface Request {
        void send(S3Session session, String key) throws IOException;
    }

    private final String command;
    private final boolean quick;
    private final List<Integer> sizes;
    private final Consumer<String> progress;
    private final List<GeneratedCatalogue> stores = new ArrayList<>();
    private final SplittableRandom random = new SplittableRandom(1);
    private final ResultTable costs;
    private final ResultTable rates;
    private final ResultTable pages;
    private final ResultTable times;

    CatalogueBenchmark(String command, int objects, boolean quick, Consumer<String> progress) {
        this.command = command;
        this.quick = quick;
        this.progress = progress;
        this.sizes = List.of(GeneratedCatalogue.MIN_OBJECTS, objects / 10, objects);
        List<String> columns = sizes.stream().map(ResultTable::number).toList();
        this.costs = new ResultTable("Objects", columns);
        this.rates = new ResultTable("Requests per second", columns);
        this.pages = new ResultTable("Pages read per cold request", columns);
        this.times = new ResultTable("Milliseconds", columns);
    }

    /** @param started gets each node, and has to close it */
    void run(Path folder, Consumer<AnvilProcess> started) throws IOException, InterruptedException {
        for (int size : sizes) {
            progress.accept("generating " + ResultTable.number(size) + " objects");
            Path data = Path.of(folder + "-" + size);
            if (Files.exists(data)) {
                throw new IOException(data + " exists already: stop its instance and delete it");
            }
            GeneratedCatalogue store = new GeneratedCatalogue(start(data), size);
            started.accept(store.node());
            costs.add("seconds to generate", column(store), millis(store::generate) / 1e3);
            store.addSmallBuckets();
            awaitCensus(store);
            // A start sizes PostgreSQL for the catalogue, and empties its buffers.
            store.node().stop();
            stores.add(new GeneratedCatalogue(start(data), size));
        }
        progress.accept("measuring the idle nodes in " + UNTIL_IDLE.toMinutes() + " minutes, and then cold requests");
        measureCosts();
        measurePages();
        progress.accept("measuring rates");
        measureRates();
        for (GeneratedCatalogue store : stores) {
            progress.accept("measuring commands and the console: " + column(store));
            measureListings(store);
            measureCommands(store);
            measureConsole(store);
        }
    }

    private AnvilProcess start(Path data) throws IOException, InterruptedException {
        return AnvilProcess.start(command, data, StoreProcess.DRIVES, SETTINGS);
    }

    private static void awaitCensus(GeneratedCatalogue store) throws IOException, InterruptedException {
        Instant deadline = Instant.now().plusSeconds(60 + store.objects() / 10_000);
        while (store.number("select count(*) from census_range where topology is null") > 0) {
            if (Instant.now().isAfter(deadline)) {
                throw new IOException("the census has not counted the generated blobs by " + deadline);
            }
            Thread.sleep(TURN);
        }
    }

    private void measureCosts() throws IOException, InterruptedException {
        Duration idle = Duration.ofSeconds(quick ? 30 : 120);
        Thread.sleep(UNTIL_IDLE);
        List<ProcessorUse> uses = new ArrayList<>();
        for (GeneratedCatalogue store : stores) {
            uses.add(new ProcessorUse(PROC, store.node()));
        }
        Thread.sleep(idle);
        for (GeneratedCatalogue store : stores) {
            double seconds = uses.removeFirst().result().secondsOfStore();
            costs.add("percent of a core, idle", column(store), 100 * seconds / idle.toSeconds());
            double bytes = store.number("select pg_database_size(current_database())");
            costs.add("MB of catalogue", column(store), bytes / 1e6);
            costs.add("bytes per object", column(store), bytes / store.objects());
            double buffers = store.number("select pg_size_bytes(current_setting('shared_buffers'))");
            costs.add("MB of buffers", column(store), buffers / 1e6);
        }
    }

    private void measurePages() throws IOException, InterruptedException {
        byte[] body = WorkloadRunner.content(GeneratedCatalogue.EVENT_BYTES);
        countPages("head", (session, key) -> session.head(key));
        countPages("get", (session, key) -> session.get(key));
        countPages("put", (session, key) -> session.put(key + ".new", body));
        countPages("delete", (session, key) -> session.delete(key));
        countPages("list", (session, key) -> session.list(key));
    }

    /** Counts the pages that were not in the buffers of PostgreSQL. The kernel may still have had them. */
    private void countPages(String row, Request request) throws IOException, InterruptedException {
        List<Double> before = new ArrayList<>();
        for (GeneratedCatalogue store : stores) {
            before.add(store.number(PAGES_READ));
            try (S3Session session = store.session("events")) {
                for (int i = 0; i < COLD_REQUESTS; i++) {
                    request.send(session, GeneratedCatalogue.eventKey(random.nextInt(WORKING_SET, store.events())));
                }
            }
        }
        Thread.sleep(STATISTICS_DELAY);
        for (GeneratedCatalogue store : stores) {
            pages.add(row, column(store), (store.number(PAGES_READ) - before.removeFirst()) / COLD_REQUESTS);
        }
    }

    /** The nodes take short turns, so that other load favours none of them. The negative rounds are the warm-up. */
    private void measureRates() throws IOException, InterruptedException {
        int rounds = quick ? 10 : 60;
        var load = new S3BenchmarkCommand.Load(GeneratedCatalogue.EVENT_BYTES, CLIENTS, TURN, WORKING_SET);
        for (int round = -rounds / 3; round < rounds; round++) {
            for (GeneratedCatalogue store : stores) {
                try (S3Session session = store.session("events")) {
                    WorkloadRunner client = new WorkloadRunner(session, load, null);
                    client.useExistingObjects(GeneratedCatalogue::eventKey);
                    for (Workload workload : WORKLOADS) {
                        WorkloadResult result = client.run(workload).requireSuccess();
                        if (round >= 0) {
                            rates.add(workload.name(), column(store), result.perSecond());
                        }
                    }
                }
            }
        }
    }

    private void measureListings(GeneratedCatalogue store) throws IOException, InterruptedException {
        for (String request : List.of(
                "?",
                "events?delimiter=%2F",
                "photos?delimiter=%2F&prefix=customers%2F",
                "photos?prefix=customers%2F",
                "one-key?versions=",
                "markers?list-type=2")) {
            String[] parts = request.split("\\?", 2);
            try (S3Session session = store.session(parts[0])) {
                time("S3 `/" + request + "`", store, () -> session.query(parts[1]));
            }
        }
    }

    private void measureCommands(GeneratedCatalogue store) throws IOException, InterruptedException {
        for (String line : List.of(
                "status",
                "du events",
                "du photos",
                "find events --name *77777*",
                "undo photos/customers/100 --by editor --dry-run")) {
            times.add(
                    "`anvil " + line + "`",
                    column(store),
                    millis(() -> store.node().anvil(line.split(" "))));
        }
    }

    private void measureConsole(GeneratedCatalogue store) throws IOException, InterruptedException {
        URI console = URI.create(store.node().variable("ANVIL_CONSOLE"));
        S3BenchmarkCommand.Target keys = store.node().target();
        String form = "accessKeyId=" + keys.accessKey() + "&secretAccessKey="
                + URLEncoder.encode(keys.secretKey(), StandardCharsets.UTF_8);
        try (HttpClient browser = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .cookieHandler(new CookieManager())
                .build()) {
            send(
                    browser,
                    302,
                    HttpRequest.newBuilder(console.resolve("/sign-in"))
                            .headers(
                                    "Content-Type",
                                    "application/x-www-form-urlencoded",
                                    "Sec-Fetch-Site",
                                    "same-origin")
                            .POST(HttpRequest.BodyPublishers.ofString(form)));
            for (String page : List.of(
                    "/admin/home/status",
                    "/admin/home/buckets",
                    "/admin/cluster",
                    "/buckets",
                    "/buckets/events",
                    "/buckets/events/size",
                    "/buckets/markers",
                    "/buckets/one-key/object?key=state.json",
                    "/buckets/photos/activity",
                    "/buckets/photos/history/undo?by=editor&since="
                            + Instant.now().minus(Duration.ofHours(23)))) {
                time(
                        "console `" + page.split("\\?", 2)[0] + "`",
                        store,
                        () -> send(browser, 200, HttpRequest.newBuilder(console.resolve(page))));
            }
        }
    }

    private static void send(HttpClient browser, int status, HttpRequest.Builder request)
            throws IOException, InterruptedException {
        var response =
                browser.send(request.timeout(Duration.ofMinutes(3)).build(), HttpResponse.BodyHandlers.discarding());
        if (response.statusCode() != status) {
            throw new IOException(response.uri() + " was answered with HTTP " + response.statusCode());
        }
    }

    private void time(String row, GeneratedCatalogue store, Action action) throws IOException, InterruptedException {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            times.add(row, column(store), millis(action));
        }
    }

    private static double millis(Action action) throws IOException, InterruptedException {
        long began = System.nanoTime();
        action.run();
        return (System.nanoTime() - began) / 1e6;
    }

    private static String column(GeneratedCatalogue store) {
        return ResultTable.number(store.objects());
    }

    /** Returns the results so far. */
    String markdown() {
        ResultTable estimates = new ResultTable(
                "Extrapolated", EXTRAPOLATED.stream().map(ResultTable::number).toList());
        for (int size : EXTRAPOLATED) {
            String column = ResultTable.number(size);
            double linear = (double) (size - sizes.get(2)) / (sizes.get(2) - sizes.get(1));
            estimates.add("GB of catalogue", column, extrapolate(costs, "MB of catalogue", linear) / 1e3);
            for (String row : times.rows().stream()
                    .filter(name -> name.matches("`anvil (du|find).*"))
                    .toList()) {
                estimates.add("seconds for " + row, column, extrapolate(times, row, linear) / 1e3);
            }
        }
        return costs.markdown()
                + rates.markdown()
                + rates.spread().markdown()
                + pages.markdown()
                + times.markdown()
                + estimates.markdown();
    }

    /** Repeats the step from the middle size to the largest one. */
    private static double extrapolate(ResultTable table, String row, double steps) {
        double largest = table.median(row, table.columns().get(2));
        return largest
                + steps
                        * Math.max(
                                0, largest - table.median(row, table.columns().get(1)));
    }
}
