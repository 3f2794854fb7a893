package dev.anvil.benchmarks.s3;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Runs the same workloads against each store in turn, and collects their rates and response times. */
final class LoadComparison {
    /** Some stores fail now and then when a copied object is overwritten at the same time. */
    private static final int MIN_REQUESTS_PER_FAILURE = 100;

    /** A store is warm when a pass over a group of workloads is within this factor of the fastest one before. */
    private static final double WARM_FACTOR = 1.05;

    /**
     * @param duration of each workload
     * @param smallObjects how many objects of 4 KiB the bucket has
     */
    record Plan(List<Workload> workloads, Duration duration, int rounds, int warmUpPasses, int smallObjects) {}

    /** Workloads that use the same objects. */
    private record Group(String size, int clients, int keys, List<Workload> workloads) {
        String describe(Workload workload) {
            String requests = switch (workload) {
                case put, get, head, copy, delete -> workload.name().toUpperCase(Locale.ROOT) + " " + size;
                case list -> "LIST up to 1,000 keys";
                case mixed -> "GET and PUT " + size;
                case multipart -> "PUT " + size + " in parts";
                case getpart -> "GET parts of 5 MiB";
            };
            return withClients(requests);
        }

        String withClients(String requests) {
            return requests + ", " + clients + (clients == 1 ? " client" : " clients");
        }
    }

    private record Measured(
            WorkloadResult result, ProcessorUse.Result processors, Map<String, Double> secondsOfServices) {
        void addTo(ResultTable table, String row, String store) {
            table.add(row, store, result.perSecond(), processors.isVoid());
        }

        void addCostTo(ResultTable table, String row, String column, double seconds, long objectBytes) {
            boolean large = objectBytes >= 1 << 20;
            double amount = large
                    ? (double) result.bytes() / (1 << 30)
                    : result.micros().getTotalCount() / 1e6;
            String unit = large ? ", seconds per GiB" : ", µs per request";
            table.add(row + unit, column, seconds / amount, processors.isVoid());
        }
    }

    private static final Group FIRST_PUTS = new Group("4 KiB", 16, 2_000, List.of(Workload.put));
    private static final Group ONE_CLIENT = new Group("4 KiB", 1, 50, List.of(Workload.put, Workload.get));

    private final Plan plan;
    private final Path proc;
    private final StoreTurns turns;
    private final Consumer<String> progress;
    private final Group smallObjects;
    private final List<Group> groups;
    private final ResultTable firstMinute;
    private final ResultTable rates;
    private final ResultTable costs;
    private final ResultTable serviceCosts =
            new ResultTable("Processor time of each service, without its compilers", ServiceUse.SERVICES);
    private final ResultTable warmUp;
    private final ResultTable deferred;
    private final LatencyTable latencies;

    LoadComparison(String title, Plan plan, List<String> names, Path proc, Consumer<String> progress) {
        this.plan = plan;
        this.proc = proc;
        this.turns = new StoreTurns(proc, plan.duration().multipliedBy(3), progress);
        this.progress = progress;
        this.smallObjects = new Group(
                "4 KiB",
                32,
                plan.smallObjects(),
                List.of(Workload.put, Workload.get, Workload.head, Workload.list, Workload.copy, Workload.delete));
        this.groups = Stream.of(
                        smallObjects,
                        ONE_CLIENT,
                        new Group("1 MiB", 16, 64, List.of(Workload.get, Workload.mixed)),
                        new Group("64 MiB", 4, 8, List.of(Workload.put, Workload.get, Workload.multipart)),
                        new Group("50 MiB", 8, 8, List.of(Workload.getpart)))
                .filter(group -> !Collections.disjoint(group.workloads(), plan.workloads()))
                .toList();
        this.costs = new ResultTable("Processor time of the store", names);
        this.warmUp = new ResultTable("Seconds of warm-up, until steady or at its limit", names);
        this.deferred = new ResultTable("Seconds of processor time after the load", names);
        this.firstMinute = new ResultTable("Requests per second, first minute", names);
        this.rates = new ResultTable(title, names);
        this.latencies = new LatencyTable(names);
    }

    /** @param fresh whether the stores have had no load since their start, so that this is their first minute */
    void warmUp(Map<String, StoreProcess> stores, boolean fresh) throws IOException, InterruptedException {
        if (plan.warmUpPasses() == 0) {
            return;
        }
        for (Map.Entry<String, StoreProcess> store : stores.entrySet()) {
            turns.begin(store.getKey(), store.getValue(), stores.values());
            warmUp(store.getKey(), store.getValue(), fresh, stores.values());
        }
    }

    /** Gives one store its first load, while the others are idle. */
    void warmUp(String name, StoreProcess store, boolean fresh, Collection<StoreProcess> all)
            throws IOException, InterruptedException {
        if (plan.warmUpPasses() == 0) {
            return;
        }
        if (fresh) {
            String row = FIRST_PUTS.describe(Workload.put) + ", first "
                    + plan.duration().toSeconds() + " s";
            run(store, FIRST_PUTS, all).forEach(puts -> puts.addTo(firstMinute, row, name));
        }
        for (Group group : groups) {
            warmUp(name, store, group, fresh && group.equals(smallObjects), all);
        }
        turns.finishWork(name, store);
    }

