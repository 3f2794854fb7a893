package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.anvil.admin.v1.GetSweepStateRequest;
import dev.anvil.client.StoreHealth;
import dev.anvil.model.redundancy.RedundancyReport;
import dev.anvil.testkit.Latency;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.LoopDisk;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Seed;
import dev.anvil.testkit.SeededTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;

/**
 * Tests three joined machines through S3, in the manner of <a href="https://jepsen.io">Jepsen</a>. While one fault
 * follows the other, the history of {@link HotKeys} must be linearizable, a {@link RecordedLoad} must lose nothing, and
 * a {@link PauseMeter} measures how long the other machines do not serve. The seed determines the faults and their
 * order, but not the moment at which a fault meets a request.
 */
@RunsIn(Level.FAILOVERS)
class FailoverCampaignIT {
    /** New clusters are started for this long, and each suffers all faults. */
    private static final Duration LENGTH = Duration.ofMinutes(Integer.getInteger("anvil.failovers.minutes", 0));

    /** Names of faults, separated by commas, instead of all of them in a random order. */
    private static final String CHOSEN_FAULTS = System.getProperty("anvil.failovers.faults", "");

    /** At full speed, the clients would leave a small machine no time for its three nodes. */
    private static final Duration CLIENT_PAUSE =
            Duration.ofMillis(Integer.getInteger("anvil.failovers.pause-millis", 150));

    private static final Duration MAX_PAUSE = Duration.ofSeconds(10);

    /** The aim is 2 s. Three nodes and their clients miss it on two shared cores (performance.md). */
    private static final Duration MAX_PLANNED_PAUSE =
            Duration.ofSeconds(Runtime.getRuntime().availableProcessors() < 4 ? 4 : 2);

    /** A fault lasts until the others have served this many rounds, which takes longer than a lease. */
    private static final int ROUNDS_WITH_FAULT = 20;

    private static final int ROUNDS_WITHOUT_FAULT = 4;

    /** These faults lose no disk. Rebalancing is paused during them, because it would hide badly placed objects. */
    private static final Set<MachineFault> WITHOUT_REBALANCING =
            Set.of(MachineFault.KILLED_ANVIL, MachineFault.FREEZE, MachineFault.POWER_FAILURE_OF_ALL);

    /** After these faults, a member must return within a minute and without a copy. */
    private static final Set<MachineFault> WITHOUT_COPY = Set.of(
            MachineFault.POWER_FAILURE,
            MachineFault.KILLED_ANVIL,
            MachineFault.KILLED_POSTGRES,
            MachineFault.FREEZE,
            MachineFault.PLANNED_STOP);

    /**
     * @param healing from the end of the fault until the cluster survives the loss of a node again
     * @param errors those that an SDK has seen on the other machines, despite its retries
     */
    private record Result(
            MachineFault fault,
            Duration pause,
            Duration pauseAtReturn,
            Duration healing,
            boolean copied,
            List<String> errors) {}

    private final List<Result> results = new ArrayList<>();
    private final List<String> wrongAnswers = new ArrayList<>();
    private int answers;
    private int unknownWrites;
    private int changes;

    @TempDir
    private Path folder;

    @Test
    @RunsIn(Level.CI)
    void threeNodesSurviveTheLossOfTheFirstAndAPartitionOfThePrimary() {
        Random random = Seed.random();
        withCluster(random, false, cluster -> {
            suffer(cluster, MachineFault.POWER_FAILURE, cluster.machines().getFirst(), random);
            suffer(cluster, MachineFault.PARTITION, cluster.primary(), random);
        });
    }

    @SeededTest
    void anyMachineMayFailInAnyWay(long seed) {
        Random random = new Random(seed);
        long began = System.nanoTime();
        try {
            // The primary is the hardest case, so even the shortest run gives it every fault.
            withCluster(random, true, cluster -> sufferAll(cluster, cluster::primary, random));
            while (System.nanoTime() - began < LENGTH.toNanos()) {
                withCluster(
                        random,
                        true,
                        cluster -> sufferAll(cluster, () -> cluster.machines().get(random.nextInt(3)), random));
            }
        } finally {
            printTable();
        }
        assertThat(results)
                .filteredOn(result -> result.fault().isPlanned())
                .flatMap(Result::errors)
                .isEmpty();
        for (Result result : results) {
            MachineFault fault = result.fault();
            limitOf(fault).ifPresent(limit -> Latency.assertAtMost("The pause of " + fault, result.pause(), limit));
            Latency.assertAtMost("The pause after " + fault, result.pauseAtReturn(), MAX_PAUSE);
            if (WITHOUT_COPY.contains(fault)) {
                assertThat(result.copied()).as("a copy after %s", fault).isFalse();
                Latency.assertAtMost("The return after " + fault, result.healing(), Duration.ofMinutes(1));
            }
        }
    }

