package dev.anvil.hostile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.Latency;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Seed;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs all kinds of attacks one by one against a suite with default settings. Meanwhile a well-behaved client must get
 * its responses, and afterwards the process must not use more resources than before. The long check also judges how
 * long the client waits.
 *
 * <p>An attack uses all ports that speak its protocol at the same time. The long check runs each attack with and
 * without TLS. Otherwise the seed chooses one of the two for it. The long check of the proxies sends the attacks on S3
 * and gRPC through nginx and Caddy, with the files in {@code deploy/proxy}.
 *
 * <p>{@code -Danvil.hostile.seconds=3600} sets the duration, {@code -Danvil.hostile.scenario=NAME,NAME} selects
 * attacks, {@code -Danvil.hostile.transports=PLAIN,TLS} their transports, and {@code -Danvil.seed=N} repeats a run.
 */
@RunsIn({Level.CI, Level.ATTACKS, Level.PROXIES})
class HostileClientsIT {
    private static final Set<String> ONLY =
            Set.of(System.getProperty("anvil.hostile.scenario", "").split(","));

    private static final Set<String> TRANSPORTS =
            Set.of(System.getProperty("anvil.hostile.transports", "").split(","));

    /** These attacks use no port that is behind the proxy. */
    private static final Set<Scenario> BESIDE_THE_PROXY = Set.of(
            Scenario.GOSSIP_DATAGRAMS,
            Scenario.OPEN_INTERNAL_CALLS,
            Scenario.SHARD_SOCKETS,
            Scenario.CONSOLE_FORMS,
            Scenario.PREVIEWS,
            Scenario.UNREAD_ZIP_FILES,
            Scenario.CONSOLE_PAGES);

    private static final long SEED = Seed.value();

    private static final Duration ATTACK =
            Duration.ofSeconds(Long.getLong("anvil.hostile.seconds", 90)).dividedBy(turns().count());

    private static final Duration QUIET = Duration.ofSeconds(1);

    /**
     * 99 % of the requests must end within this time. On a busy machine the limit is based on a measurement after the
     * attack.
     */
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private static final int BUSY_FACTOR = 10;

    /**
     * {@code -Xmx} and {@code -XX:MaxDirectMemorySize} of 512 MiB each, and 300 MiB for code, classes, stacks and the
     * garbage collector.
     */
    private static final long MAX_RESIDENT_MIB = 512 + 512 + 300;

    /** Three quarters of {@code -Xmx}. A fuller heap is collected too often. */
    private static final long MAX_LIVE_HEAP_MIB = 384;

    /** The process itself, the buffers that the pools keep, and the caches. */
    private static final long MAX_LIVE_HEAP_AFTERWARDS_MIB = 200;
    /** The connections of all ports at their limits. Drives fail if the process cannot open files. */
    private static final long MAX_DESCRIPTORS = 4_000;

    private static final long MORE_THREADS = 100;
    private static final long MORE_DESCRIPTORS = 60;
    private static final Duration RECOVERY = Duration.ofSeconds(90);

    private static final Duration ROUND_PAUSE = Duration.ofMillis(100);

    /** These attacks must not delay anonymous visitors either. */
    private static final Set<Scenario> WITHOUT_ANY_RIGHT =
            Set.of(Scenario.SLOW_FORM_UPLOADS, Scenario.FORMS_OF_APIS, Scenario.SLOW_IDENTITY_PROVIDERS);

    @TempDir
    static Path folder;

    private static @Nullable AttackedSuite suite;
    private static int starts;

    /** The turns of one transport follow each other, because they share a process. */
    static Stream<Arguments> turns() {
        return Arrays.stream(Transport.values())
                .flatMap(transport -> Arrays.stream(Scenario.values())
                        .filter(scenario -> ONLY.equals(Set.of("")) || ONLY.contains(scenario.name()))
                        .filter(scenario -> runs(scenario, transport))
                        .map(scenario -> Arguments.of(scenario, transport)));
    }

