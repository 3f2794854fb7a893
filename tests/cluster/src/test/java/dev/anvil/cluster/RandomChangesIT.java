package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.cluster.Attempt.Outcome;
import dev.anvil.cluster.Attempt.Target;
import dev.anvil.cluster.History.State;
import dev.anvil.gateway.protocol.s3.ResourceLevel;
import dev.anvil.gateway.protocol.s3.S3Operation;
import dev.anvil.testkit.FreePorts;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Seed;
import dev.anvil.testkit.Suite;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * Clients request random changes of every kind on a few keys, while processes, connections and databases fail and a
 * disk is full. Then the state of each site must be possible after the acknowledged changes. Each test has one
 * round with all its faults; with {@code -Danvil.campaign.seconds} it begins further ones for this time.
 */
@RunsIn(Level.SITES)
class RandomChangesIT {
    private static final Duration TIME = Duration.ofSeconds(Integer.getInteger("anvil.campaign.seconds", 0));
    private static final Duration TIMEOUT = Duration.ofSeconds(100);
    private static final int CLIENTS_PER_SITE = 3;

    /** On average before each fault, and at most during it. So a slow start does not add to the work of a round. */
    private static final int MUTATIONS_PER_STEP = 100;

    private static final Duration IDLE_PAUSE = Duration.ofMillis(50);

    /** Random clients do not use it. */
    private static final String OTHER_BUCKET = "other";

    @TempDir
    static Path folder;

    /** Both tests use it, with buckets of their own. */
    private static Site first;

    private Random random = Seed.random();

    /** A site at the same address after each start. */
    private static final class Site implements AutoCloseable {
        private final String name;
        private final String address = "127.0.0.1:" + FreePorts.one();
        private Instance suite;
        private final SignedRequests requests;
        private final S3Client client;

        Site(String name) {
            this.name = name;
            this.suite = up();
            this.requests = new SignedRequests(suite);
            this.client = suite.client();
        }

        private Instance up() {
            return Instance.up(
                    folder.resolve(name),
                    // Nothing listens there, so the events wait.
                    Map.of(
                            "ANVIL_EVENTS_WEBHOOKS_0_NAME",
                            "shop",
                            "ANVIL_EVENTS_WEBHOOKS_0_URL",
                            "http://127.0.0.1:1/"),
                    "--s3",
                    address);
        }

        void killAndRestart() {
            suite.kill();
            suite = up();
        }

        void suspend(Duration time) {
            suite.signal("STOP");
            LockSupport.parkNanos(time.toNanos());
            suite.signal("CONT");
        }

        void setDiskFull(boolean full) {
            new RegionalDatabase(suite).setDiskFull(full);
            Waiting.until("the site has noticed that its disk is full: " + full, TIMEOUT, () -> isDiskFull() == full);
        }