    @Test
    void aClusterReturnsWithNewAddressesOnAllMachines() {
        StoredObjects objects = new StoredObjects(HotKeys.BUCKET);
        try (JoinedCluster cluster = new JoinedCluster(folder, "")) {
            startThreeMachines(cluster);
            try (S3Client s3 = cluster.nextNode().client()) {
                objects.put(s3, "before", 1 << 20);
            }

            cluster.renumber();

            cluster.awaitHealthy();
            // The others were given only the address of this machine.
            cluster.remove(cluster.machines().getFirst());
            try (S3Client s3 = cluster.nextNode().client()) {
                await().atMost(JoinedCluster.LIMIT).ignoreExceptions().untilAsserted(() -> {
                    objects.put(s3, "after", 100);
                    objects.allReadBack(s3, "at the new addresses");
                });
            }
        }
    }

    @Test
    void existingObjectsSurviveTheLossOfALargeNodeAfterASmallThirdOneHasJoined() {
        StoredObjects objects = new StoredObjects("existing");
        try (JoinedCluster cluster = new JoinedCluster(folder, "")) {
            Machine first = cluster.add();
            Machine second = cluster.add();
            try (S3Client s3 = second.node().client()) {
                objects.createBucket(s3);
                IntStream.range(0, 20).forEach(i -> objects.put(s3, "object-" + i, 100 + i * i * 5_000));
                cluster.useDisks(2);
                cluster.add();
                cluster.awaitHealthy();

                cluster.remove(first);

                await().atMost(JoinedCluster.LIMIT)
                        .ignoreExceptions()
                        .untilAsserted(() -> objects.allReadBack(s3, "without the first node"));
            }
        }
    }

    @Test
    void aMissingLinkIsReportedAndNoObjectIsAcknowledgedOnOneNode() {
        StoredObjects objects = new StoredObjects(HotKeys.BUCKET);
        try (JoinedCluster cluster = new JoinedCluster(folder, "")) {
            startThreeMachines(cluster);
            Machine relay = cluster.primary();
            List<Machine> others = cluster.except(relay);
            ClusterNode node = others.getFirst().node();

            cluster.cutGossip(others.getFirst(), others.getLast());
            Waiting.until("the status counts the missing link", JoinedCluster.LIMIT, () -> {
                RedundancyReport report = StoreHealth.redundancy(relay.node().administration());
                return report.nodes() == 0 && report.text().contains("Direct links to other nodes are missing");
            });
            assertThat(relay.node().run("status", "--can-stop").status()).isEqualTo(3);

            relay.cutPower();
            Waiting.until(
                    "the node is alone",
                    JoinedCluster.LIMIT,
                    () -> node.counts().getOrDefault("down", 0L) == 2);
            try (S3Client s3 = node.client()) {
                for (int size : List.of(100, 1 << 20)) {
                    assertThatThrownBy(() -> objects.put(s3, "refused", size))
                            .isInstanceOfSatisfying(
                                    S3Exception.class,
                                    e -> assertThat(e.statusCode()).isEqualTo(503));
                }
                objects.allAreListed(s3, "while the catalogue serves");

                cluster.healNetwork();
                await().atMost(JoinedCluster.LIMIT)
                        .ignoreExceptions()
                        .untilAsserted(() -> objects.put(s3, "kept", 100));
            }
        }
    }

