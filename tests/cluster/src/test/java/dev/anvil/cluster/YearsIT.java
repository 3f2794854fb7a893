package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.anvil.admin.v1.CreateUserRequest;
import dev.anvil.admin.v1.Policy;
import dev.anvil.admin.v1.UserWithSecret;
import dev.anvil.api.v1.CreateSnapshotRequest;
import dev.anvil.api.v1.DeleteSnapshotRequest;
import dev.anvil.api.v1.PutHistorySettingsRequest;
import dev.anvil.client.CatalogueVerifier;
import dev.anvil.client.GatewayConnection;
import dev.anvil.status.NodeInfo;
import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.LoopDisk;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Seed;
import dev.anvil.testkit.Suite;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.http.auth.spi.signer.HttpSigner;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.DefaultRetryStrategy;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.auth.scheme.S3AuthSchemeProvider;
import software.amazon.awssdk.services.s3.model.S3Exception;

/**
 * Uses a store for five years, and fails if a resource follows its age instead of its live data. The time of day jumps
 * between two days, for Anvil and for PostgreSQL, while the monotonic clock keeps its pace. The first process lives
 * through all of it. docs/development/long-checks.md describes the events and the plots.
 */
@RunsIn(Level.YEARS)
class YearsIT {
    private static final int YEARS = 5;

    /** Both layouts are judged, because only a single machine has standbys on its drives and empties its pools. */
    private static final int YEARS_ALONE = 3;

    /** With fewer than 260 weeks, the clock skips several days in each night. */
    private static final int WEEKS_PER_YEAR = Integer.getInteger("anvil.years.weeks", 10) / YEARS;

    private static final Duration YEAR = Duration.ofDays(364);
    private static final Duration NIGHT = YEAR.dividedBy(7L * WEEKS_PER_YEAR);
    private static final int WEEKS_PER_MEASUREMENT = Math.ceilDiv(WEEKS_PER_YEAR, 13);

    /** A certificate is renewed at each measurement, and has then used about two thirds of its lifetime. */
    private static final Duration CERTIFICATE_LIFETIME = NIGHT.multipliedBy(10L * WEEKS_PER_MEASUREMENT);

    /** The real time of a day, in which heartbeats and background tasks get their turn. */
    private static final Duration SHORTEST_DAY = Duration.ofSeconds(2);

    private static final int LONGEST_HOLIDAY_SECONDS = 60;

    private static final List<String> SECRETS = List.of("token-secret", "encryption-key", "cluster-secret");
    private static final Path REPORT = Checkout.root().resolve("target/test-run/years");

    private final YearsLoad load = new YearsLoad(Seed.random());
    private final AgeMeasurements measurements = new AgeMeasurements(YEARS * (20 + 2 * WEEKS_PER_YEAR));
    private final List<String> violations = new ArrayList<>();

    @TempDir
    private Path folder;

    private JoinedCluster cluster;
    private TestCertificate certificate;

    @BeforeEach
    void prepare() throws IOException {
        assumeTrue(Tool.isInstalled("psql"), "psql is not installed (Debian: apt install postgresql-client)");
        assertThat(WEEKS_PER_YEAR).as("a fifth of anvil.years.weeks").isBetween(2, 52);
        Files.createDirectories(REPORT);
        cluster = new JoinedCluster(
                folder, "-Xlog:gc -Danvil.upkeep.pause=2s -Danvil.history.pause=2s -Danvil.worker.poll=2s");
        cluster.useDisks(3);
        cluster.allowHotSwaps();
        certificate = cluster.issueCertificate(CERTIFICATE_LIFETIME);
        cluster.useSettings(Map.of(
                "ANVIL_DATABASE_POOL_SIZE", "16",
                "ANVIL_STORAGE_SEGMENT_SIZE", "1MB",
                "ANVIL_RECLAIM_DELAY", "2s",
                "ANVIL_REBALANCE_SETTLE", "1s",
                "ANVIL_BACKUP_TO",
                        Files.createDirectory(folder.resolve("backups")).toString(),
                "ANVIL_BACKUP_KEEP", "1"));
    }

    @AfterEach
    void switchOff() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    @Timeout(value = 5, unit = TimeUnit.HOURS)
    void nothingGrowsWithTheAgeOfTheStore() throws Exception {
        Machine first = cluster.add();
        withClient(first.node().keys(), load::begin);
        scheduleSnapshots();
        live(0, YEARS_ALONE);
        cluster.addTwo();
        cluster.awaitHealthy();
        live(YEARS_ALONE, YEARS);

        // This opens old drives, and needs new connections to processes whose first certificates have expired.
        first.node().requireRunning();
        first.node().close();
        first.start();
        cluster.awaitHealthy();
        withClient(first.node().keys(), s3 -> load.readAll(s3, "after the restart"));
        assertThat(violations).as("see the plots in %s", REPORT).isEmpty();
    }