    private static boolean runs(Scenario scenario, Transport transport) {
        if (scenario == Scenario.CORRUPT_TLS_RECORDS) {
            return transport == Transport.TLS && (TRANSPORTS.contains("") || TRANSPORTS.contains("TLS"));
        }
        if (transport.proxy().isPresent() && BESIDE_THE_PROXY.contains(scenario)) {
            return false;
        }
        return TRANSPORTS.contains("")
                ? Math.floorMod(SEED + scenario.ordinal(), 2) == transport.ordinal()
                : TRANSPORTS.contains(transport.name());
    }

    @AfterAll
    static void stop() throws IOException {
        if (suite != null) {
            suite.close();
            suite = null;
        }
    }

    @ParameterizedTest
    @MethodSource("turns")
    void wellBehavedClientIsServedDuringTheAttack(Scenario scenario, Transport transport) throws Exception {
        AttackedSuite attacked = suite(transport);
        boolean survived = false;
        try {
            attack(scenario, attacked);
            survived = true;
        } finally {
            if (!survived) {
                // The next scenario starts with a new process.
                suite = null;
                attacked.kill();
            }
        }
    }

    private static AttackedSuite suite(Transport transport) throws IOException, InterruptedException {
        if (suite != null && suite.transport() != transport) {
            stop();
        }
        AttackedSuite running = suite;
        if (running == null) {
            running = AttackedSuite.start(folder.resolve("data-" + starts++), transport);
            suite = running;
            // The first requests load classes.
            var _ = withoutAttack(running);
        }
        return running;
    }

    private static WellBehavedClient.Outcome withoutAttack(AttackedSuite attacked) throws InterruptedException {
        WellBehavedClient client = new WellBehavedClient(attacked, SEED);
        Deadline.after(QUIET).pause(QUIET);
        return client.finish();
    }

    private static void attack(Scenario scenario, AttackedSuite attacked) throws Exception {
        long seed = SEED + scenario.name().hashCode();
        Violations violations = new Violations();
        Attack attack = scenario.against(attacked.target(), violations);
        Footprint before = Footprint.of(attacked.handle());
        int errorsBefore = attacked.errors().size();
        WellBehavedClient.Outcome attackedClient;
        long peak;
        Future<Long> liveHeap;
        try (PeakMemory memory = new PeakMemory(attacked.handle())) {
            WellBehavedClient client = new WellBehavedClient(attacked, seed);
            if (WITHOUT_ANY_RIGHT.contains(scenario)) {
                client.alsoVisit(attacked.target());
            }
            try {
                Deadline end = Deadline.after(ATTACK);
                liveHeap = measureLater(attacked);
                repeat(attack, seed, end);
            } finally {
                attackedClient = client.finish();
            }
            peak = memory.mebibytes();
        }
        System.out.println(scenario.description() + ", " + attacked.transport() + ", by -Danvil.seed=" + SEED + ": "
                + attackedClient + "; at most " + peak + " MiB resident");

        assertThat(attacked.handle().isAlive())
                .as("the process is running: %s", attacked.process().output())
                .isTrue();
        assertThat(liveHeap)
                .as("MiB of live heap during the attack")
                .succeedsWithin(RECOVERY)
                .satisfies(mebibytes -> assertThat(mebibytes).isLessThan(MAX_LIVE_HEAP_MIB));
        assertThat(attackedClient.failures()).as("failures despite retries").isEmpty();
        assertThat(violations.all()).as("internal errors").isEmpty();
        assertThat(peak).as("resident MiB").isLessThan(MAX_RESIDENT_MIB);
        assertThat(attacked.errors().stream().skip(errorsBefore))
                .as("errors in the log")
                .isEmpty();
        awaitRecovery(attacked, before);
        awaitConsole(attacked);
        // Last, because only this failure may be caused by other programs on the machine.
        requireInTime(attackedClient, attacked);
    }