    /** Loads the store until its speed does not change any more. */
    private void warmUp(String name, StoreProcess store, Group group, boolean fresh, Collection<StoreProcess> all)
            throws IOException, InterruptedException {
        String objects = group.withClients("objects of " + group.size());
        // The other groups share most of their code with the first one.
        int passes = group.equals(smallObjects) ? plan.warmUpPasses() : Math.ceilDiv(plan.warmUpPasses(), 2);
        double previous = 0;
        double seconds = 0;
        boolean steady = false;
        for (int pass = 1; pass <= passes && !steady; pass++) {
            progress.accept("warming up: " + name + ", " + objects + ", pass " + pass);
            List<Measured> measured = run(store, group, all);
            if (fresh && pass == 1) {
                measured.forEach(each ->
                        each.addTo(firstMinute, group.describe(each.result().workload()), name));
            }
            double geometricMean = Math.exp(measured.stream()
                    .mapToDouble(each -> Math.log(each.result().perSecond()))
                    .average()
                    .orElse(Double.NEGATIVE_INFINITY));
            // A pass that is much slower than an earlier one was disturbed, and says nothing about the warm-up.
            steady = geometricMean <= previous * WARM_FACTOR && previous <= geometricMean * WARM_FACTOR;
            seconds += steady
                    ? 0
                    : measured.stream()
                            .mapToDouble(each -> each.result().seconds())
                            .sum();
            previous = Math.max(previous, geometricMean);
        }
        warmUp.add(objects, name, seconds);
    }

    /** A store that fails lacks these results. Returns whether all results are there. */
    boolean measure(Map<String, StoreProcess> stores) throws IOException, InterruptedException {
        boolean complete = true;
        for (int round = 1; round <= plan.rounds(); round++) {
            List<Map.Entry<String, StoreProcess>> order = new ArrayList<>(stores.entrySet());
            Collections.rotate(order, 1 - round);
            for (Group group : groups) {
                for (Map.Entry<String, StoreProcess> store : order) {
                    try {
                        turns.begin(store.getKey(), store.getValue(), stores.values());
                        measure(round, group, store.getKey(), store.getValue(), stores.values());
                    } catch (IOException e) {
                        progress.accept(store.getKey() + " cannot be measured: " + e.getMessage());
                        complete = false;
                    }
                }
            }
        }
        for (StoreProcess store : stores.values()) {
            store.setPaused(false);
        }
        return complete;
    }

    private void measure(int round, Group group, String name, StoreProcess store, Collection<StoreProcess> all)
            throws IOException, InterruptedException {
        for (Measured measured : run(store, group, all)) {
            WorkloadResult result = measured.result();
            String row = group.describe(result.workload());
            progress.accept("round " + round + " of " + plan.rounds() + ": " + name + ", " + row + ": "
                    + ResultTable.number(result.perSecond()) + " per second"
                    + measured.processors().remark());
            measured.addTo(rates, row, name);
            if (!store.processes().isEmpty()) {
                long bytes = QuantityParser.bytes(group.size());
                measured.addCostTo(costs, row, name, measured.processors().secondsOfStore(), bytes);
                measured.secondsOfServices()
                        .forEach((service, seconds) -> measured.addCostTo(serviceCosts, row, service, seconds, bytes));
            }
            if (group.size().equals(smallObjects.size())
                    && !measured.processors().isVoid()) {
                latencies.add(row, name, result.micros());
            }
        }
        deferred.add(group.withClients("objects of " + group.size()), name, turns.finishWork(name, store));
    }

    private List<Measured> run(StoreProcess store, Group group, Collection<StoreProcess> all)
            throws IOException, InterruptedException {
        List<Workload> selected =
                group.workloads().stream().filter(plan.workloads()::contains).toList();
        List<Measured> results = new ArrayList<>();
        if (selected.isEmpty()) {
            return results;
        }
        S3BenchmarkCommand.Load load = new S3BenchmarkCommand.Load(
                QuantityParser.bytes(group.size()), group.clients(), plan.duration(), group.keys());
        try (S3Session session = new S3Session(store.target())) {
            WorkloadRunner runner = new WorkloadRunner(session, load, null);
            runner.prepare(selected);
            session.writeOnce();
            for (Workload workload : selected) {
                if (workload.needsObjects()) {
                    // Otherwise a store with slow puts would have fewer objects, and its listings shorter pages.
                    runner.putMissingObjects();
                }
                ProcessorUse use = new ProcessorUse(proc, store, all);
                ServiceUse services = new ServiceUse(proc, store);
                WorkloadResult result = runner.run(workload);
                if (result.failures() > 0) {
                    progress.accept(store.target() + " failed: " + result.line());
                }
                if (result.failures() * MIN_REQUESTS_PER_FAILURE
                        > result.micros().getTotalCount()) {
                    throw new IOException(store.target() + " fails too often to be measured");
                }
                results.add(new Measured(result, use.result(), services.seconds()));
            }
            if (selected.getLast() == Workload.delete) {
                session.deleteBucket();
            } else {
                runner.cleanUp();
            }
        }
        return results;
    }

    String markdown() {
        return rates.markdownWithRatios()
                + costs.markdown()
                + serviceCosts.markdown()
                + rates.spread().markdown()
                + firstMinute.markdownWithRatios()
                + warmUp.markdown()
                + latencies.markdown()
                + deferred.markdown();
    }

    /** Draws the rates with several clients, without those of multipart objects. */
    void addTo(ComparisonChart chart) {
        chart.add(rates.title() + " (more is better)", rates, row -> row.endsWith("clients") && !row.contains("parts"));
    }
}