    private void live(int from, int until) throws IOException, InterruptedException {
        for (int year = from; year < until; year++) {
            liveYear(year);
        }
        measurements.series().forEach(series -> series.violation(from, until).ifPresent(violations::add));
        System.out.println("Violations after " + until + " years: " + violations);
    }

    private void liveYear(int year) throws IOException, InterruptedException {
        Suite.Keys keys = createUser("year-" + year, YEAR.plusHours(12));
        replaceDisk(cluster.machines().getLast());
        cluster.nextNode().run("rotate", SECRETS.get(year % SECRETS.size())).succeeded();
        for (int week = 1; week <= WEEKS_PER_YEAR; week++) {
            boolean measured = week % WEEKS_PER_MEASUREMENT == 0;
            if (measured) {
                withClient(keys, s3 -> load.growArchive(s3, cluster.machines().size()));
            }
            liveWeek("week-" + year + "-" + week, keys);
            if (measured) {
                measure(year + (double) week / WEEKS_PER_YEAR, keys);
            }
        }
        withClient(keys, s3 -> load.readAll(s3, "at the end of year " + (year + 1)));
        cluster.advanceClocks(Duration.ofDays(1));
        withClient(
                keys,
                s3 -> assertThatExceptionOfType(S3Exception.class)
                        .as("the expired key")
                        .isThrownBy(() -> s3.listObjectsV2(b -> b.bucket("archive")))
                        .matches(refusal -> refusal.statusCode() == 403));
    }

    private void liveWeek(String name, Suite.Keys keys) throws InterruptedException {
        StoredObjects snapshot = load.tablesInSnapshot(name);
        var _ = signIn().history()
                .createSnapshot(CreateSnapshotRequest.newBuilder()
                        .setBucket("tables")
                        .setName(name)
                        .build());
        for (DayOfWeek day : DayOfWeek.values()) {
            cluster.advanceClocks(NIGHT);
            long morning = System.nanoTime();
            if (day != DayOfWeek.SATURDAY && day != DayOfWeek.SUNDAY) {
                withClient(keys, s3 -> load.workingDay(s3, cluster.time().instant()));
            }
            Thread.sleep(SHORTEST_DAY.minusNanos(System.nanoTime() - morning));
        }
        withClient(keys, s3 -> snapshot.allReadBack(s3, "in the snapshot " + name));
        var _ = signIn().history()
                .deleteSnapshot(DeleteSnapshotRequest.newBuilder()
                        .setBucket("tables")
                        .setName(name)
                        .build());
    }

    private void measure(double age, Suite.Keys keys) throws IOException, InterruptedException {
        measurements.at(age);
        certificate = cluster.issueCertificate(CERTIFICATE_LIFETIME);
        withClient(keys, s3 -> {
            load.checkLifecycle(s3, cluster.time().instant(), NIGHT.multipliedBy(4));
            load.measureLatency(s3, measurements);
        });
        for (Machine machine : cluster.machines()) {
            machine.node().requireRunning();
            System.out.printf(
                    "%s %s after %.2f years%n%s%n", Instant.now(), machine.name(), age, measurements.heap(machine));
            // The images of the disks are in memory.
            machine.disks()
                    .forEach(disk -> machine.node()
                            .runLocally("fstrim", disk.folder().toString())
                            .succeeded());
        }
        if (age <= YEARS_ALONE) {
            takeHoliday(cluster.nextNode());
        } else {
            // A full collection can cause a failover.
            cluster.awaitHealthy();
        }
        cluster.machines().forEach(machine -> awaitNewCertificate(machine.node()));
        cluster.machines().forEach(measurements::process);
        measurements.drives(cluster.machines(), load.objects(), load.bytes());
        measurements.catalogue(cluster.machines().getFirst().node(), load.objects());
        Files.writeString(REPORT.resolve("plots.svg"), AgeSeries.plot(measurements.series(), YEARS));
        Files.write(
                REPORT.resolve("values.tsv"),
                measurements.series().stream()
                        .map(series -> series.points().stream()
                                .map(point -> "\t%.1f".formatted(point.value()))
                                .collect(Collectors.joining("", series.name(), "")))
                        .toList());
    }

