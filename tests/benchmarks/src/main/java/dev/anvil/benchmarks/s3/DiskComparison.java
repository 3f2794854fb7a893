package dev.anvil.benchmarks.s3;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/** Measures one store after the other on six cold disks, which are modelled unless real ones were given. */
final class DiskComparison {
    /** The groups of rows. The last two need the model. */
    enum Rows {
        read,
        rebuild,
        compaction,
        write,
        slow,
        spinup
    }

    /** @param slowdown how many times slower the model runs; rates are multiplied by it */
    record Plan(Set<Rows> rows, Duration duration, int slowdown) {}

    private interface Requests {
        WorkloadResult send() throws IOException, InterruptedException;
    }

    private static final int DATA_SHARDS = 4;
    private static final int CLIENTS = 16;
    private static final int LARGE_OBJECTS = 16;
    private static final int LARGE_READERS = 8;
    private static final int KEPT_LARGE_OBJECTS = 4;
    private static final int KEPT_SMALL_OBJECTS = 400;
    private static final int STEPS_AFTER_DELETION = 3;
    private static final int UNLIMITED_KEYS = 1_000_000;
    private static final int SLOW_DISK_FACTOR = 20;
    private static final double FULL_DISK_BYTES = 16e12;
    private static final Duration SPIN_UP = Duration.ofSeconds(15);
    private static final Duration TIME_TO_ADAPT = Duration.ofSeconds(30);
    private static final Duration TIME_TO_COMPACT = Duration.ofSeconds(60);

    /** Smaller objects need not be spread over four disks, so they have no such limit. */
    private static final int MIN_BYTES_WITH_LIMIT = 4 << 20;

    private final Plan plan;
    private final StoreLauncher launcher;
    private final Path proc;
    private final Consumer<String> progress;
    private final String disks;
    private final ResultTable rates;
    private final ResultTable events;

    DiskComparison(Plan plan, StoreLauncher launcher, List<String> names, Path proc, Consumer<String> progress) {
        this.plan = plan;
        this.launcher = launcher;
        this.proc = proc;
        this.progress = progress;
        this.disks = launcher.hasRealDisks() ? "six disks" : "six modelled disks";
        this.rates = new ResultTable("Requests per second, " + disks, names);
        this.events = new ResultTable("Rebuilds and slow disks, " + disks, names);
    }

    /** Returns the details of this store as Markdown. */
    String measure(String name) throws IOException, InterruptedException {
        List<DiskModel> models = launcher.hasRealDisks() ? List.of() : launcher.mountModels();
        StoreProcess store = launcher.startReady(name, RepairableStore.ANVIL_SETTINGS);
        try (Run run = new Run(name, store, models, launcher.drivesOf(name))) {
            run.measureAll();
            return run.details.markdown();
        }
    }

    String markdown() {
        String slowed = plan.slowdown() == 1
                ? ""
                : " The model ran " + plan.slowdown() + " times slower, and the rates are multiplied by that.";
        return rates.markdownWithRatios() + events.markdown()
                + "Seeks and flushes are those of all disks for one request. The limit is that of 4+2 with one seek for"
                + " each shard, on disks with 8 ms for a seek or flush and 150 MB/s." + slowed + "\n\n";
    }

    /** Returns the requests per second that six disks can serve. */
    static double limit(Workload workload, long bytes) {
        long shardNanos = DiskModel.SEEK_NANOS + DiskModel.transferNanos(bytes / DATA_SHARDS);
        return workload == Workload.get
                ? 1e9 * StoreProcess.DRIVES / (DATA_SHARDS * shardNanos)
                : 1e9 / (shardNanos + DiskModel.FLUSH_NANOS);
    }

    /** The measurements of one store. */
    private final class Run implements Closeable {
        private final String name;
        private final StoreProcess store;
        private final List<DiskModel> models;
        private final List<Path> drives;
        private final ResultTable details;
        private final List<S3Session> sessions = new ArrayList<>();
        private long storedBytes;