        private boolean isDiskFull() {
            try {
                return requests.send("PUT", OTHER_BUCKET, "probe", "", new byte[0])
                                .status()
                        == RandomClient.FULL;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        StateReader reader() {
            return new StateReader(requests);
        }

        @Override
        public void close() {
            requests.close();
            client.close();
            suite.close();
        }
    }

    @FunctionalInterface
    private interface Fault {
        void happen(ClientLoad load) throws IOException;
    }

    @BeforeAll
    static void start() {
        first = new Site("first");
    }

    @AfterAll
    static void stop() {
        first.close();
    }

    @Test
    void sitesThatReplicateToEachOtherAgree() throws IOException {
        try (Site second = new Site("second");
                StallingRelay toFirst =
                        new StallingRelay(URI.create("http://" + first.address).getPort());
                StallingRelay toSecond =
                        new StallingRelay(URI.create("http://" + second.address).getPort())) {
            List<Site> sites = List.of(first, second);
            repeat((round, history) -> {
                List<String> buckets =
                        List.of(RandomClient.REPLICATED + "-" + round, RandomClient.LOCKED + "-" + round);
                buckets.forEach(bucket -> create(first, bucket));
                for (String bucket : buckets) {
                    replicate(bucket, first, second, toSecond);
                    replicate(bucket, second, first, toFirst);
                }
                recordSettings(sites, buckets, history);
                List<Fault> faults = List.of(
                        _ -> oneOf(sites).killAndRestart(),
                        _ -> oneOf(sites).suspend(Duration.ofSeconds(1 + random.nextInt(8))),
                        _ -> oneOf(List.of(toFirst, toSecond)).cut(),
                        load -> {
                            StallingRelay stalled = oneOf(List.of(toFirst, toSecond));
                            stalled.stallAfter(random.nextInt(100_000));
                            load.awaitRounds(MUTATIONS_PER_STEP);
                            stalled.cut();
                            stalled.stallAfter(Long.MAX_VALUE);
                        },
                        // An operator starts it again, which copies all versions.
                        _ -> replicate(oneOf(buckets), first, second, toSecond));
                change(sites, buckets, history, faults);
                // The leases of a killed process would last for a minute.
                sites.forEach(site -> new RegionalDatabase(site.suite).skipWaitsOfReplication());
                sites.forEach(RandomChangesIT::awaitCopies);
                return read(sites, buckets);
            });
        }
    }

    @Test
    void siteKeepsWhatItAcknowledges() throws IOException {
        Site site = first;
        List<Site> sites = List.of(site);
        create(site, OTHER_BUCKET);
        requireNotImplemented(site);
        repeat((round, history) -> {
            List<String> buckets = List.of(
                    RandomClient.UNVERSIONED + "-" + round,
                    RandomClient.SUSPENDABLE + "-" + round,
                    RandomClient.LOCKED + "-alone-" + round);
            buckets.forEach(bucket -> create(site, bucket));
            recordSettings(sites, buckets, history);
            List<Fault> faults = List.of(
                    _ -> site.killAndRestart(),
                    _ -> site.suspend(Duration.ofSeconds(1 + random.nextInt(8))),
                    load -> {
                        RegionalDatabase database = new RegionalDatabase(site.suite);
                        database.setClockAhead("2 hours");
                        load.awaitRounds(MUTATIONS_PER_STEP);
                        database.setClockAhead("0");
                    },
                    load -> {
                        site.setDiskFull(true);
                        load.awaitRounds(MUTATIONS_PER_STEP);
                        site.setDiskFull(false);
                    },
                    load -> {
                        RegionalDatabase database = new RegionalDatabase(site.suite);
                        long began = System.nanoTime();
                        database.backUp();
                        load.awaitRounds(MUTATIONS_PER_STEP);
                        database.restore();
                        history.forget(began, System.nanoTime());
                    });
            change(sites, buckets, history, faults);
            return read(sites, buckets);
        });
    }

    private static void requireNotImplemented(Site site) throws IOException {
        for (S3Operation operation : Mutation.NOT_SUPPORTED) {
            String key = operation.level() == ResourceLevel.OBJECT ? "key" : "";
            String query = operation.subResource().orElseThrow();
            assertThat(site.requests
                            .send(operation.method().name(), OTHER_BUCKET, key, query, new byte[0])
                            .status())
                    .as("status of %s: supported operations need an entry in Mutation", operation)
                    .isEqualTo(501);
        }
    }

    @FunctionalInterface
    private interface Round {
        /** Returns the states at the end. */
        List<State> run(long round, History history);
    }

    private void repeat(Round round) {
        Instant end = Instant.now().plus(TIME);
        long seed = Seed.value();
        do {
            System.out.println("random changes with -Danvil.seed=" + seed);
            random = new Random(seed);
            History history = new History(System::nanoTime);
            List<State> states = round.run(seed, history);
            System.out.println(history.size() + " changes");
            assertThat(history.contradictions(states))
                    .as("with -Danvil.seed=%d", seed)
                    .isEmpty();
            seed++;
        } while (Instant.now().isBefore(end));
    }

    private void change(List<Site> sites, List<String> buckets, History history, List<Fault> faults) {
        List<RandomClient> clients = new ArrayList<>();
        for (int i = 0; i < CLIENTS_PER_SITE * sites.size(); i++) {
            Site site = sites.get(i % sites.size());
            clients.add(new RandomClient(site.name, site.requests, history, buckets, new Random(random.nextLong())));
        }
        List<Fault> shuffled = new ArrayList<>(faults);
        Collections.shuffle(shuffled, random);
        AtomicInteger allowed = new AtomicInteger(Integer.MAX_VALUE);
        try (ClientLoad load = ClientLoad.start(clients.size(), (client, _) -> {
            if (allowed.getAndDecrement() > 0) {
                clients.get(client).changeSomething();
            } else {
                LockSupport.parkNanos(IDLE_PAUSE.toNanos());
            }
        })) {
            for (Fault fault : shuffled) {
                load.awaitRounds(MUTATIONS_PER_STEP / 2 + random.nextInt(MUTATIONS_PER_STEP));
                allowed.set(MUTATIONS_PER_STEP);
                fault.happen(load);
                allowed.set(Integer.MAX_VALUE);
            }
            load.awaitRounds(MUTATIONS_PER_STEP);
            assertThat(load.failures()).isEmpty();
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
        Waiting.until(
                "restores and merges have ended",
                TIMEOUT,
                () -> sites.stream().noneMatch(site -> buckets.stream().anyMatch(site.reader()::hasRunningChange)));
    }

    private <T> T oneOf(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    private static void create(Site site, String bucket) {
        site.client.createBucket(
                b -> b.bucket(bucket).objectLockEnabledForBucket(bucket.startsWith(RandomClient.LOCKED)));
        if (bucket.startsWith(RandomClient.REPLICATED)) {
            site.client.putBucketVersioning(b -> b.bucket(bucket).versioningConfiguration(v -> v.status("Enabled")));
        }
    }

    private static void recordSettings(List<Site> sites, List<String> buckets, History history) {
        for (Site site : sites) {
            for (String bucket : buckets) {
                Attempt defaults = history.begin(site.name, Target.bucket(bucket));
                site.reader().settings(bucket).forEach(defaults::with);
                defaults.end(Outcome.DONE);
            }
        }
    }

    private static List<State> read(List<Site> sites, List<String> buckets) {
        return sites.stream()
                .map(site -> site.reader().read(site.name, buckets))
                .toList();
    }

    private static void replicate(String bucket, Site from, Site to, StallingRelay relay) {
        Suite.Keys keys = to.suite.keys();
        from.suite
                .anvil(
                        Map.of("REPLICATION_SECRET_KEY", keys.secret()),
                        "admin",
                        "replications",
                        "create",
                        bucket,
                        "--to",
                        "http://" + relay.address(),
                        "--access-key",
                        keys.id())
                .succeeded();
    }

    private static void awaitCopies(Site site) {
        RegionalDatabase database = new RegionalDatabase(site.suite);
        try {
            Waiting.until(
                    "everything is copied from the " + site.name + " site",
                    TIMEOUT,
                    () -> database.versionsToReplicate().isEmpty());
        } catch (AssertionError e) {
            throw new AssertionError("not copied: " + database.versionsToReplicate(), e);
        }
    }
}
