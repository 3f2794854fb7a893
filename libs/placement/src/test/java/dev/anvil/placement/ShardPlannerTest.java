package dev.anvil.placement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.model.BlobId;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.model.RedundancyScheme;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardPlacement;
import dev.anvil.model.TimeOrderedUuid;
import dev.anvil.testkit.Seed;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class ShardPlannerTest {
    private static final double DIFFERENCE = 0.02;
    private static final int SMALL = 1_000;
    private static final long CAPACITY = 100_000_000;
    private static final RedundancyScheme TWO_TWO = new RedundancyScheme(2, 2);
    private static final RedundancyScheme FOUR_TWO = new RedundancyScheme(4, 2);
    private static final List<Function<PlannerDrive, Object>> LEVELS =
            List.of(PlannerDrive::zone, PlannerDrive::node, PlannerDrive::disk);

    private final long seed = Seed.value();
    private final Random random = new Random(seed);
    private final Map<DriveId, PlannerDrive> drives = new LinkedHashMap<>();
    private final List<BlobLayout> blobs = new ArrayList<>();

    @Test
    void seventhDriveIsFilledLikeTheOthers() {
        NodeId node = addNode("", 6);
        fillTo(0.6);
        DriveId added = addDrive(node, "", random.nextLong(), CAPACITY);

        long written = rebalance();

        assertThat(spread()).isLessThan(0.05);
        assertThat(written).as("only the new drive is written to").isEqualTo(loads().get(added));
        assertThat(rebalance()).isZero();
    }

    @Test
    void drivesOfDifferentSizesGetTheSameShare() {
        NodeId node = addNode("", 8);
        fillTo(0.6);
        addDrive(node, "", random.nextLong(), CAPACITY / 4);
        addDrive(node, "", random.nextLong(), CAPACITY * 3 / 2);

        rebalance();

        assertThat(spread()).isLessThan(0.05);
    }

    @Test
    void blobsSurviveTheLossOfAnyNodeAfterTwoWereAdded() {
        addNode("", 6);
        fillTo(0.1);
        addNode("", 2);
        addNode("", 2);

        rebalance();

        assertThat(blobs).allMatch(blob -> tolerated(blob, PlannerDrive::node) == 1);
        assertThat(rebalance()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"6, 6, b, 8+4, 4", "6, 2, a, 4+2, 2", "6, 1, a, 2+2, 2", "1, 1, a, 2+2, 2"})
    void blobsSurviveTheLossOfAnyOfThreeUnequalNodes(
            int second, int third, String zoneOfThird, String scheme, int disks) {
        addNode("a", 6);
        addNode("a", second);
        fillTo(0.1);
        addNode(zoneOfThird, third);

        rebalance();

        assertThat(blobs).allSatisfy(blob -> {
            assertThat(blob.scheme()).hasToString(scheme);
            assertThat(tolerated(blob, PlannerDrive::node)).isOne();
            assertThat(tolerated(blob, PlannerDrive::disk)).isEqualTo(disks);
        });
    }

    @Test
    void fullDrivesOfTheThirdNodeCauseNoNarrowerScheme() {
        addNode("", 6);
        addNode("", 6);
        fillTo(0.1);
        NodeId third = addNode("", 2);
        for (int disk = 0; disk < 4; disk++) {
            DriveId full = new DriveId(id());
            drives.put(full, new PlannerDrive(full, third, "", disk, PlannerDrive.State.UP, CAPACITY, 0, 0));
        }

        rebalance();

        assertThat(blobs).extracting(BlobLayout::scheme).containsOnly(new RedundancyScheme(8, 4));
    }

    @Test
    void blobsSurviveTheLossOfAnyZoneAfterAThirdWasAdded() {
        for (String zone : List.of("a", "a", "b", "b")) {
            addNode(zone, 3);
        }
        fillTo(0.1);
        assertThat(blobs).allMatch(blob -> tolerated(blob, PlannerDrive::zone) == 0);
        addNode("c", 4);

        rebalance();

        assertThat(blobs).allMatch(blob -> tolerated(blob, PlannerDrive::zone) == 1);
    }

    @Test
    void newDriveOfAFullerZoneIsFilledFromThatZone() {
        NodeId small = addNode("a", 4);
        addNode("b", 30);
        addNode("c", 30);
        fillTo(0.1);
        addDrive(small, "a", random.nextLong(), CAPACITY);

        rebalance();

        drives.values().removeIf(drive -> !drive.zone().equals("a"));
        assertThat(spread()).isLessThan(0.05);
    }

    @Test
    void schemesGrowWithTheDrives() {
        NodeId node = addNode("", 4);
        fillTo(0.1);
        store(SMALL, TWO_TWO.asCopies());
        store(RedundancyScheme.MEDIUM_BYTES, TWO_TWO);
        for (int count = 5; count <= 12; count++) {
            addDrive(node, "", random.nextLong(), CAPACITY);
            rebalance();
            RedundancyScheme scheme = RedundancyScheme.forDrives(count);
            assertThat(blobs).allMatch(blob -> blob.scheme().equals(scheme.forLength(blob.length())));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4, 6})
    void blobsFromTheOutageOfANodeReturnToTheUsualScheme(int drivesPerNode) {
        RedundancyScheme usual = RedundancyScheme.forDrives(3 * drivesPerNode);
        addNode("", drivesPerNode);
        addNode("", drivesPerNode);
        store(300_000, usual.forRemainingNodes(List.of(drivesPerNode, drivesPerNode)));
        rebalance();
        addNode("", drivesPerNode);

        rebalance();

        assertThat(blobs).extracting(BlobLayout::scheme).containsOnly(usual);
    }

    @Test
    void schemeStaysIfAWiderOneWouldSurviveFewerNodes() {
        List<NodeId> nodes = Stream.generate(() -> addNode("", 1)).limit(4).toList();
        fillTo(0.1);
        addDrive(nodes.get(0), "", random.nextLong(), CAPACITY);
        addDrive(nodes.get(1), "", random.nextLong(), CAPACITY);

        rebalance();

        assertThat(blobs).extracting(BlobLayout::scheme).containsOnly(TWO_TWO);
    }

    @Test
    void foldersOfOneDiskAreUsedOnlyToSaveSpace() {
        NodeId node = NodeId.create();
        IntConsumer addFolders = count -> IntStream.range(0, count).forEach(_ -> addDrive(node, "", 1, CAPACITY));
        addFolders.accept(4);
        fillTo(0.3);
        store(SMALL, TWO_TWO.asCopies());

        addFolders.accept(1);
        assertThat(rebalance()).isZero();
        addFolders.accept(1);
        assertThat(rebalance()).isPositive();
        assertThat(blobs).extracting(BlobLayout::scheme).containsOnly(FOUR_TWO, TWO_TWO.asCopies());
        addFolders.accept(6);
        assertThat(rebalance()).as("8+4 needs as much space as 4+2").isZero();
    }

    @Test
    void blobsWithUnavailableShardsAreLeftToTheRepair() {
        addNode("", 6);
        fillTo(0.3);
        drives.remove(drives.keySet().iterator().next());
        addNode("", 8);

        assertThat(rebalance()).isZero();
    }

    @Test
    void newNodeAmongAThousandDrivesGetsItsShareWithoutOtherMoves() {
        for (int node = 0; node < 100; node++) {
            addNode("", 10);
        }
        // Equal loads, so that every move is caused by the new node.
        List<DriveId> old = List.copyOf(drives.keySet());
        for (int blob = 0; blob < 5_000; blob++) {
            Map<Integer, ShardPlacement> shards = new HashMap<>();
            for (int slot = 0; slot < 12; slot++) {
                shards.put(slot, shardOn(old.get((blob + slot * 10) % old.size())));
            }
            blobs.add(new BlobLayout(blobId(), 8_000_000, new RedundancyScheme(8, 4), 1_024, shards));
        }
        addNode("", 10);

        long written = rebalance();

        assertThat(spread()).isLessThan(0.05);
        assertThat(written).isLessThan(10 * CAPACITY * 7 / 10);
    }

    @ParameterizedTest
    @EnumSource(names = {"SLOW", "UNREACHABLE"})
    void repairUsesSuchADriveOnlyIfNoOtherAccepts(PlannerDrive.State state) {
        NodeId node = addNode("", 6);
        fillTo(0.02);
        DriveId healthy = addDrive(node, "", 1, CAPACITY);
        DriveId poor = new DriveId(id());
        NodeId ofPoor = state == PlannerDrive.State.SLOW ? node : new NodeId(id());
        drives.put(poor, new PlannerDrive(poor, ofPoor, "", 2, state, CAPACITY, CAPACITY, 0));

        assertThat(repairTargets()).containsOnly(healthy);
        drives.remove(healthy);
        assertThat(repairTargets()).containsOnly(poor);
    }

    @Test
    void repairAvoidsASecondFolderOfADiskThatHasAShard() {
        NodeId node = addNode("", 6);
        store(100_000, FOUR_TWO);
        PlannerDrive holder =
                Objects.requireNonNull(drives.get(blobs.getFirst().drives().get(1)));
        addDrive(node, "", holder.disk(), 1_000 * CAPACITY);
        DriveId separate = addDrive(node, "", 1, CAPACITY);

        assertThat(repairTargets()).containsOnly(separate);
    }

    @Test
    void drivesShareARebuildInProportionToTheirFreeSpace() {
        NodeId node = addNode("", 6);
        IntStream.range(0, 2_000).forEach(_ -> store(100_000, FOUR_TWO));
        DriveId small = addDrive(node, "", 1, CAPACITY);
        addDrive(node, "", 2, 3 * CAPACITY);

        assertThat(repairTargets()).filteredOn(small::equals).hasSizeBetween(400, 600);
    }

    /** Returns where the first slot of each blob goes if its drive has failed. */
    private List<DriveId> repairTargets() {
        ShardPlanner planner = planner(Map.of());
        return blobs.stream()
                .map(blob -> planner.plan(
                        blob, Set.of(0), Set.of(blob.shard(0).orElseThrow().drive()), Goal.REPAIR))
                .flatMap(plan -> plan.orElseThrow().targets().values().stream())
                .toList();
    }

    /** {@link #rebalance} checks every relocation. */
    @Test
    void randomGrowthEndsAndEveryBlobSurvivesOneOfThreeNodes() {
        for (int cluster = 0; cluster < 20; cluster++) {
            drives.clear();
            blobs.clear();
            int zones = 1 + random.nextInt(4);
            for (int step = 0; step < 6; step++) {
                NodeId node = new NodeId(id());
                String zone = "zone-" + random.nextInt(zones);
                long disk = random.nextLong();
                for (int drive = random.nextInt(8); drive >= 0; drive--) {
                    disk += random.nextInt(4) == 0 ? 0 : 1;
                    addDrive(node, zone, disk, CAPACITY / (1 + random.nextInt(4)));
                }
                RedundancyScheme scheme = RedundancyScheme.forDrives(drives.size());
                for (int blob = 0; blob < 20; blob++) {
                    store(random.nextInt(800_000), scheme);
                }
                store(random.nextInt(SMALL), scheme.asCopies());
                rebalance();
                assertThat(rebalance()).isZero();
                if (nodeCount() >= 3) {
                    assertThat(blobs).allMatch(blob -> tolerated(blob, PlannerDrive::node) > 0);
                }
            }
        }
    }

    /** Plans and applies relocations until there are none, and returns their bytes. */
    private long rebalance() {
        long total = 0;
        for (int round = 0; round < 50; round++) {
            long written = round(Goal.LAYOUT, settledLoads());
            written = written > 0 ? written : round(Goal.EVEN_DRIVES, loads());
            if (written == 0) {
                return total;
            }
            total += written;
        }
        throw new AssertionError("the relocations do not end");
    }

    private long round(Goal goal, Map<DriveId, Long> loads) {
        ShardPlanner planner = planner(loads);
        long written = 0;
        for (int i = 0; i < blobs.size(); i++) {
            BlobLayout before = blobs.get(i);
            Optional<Relocation> relocation = planner.plan(before, Set.of(), Set.of(), goal);
            if (relocation.isPresent()) {
                assertThat(planner.isSafe(
                                before,
                                relocation.get(),
                                before,
                                relocation.get().targets()))
                        .isTrue();
                blobs.set(i, apply(relocation.get(), before));
                written += Math.max(1, relocation.get().bytes(before.length()));
            }
        }
        return written;
    }

    private BlobLayout apply(Relocation relocation, BlobLayout before) {
        boolean sameScheme = relocation.scheme().equals(before.scheme());
        if (sameScheme) {
            assertThat(before.shards().values())
                    .noneMatch(shard -> relocation.targets().containsValue(shard.drive()));
        }
        Map<Integer, ShardPlacement> shards = new HashMap<>(sameScheme ? before.shards() : Map.of());
        relocation.targets().forEach((slot, drive) -> shards.put(slot, shardOn(drive)));
        BlobLayout after = new BlobLayout(before.blob(), before.length(), relocation.scheme(), 1_024, shards);
        assertThat(shards.values().stream()
                        .map(ShardPlacement::drive)
                        .distinct()
                        .count())
                .isEqualTo(after.scheme().shards());
        if (nodeCount() >= 3
                && tolerated(before, PlannerDrive::node) == 0
                && tolerated(after, PlannerDrive::node) > 0) {
            assertThat(tolerated(after, PlannerDrive::disk)).isPositive();
        } else {
            LEVELS.forEach(
                    level -> assertThat(tolerated(after, level)).isGreaterThanOrEqualTo(tolerated(before, level)));
        }
        return after;
    }

    private long nodeCount() {
        return drives.values().stream().map(PlannerDrive::node).distinct().count();
    }

    private int tolerated(BlobLayout blob, Function<PlannerDrive, Object> level) {
        Map<Object, Integer> shards = new HashMap<>();
        blob.shards()
                .values()
                .forEach(shard ->
                        shards.merge(level.apply(Objects.requireNonNull(drives.get(shard.drive()))), 1, Integer::sum));
        int left = blob.scheme().shards();
        int failures = -1;
        for (int lost :
                shards.values().stream().sorted(Comparator.reverseOrder()).toList()) {
            failures += left >= blob.scheme().data() ? 1 : 0;
            left -= lost;
        }
        return failures;
    }

    private Map<DriveId, Long> settledLoads() {
        ShardPlanner planner = planner(new HashMap<>());
        return loads(blobs.stream()
                .filter(blob ->
                        planner.plan(blob, Set.of(), Set.of(), Goal.LAYOUT).isEmpty())
                .toList());
    }

    private Map<DriveId, Long> loads() {
        return loads(blobs);
    }

    private Map<DriveId, Long> loads(List<BlobLayout> counted) {
        Map<DriveId, Long> loads = new HashMap<>();
        drives.keySet().forEach(drive -> loads.put(drive, 0L));
        for (BlobLayout blob : counted) {
            long bytes = blob.scheme().shardBytes(blob.length());
            blob.shards().values().forEach(shard -> loads.merge(shard.drive(), bytes, Long::sum));
        }
        return loads;
    }

    /** The difference between the fullest and the emptiest drive. */
    private double spread() {
        Map<DriveId, Long> loads = loads();
        DoubleSummaryStatistics fills = drives.values().stream()
                .mapToDouble(drive -> (double) loads.getOrDefault(drive.id(), 0L) / drive.capacityBytes())
                .summaryStatistics();
        return fills.getMax() - fills.getMin();
    }

    private NodeId addNode(String zone, int driveCount) {
        NodeId node = new NodeId(id());
        for (int drive = 0; drive < driveCount; drive++) {
            addDrive(node, zone, random.nextLong(), CAPACITY);
        }
        return node;
    }

    private DriveId addDrive(NodeId node, String zone, long disk, long capacity) {
        DriveId id = new DriveId(id());
        drives.put(id, new PlannerDrive(id, node, zone, disk, PlannerDrive.State.UP, capacity, capacity, capacity));
        return id;
    }

    /** Stores blobs as gateways do, until the drives have this average share in use. */
    private void fillTo(double share) {
        RedundancyScheme scheme = RedundancyScheme.forDrives(drives.size());
        for (long bytes = 0; bytes < share * CAPACITY * drives.size(); ) {
            long length = RedundancyScheme.MEDIUM_BYTES + 1L + random.nextInt(500_000);
            store(length, scheme);
            bytes += scheme.shards() * scheme.shardBytes(length);
        }
    }

    private void store(long length, RedundancyScheme scheme) {
        BlobId blob = blobId();
        PlacementView view = new PlacementView(drives.values().stream()
                .map(drive -> new PlacementDrive(
                        drive.id(), drive.node(), drive.zone(), drive.capacityBytes(), DriveState.UP))
                .toList());
        Map<Integer, ShardPlacement> shards = new HashMap<>();
        view.drivesFor(blob).stream()
                .limit(scheme.shards())
                .forEach(drive -> shards.put(shards.size(), shardOn(drive)));
        blobs.add(new BlobLayout(blob, length, scheme, 1_024, shards));
    }

    private ShardPlacement shardOn(DriveId drive) {
        return new ShardPlacement(drive, new ShardId(id()));
    }

    private BlobId blobId() {
        return new BlobId(id());
    }

    private UUID id() {
        return TimeOrderedUuid.create(Instant.EPOCH, random.nextLong(), random.nextLong());
    }

    private ShardPlanner planner(Map<DriveId, Long> loads) {
        var perNode = drives.values().stream().collect(Collectors.toMap(PlannerDrive::node, _ -> 1, Integer::sum));
        RedundancyScheme scheme = RedundancyScheme.forDrives(drives.size()).forNodes(perNode.values());
        return new ShardPlanner(
                new PlannerView(List.copyOf(drives.values()), Set.of(), scheme, BlobLayout::scheme, false),
                loads,
                DIFFERENCE,
                SMALL);
    }
}