        Run(String name, StoreProcess store, List<DiskModel> models, List<Path> drives) {
            this.name = name;
            this.store = store;
            this.models = models;
            this.drives = drives;
            this.details = new ResultTable(
                    name + ", " + disks,
                    List.of("MB/s", "% of limit", "seeks", "flushes", "busiest disk, %", "processors, %"));
        }

        void measureAll() throws IOException, InterruptedException {
            setSlowdown(plan.slowdown());
            if (includes(Rows.read) || includes(Rows.rebuild) || includes(Rows.compaction)) {
                measureStoredObjects();
            }
            if (includes(Rows.write)) {
                WorkloadRunner many = bucket("4 KiB", CLIENTS, UNLIMITED_KEYS, plan.duration());
                WorkloadRunner one = bucket("4 KiB", 1, UNLIMITED_KEYS, plan.duration());
                many.run(Workload.put);
                measure("PUT 4 KiB, 1 client", () -> one.run(Workload.put));
                measure("PUT 4 KiB, 16 clients", () -> many.run(Workload.put));
            }
            if (includes(Rows.spinup) && !models.isEmpty()) {
                WorkloadRunner puts = bucket("1 MiB", CLIENTS, CLIENTS, plan.duration());
                models.forEach(model -> model.spinDown(SPIN_UP));
                WorkloadResult result = puts.runOnce(Workload.put, CLIENTS, CLIENTS);
                addEvent("disks spin up for 15 s: seconds for 16 PUTs", result.seconds(), false);
                addEvent("disks spin up for 15 s: failed requests", (double) result.failures(), false);
            }
            if (includes(Rows.slow) && !models.isEmpty()) {
                measureSlowDisk();
            }
        }

        private void measureStoredObjects() throws IOException, InterruptedException {
            WorkloadRunner small = putAndGet("256 KiB", Workload.put, 800, 200, CLIENTS);
            putAndGet("4 MiB", Workload.put, 64, 64, CLIENTS);
            putAndGet("64 MiB", Workload.multipart, LARGE_READERS, LARGE_READERS, LARGE_READERS);
            WorkloadRunner large = putAndGet("64 MiB", Workload.put, LARGE_OBJECTS, LARGE_OBJECTS, LARGE_READERS);
            Optional<RepairableStore> repairable = launcher.repairable(name, store);
            if (includes(Rows.rebuild) && repairable.isPresent()) {
                rebuild("rebuild", repairable.get(), DriveRebuild.Clients.NONE, Duration.ZERO);
                getCold("64 MiB after a rebuild", large, LARGE_OBJECTS, LARGE_READERS);
                WorkloadRunner puts = bucket("256 KiB", CLIENTS, UNLIMITED_KEYS, DriveRebuild.STEP);
                rebuild(
                        "rebuild beside 16 writers",
                        repairable.get(),
                        () -> Optional.of(puts.run(Workload.put)),
                        plan.duration().multipliedBy(3));
            }
            if (includes(Rows.compaction)) {
                deleteBesideClients(small, large);
                Thread.sleep(TIME_TO_COMPACT);
                getCold("64 MiB after compaction", large, KEPT_LARGE_OBJECTS, KEPT_LARGE_OBJECTS);
            }
        }

        private void deleteBesideClients(WorkloadRunner small, WorkloadRunner large)
                throws IOException, InterruptedException {
            WorkloadRunner puts = bucket("256 KiB", CLIENTS, UNLIMITED_KEYS, TIME_TO_ADAPT);
            evict();
            ProcessorUse use = new ProcessorUse(proc, store);
            double usual = puts.run(Workload.put).requireSuccess().perSecond();
            small.keepOnly(KEPT_SMALL_OBJECTS);
            large.keepOnly(KEPT_LARGE_OBJECTS);
            List<DiskModel.Counts> before = counts();
            double slowest = Double.MAX_VALUE;
            for (int step = 0; step < STEPS_AFTER_DELETION; step++) {
                slowest = Math.min(
                        slowest, puts.run(Workload.put).requireSuccess().perSecond());
            }
            String row = "mass deletion beside 16 writers: ";
            addEvent(
                    row + "percent of their rate in the worst 30 s",
                    100 * slowest / usual,
                    use.result().isVoid());
            addEvent(row + "MB read by compaction", sum(since(before), DiskModel.Counts::bytesRead) / 1e6, false);
        }

