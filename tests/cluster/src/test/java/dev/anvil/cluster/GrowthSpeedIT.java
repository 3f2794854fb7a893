package dev.anvil.cluster;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * Measures an instance with buckets of several sizes, and with several numbers of clients. Prints a table, and writes
 * the chart of "Large buckets" in docs/performance.md.
 *
 * <p>The buckets exist side by side and are measured in turn, so that the compiler of the JVM and other load favour
 * none of them. Each one is in another partition of the catalogue, and therefore has a table and an index of its own.
 */
@Timeout(3600)
@RunsIn(Level.BY_HAND)
class GrowthSpeedIT {
    /** Ascending multiples of {@link #ORIGINALS}. */
    private static final String SIZES = System.getProperty("anvil.growth.objects", "10000,1000000,10000000");

    private static final int ROUNDS = Integer.getInteger("anvil.growth.rounds", 2);
    private static final Duration EACH = Duration.ofSeconds(Integer.getInteger("anvil.growth.seconds", 2));
    private static final Duration MIN_WARM_UP = Duration.ofSeconds(Integer.getInteger("anvil.growth.warm-up", 90));
    private static final List<Integer> CLIENTS = List.of(1, 4, 16, 64);
    private static final int CLIENTS_FOR_SIZES = 16;

    /** The deletions remove what the puts have added, so that the buckets keep their sizes. */
    private static final List<String> WORKLOADS = List.of("get", "list", "put", "delete");

    private static final int OBJECT_BYTES = 4 << 10;
    private static final int ORIGINALS = 1_000;

    /** Inserts what CopyObject would: rows that share the blobs of the originals, and the usage. */
    private static final String COPY_ORIGINALS = """
            with target as (select ?::uuid as bucket_id, ? as copies),
            original as materialized (
                select * from object_version where bucket_id = ?::uuid and latest and key like 'object-_________'
                order by key),
            shared as (
                update blob set refs = refs + copies from target where blob_id in (select blob_id from original)),
            usage as (
                insert into usage_delta
                select target.bucket_id, copies * count(*), copies * count(*), copies * sum(size), 0
                from target, original group by target.bucket_id, copies)
            insert into object_version (
                bucket_id, version_id, commit_id, blob_id, author, size, ordinal, modified, part_count, latest,
                delete_marker, copied, key, etag, checksums, attributes, encryption, since)
            select target.bucket_id, version_id, commit_id, blob_id, author, size, ordinal, modified, part_count,
                true, false, true, 'object-' || lpad(i::text, 6, '0') || right(key, 3), etag, checksums, attributes,
                encryption, since
            from target, generate_series(0, copies - 1) as i,
                -- The reference to i keeps the rows in the order of their keys, which fills the index fastest.
                lateral (select * from original where i >= 0 offset 0) as o""";

    private record Location(String bucketId, String partition) {}

    private record Load(BenchBucket bucket, int clients) {}

    @TempDir
    private Path folder;

    @Test
    void ratesBySizeOfTheBucketAndByClients() throws Exception {
        // Other tests limit the compiler of the JVM.
        try (Instance anvil = Instance.up(folder, Map.of());
                Connection catalogue = new RegionalDatabase(anvil).connect()) {
            List<BenchBucket> buckets = fillWhileWarmingUp(anvil, catalogue);
            List<Load> bySize = buckets.stream()
                    .map(bucket -> new Load(bucket, CLIENTS_FOR_SIZES))
                    .toList();
            BenchBucket middle = buckets.get(buckets.size() / 2);
            List<Load> byClients =
                    CLIENTS.stream().map(clients -> new Load(middle, clients)).toList();

            Map<Load, Map<String, Double>> rates = measure(Stream.concat(bySize.stream(), byClients.stream())
                    .distinct()
                    .toList());

            print(Stream.concat(bySize.stream(), byClients.stream()).toList(), rates);
            RateChart.Panel sizes = new RateChart.Panel(
                    "Requests per second by objects (" + CLIENTS_FOR_SIZES + " clients)",
                    bySize.stream()
                            .map(load -> new RateChart.Point(load.bucket().objects(), requireNonNull(rates.get(load))))
                            .toList());
            RateChart.Panel clients = new RateChart.Panel(
                    String.format(Locale.ROOT, "By clients (%,d objects)", middle.objects()),
                    byClients.stream()
                            .map(load -> new RateChart.Point(load.clients(), requireNonNull(rates.get(load))))
                            .toList());
            Files.writeString(
                    Checkout.root().resolve("docs/images/growth.svg"),
                    RateChart.svg(WORKLOADS, List.of(sizes, clients)));
        }
    }

