package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.admin.v1.GetSweepStateRequest;
import dev.anvil.admin.v1.ListTasksRequest;
import dev.anvil.admin.v1.NodeState;
import dev.anvil.admin.v1.RebalancingStatus;
import dev.anvil.admin.v1.SetNodeStateRequest;
import dev.anvil.admin.v1.TaskState;
import dev.anvil.admin.v1.TaskType;
import dev.anvil.client.Listings;
import dev.anvil.client.StoreHealth;
import dev.anvil.model.redundancy.RedundancyReport;
import dev.anvil.status.EnumWords;
import dev.anvil.status.NodeInfo;
import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.LoopDisk;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Seed;
import dev.anvil.testkit.SeededTest;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes the store at its word: reads how many disks it claims to survive, destroys that many while clients write,
 * recovers as docs/operations/drives.md says, and reads everything that was ever acknowledged. The seed determines the
 * requests and the faults, but not the moment at which a fault meets a request.
 */
@RunsIn(Level.DISKS)
class DiskCampaignIT {
    private static final int ROUNDS = Integer.getInteger("anvil.disks.rounds", Situation.values().length);
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Pattern PROMISE = Pattern.compile("Survives the loss of (\\d+) (more )?disk");
    private static final String KEY = "ANVIL_SECRET_ENCRYPTION_KEY";

    /** Shards are deleted early, so that a wrong deletion shows, and moved slowly, so that faults meet the moves. */
    private static final Map<String, String> SETTINGS = Map.of(
            "ANVIL_JAVA_OPTS", "-Xmx512m -XX:TieredStopAtLevel=1",
            "ANVIL_HISTORY_RETENTION", "0s",
            "ANVIL_RECLAIM_DELAY", "1s",
            "ANVIL_STORAGE_SEGMENT_SIZE", "4MB",
            "ANVIL_DRIVE_ABSENCE", "5s",
            "ANVIL_REBALANCE_CONCURRENCY", "1",
            "ANVIL_REBALANCE_SETTLE", "1s",
            "ANVIL_REBALANCE_DIFFERENCE", "0.001");

    /** The state of the store when disks are destroyed. The rounds go through them in this order. */
    private enum Situation {
        HEALTHY,
        DRIVE_MISSING,
        REBALANCING,
        /** It goes to the drives that the rebalancing has added. */
        REPAIR,
        DRAIN
    }

    private final List<Machine> machines = new ArrayList<>();
    private Path folder = Path.of("");
    private boolean mounted;
    private List<LoopDisk> standbyDisks = List.of();

    @BeforeEach
    void mountFolder(@TempDir Path temporary) {
        LoopDisk.assumeLoopDevices();
        folder = temporary;
        LoopDisk.mountMemory(folder);
        mounted = true;
    }

    @AfterEach
    void unmountFolder() {
        try {
            machines.forEach(Machine::close);
        } finally {
            if (mounted) {
                LoopDisk.unmountMemory(folder);
            }
        }
    }

    @Test
    @RunsIn({Level.CI, Level.DISKS})
    void aPowerFailureDiscardsWhatWasNotSynced() throws IOException {
        machines.add(new Machine(folder, "empty", 0, Map.of()));
        Path disk = first().systemDisk().folder();
        // The kernel or another program may sync the disk at any moment, but not during each of these attempts.
        List<String> survivors = new ArrayList<>();
        do {
            first().systemDisk().replace();
            first().mount();
            Path file = Files.writeString(
                    disk.resolve("file"), "synced", StandardOpenOption.CREATE, StandardOpenOption.SYNC);
            Files.writeString(file, "cached", StandardOpenOption.WRITE);
            Path unsynced = Files.writeString(disk.resolve("unsynced"), "cached");
            first().cutPower();
            first().mount();
            survivors.add(Files.readString(file) + (Files.exists(unsynced) ? " and the unsynced file" : ""));
            first().cutPower();
        } while (!survivors.contains("synced") && survivors.size() < 5);

        assertThat(survivors).contains("synced");
    }

    @Test
    @RunsIn({Level.CI, Level.DISKS})
    void nothingIsLostWithThePowerTheSystemDiskAndADrive() {
        try (RecordedLoad load = install(Seed.random())) {
            load.awaitChanges(200);

            cutPower(load);
            LoopDisk.destroy(List.of(first().systemDisk(), standbyDisks.getFirst()));
            startMachines();

            requireEverything(load);
            load.awaitChanges(20);
        }
    }