        private WorkloadRunner putAndGet(String size, Workload upload, int objects, int reads, int readers)
                throws IOException, InterruptedException {
            WorkloadRunner runner = bucket(size, CLIENTS, objects, plan.duration());
            String kind = size + (upload == Workload.multipart ? " in parts" : "");
            String row = "PUT " + kind + ", " + Math.min(CLIENTS, objects) + " clients";
            storedBytes +=
                    measure(row, () -> runner.runOnce(upload, objects, CLIENTS)).bytes();
            if (includes(Rows.read)) {
                // Only the disks are to be cold, not the code.
                runner.runOnce(Workload.get, reads, readers);
                getCold(kind, runner, reads, readers);
            }
            return runner;
        }

        private void getCold(String kind, WorkloadRunner runner, int reads, int readers)
                throws IOException, InterruptedException {
            evict();
            measure(
                    "cold GET " + kind + ", " + readers + " clients",
                    () -> runner.runOnce(Workload.get, reads, readers));
        }

        private void rebuild(String row, RepairableStore repairable, DriveRebuild.Clients clients, Duration warmUp)
                throws IOException, InterruptedException {
            Path drive = drives.get(plainDisk());
            Path lost = drive.resolveSibling("lost-" + name + "-" + sessions.size());
            ProcessorUse use = new ProcessorUse(proc, store);
            DriveRebuild rebuild = DriveRebuild.measure(repairable, clients, warmUp, () -> {
                evict();
                repairable.replaceDrive(drive, lost);
            });
            boolean isVoid = use.result().isVoid();
            storedBytes +=
                    rebuild.before().stream().mapToLong(WorkloadResult::bytes).sum();
            double bytesPerSecond = 1e3
                    * plan.slowdown()
                    * storedBytes
                    / DATA_SHARDS
                    / rebuild.repair().toMillis();
            addEvent(
                    row + ": seconds until it begins",
                    rebuild.total().minus(rebuild.repair()).toMillis() / 1e3,
                    isVoid);
            addEvent(row + ": MB/s", bytesPerSecond / 1e6, isVoid);
            addEvent(
                    row + ": days for 16 TB, extrapolated",
                    FULL_DISK_BYTES / bytesPerSecond / Duration.ofDays(1).toSeconds(),
                    isVoid);
            if (!rebuild.before().isEmpty()) {
                addEvent(row + ": percent of their rate", rebuild.percentKept(), isVoid);
                addEvent(row + ": failed requests", (double) rebuild.failures(), false);
            }
        }

        private void measureSlowDisk() throws IOException, InterruptedException {
            WorkloadRunner puts = bucket("1 MiB", CLIENTS, UNLIMITED_KEYS, plan.duration());
            WorkloadRunner meanwhile = bucket("256 KiB", 4, UNLIMITED_KEYS, TIME_TO_ADAPT);
            // A usual rate from before the warm-up would make the share too high.
            meanwhile.run(Workload.put);
            ProcessorUse use = new ProcessorUse(proc, store);
            WorkloadResult usual = measure("PUT 1 MiB, 16 clients", () -> puts.run(Workload.put));
            models.get(plainDisk()).setSlowdown(SLOW_DISK_FACTOR * plan.slowdown());
            long failures = meanwhile.run(Workload.put).failures();
            WorkloadResult slowed = measure("PUT 1 MiB, 16 clients, one slow disk", () -> puts.run(Workload.put));
            String row = "one disk 20 times slower: ";
            addEvent(
                    row + "percent of the PUT rate after 30 s",
                    100 * slowed.perSecond() / usual.perSecond(),
                    use.result().isVoid());
            addEvent(row + "failed requests", (double) failures + slowed.failures(), false);
        }

