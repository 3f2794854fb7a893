package dev.anvil.cluster;

import static org.awaitility.Awaitility.await;

import dev.anvil.cluster.AgeSeries.Capped;
import dev.anvil.cluster.AgeSeries.Rule;
import dev.anvil.cluster.AgeSeries.Steady;
import dev.anvil.testkit.DriveReader;
import dev.anvil.testkit.Tool;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Measures the resources of a cluster from outside, and knows the rule that each must follow. */
final class AgeMeasurements {
    private static final double MIB = 1 << 20;
    private static final Pattern ALLOCATED = Pattern.compile("C-Heap outstanding allocations: (\\d+)K");

    /** Partitions count with their table. */
    private static final String TABLES = """
            select relname, (xpath('//n/text()',
                    query_to_xml(format('select count(*) as n from %I', relname), false, true, '')))[1]
            from pg_class
            where relnamespace = current_schema()::regnamespace and relkind in ('r', 'p') and not relispartition
            order by relname""";

    private final Map<String, AgeSeries> series = new LinkedHashMap<>();
    private final Map<String, Rule> cappedTables;
    private double years;

    /** @param maxChanges how many entries the clients may cause in the audit log, which keeps them for ever */
    AgeMeasurements(int maxChanges) {
        cappedTables = Map.of("audit", new Capped(maxChanges), "clock_reading", new Capped(20_001));
    }

    Collection<AgeSeries> series() {
        return series.values();
    }

    /** Sets the age of the measurements that follow. */
    void at(double age) {
        years = age;
    }

    void latency(String operation, Runnable request) {
        add(
                operation + ", median in ms",
                new Steady(10),
                1,
                Latencies.of(21, 1, _ -> request.run()).percentile(0.5).toNanos() / 1e6);
    }

    /** Causes a full collection, and returns the classes that take most of the heap. */
    String heap(Machine machine) {
        LiveObjects heap = LiveObjects.of(machine.node().pid());
        add(machine.name() + " heap, MiB", new Steady(4), 1, heap.bytes() / MIB);
        return heap.largest();
    }

    void process(Machine machine) {
        ClusterNode node = machine.node();
        String name = machine.name();
        String metrics = node.metrics();
        double direct = sum(metrics, "jvm_buffer_memory_used_bytes") / MIB;
        add(name + " direct memory, MiB", new Steady(2), 1, direct);
        add(name + " other native memory, MiB", new Steady(8), 1, allocatedBytes(node) / MIB - direct);
        add(name + " threads", new Steady(8), 1, sum(metrics, "jvm_threads_live_threads"));
        add(name + " time series", new Steady(200), 1, (double) metrics.lines().count());
        // Segments have a series of their own, and each drive keeps only a limited number of them open.
        add(name + " open files", new Steady(15), 1, (double)
                sizes("/proc/" + node.pid() + "/fd", "!", "-lname", "*[0-9].log")
                        .count());
        String data = node.data().toString();
        add(name + " files", new Steady(60), 1, (double)
                sizes(data, "!", "-name", "*[0-9].log").count());
        // anvil.log has four files of 20 MiB, and each of the two logs of PostgreSQL has two of 10 MiB.
        add(
                name + " logs, MiB",
                new Capped(120),
                1,
                sizes(data, "-maxdepth", "2", "-name", "*.log*").sum() / MIB);
    }

    void drives(List<Machine> machines, long objects, long bytes) {
        String metrics =
                machines.stream().map(machine -> machine.node().metrics()).collect(Collectors.joining());
        add("live objects", new Steady(1), objects, (double) objects);
        add("live data, MiB", new Steady(1), bytes, bytes / MIB);
        add("space per live byte", new Steady(0.1), 1, sum(metrics, "anvil_storage_drive_used_bytes") / bytes);
        add("segments", new Steady(30), bytes, sum(metrics, "anvil_storage_drive_segments"));
        add("shards", new Steady(200), objects, sum(metrics, "anvil_storage_drive_shards"));
        double obsolete = sum(metrics, "anvil_storage_drive_deletion_records") - neededDeletionRecords(machines);
        add("obsolete deletion records", new Steady(200), objects, Math.max(0, obsolete));
        add(
                "indexes of drives, MiB",
                new Steady(machines.size() * 3),
                objects,
                sum(metrics, "anvil_storage_drive_index_bytes") / MIB);
    }

    /** These follow the dead space that compaction tolerates in each segment, which has series of its own. */
    private static long neededDeletionRecords(List<Machine> machines) {
        return machines.stream()
                .flatMap(machine -> machine.drives().stream())
                .map(disk -> await("no segment is deleted while the drive is read")
                        .atMost(JoinedCluster.LIMIT)
                        .ignoreExceptions()
                        .until(() -> DriveReader.of(disk.folder()), Objects::nonNull))
                .mapToLong(DriveReader::neededDeletionRecords)
                .sum();
    }

    void catalogue(ClusterNode node, long objects) {
        for (String database : List.of("global", "regional")) {
            double bytes = Double.parseDouble(query(node, database, "select pg_database_size(current_database())"));
            add(database + " database, MiB", new Steady(2), objects, bytes / MIB);
            query(node, database, TABLES)
                    .lines()
                    .map(row -> row.split("[|]", 2))
                    .forEach(row -> add(
                            database + "." + row[0] + ", rows",
                            cappedTables.getOrDefault(row[0], new Steady(40)),
                            objects,
                            Double.parseDouble(row[1])));
        }
    }

    private void add(String name, Rule rule, long live, double value) {
        series.computeIfAbsent(name, _ -> new AgeSeries(name, rule, new ArrayList<>()))
                .points()
                .add(new AgeSeries.Point(years, (double) live, value));
    }

    private static String query(ClusterNode node, String database, String sql) {
        String url = node.variablesIn("node.env").get(database.toUpperCase(Locale.ROOT) + "_DATABASE_URL");
        return await("the catalogue answers")
                .until(
                        () -> node.runLocally("psql", "-XAtc", sql, Objects.requireNonNull(url)),
                        answer -> answer.status() == 0)
                .output();
    }

    private static double sum(String metrics, String name) {
        return metrics
                .lines()
                .filter(line -> line.startsWith(name + "{") || line.startsWith(name + " "))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .reduce(Double::sum)
                .stream()
                .filter(Double::isFinite)
                .findAny()
                .orElseThrow(() -> new AssertionError(name + " is missing, or is not a number"));
    }

    /** Returns what the JVM, RocksDB and the other libraries have taken from the C library. */
    private static long allocatedBytes(ClusterNode node) {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        String info = node.runLocally(jcmd, String.valueOf(node.pid()), "VM.info")
                .succeeded()
                .output();
        return Long.parseLong(ALLOCATED
                        .matcher(info)
                        .results()
                        .findFirst()
                        .orElseThrow()
                        .group(1))
                << 10;
    }

    /** Runs {@code find}, and repeats it if a file has disappeared meanwhile. */
    private static LongStream sizes(String... search) {
        List<String> command = new ArrayList<>(List.of(search));
        command.addFirst("find");
        command.addAll(List.of("-printf", "%s\\n"));
        return await().until(() -> new Tool(Path.of("/"), Map.of()).run(command), found -> found.status() == 0)
                .output()
                .lines()
                .mapToLong(Long::parseLong);
    }
}