    @SeededTest
    void nothingIsLostWithAsManyDisksAsTheStoreClaimsToSurvive(long seed) {
        Random random = new Random(seed);
        try (RecordedLoad load = install(random)) {
            load.awaitChanges(1_000);
            for (int round = 0; round < ROUNDS; round++) {
                Situation situation = Situation.values()[round % Situation.values().length];
                System.out.println("Round " + (round + 1) + ": " + situation);
                // The choices of a round do not depend on how many the earlier rounds have needed.
                Random choices = new Random(random.nextLong());
                load.awaitChanges(choices.nextInt(100, 300));
                bringAbout(situation, load, choices);
                destroyWhatIsAllowed(situation, load, choices);
                requireEverything(load);
                if (situation == Situation.DRAIN) {
                    repeatDrainRequest();
                }

                load.awaitChanges(choices.nextInt(20, 100));
                replaceDeadDrives(load);
                awaitFullRedundancy();
                if (situation == Situation.DRAIN) {
                    Waiting.until("the node is drained", LIMIT, () -> node().shardsOn(secondNodeId()) == 0);
                }
            }
            requireEverything(load);
        }
    }

    private RecordedLoad install(Random random) {
        machines.add(new Machine(folder, "first", 6, SETTINGS, "--init-cluster"));
        first().start();
        if (LoopDisk.GENERATED_OBJECTS > 0) {
            node().generateCatalogue(LoopDisk.GENERATED_OBJECTS);
        }
        awaitFullRedundancy();
        return new RecordedLoad(this::node, random, Duration.ZERO).withChangeFeed();
    }

    private void bringAbout(Situation situation, RecordedLoad load, Random random) {
        switch (situation) {
            case HEALTHY -> {}
            case DRIVE_MISSING -> {
                loseADrive(random);
                load.awaitChanges(random.nextInt(10, 100));
            }
            case REPAIR -> {
                loseADrive(random);
                Waiting.until(
                        "the repair has begun",
                        LIMIT,
                        () -> (redundancy().repair().remaining() > 0 && isRunning("repair-blob"))
                                || isComplete(redundancy()));
            }
            case REBALANCING -> {
                load.stop();
                node().pauseRebalancing(true);
                RebalancingStatus before = node().rebalancing();
                addSecondNode();
                load.awaitChanges(4);
                node().pauseRebalancing(false);
                Waiting.until("shards are moved", LIMIT, () -> {
                    RebalancingStatus now = node().rebalancing();
                    return now.getMovedBytes()
                            > (now.getStartedMillis() == before.getStartedMillis() ? before.getMovedBytes() : 0);
                });
            }
            case DRAIN -> {
                String second = secondNodeId();
                var _ = node().administration()
                        .nodes()
                        .setNodeState(SetNodeStateRequest.newBuilder()
                                .setNodeId(second)
                                .setState(NodeState.NODE_STATE_DRAINING)
                                .build());
                Waiting.until(
                        "the drain has begun", LIMIT, () -> isRunning("rebalance") || node().shardsOn(second) == 0);
            }
        }
    }

    /** Members store a request a moment after their answer, so the fault may have taken it. The next one must not. */
    private void repeatDrainRequest() {
        var _ = node().administration()
                .nodes()
                .setNodeState(SetNodeStateRequest.newBuilder()
                        .setNodeId(secondNodeId())
                        .setState(NodeState.NODE_STATE_DRAINING)
                        .build());
        Path requests = node().data().resolve("membership/intents");
        await().untilAsserted(() -> assertThat(requests).content().contains("DRAIN"));
    }

    private void loseADrive(Random random) {
        LoopDisk drive = first().drives().get(random.nextInt(first().drives().size()));
        System.out.println("Destroying " + drive);
        LoopDisk.destroy(List.of(drive));
        Waiting.until("the store admits the loss", LIMIT, () -> promisedDisks(redundancy()) < 2);
    }

    /** Further drives come with a second node, which is drained later. */
    private void addSecondNode() {
        if (machines.size() == 1) {
            Map<String, String> environment = new HashMap<>(node().env());
            environment.putAll(SETTINGS);
            environment.put("BOOTSTRAP_ADDRS", node().clusterAddress());
            machines.add(new Machine(folder, "second", 3, environment, "--roles", "storage,membership"));
            startMachines();
        } else {
            var _ = node().administration()
                    .nodes()
                    .setNodeState(SetNodeStateRequest.newBuilder()
                            .setNodeId(secondNodeId())
                            .setState(NodeState.NODE_STATE_UP)
                            .build());
        }
    }