        private WorkloadResult measure(String row, Requests requests) throws IOException, InterruptedException {
            ProcessorUse use = new ProcessorUse(proc, store);
            List<DiskModel.Counts> before = counts();
            WorkloadResult result = requests.send();
            List<DiskModel.Counts> counts = since(before);
            ProcessorUse.Result processors = use.result();
            long served = result.micros().getTotalCount();
            double rate = result.perSecond() * plan.slowdown();
            double seeks = sum(counts, DiskModel.Counts::seeks) / served;
            progress.accept(name + ", " + row + ": " + ResultTable.number(rate) + " per second, "
                    + ResultTable.number(seeks) + " seeks" + processors.remark());
            if (result.failures() > 0) {
                progress.accept(name + " failed: " + result.line());
                addEvent(row + ": failed requests", (double) result.failures(), false);
            }
            rates.add(row, name, rate, processors.isVoid());
            details.add(row, "MB/s", result.megabytesPerSecond() * plan.slowdown(), processors.isVoid());
            long bytes = result.bytes() / Math.max(1, served);
            if (bytes >= MIN_BYTES_WITH_LIMIT) {
                details.add(row, "% of limit", 100 * rate / limit(result.workload(), bytes), processors.isVoid());
            }
            details.add(row, "seeks", seeks);
            details.add(row, "flushes", sum(counts, DiskModel.Counts::flushes) / served);
            counts.stream()
                    .mapToLong(DiskModel.Counts::busyNanos)
                    .max()
                    .ifPresent(nanos -> details.add(row, "busiest disk, %", 100 * (nanos / 1e9) / result.seconds()));
            details.add(row, "processors, %", 100 * processors.busyShare());
            return result;
        }

        private void addEvent(String row, double value, boolean isVoid) {
            progress.accept(name + ", " + row + ": " + ResultTable.number(value) + (isVoid ? " (void)" : ""));
            events.add(row, name, value, isVoid);
        }

        private WorkloadRunner bucket(String size, int clients, int keys, Duration duration) throws IOException {
            S3Session session = new S3Session(store.target().withBucket("disks-" + sessions.size()));
            sessions.add(session);
            session.varyContents();
            session.createBucket();
            session.writeOnce();
            return new WorkloadRunner(
                    session, new S3BenchmarkCommand.Load(QuantityParser.bytes(size), clients, duration, keys), null);
        }

        /** Returns the number of a disk without a standby of Anvil's catalogue. */
        private int plainDisk() {
            return IntStream.range(0, drives.size())
                    .filter(disk -> !Files.exists(drives.get(disk).resolve(AnvilProcess.STANDBY_PID_FILE)))
                    .findFirst()
                    .orElseThrow();
        }

        private void evict() throws IOException, InterruptedException {
            setSlowdown(0);
            PageCache.evict(drives);
            setSlowdown(plan.slowdown());
        }

        private boolean includes(Rows rows) {
            return plan.rows().contains(rows);
        }

        private void setSlowdown(int factor) {
            models.forEach(model -> model.setSlowdown(factor));
        }

        private List<DiskModel.Counts> counts() {
            return models.stream().map(DiskModel::counts).toList();
        }

        private List<DiskModel.Counts> since(List<DiskModel.Counts> before) {
            return IntStream.range(0, models.size())
                    .mapToObj(disk -> models.get(disk).counts().minus(before.get(disk)))
                    .toList();
        }

        /** Returns NaN for real disks, which do not count their seeks. */
        private static double sum(List<DiskModel.Counts> counts, ToDoubleFunction<DiskModel.Counts> count) {
            return counts.stream().mapToDouble(count).reduce(Double::sum).orElse(Double.NaN);
        }

        @Override
        public void close() throws IOException {
            for (S3Session session : sessions) {
                session.close();
            }
        }
    }
}