    private static List<BenchBucket> fillWhileWarmingUp(Instance anvil, Connection catalogue) throws Exception {
        BenchBucket originals = new BenchBucket(anvil, "originals", ORIGINALS, OBJECT_BYTES).upload();
        Location source = locate(catalogue, "object-000000000");
        Set<String> partitions = new HashSet<>();
        Map<BenchBucket, Location> buckets = new LinkedHashMap<>();
        try (S3Client s3 = anvil.client()) {
            List<Integer> sizes =
                    Stream.of(SIZES.split(",")).map(Integer::valueOf).toList();
            for (int attempt = 0; buckets.size() < sizes.size(); attempt++) {
                String name = "bucket-" + attempt;
                s3.createBucket(b -> b.bucket(name));
                s3.putObject(b -> b.bucket(name).key(name), RequestBody.empty());
                Location location = locate(catalogue, name);
                if (partitions.add(location.partition())) {
                    buckets.put(new BenchBucket(anvil, name, sizes.get(buckets.size()), OBJECT_BYTES), location);
                }
            }
        }
        long began = System.nanoTime();
        try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
            Future<Long> filled = thread.submit(() -> {
                fill(catalogue, source, buckets);
                return System.nanoTime();
            });
            while (System.nanoTime() - began < MIN_WARM_UP.toNanos()) {
                var _ = originals.run(String.join(",", WORKLOADS), CLIENTS_FOR_SIZES, EACH);
            }
            System.out.println(
                    "Filled after " + Duration.ofNanos(filled.get() - began).toSeconds() + " s");
        }
        return List.copyOf(buckets.keySet());
    }

    private static Location locate(Connection catalogue, String uniqueKey) throws SQLException {
        try (PreparedStatement query =
                catalogue.prepareStatement("select bucket_id, tableoid::regclass from object_version where key = ?")) {
            query.setString(1, uniqueKey);
            try (ResultSet row = query.executeQuery()) {
                assertThat(row.next()).isTrue();
                return new Location(row.getString(1), row.getString(2));
            }
        }
    }

    private static void fill(Connection catalogue, Location source, Map<BenchBucket, Location> buckets)
            throws SQLException {
        try (PreparedStatement copy = catalogue.prepareStatement(COPY_ORIGINALS);
                Statement statement = catalogue.createStatement()) {
            for (Map.Entry<BenchBucket, Location> bucket : buckets.entrySet()) {
                copy.setString(1, bucket.getValue().bucketId());
                copy.setInt(2, bucket.getKey().objects() / ORIGINALS);
                copy.setString(3, source.bucketId());
                assertThat(copy.executeUpdate()).isEqualTo(bucket.getKey().objects());
                // Otherwise autovacuum and a checkpoint would run during the measurements.
                statement.execute("vacuum analyze " + bucket.getValue().partition());
            }
            statement.execute("checkpoint");
        }
    }

    /** Returns the mean of the rounds for each workload. Every second round runs in the reverse order. */
    private static Map<Load, Map<String, Double>> measure(List<Load> loads) {
        Map<Load, Map<String, Double>> rates = new HashMap<>();
        for (int round = 0; round < ROUNDS; round++) {
            for (Load load : round % 2 == 0 ? loads : loads.reversed()) {
                Map<String, Double> means = rates.computeIfAbsent(load, _ -> new HashMap<>());
                load.bucket()
                        .run(String.join(",", WORKLOADS), load.clients(), EACH)
                        .forEach((workload, result) -> means.merge(workload, result.perSecond() / ROUNDS, Double::sum));
            }
        }
        return rates;
    }

    private static void print(List<Load> loads, Map<Load, Map<String, Double>> rates) {
        System.out.println("| objects | clients | " + String.join(" | ", WORKLOADS) + " |");
        System.out.println("| --- ".repeat(2 + WORKLOADS.size()) + "|");
        for (Load load : loads) {
            System.out.printf(Locale.ROOT, "| %,d | %d |", load.bucket().objects(), load.clients());
            WORKLOADS.forEach(workload -> System.out.printf(
                    Locale.ROOT, " %,.0f |", requireNonNull(rates.get(load)).get(workload)));
            System.out.println();
        }
    }
}