    @Test
    void anOldImageOfTheFirstMachineServesThePresentAndGetsItsShardsBack() {
        StoredObjects objects = new StoredObjects(HotKeys.BUCKET);
        try (JoinedCluster cluster = new JoinedCluster(folder, "")) {
            startFirstMachine(cluster);
            Machine first = cluster.machines().getFirst();
            first.node().close();
            Runnable restore = first.takeImage(folder.resolve("image"));
            first.start();
            cluster.addTwo();
            cluster.awaitHealthy();
            try (S3Client s3 = first.node().client()) {
                IntStream.range(0, 10).forEach(i -> objects.put(s3, "object-" + i, 100 + i * 50_000));
            }
            first.node().close();

            restore.run();
            first.start();

            assertThat(first.node().data().resolve("anvil.log")).content().contains("The data folder is older");
            try (S3Client s3 = first.node().client()) {
                objects.allAreListed(s3, "after the rollback");
                await().atMost(JoinedCluster.LIMIT.multipliedBy(3))
                        .pollInterval(Duration.ofSeconds(5))
                        .untilAsserted(() -> assertThat(first.node()
                                        .run("admin", "verify", "--json")
                                        .output())
                                .contains("\"reduced\": 0"));
                cluster.awaitHealthy();
                cluster.remove(cluster.machines().getLast());
                await().atMost(JoinedCluster.LIMIT)
                        .ignoreExceptions()
                        .untilAsserted(() -> objects.allReadBack(s3, "without another node"));
            }
        }
    }

    @Test
    void theCheckNoticesStaleReadsWithoutTheLease() throws IOException {
        try (JoinedCluster cluster = new JoinedCluster(folder, LeaseRemovingAgent.javaOption(folder))) {
            startThreeMachines(cluster);
            Machine primary = cluster.primary();
            try (HotKeys keys = new HotKeys(cluster.machines(), "stale-", Seed.random(), CLIENT_PAUSE);
                    PauseMeter others = new PauseMeter(cluster.except(primary))) {
                var _ = others.awaitRounds(ROUNDS_WITH_FAULT);
                cluster.cutOff(primary);
                var _ = others.awaitRounds(ROUNDS_WITH_FAULT);
                cluster.healNetwork();

                assertThatThrownBy(() -> keys.requireLinearizable(List.of()))
                        .hasMessageContaining("is not linearizable");
            }
        }
    }

    @Test
    @RunsIn(Level.UPGRADES)
    void joinedNodesSurviveTheLossOfTheFirstAfterTheirUpgrade() throws IOException {
        Upgrade upgrade = Upgrade.prepare(folder);
        Random random = Seed.random();
        try (JoinedCluster cluster = new JoinedCluster(folder, "")) {
            cluster.installFrom(upgrade.from());
            startFirstMachine(cluster);
            cluster.addTwo();
            try (RecordedLoad load = new RecordedLoad(cluster::nextNode, random, CLIENT_PAUSE.multipliedBy(8))) {
                for (Machine machine : cluster.machines()) {
                    load.awaitChanges(8);
                    upgradeWithoutErrors(cluster, machine, upgrade.to());
                }
                cluster.awaitHealthy();

                suffer(cluster, MachineFault.POWER_FAILURE, cluster.machines().getFirst(), random);

                requireAllChanges(load);
            }
        }
        assertThat(wrongAnswers).isEmpty();
    }

    private static void upgradeWithoutErrors(JoinedCluster cluster, Machine machine, Path version) {
        cluster.awaitHealthy();
        try (PauseMeter others = new PauseMeter(cluster.except(machine))) {
            var _ = others.awaitRounds(ROUNDS_WITHOUT_FAULT);
            cluster.avoid(machine);
            machine.node().of(version).close();
            machine.start();
            Duration pause = others.awaitRounds(ROUNDS_WITHOUT_FAULT);
            System.out.printf("The upgrade of %s ends after a pause of %s%n", machine.name(), seconds(pause));
            assertThat(others.errors()).isEmpty();
            Latency.assertAtMost("The pause of an upgrade", pause, MAX_PLANNED_PAUSE);
        }
    }

    /** A busy machine can cause a failover during these reads. A lost change would stay lost. */
    private void requireAllChanges(RecordedLoad load) {
        await().atMost(JoinedCluster.LIMIT.multipliedBy(3))
                .untilAsserted(() -> assertThat(load.violations()).isEmpty());
        changes += load.acknowledged();
        System.out.println("Everything was read: " + load);
    }