    private void awaitNewCertificate(ClusterNode node) {
        Instant end = cluster.time().instant().plus(CERTIFICATE_LIFETIME.minusDays(2));
        for (URI endpoint : List.of(node.s3Endpoint(), node.apiEndpoint())) {
            await(endpoint + " serves the new certificate")
                    .atMost(JoinedCluster.LIMIT)
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> certificate
                            .servedAt(endpoint)
                            .getNotAfter()
                            .toInstant()
                            .isAfter(end));
        }
    }

    /** Leaves a node alone until it has emptied its pools, which it does only if that frees enough memory. */
    private static void takeHoliday(ClusterNode node) throws InterruptedException {
        int known = node.output().length();
        for (int second = 0;
                second < LONGEST_HOLIDAY_SECONDS && node.output().indexOf("(System.gc())", known) < 0;
                second++) {
            Thread.sleep(Duration.ofSeconds(1));
        }
    }

    /** It is always the same bay, so that the other drives grow old. */
    private void replaceDisk(Machine machine) {
        LoopDisk disk = machine.drives().getLast();
        LoopDisk.destroy(List.of(disk));
        disk.unmount();
        awaitState(disk, "down");
        disk.replace();
        disk.mount();
        awaitState(disk, "up");
        Waiting.until(
                "all objects are repaired",
                JoinedCluster.LIMIT,
                Duration.ofSeconds(2),
                () -> new CatalogueVerifier(machine.node().administration(), 1, _ -> {})
                        .run()
                        .blobs()
                        .damaged()
                        .isEmpty());
    }

    private void awaitState(LoopDisk disk, String state) {
        Waiting.until(
                disk + " is " + state,
                JoinedCluster.LIMIT,
                Duration.ofSeconds(1),
                () -> NodeInfo.all(cluster.nextNode().view()).stream()
                        .flatMap(node -> node.drives().stream())
                        .anyMatch(drive -> drive.folder().equals(disk.folder().toString())
                                && drive.state().toString().equals(state)));
    }

    private void scheduleSnapshots() {
        PutHistorySettingsRequest.Builder request =
                PutHistorySettingsRequest.newBuilder().setBucket("archive");
        var schedule = request.getSchedulesBuilder().addSchedulesBuilder();
        schedule.getEveryBuilder().setSeconds(NIGHT.toSeconds());
        schedule.getKeepBuilder().setSeconds(7 * NIGHT.toSeconds());
        var _ = signIn().history().putHistorySettings(request.build());
    }

    private Suite.Keys createUser(String name, Duration validity) {
        UserWithSecret user = signIn().administration()
                .users()
                .createUser(CreateUserRequest.newBuilder()
                        .setTenant("default")
                        .setName(name)
                        .addPolicies(Policy.newBuilder().setAction("*").setResource("*"))
                        .setExpiresMillis(
                                cluster.time().instant().plus(validity).toEpochMilli())
                        .build());
        return new Suite.Keys(user.getUser().getClientId(), user.getClientSecret());
    }

    /** The token of yesterday has expired, which a client without the shifted clock does not expect. */
    private GatewayConnection signIn() {
        ClusterNode node = cluster.nextNode();
        return node.server().withCredentials(node.keys().id(), node.keys().secret(), "");
    }

    /** A jump of the clock makes PostgreSQL reconnect its standbys, so the client tries for longer than usual. */
    private void withClient(Suite.Keys keys, Consumer<S3Client> requests) {
        ClusterNode node = cluster.nextNode();
        try (S3Client s3 = S3Client.builder()
                .endpointOverride(node.s3Endpoint())
                .region(Region.of(node.region()))
                .credentialsProvider(keys.provider())
                .authSchemeProvider(request ->
                        S3AuthSchemeProvider.defaultProvider().resolveAuthScheme(request).stream()
                                .map(option -> option.toBuilder()
                                        .putSignerProperty(HttpSigner.SIGNING_CLOCK, cluster.time())
                                        .build())
                                .toList())
                .httpClientBuilder(UrlConnectionHttpClient.builder()
                        .tlsTrustManagersProvider(() -> certificate.trust().toArray(TrustManager[]::new))
                        .socketTimeout(Duration.ofMinutes(1)))
                .overrideConfiguration(c -> c.retryStrategy(DefaultRetryStrategy.standardStrategyBuilder()
                        .maxAttempts(10)
                        .retryOnException(
                                failure -> !(failure instanceof S3Exception answer) || answer.statusCode() == 503)
                        .useClientDefaults(false)
                        .build()))
                .forcePathStyle(true)
                .build()) {
            requests.accept(s3);
        }
    }
}