    private static void requireInTime(WellBehavedClient.Outcome during, AttackedSuite attacked)
            throws InterruptedException {
        if (!Latency.isJudged() || during.percentile(99).compareTo(TIMEOUT) < 0) {
            return;
        }
        WellBehavedClient.Outcome quiet = withoutAttack(attacked);
        Duration busy = quiet.percentile(99).multipliedBy(BUSY_FACTOR);
        Latency.assertAtMost(
                "The 99th percentile (without the attack: " + quiet + ")",
                during.percentile(99),
                busy.compareTo(TIMEOUT) > 0 ? busy : TIMEOUT);
    }

    /**
     * Returns the size of the live heap near the end of the attack, while the attack holds what it has occupied. Fails
     * if the process has too many open files then.
     */
    private static Future<Long> measureLater(AttackedSuite attacked) {
        Deadline almostEnd = Deadline.after(ATTACK.multipliedBy(3).dividedBy(4));
        FutureTask<Long> heap = new FutureTask<>(() -> {
            almostEnd.pause(ATTACK);
            assertThat(Footprint.of(attacked.handle()).descriptors())
                    .as("file descriptors during the attack")
                    .isLessThan(MAX_DESCRIPTORS);
            long mebibytes = Footprint.heapMiB(attacked.handle());
            System.out.println("  " + mebibytes + " MiB of live heap during the attack");
            return mebibytes;
        });
        Thread.ofPlatform().daemon().name("live-heap").start(heap);
        return heap;
    }

    private static void repeat(Attack attack, long seed, Deadline end) throws InterruptedException {
        SplittableRandom random = new SplittableRandom(seed);
        while (!end.hasPassed()) {
            try {
                attack.round(random, end);
            } catch (IOException _) {
                // The suite refused a connection or closed it, which it may do with such clients.
                end.pause(ROUND_PAUSE);
            }
        }
    }

    /** The console may refuse requests during an attack on itself, but not afterwards. */
    private static void awaitConsole(AttackedSuite attacked) {
        Target target = attacked.target();
        Deadline end = Deadline.after(RECOVERY);
        int status = 0;
        while (status != 200 && !end.hasPassed()) {
            try (RawConnection connection = new RawConnection(target.console())) {
                status = connection
                        .send(ConsoleRequests.get(target, "/sign-in", ""))
                        .status(RECOVERY);
            } catch (IOException _) {
                end.pause(ROUND_PAUSE);
            }
        }
        assertThat(status)
                .as(() -> "status of the console after the attack; errors in the log: " + attacked.errors())
                .isEqualTo(200);
    }

    private static void awaitRecovery(AttackedSuite attacked, Footprint before) throws Exception {
        Deadline end = Deadline.after(RECOVERY);
        Footprint now = Footprint.of(attacked.handle());
        while (!end.hasPassed()
                && (now.threads() > before.threads() + MORE_THREADS
                        || now.descriptorsBesideStoredData()
                                > before.descriptorsBesideStoredData() + MORE_DESCRIPTORS)) {
            end.pause(ROUND_PAUSE);
            now = Footprint.of(attacked.handle());
        }
        assertThat(now.threads()).as("threads after the attack").isLessThanOrEqualTo(before.threads() + MORE_THREADS);
        assertThat(now.descriptorsBesideStoredData())
                .as("file descriptors after the attack")
                .isLessThanOrEqualTo(before.descriptorsBesideStoredData() + MORE_DESCRIPTORS);
        long heap = Footprint.heapMiB(attacked.handle());
        while (!end.hasPassed() && heap >= MAX_LIVE_HEAP_AFTERWARDS_MIB) {
            end.pause(ROUND_PAUSE);
            heap = Footprint.heapMiB(attacked.handle());
        }
        System.out.println("  afterwards: " + now + ", " + heap + " MiB of live heap; before: " + before);
        assertThat(heap)
                .as(() -> "MiB of live heap after the attack\n" + Footprint.largestClasses(attacked.handle()))
                .isLessThan(MAX_LIVE_HEAP_AFTERWARDS_MIB);
    }
}
