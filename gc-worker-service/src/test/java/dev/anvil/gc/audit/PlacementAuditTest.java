package dev.anvil.gc.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.catalogue.blob.BlobPlacement;
import dev.anvil.gc.blob.LostDriveDetector;
import dev.anvil.model.BlobId;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardPlacement;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.membership.NodeView;
import dev.anvil.runtime.setting.HostPort;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class PlacementAuditTest {
    private static final Duration ABSENCE = Duration.ofMinutes(30);

    private final List<DriveId> available = new ArrayList<>();
    private final Set<DriveId> failed = new HashSet<>();
    private final Map<DriveId, Set<ShardId>> missing = new HashMap<>();
    private final FakePlacements placements = new FakePlacements();
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private final Set<DriveId> declaredLost = new HashSet<>();
    private final Map<DriveId, Instant> lostSince = new HashMap<>();
    private final Map<DriveId, DriveId> replaced = new HashMap<>();
    private final LostDriveDetector lostDrives =
            new LostDriveDetector(this::view, declaredLost::contains, ABSENCE, () -> now);
    private final PlacementAudit audit = new PlacementAudit(
            placements,
            new Checks(),
            lostDrives,
            () -> available.stream().filter(drive -> !failed.contains(drive)).collect(Collectors.toSet()),
            new PlacementAuditSettings(Duration.ZERO, 3, Duration.ZERO, Duration.ZERO, ABSENCE));

    @Test
    void completeBlobsNeedNoRepair() throws InterruptedException {
        List<DriveId> six = drives(6);
        for (int i = 0; i < 10; i++) {
            placements.add(six);
        }
        assertThat(audit.run(() -> true)).isEqualTo(new PlacementAudit.Findings(10, 0, Set.copyOf(six)));
        assertThat(placements.noted).isEmpty();
    }

    @Test
    void reportsShardsThatTheirDriveLacks() throws InterruptedException {
        List<DriveId> six = drives(6);
        List<BlobPlacement> all = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            all.add(placements.add(six));
        }
        ShardPlacement lost = Objects.requireNonNull(all.get(7).shards().get(2));
        missing.computeIfAbsent(lost.drive(), _ -> new HashSet<>()).add(lost.shard());
        assertThat(audit.run(() -> true).damaged()).isEqualTo(1);
        assertThat(placements.noted).containsOnly(Map.entry(all.get(7).blob(), List.of(2)));
    }

    @Test
    void reportsShardsThatWereNeverWritten() throws InterruptedException {
        BlobId blob = placements.add(drives(6).subList(0, 5), 6).blob();
        audit.run(() -> true);
        assertThat(placements.noted).containsOnly(Map.entry(blob, List.of(5)));
    }

    @Test
    void shardsOfAnAbsentDriveAreReportedAfterADelay() throws InterruptedException {
        List<DriveId> six = drives(7).subList(0, 6);
        BlobId blob = placements.add(six).blob();
        available.remove(six.get(4));
        audit.run(() -> true);
        now = now.plus(ABSENCE);
        audit.run(() -> true);
        assertThat(placements.noted).isEmpty();
        now = now.plusSeconds(1);
        audit.run(() -> true);
        assertThat(placements.noted).containsOnly(Map.entry(blob, List.of(4)));
    }

    @Test
    void returnOfADriveResetsTheDelay() throws InterruptedException {
        List<DriveId> six = drives(7).subList(0, 6);
        placements.add(six);
        DriveId wavering = six.get(1);
        failed.add(wavering);
        audit.run(() -> true);
        now = now.plus(ABSENCE.minusSeconds(1));
        failed.remove(wavering);
        audit.run(() -> true);
        failed.add(wavering);
        now = now.plusSeconds(10);
        audit.run(() -> true);
        assertThat(placements.noted).isEmpty();
    }

    @Test
    void reportsNothingWithoutADriveForTheNewShard() throws InterruptedException {
        List<DriveId> six = drives(6);
        placements.add(six);
        available.remove(six.get(0));
        audit.run(() -> true);
        now = now.plus(ABSENCE).plusSeconds(1);
        assertThat(audit.run(() -> true).damaged()).isZero();
    }

    @Test
    void isRepeatedWhenADriveIsLostAndWhenAnotherCanReplaceIt() throws InterruptedException {
        List<DriveId> six = drives(6);
        BlobId blob = placements.add(six).blob();
        assertThat(audit.isOutdated()).isFalse();
        failed.add(six.get(2));
        assertThat(audit.isOutdated()).as("the drive may return").isFalse();
        now = now.plus(ABSENCE).plusSeconds(1);
        assertThat(audit.isOutdated()).isTrue();
        audit.run(() -> true);
        assertThat(placements.noted).as("without a drive for the shard").isEmpty();
        assertThat(audit.isOutdated()).isFalse();
        drives(1);
        assertThat(audit.isOutdated()).isTrue();
        audit.run(() -> true);
        assertThat(placements.noted).containsOnly(Map.entry(blob, List.of(2)));
        assertThat(audit.isOutdated()).isFalse();
    }

    /** The cluster view omits a node that has been silent for ten minutes. */
    @Test
    void isRepeatedWhenTheDriveOfALostNodeIsAbsentForTooLong() {
        DriveId drive = drives(7).getFirst();
        failed.add(drive);
        assertThat(audit.isOutdated()).isFalse();
        now = now.plus(Duration.ofMinutes(10));
        available.remove(drive);
        lostSince.put(drive, now);
        assertThat(audit.isOutdated()).isFalse();

        now = now.plus(Duration.ofMinutes(10));
        LostDriveDetector ofNewWorker = new LostDriveDetector(this::view, declaredLost::contains, ABSENCE, () -> now);
        assertThat(ofNewWorker.lost()).isEmpty();

        now = now.plus(Duration.ofMinutes(11));
        assertThat(audit.isOutdated()).isTrue();
        now = now.plus(Duration.ofMinutes(10));
        assertThat(ofNewWorker.lost()).as("31 minutes after the loss").containsExactly(drive);
    }

    @Test
    void aDriveThatWasDeclaredLostIsRepairedAtOnce() throws InterruptedException {
        List<DriveId> six = drives(7).subList(0, 6);
        BlobId blob = placements.add(six).blob();
        declaredLost.add(six.get(3));
        assertThat(audit.isOutdated()).isTrue();
        audit.run(() -> true);
        assertThat(placements.noted).containsOnly(Map.entry(blob, List.of(3)));
    }

    @Test
    void shardsOfAReplacedDriveAreRepairedAtOnce() throws InterruptedException {
        List<DriveId> before = drives(6);
        BlobPlacement blob = placements.add(before);
        available.remove(before.get(2));
        DriveId fresh =
                drives(1).stream().filter(id -> !before.contains(id)).findAny().orElseThrow();
        assertThat(audit.isOutdated()).isFalse();

        replaced.put(fresh, before.get(2));

        assertThat(audit.isOutdated()).isTrue();
        audit.run(() -> true);
        assertThat(placements.noted).isEqualTo(Map.of(blob.blob(), List.of(2)));
        assertThat(audit.isOutdated()).isFalse();
    }

    @Test
    void driveThatWasMovedToAnotherFolderIsNotLost() throws InterruptedException {
        List<DriveId> all = drives(7);
        placements.add(all.subList(0, 6));
        replaced.put(all.getLast(), all.getFirst());

        assertThat(audit.run(() -> true).damaged()).isZero();
    }

    @Test
    void noDriveIsAbsentBeforeTheFirstView() throws InterruptedException {
        placements.add(List.of(DriveId.create(), DriveId.create()));
        audit.run(() -> true);
        now = now.plus(ABSENCE.multipliedBy(2));
        assertThat(audit.run(() -> true).damaged()).isZero();
    }

    /** Lost drives without shards can then be forgotten. */
    @Test
    void reportsWhichDrivesHaveShards() throws InterruptedException {
        List<DriveId> holding = drives(7).subList(0, 6);
        placements.add(holding);
        NodeView worker = new NodeView(
                NodeId.create(),
                NodeRole.GC_WORKER,
                new HostPort("127.0.0.1", 2),
                "",
                NodeState.UP,
                now,
                List.of(),
                false);
        List<Set<DriveId>> reports = new ArrayList<>();
        PlacementAuditScheduler schedule = new PlacementAuditScheduler(
                audit,
                reports::add,
                worker.id(),
                () -> ClusterView.of(1, false, List.of(worker)),
                new PlacementAuditSettings(Duration.ofHours(1), 3, Duration.ZERO, Duration.ZERO, ABSENCE),
                () -> now);
        schedule.runIfDue();
        assertThat(reports).isEmpty();
        now = now.plus(Duration.ofHours(1));
        schedule.runIfDue();
        assertThat(reports).containsExactly(Set.copyOf(holding));
    }

    private List<DriveId> drives(int count) {
        for (int i = 0; i < count; i++) {
            available.add(DriveId.create());
        }
        return List.copyOf(available);
    }

    private ClusterView view() {
        if (available.isEmpty()) {
            return ClusterView.EMPTY;
        }
        List<DriveView> drives = available.stream()
                .map(id -> new DriveView(
                        id,
                        1 << 30,
                        0,
                        !failed.contains(id),
                        !failed.contains(id),
                        DriveView.UNKNOWN_DISK,
                        new DriveView.Space(1 << 30, 0),
                        new DriveView.Details("", "", "", Optional.ofNullable(replaced.get(id)))))
                .toList();
        NodeView node = new NodeView(
                NodeId.create(), NodeRole.STORAGE, new HostPort("127.0.0.1", 1), "", NodeState.UP, now, drives, false);
        return ClusterView.of(1, false, List.of(node), Set.of(), lostSince);
    }

    private final class Checks implements DriveShardInspectionClient {
        @Override
        public Set<ShardId> missing(DriveId drive, List<ShardId> shards) {
            Set<ShardId> known = missing.getOrDefault(drive, Set.of());
            return shards.stream().filter(known::contains).collect(Collectors.toSet());
        }

        @Override
        public Report report(DriveId drive) {
            return new Report(List.of(), 0);
        }
    }

    private static final class FakePlacements implements ShardPlacementClient {
        private final List<BlobPlacement> blobs = new ArrayList<>();
        private final Map<BlobId, List<Integer>> noted = new LinkedHashMap<>();

        BlobPlacement add(List<DriveId> drives) {
            return add(drives, drives.size());
        }

        BlobPlacement add(List<DriveId> drives, int slots) {
            Map<Integer, ShardPlacement> shards = new HashMap<>();
            for (int slot = 0; slot < drives.size(); slot++) {
                shards.put(slot, new ShardPlacement(drives.get(slot), ShardId.create(Instant.EPOCH.plusSeconds(slot))));
            }
            BlobPlacement placed = new BlobPlacement(BlobId.create(Instant.EPOCH), slots, shards);
            blobs.add(placed);
            blobs.sort(Comparator.comparing(one -> one.blob().toString()));
            return placed;
        }

        @Override
        public Page page(Optional<BlobId> after, int limit) {
            List<BlobPlacement> rest = blobs.stream()
                    .filter(placed -> after.isEmpty()
                            || placed.blob().toString().compareTo(after.get().toString()) > 0)
                    .toList();
            return new Page(rest.stream().limit(limit).toList(), rest.size() > limit);
        }

        @Override
        public void noteDamage(BlobId blob, List<Integer> slots, String reason) {
            noted.put(blob, slots);
        }

        @Override
        public int noteBroken(DriveId drive, List<ShardId> shards, String reason) {
            return shards.size();
        }

        @Override
        public void noteSeenEpoch(DriveId drive, long epoch) {
            throw new UnsupportedOperationException("unexpected report of an epoch");
        }
    }
}