    private void destroyWhatIsAllowed(Situation situation, RecordedLoad load, Random random) {
        List<LoopDisk> candidates =
                new ArrayList<>(drives().filter(disk -> !disk.isDead()).toList());
        Collections.shuffle(candidates, random);
        if (random.nextBoolean()) {
            // The hardest case for the catalogue would otherwise be rare.
            candidates.sort(Comparator.comparing(disk -> !standbyDisks.contains(disk)));
        }
        if (random.nextBoolean()) {
            candidates.addFirst(first().systemDisk());
        }
        boolean withPower = random.nextBoolean();

        // A store that promises nothing would pass otherwise.
        int least = situation == Situation.DRIVE_MISSING || situation == Situation.REPAIR ? 1 : 2;
        RedundancyReport report = await("the store survives " + least + " disks")
                .until(this::redundancy, now -> promisedDisks(now) >= least);
        List<LoopDisk> victims = candidates.subList(0, promisedDisks(report));
        if (withPower) {
            cutPower(load);
        }
        LoopDisk.destroy(victims);
        System.out.println("Destroyed " + victims + (withPower ? " in a power failure" : "") + " after " + report);

        if (!withPower && first().systemDisk().isDead()) {
            load.awaitFailure();
            cutPower(load);
        }
        startMachines();
        load.awaitChanges(random.nextInt(20, 100));
    }

    /** A node must be stopped for this. A power failure is the hardest way to do so. */
    private void replaceDeadDrives(RecordedLoad load) {
        cutPower(load);
        drives().filter(LoopDisk::isDead).forEach(LoopDisk::replace);
        startMachines();
    }

    private void cutPower(RecordedLoad load) {
        machines.forEach(Machine::cutPower);
        load.stop();
    }

    private void startMachines() {
        if (first().systemDisk().isDead()) {
            first().systemDisk().replace();
            first().mount();
            long began = System.nanoTime();
            String output = new Tool(Checkout.root(), Map.of(KEY, node().value(KEY)))
                    .run(Checkout.anvil(), "recover", "--data", node().data().toString())
                    .succeeded()
                    .output();
            System.out.println("The recovery took " + Duration.ofNanos(System.nanoTime() - began));
            assertThat(output).contains("No acknowledged write is missing");
            // The result of the command must be durable too.
            first().cutPower();
        }
        machines.parallelStream().filter(machine -> !machine.isRunning()).forEach(Machine::start);
        Waiting.until(
                "all intact drives are in use",
                LIMIT,
                () -> NodeInfo.all(node().view()).stream()
                        .flatMap(member -> member.drives().stream())
                        .filter(NodeInfo.Drive::isReadable)
                        .map(drive -> Path.of(drive.folder()))
                        .toList()
                        .containsAll(drives().filter(disk -> !disk.isDead())
                                .map(LoopDisk::folder)
                                .toList()));
    }

    private void requireEverything(RecordedLoad load) {
        assertThat(load.violations()).isEmpty();
        assertThat(node().administration()
                        .tasks()
                        .getSweepState(GetSweepStateRequest.getDefaultInstance())
                        .getHalted())
                .as("deletions are halted")
                .isFalse();
        System.out.println("Everything was read: " + load);
    }

    private void awaitFullRedundancy() {
        await("the redundancy is complete")
                .atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofMillis(200))
                .untilAsserted(() ->
                        assertThat(redundancy()).matches(report -> isComplete(report) && promisedDisks(report) == 2));
        standbyDisks = first().drives().stream()
                .filter(disk -> Files.exists(disk.folder().resolve("catalogue")))
                .toList();
    }

    private RedundancyReport redundancy() {
        return StoreHealth.redundancy(node().administration());
    }

    private static boolean isComplete(RedundancyReport report) {
        return report.state() == RedundancyReport.State.COMPLETE;
    }

    /** Reads the sentence that operators see. */
    private static int promisedDisks(RedundancyReport report) {
        Matcher promise = PROMISE.matcher(report.summary());
        return promise.find() ? Integer.parseInt(promise.group(1)) : 0;
    }

    private boolean isRunning(String taskType) {
        return !Listings.tasks(
                        node().administration(),
                        ListTasksRequest.newBuilder()
                                .setState(TaskState.TASK_STATE_RUNNING)
                                .setType(EnumWords.parse(TaskType.class, taskType)
                                        .orElseThrow())
                                .setLimit(1)
                                .build())
                .isEmpty();
    }

    private String secondNodeId() {
        return NodeInfo.all(node().view()).stream()
                .filter(member -> !member.roles().contains("gateway"))
                .findAny()
                .orElseThrow()
                .nodeId();
    }

    private Stream<LoopDisk> drives() {
        return machines.stream().flatMap(machine -> machine.drives().stream());
    }

    private Machine first() {
        return machines.getFirst();
    }

    private ClusterNode node() {
        return first().node();
    }
}
