package dev.anvil.placement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.model.BlobId;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.model.RedundancyScheme;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardPlacement;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Seed;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PlacementTest {
    private static final Instant BIRTH = Instant.parse("2026-01-01T00:00:00Z");
    private static final long TERABYTE = 1L << 40;
    private static final int SHARDS = 6;

    private final Random random = Seed.random();

    @Test
    void resultDoesNotDependOnTheOrderOfDrives() {
        List<PlacementDrive> drives = cluster(2, 3, 2);
        BlobId blob = BlobId.create(BIRTH);
        List<DriveId> first = new PlacementView(drives).drivesFor(blob);
        assertThat(new PlacementView(drives.reversed()).drivesFor(blob)).isEqualTo(first);
    }

    @Test
    void usesEveryDriveAtMostOnce() {
        PlacementView view = new PlacementView(cluster(3, 3, 3));
        for (BlobId blob : blobs(1000)) {
            assertThat(view.drivesFor(blob)).hasSize(27).doesNotHaveDuplicates();
        }
    }

    @Test
    void onlyWritableDrivesTakeShards() {
        List<PlacementDrive> drives = new ArrayList<>();
        for (DriveState state : DriveState.values()) {
            drives.add(new PlacementDrive(drive(), node(), "a", TERABYTE, state));
        }
        drives.add(new PlacementDrive(drive(), node(), "a", 0, DriveState.UP));
        List<DriveId> candidates = new PlacementView(drives).drivesFor(BlobId.create(BIRTH));
        assertThat(candidates)
                .as("up and suspect")
                .containsExactlyInAnyOrder(drives.get(0).id(), drives.get(1).id());
    }

    @RunsIn(Level.CI)
    @Test
    void balancesAHundredDrivesWithinFivePercent() {
        PlacementView view = new PlacementView(cluster(1, 100, 1));
        Map<DriveId, Integer> held = count(view, 150_000);
        double mean = 150_000.0 * SHARDS / 100;
        assertThat(held.values()).allSatisfy(count -> assertThat(count / mean).isBetween(0.95, 1.05));
    }

    @RunsIn(Level.CI)
    @Test
    void balancesZonesOfNodesOfDrives() {
        PlacementView view = new PlacementView(cluster(3, 4, 8));
        Map<DriveId, Integer> held = count(view, 100_000);
        double mean = 100_000.0 * SHARDS / 96;
        assertThat(held).hasSize(96);
        // The limit is six standard deviations of a random choice.
        assertThat(held.values()).allSatisfy(count -> assertThat(count / mean).isBetween(0.925, 1.075));
    }

    @Test
    void driveWithDoubleWeightGetsTwiceTheShards() {
        List<PlacementDrive> drives = new ArrayList<>(cluster(1, 80, 1));
        Set<DriveId> large = new HashSet<>();
        for (int i = 0; i < 20; i++) {
            PlacementDrive drive = new PlacementDrive(drive(), node(), "zone-0", 2 * TERABYTE, DriveState.UP);
            drives.add(drive);
            large.add(drive.id());
        }
        Map<DriveId, Integer> held = count(new PlacementView(drives), 30_000);
        double largeMean = held.entrySet().stream()
                .filter(entry -> large.contains(entry.getKey()))
                .mapToInt(Map.Entry::getValue)
                .average()
                .orElseThrow();
        double smallMean = held.entrySet().stream()
                .filter(entry -> !large.contains(entry.getKey()))
                .mapToInt(Map.Entry::getValue)
                .average()
                .orElseThrow();
        assertThat(largeMean / smallMean).isBetween(1.85, 2.05);
    }

    @Test
    void spreadsOverZonesThenNodes() {
        List<PlacementDrive> drives = cluster(3, 2, 4);
        Map<DriveId, PlacementDrive> byId =
                drives.stream().collect(Collectors.toMap(PlacementDrive::id, Function.identity()));
        PlacementView view = new PlacementView(drives);
        for (BlobId blob : blobs(2000)) {
            List<PlacementDrive> chosen =
                    view.drivesFor(blob).stream().limit(SHARDS).map(byId::get).toList();
            assertThat(chosen.stream().collect(Collectors.groupingBy(PlacementDrive::zone, Collectors.counting())))
                    .hasSize(3)
                    .allSatisfy((_, count) -> assertThat(count).isEqualTo(2));
            assertThat(chosen.stream().map(PlacementDrive::node).distinct()).hasSize(6);
        }
    }

    @Test
    void distributesShardsEvenlyOverTwoNodes() {
        PlacementView view = new PlacementView(cluster(1, 2, 3));
        Map<DriveId, NodeId> nodes =
                view.drives().stream().collect(Collectors.toMap(PlacementDrive::id, PlacementDrive::node));
        for (BlobId blob : blobs(500)) {
            List<NodeId> order = view.drivesFor(blob).stream().map(nodes::get).toList();
            assertThat(new HashSet<>(order.subList(0, 2))).hasSize(2);
            assertThat(new HashSet<>(order.subList(2, 4))).hasSize(2);
        }
    }

    @Test
    void everyPositionHasTheDistributionOfARaceOfAllDrives() {
        List<PlacementDrive> drives = unevenCluster(14, 5, 2);
        PlacementView view = new PlacementView(drives);
        int samples = 10_000;
        Map<List<Object>, Integer> differences = new HashMap<>();
        for (BlobId blob : blobs(samples)) {
            List<DriveId> drawn = view.drivesFor(blob);
            List<PlacementDrive> raced = race(drives);
            for (int i = 0; i < drives.size(); i++) {
                differences.merge(List.of(i, drawn.get(i)), 1, Integer::sum);
                differences.merge(List.of(i, raced.get(i).id()), -1, Integer::sum);
            }
        }
        // The limit is at least seven standard deviations.
        assertThat(differences.values()).allMatch(difference -> Math.abs(difference) < 7 * Math.sqrt(samples / 2.0));
    }

    /** The definition of the order, which draws a time for every drive. */
    private List<PlacementDrive> race(List<PlacementDrive> drives) {
        Map<PlacementDrive, Double> times = new IdentityHashMap<>();
        drives.forEach(drive -> times.put(drive, random.nextExponential() / drive.weight()));
        List<PlacementDrive> order = new ArrayList<>(drives);
        order.sort(Comparator.comparing(times::get));
        for (var domain : List.<Function<PlacementDrive, Object>>of(PlacementDrive::node, PlacementDrive::zone)) {
            Map<Object, Integer> counts = new HashMap<>();
            Map<PlacementDrive, Integer> rounds = new IdentityHashMap<>();
            order.forEach(drive -> rounds.put(drive, counts.merge(domain.apply(drive), 1, Integer::sum)));
            order.sort(
                    Comparator.<PlacementDrive, Integer>comparing(rounds::get).thenComparing(times::get));
        }
        return order;
    }

    @Test
    void largeClusterOffersALimitedNumberOfDrivesOnDifferentNodes() {
        PlacementView view = new PlacementView(cluster(4, 25, 12));
        for (BlobId blob : blobs(100)) {
            assertThat(view.drivesFor(blob))
                    .extracting(id -> view.drive(id).orElseThrow().node())
                    .hasSize(PlacementView.MAX_CANDIDATES)
                    .doesNotHaveDuplicates();
        }
    }

    @Test
    void repairFindsTheLeastUsedZoneAndNode() {
        for (BlobId blob : blobs(100)) {
            List<PlacementDrive> drives = unevenCluster(150, 1 + random.nextInt(60), 1 + random.nextInt(6));
            List<PlacementDrive> holders = drives.subList(0, 11);
            Comparator<PlacementDrive> byUse = Comparator.comparingLong((PlacementDrive drive) -> holders.stream()
                            .filter(held -> held.zone().equals(drive.zone()))
                            .count())
                    .thenComparingLong(drive -> holders.stream()
                            .filter(held -> held.node().equals(drive.node()))
                            .count());
            PlacementView view = new PlacementView(drives);

            DriveId best = repairTarget(
                    drives,
                    blob,
                    RedundancyScheme.copies(12),
                    holders.stream().map(PlacementDrive::id).toList());

            assertThat(view.drive(best).orElseThrow())
                    .usingComparator(byUse)
                    .isEqualTo(Collections.min(drives.subList(holders.size(), drives.size()), byUse));
        }
    }

    @Test
    void acceptsTheLargestAndTheSmallestWeightsTogether() {
        List<PlacementDrive> drives = LongStream.of(Long.MAX_VALUE, Long.MAX_VALUE, 1, 1)
                .mapToObj(weight -> new PlacementDrive(drive(), node(), "", weight, DriveState.UP))
                .toList();
        assertThat(new PlacementView(drives).drivesFor(BlobId.create(BIRTH)))
                .hasSize(4)
                .doesNotHaveDuplicates();
    }

    private static DriveId repairTarget(
            List<PlacementDrive> drives, BlobId blob, RedundancyScheme scheme, List<DriveId> others) {
        List<PlannerDrive> known = drives.stream()
                .map(drive -> new PlannerDrive(
                        drive.id(),
                        drive.node(),
                        drive.zone(),
                        drive.id().hashCode(),
                        PlannerDrive.State.UP,
                        drive.weight(),
                        drive.weight(),
                        0))
                .toList();
        Map<Integer, ShardPlacement> shards = new HashMap<>();
        others.forEach(drive -> shards.put(shards.size() + 1, new ShardPlacement(drive, ShardId.create(BIRTH))));
        return new ShardPlanner(new PlannerView(known, Set.of(), scheme, BlobLayout::scheme, false), Map.of(), 1, 0)
                .plan(new BlobLayout(blob, 1, scheme, 1_024, shards), Set.of(0), Set.of(), Goal.REPAIR)
                .map(plan -> plan.targets().get(0))
                .orElseThrow();
    }

    private List<PlacementDrive> unevenCluster(int size, int nodes, int zones) {
        List<PlacementDrive> drives = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            int node = random.nextInt(1 + random.nextInt(nodes));
            long weight = TERABYTE << random.nextInt(5);
            drives.add(new PlacementDrive(
                    drive(), new NodeId(new UUID(1, node)), "zone-" + node % zones, weight, DriveState.UP));
        }
        return drives;
    }

    @Test
    void repairDoesNotOverloadTheOnlyNodeOfASecondZone() {
        List<PlacementDrive> drives = IntStream.range(0, 18)
                .mapToObj(i -> new PlacementDrive(
                        drive(), new NodeId(new UUID(1, i % 3)), i % 3 == 2 ? "b" : "a", 1, DriveState.UP))
                .toList();
        PlacementView view = new PlacementView(drives);
        List<DriveId> others =
                drives.subList(1, 12).stream().map(PlacementDrive::id).toList();
        for (BlobId blob : blobs(20)) {
            DriveId best = repairTarget(drives, blob, new RedundancyScheme(8, 4), others);

            assertThat(view.drive(best).orElseThrow().node())
                    .isEqualTo(drives.getFirst().node());
        }
    }

    @Test
    void repairedShardKeepsTheDistribution() {
        List<PlacementDrive> drives = cluster(2, 3, 2);
        PlacementView view = new PlacementView(drives);
        for (BlobId blob : blobs(500)) {
            List<DriveId> chosen = view.drivesFor(blob).subList(0, SHARDS);
            PlacementDrive lost = view.drive(chosen.get(random.nextInt(SHARDS))).orElseThrow();
            List<DriveId> others =
                    chosen.stream().filter(id -> !id.equals(lost.id())).toList();
            List<PlacementDrive> remaining =
                    drives.stream().filter(drive -> !drive.equals(lost)).toList();
            PlacementDrive best = view.drive(repairTarget(remaining, blob, new RedundancyScheme(4, 2), others))
                    .orElseThrow();
            assertThat(others).doesNotContain(best.id());
            // Every node had one shard. Only the node with the lost drive can take the new shard without having two.
            assertThat(best.node()).isEqualTo(lost.node());
        }
    }

    @Test
    void schemeDependsOnTheNumberOfDrives() {
        assertThat(new PlacementView(List.of()).defaultScheme()).isEmpty();
        assertThat(new PlacementView(cluster(1, 1, 1)).defaultScheme()).contains(RedundancyScheme.copies(1));
        assertThat(new PlacementView(cluster(1, 1, 3)).defaultScheme()).contains(RedundancyScheme.copies(3));
        assertThat(new PlacementView(cluster(1, 2, 3)).defaultScheme()).contains(new RedundancyScheme(4, 2));
        List<PlacementDrive> oneDown = new ArrayList<>(cluster(1, 5, 1));
        oneDown.add(new PlacementDrive(drive(), node(), "zone-0", TERABYTE, DriveState.DOWN));
        oneDown.add(new PlacementDrive(drive(), node(), "zone-0", TERABYTE, DriveState.DECOMMISSIONED));
        assertThat(new PlacementView(oneDown).defaultScheme()).contains(new RedundancyScheme(4, 2));
    }

    @Test
    void isFullAlthoughOneDriveHasRoom() {
        assertThat(oneWritableAndFive(DriveState.READ_ONLY).isFull()).isTrue();
        assertThat(oneWritableAndFive(DriveState.DOWN).isFull()).isFalse();
    }

    @Test
    void drainedDrivesDoNotCountForTheScheme() {
        assertThat(oneWritableAndFive(DriveState.DRAINING).schemeForWriting()).contains(RedundancyScheme.copies(1));
    }

    private PlacementView oneWritableAndFive(DriveState state) {
        List<PlacementDrive> drives = new ArrayList<>(cluster(1, 1, 1));
        for (int i = 0; i < 5; i++) {
            drives.add(new PlacementDrive(drive(), node(), "zone-0", TERABYTE, state));
        }
        return new PlacementView(drives);
    }

    @Test
    void usesASmallerSchemeIfTooFewDrivesAreWritable() {
        assertThat(writing(6, 0)).contains(new RedundancyScheme(4, 2));
        assertThat(writing(5, 1)).contains(new RedundancyScheme(4, 2));
        assertThat(writing(4, 2)).contains(new RedundancyScheme(2, 2));
        assertThat(writing(3, 3)).contains(RedundancyScheme.copies(3));
        assertThat(writing(2, 2)).as("one of two copies would be a quorum").contains(new RedundancyScheme(2, 2));
        assertThat(writing(1, 5)).as("one copy tolerates no loss").contains(new RedundancyScheme(4, 2));
        assertThat(writing(0, 6)).contains(new RedundancyScheme(4, 2));
        assertThat(writing(1, 1)).contains(RedundancyScheme.copies(2));
        assertThat(new PlacementView(List.of()).schemeForWriting()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"6, DOWN, 4+4", "4, DOWN, 4+4", "3, DOWN, 2+2", "6, READ_ONLY, 4+4", "6, DECOMMISSIONED, 8+4"})
    void eachOfTwoRemainingNodesGetsEnoughShardsForARead(int drivesPerNode, DriveState ofThird, String scheme) {
        List<PlacementDrive> drives = cluster(1, 2, drivesPerNode);
        NodeId third = node();
        for (int i = 0; i < drivesPerNode; i++) {
            drives.add(new PlacementDrive(drive(), third, "zone-0", TERABYTE, ofThird));
        }

        assertThat(new PlacementView(drives).schemeForWriting().orElseThrow()).hasToString(scheme);
    }

    private Optional<RedundancyScheme> writing(int up, int down) {
        List<PlacementDrive> drives = new ArrayList<>();
        for (int i = 0; i < up + down; i++) {
            drives.add(new PlacementDrive(drive(), node(), "", TERABYTE, i < up ? DriveState.UP : DriveState.DOWN));
        }
        return new PlacementView(drives).schemeForWriting();
    }

    @Test
    void acceptsBlobsOnlyWhileEnoughDrivesTakeShards() {
        for (int up = 0; up <= 6; up++) {
            List<PlacementDrive> drives = new ArrayList<>();
            for (int i = 0; i < 6; i++) {
                drives.add(new PlacementDrive(drive(), node(), "", TERABYTE, i < up ? DriveState.UP : DriveState.DOWN));
            }
            assertThat(new PlacementView(drives).acceptsBlobs())
                    .as("%d drives", up)
                    .isEqualTo(up >= 2);
        }
    }

    /** Returns how many nodes may fail for the worst of many blobs, if those with most of its shards fail first. */
    private int toleratedNodeFailures(List<PlacementDrive> drives, RedundancyScheme scheme) {
        PlacementView view = new PlacementView(drives);
        int worst = Integer.MAX_VALUE;
        for (BlobId blob : blobs(128)) {
            Map<NodeId, Integer> perNode = new HashMap<>();
            for (DriveId drive : view.drivesFor(blob).subList(0, scheme.shards())) {
                perNode.merge(view.drive(drive).orElseThrow().node(), 1, Integer::sum);
            }
            int lost = 0;
            int nodes = 0;
            for (int shards : perNode.values().stream().sorted().toList().reversed()) {
                lost += shards;
                nodes += lost <= scheme.parity() ? 1 : 0;
            }
            worst = Math.min(worst, nodes);
        }
        return worst;
    }

    @Test
    void spreadsShardsSoThatNodesMayFail() {
        RedundancyScheme four = new RedundancyScheme(4, 2);
        RedundancyScheme eight = new RedundancyScheme(8, 4);
        assertThat(toleratedNodeFailures(cluster(1, 1, 6), four)).isZero();
        assertThat(toleratedNodeFailures(cluster(1, 2, 3), four)).isZero();
        assertThat(toleratedNodeFailures(cluster(1, 3, 2), four)).isOne();
        assertThat(toleratedNodeFailures(cluster(1, 4, 2), four)).isOne();
        assertThat(toleratedNodeFailures(cluster(1, 6, 1), four)).isEqualTo(2);
        assertThat(toleratedNodeFailures(cluster(1, 2, 6), eight)).isZero();
        assertThat(toleratedNodeFailures(cluster(1, 3, 4), eight)).isOne();
        assertThat(toleratedNodeFailures(cluster(1, 11, 2), eight)).isEqualTo(3);
        assertThat(toleratedNodeFailures(cluster(1, 2, 1), RedundancyScheme.copies(2)))
                .isOne();
        assertThat(toleratedNodeFailures(cluster(1, 1, 1), RedundancyScheme.copies(1)))
                .isZero();
        // A zone with one node gets as many shards as a zone with three.
        List<PlacementDrive> lopsided = new ArrayList<>(cluster(1, 1, 6));
        for (int i = 0; i < 3; i++) {
            NodeId node = node();
            lopsided.add(new PlacementDrive(drive(), node, "other", TERABYTE, DriveState.UP));
            lopsided.add(new PlacementDrive(drive(), node, "other", TERABYTE, DriveState.UP));
        }
        assertThat(toleratedNodeFailures(lopsided, four)).isZero();
    }

    @Test
    void refusesDuplicateDrives() {
        DriveId twice = drive();
        assertThatThrownBy(() -> new PlacementView(List.of(
                        new PlacementDrive(twice, node(), "a", 1, DriveState.UP),
                        new PlacementDrive(twice, node(), "a", 1, DriveState.UP))))
                .hasMessageContaining(twice.toString());
    }

    private Map<DriveId, Integer> count(PlacementView view, int blobs) {
        Map<DriveId, Integer> held = new HashMap<>();
        for (BlobId blob : blobs(blobs)) {
            for (DriveId drive : view.drivesFor(blob).subList(0, SHARDS)) {
                held.merge(drive, 1, Integer::sum);
            }
        }
        return held;
    }

    private List<BlobId> blobs(int count) {
        List<BlobId> blobs = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            long high = (random.nextLong() & ~0xf000L) | 0x7000L;
            long low = (random.nextLong() & 0x3fffffffffffffffL) | Long.MIN_VALUE;
            blobs.add(new BlobId(new UUID(high, low)));
        }
        return blobs;
    }

    private List<PlacementDrive> cluster(int zones, int nodesPerZone, int drivesPerNode) {
        List<PlacementDrive> drives = new ArrayList<>();
        for (int zone = 0; zone < zones; zone++) {
            for (int n = 0; n < nodesPerZone; n++) {
                NodeId node = node();
                for (int d = 0; d < drivesPerNode; d++) {
                    drives.add(new PlacementDrive(drive(), node, "zone-" + zone, TERABYTE, DriveState.UP));
                }
            }
        }
        return drives;
    }

    private DriveId drive() {
        return new DriveId(new UUID(random.nextLong(), random.nextLong()));
    }

    private NodeId node() {
        return new NodeId(new UUID(random.nextLong(), random.nextLong()));
    }

    @Test
    void suspectDrivesAreOfferedToWriters() {
        PlacementDrive suspect = new PlacementDrive(drive(), node(), "a", TERABYTE, DriveState.SUSPECT);
        PlacementDrive full = new PlacementDrive(drive(), node(), "a", TERABYTE, DriveState.READ_ONLY);
        PlacementDrive well = new PlacementDrive(drive(), node(), "a", TERABYTE, DriveState.UP);
        BlobId blob = BlobId.create(Instant.EPOCH);

        assertThat(new PlacementView(List.of(suspect, full)).drivesFor(blob)).containsExactly(suspect.id());
        assertThat(new PlacementView(List.of(suspect, full, well)).drivesFor(blob))
                .containsExactlyInAnyOrder(well.id(), suspect.id());
    }
}