    /** @param joinsUnderLoad takes longer, because the first fault has to wait for the rebalancing */
    private void withCluster(Random random, boolean joinsUnderLoad, Consumer<JoinedCluster> faults) {
        try (JoinedCluster cluster = new JoinedCluster(folder, "")) {
            boolean large = LoopDisk.GENERATED_OBJECTS > 0;
            if (large) {
                startThreeMachines(cluster);
                cluster.primary().node().generateCatalogue(LoopDisk.GENERATED_OBJECTS);
            } else {
                startFirstMachine(cluster);
            }
            try (RecordedLoad load =
                    new RecordedLoad(cluster::nextNode, random, CLIENT_PAUSE.multipliedBy(8)).withChangeFeed()) {
                if (joinsUnderLoad && !large) {
                    load.awaitChanges(8);
                    cluster.add();
                    cluster.add();
                } else if (!large) {
                    cluster.addTwo();
                }
                cluster.awaitHealthy();
                load.awaitChanges(8);

                faults.accept(cluster);
                Waiting.until("shards are deleted", JoinedCluster.LIMIT, cluster::hasDeletedShards);

                requireAllChanges(load);
            }
            if (large) {
                measureCopy(cluster);
            }
            assertThat(cluster.ask(
                                    "the sweep",
                                    node -> node.administration()
                                            .tasks()
                                            .getSweepState(GetSweepStateRequest.getDefaultInstance()))
                            .getHalted())
                    .as("deletions are halted")
                    .isFalse();
        }
        assertThat(wrongAnswers).isEmpty();
    }

    /** Prints the rate of clients while a member that has lost its data is copied, and before and after that. */
    private static void measureCopy(JoinedCluster cluster) {
        Machine primary = cluster.primary();
        Machine member = cluster.except(primary).getFirst();
        String created = member.catalogueCreated();
        printRate("before the copy", primary, () -> {});
        member.node().close();
        member.deleteCatalogue();
        // Without clients, much of the copy would be done by the time the node has started.
        printRate("during the copy", primary, member::start);
        System.out.println(primary.node().run("status").output());
        cluster.awaitHealthy();
        assertThat(member.catalogueCreated()).isNotEqualTo(created);
        printRate("after the copy", primary, () -> {});
    }

    private static void printRate(String when, Machine machine, Runnable preparation) {
        int rounds = 2_000;
        try (S3Client s3 = machine.node().client();
                ClientLoad load = ClientLoad.start(8, (client, round) -> {
                    String key = when + "/" + client + "/" + round;
                    s3.putObject(b -> b.bucket(HotKeys.BUCKET).key(key), RequestBody.fromBytes(new byte[4 << 10]));
                    s3.getObjectAsBytes(b -> b.bucket(HotKeys.BUCKET).key(key));
                })) {
            preparation.run();
            load.awaitRounds(rounds / 4);
            long began = System.nanoTime();
            load.awaitRounds(rounds);
            System.out.printf(
                    "%s %.1f puts with a get per second %s%n",
                    Instant.now(), rounds * 1e9 / (System.nanoTime() - began), when);
            assertThat(load.failures()).isEmpty();
        }
    }

    private static void startFirstMachine(JoinedCluster cluster) {
        try (S3Client s3 = cluster.add().node().client()) {
            s3.createBucket(b -> b.bucket(HotKeys.BUCKET));
        }
    }

    private static void startThreeMachines(JoinedCluster cluster) {
        startFirstMachine(cluster);
        cluster.addTwo();
        cluster.awaitHealthy();
    }

    private void sufferAll(JoinedCluster cluster, Supplier<Machine> victims, Random random) {
        for (MachineFault fault : faults(random)) {
            for (Machine victim : fault == MachineFault.PLANNED_STOP ? cluster.machines() : List.of(victims.get())) {
                pauseRebalancing(cluster, WITHOUT_REBALANCING.contains(fault));
                suffer(cluster, fault, victim, random);
            }
        }
        pauseRebalancing(cluster, false);
    }

    private static void pauseRebalancing(JoinedCluster cluster, boolean paused) {
        await().atMost(JoinedCluster.LIMIT)
                .ignoreExceptions()
                .untilAsserted(() -> cluster.nextNode().pauseRebalancing(paused));
    }

