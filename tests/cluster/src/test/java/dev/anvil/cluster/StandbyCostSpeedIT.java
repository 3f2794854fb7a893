package dev.anvil.cluster;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.postgres.server.EmbeddedPostgres;
import dev.anvil.runtime.setting.PostgresUrl;
import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.LoopDisk;
import dev.anvil.testkit.RunsIn;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * Measures what the standbys on the drives cost small puts and gets, also with drives whose flush takes 8 ms. Two
 * instances have seven file systems each and are loaded in turns. One of them has no standbys, because it gets the
 * included PostgreSQL as an external server. With {@code -Danvil.cost.baseline=CHECKOUT} it runs another build.
 */
@RunsIn(Level.BY_HAND)
class StandbyCostSpeedIT {
    private static final Duration EACH = Duration.ofSeconds(Integer.getInteger("anvil.cost.seconds", 3));
    private static final int ROUNDS = Integer.getInteger("anvil.cost.rounds", 3);
    private static final int WARM_UP_SECONDS = Integer.getInteger("anvil.cost.warm-up-seconds", 15);

    /** Requests per second in one round. */
    private record Rates(double without, double with) {
        double ratio() {
            return with / without;
        }
    }

    @TempDir
    private Path folder;

    private final List<String> rows = new ArrayList<>();

    @Test
    void smallObjectsWithAndWithoutStandbys() throws Exception {
        LoopDisk.assumeLoopDevices();
        Path slow = folder.resolve("slow");
        Map<String, String> environment = Map.of(
                "LD_PRELOAD",
                FaultyFiles.compile(folder, "slow_flush").toString(),
                "ANVIL_TEST_SLOW_FLUSH",
                slow.toString(),
                // The defaults of `anvil up` instead of the small limits of tests.
                "ANVIL_JAVA_OPTS",
                "",
                "ANVIL_DATABASE_POOL_SIZE",
                "16");
        try (Machine without = new Machine(folder, "without", 6, environment);
                Machine with = new Machine(folder, "with", 6, environment)) {
            without.mount();
            Consumer<String> progress = System.out::println;
            try (EmbeddedPostgres postgres = EmbeddedPostgres.start(
                    without.systemDisk().folder().resolve("postgres"), "password", System.getenv(), progress)) {
                postgres.urls().variables().forEach(without.node()::set);
                without.node()
                        .of(Path.of(System.getProperty(
                                "anvil.cost.baseline", Checkout.root().toString())));
                without.start();
                with.start();
                compare(without.node(), with.node(), slow);
            }
        }
        System.out.println(
                "| flush of a drive | requests of 4 KiB | clients | per second without standbys | with | ratio (range) | largest lag of a replay |");
        System.out.println("| --- ".repeat(7) + "|");
        rows.forEach(System.out::println);
    }

    private void compare(ClusterNode without, ClusterNode with, Path slow) throws Exception {
        PostgresUrl url = PostgresUrl.parse("URL", with.value("REGIONAL_DATABASE_URL"));
        try (var connection = DriverManager.getConnection(url.jdbcUrl(), url.user(), url.password())) {
            JdbcClient primary = JdbcClient.create(new SingleConnectionDataSource(connection, true));
            await("three standbys confirm commits").until(() -> standbys(primary) == 3);
            List<BenchBucket> buckets = List.of(
                    new BenchBucket(without, "small", 300, 4 << 10).upload(),
                    new BenchBucket(with, "small", 300, 4 << 10).upload());
            buckets.forEach(bucket -> bucket.run("put,get", 32, Duration.ofSeconds(WARM_UP_SECONDS)));

            measure("unchanged", "get", 32, buckets, primary);
            measure("unchanged", "put", 32, buckets, primary);
            measure("unchanged", "put", 1, buckets, primary);
            Files.createDirectory(slow);
            measure("8 ms longer", "put", 32, buckets, primary);
            measure("8 ms longer", "put", 1, buckets, primary);
            measure("8 ms longer", "get", 32, buckets, primary);
            assertThat(standbys(primary)).isEqualTo(3);
        }
    }

    private void measure(String flush, String workload, int clients, List<BenchBucket> buckets, JdbcClient primary) {
        List<Rates> rounds = new ArrayList<>();
        LongAccumulator lag = new LongAccumulator(Math::max, 0);
        for (int round = 0; round < ROUNDS; round++) {
            double without = rate(buckets.getFirst(), workload, clients);
            var with = CompletableFuture.supplyAsync(() -> rate(buckets.getLast(), workload, clients));
            await().forever().pollInterval(Duration.ofMillis(200)).until(() -> {
                lag.accumulate(primary.sql("select max(pg_current_wal_lsn() - replay_lsn) from pg_stat_replication")
                        .query(Long.class)
                        .single());
                return with.isDone();
            });
            rounds.add(new Rates(without, with.join()));
        }
        var ratios = rounds.stream().mapToDouble(Rates::ratio).summaryStatistics();
        rows.add(String.format(
                Locale.ROOT,
                "| %s | %s | %d | %,.0f | %,.0f | %.2f (%.2f to %.2f) | %,d KiB |",
                flush,
                workload,
                clients,
                median(rounds, Rates::without),
                median(rounds, Rates::with),
                median(rounds, Rates::ratio),
                ratios.getMin(),
                ratios.getMax(),
                lag.get() >> 10));
    }

    private static double rate(BenchBucket bucket, String workload, int clients) {
        return requireNonNull(bucket.run(workload, clients, EACH).get(workload)).perSecond();
    }

    private static double median(List<Rates> rounds, ToDoubleFunction<Rates> value) {
        return rounds.stream().mapToDouble(value).sorted().toArray()[rounds.size() / 2];
    }

    private static int standbys(JdbcClient primary) {
        return primary.sql("select count(*) from pg_stat_replication where sync_state = 'quorum'")
                .query(Integer.class)
                .single();
    }
}