    private static List<MachineFault> faults(Random random) {
        if (!CHOSEN_FAULTS.isEmpty()) {
            return Stream.of(CHOSEN_FAULTS.split(","))
                    .map(MachineFault::valueOf)
                    .toList();
        }
        List<MachineFault> all = Arrays.asList(MachineFault.values());
        Collections.shuffle(all, random);
        return all;
    }

    private void suffer(JoinedCluster cluster, MachineFault fault, Machine victim, Random random) {
        String primary = cluster.primary().name();
        try (HotKeys keys = new HotKeys(cluster.machines(), "fault-" + results.size() + "-", random, CLIENT_PAUSE);
                PauseMeter others = new PauseMeter(cluster.except(victim))) {
            var _ = others.awaitRounds(ROUNDS_WITHOUT_FAULT);
            // A busy machine can have caused a failover meanwhile, and a fault during its rewind would be a second one.
            cluster.awaitHealthy();
            System.out.printf("%s %s of %s begins; the primary is %s%n", Instant.now(), fault, victim.name(), primary);
            if (fault == MachineFault.PLANNED_STOP) {
                Waiting.until(
                        "the node can stop",
                        JoinedCluster.LIMIT,
                        () -> victim.node().run("status", "--can-stop").status() == 0);
                // The pauses that the command has caused on a small machine are not those of the stop.
                var _ = others.awaitRounds(ROUNDS_WITHOUT_FAULT);
            }
            cluster.avoid(victim);
            String created = victim.catalogueCreated();
            Runnable end = fault.begin(cluster, victim, random);
            Duration pause = others.awaitRounds(ROUNDS_WITH_FAULT);
            System.out.printf("%s %s ends after a pause of %s%n", Instant.now(), fault, seconds(pause));
            long ended = System.nanoTime();
            end.run();
            cluster.awaitHealthy();
            Duration healing = Duration.ofNanos(System.nanoTime() - ended);
            boolean copied = !victim.catalogueCreated().equals(created);
            if (limitOf(fault).filter(limit -> pause.compareTo(limit) > 0).isPresent()) {
                cluster.machines().forEach(Machine::printLogs);
            } else if (copied && WITHOUT_COPY.contains(fault)) {
                victim.printLogs();
            }
            results.add(new Result(
                    fault, pause, others.awaitRounds(ROUNDS_WITHOUT_FAULT), healing, copied, others.errors()));
            System.out.println(results.getLast());

            keys.requireLinearizable(cluster.machines());
            keys.wrongAnswers().forEach(System.out::println);
            wrongAnswers.addAll(keys.wrongAnswers());
            answers += keys.answered();
            unknownWrites += keys.unknownWrites();
        }
    }

    /** The pause after a power failure of all machines is mostly the time of their start. */
    private static Optional<Duration> limitOf(MachineFault fault) {
        return switch (fault) {
            case POWER_FAILURE_OF_ALL -> Optional.empty();
            case PLANNED_STOP -> Optional.of(MAX_PLANNED_PAUSE);
            default -> Optional.of(MAX_PAUSE);
        };
    }

    /** The table is meant for docs/performance.md. */
    private void printTable() {
        System.out.println(
                "| fault | times | median pause | longest pause | longest at the return | errors in the SDK |"
                        + " redundant after |");
        System.out.println("| --- | --- | --- | --- | --- | --- | --- |");
        new TreeMap<>(results.stream().collect(Collectors.groupingBy(Result::fault))).forEach((fault, all) -> {
            List<Duration> pauses = all.stream().map(Result::pause).sorted().toList();
            System.out.printf(
                    "| %s | %d | %s | %s | %s | %d | %s |%n",
                    fault.description(),
                    all.size(),
                    seconds(pauses.get(pauses.size() / 2)),
                    seconds(pauses.getLast()),
                    seconds(Collections.max(
                            all.stream().map(Result::pauseAtReturn).toList())),
                    all.stream().mapToInt(result -> result.errors().size()).sum(),
                    seconds(Collections.max(all.stream().map(Result::healing).toList())));
        });
        System.out.printf(
                Locale.ROOT,
                "%d faults; %,d answers and %,d writes without one are linearizable; %,d other changes were kept%n",
                results.size(),
                answers,
                unknownWrites,
                changes);
    }

    private static String seconds(Duration time) {
        return String.format(Locale.ROOT, "%.1f s", time.toMillis() / 1000.0);
    }
}
