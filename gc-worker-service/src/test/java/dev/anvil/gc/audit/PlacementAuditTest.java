package dev.anvil.gc.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.gc.blob.FakeCatalogue;
import dev.anvil.gc.blob.FakeDrives;
import dev.anvil.gc.blob.FakeScans;
import dev.anvil.metadata.v1.AuditRange;
import dev.anvil.model.BlobId;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.model.RedundancyScheme;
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
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlacementAuditTest {
    private static final AuditRange ALL = AuditRange.newBuilder()
            .setAfter(IdBytesConverter.of(new BlobId(new UUID(0x7000, Long.MIN_VALUE))))
            .setLast(IdBytesConverter.of(BlobId.create(Instant.EPOCH.plusSeconds(100))))
            .build();

    private final DriveId drive = DriveId.create();
    private final FakeCatalogue catalogue = new FakeCatalogue();
    private final FakeDrives drives = new FakeDrives();
    private final FakeScans scans = new FakeScans(catalogue, drives);
    private final FakeCensus census = new FakeCensus();
    private final List<ShardId> reported = new ArrayList<>();
    private final Set<ShardId> missing = new HashSet<>();
    private boolean reportsFail;
    private boolean driveIsReadable = true;

    @Test
    void reportsTheShardsThatReadableDrivesLackDespiteAFailure() {
        for (int i = 0; i < 10; i++) {
            missing.add(store(drive));
            store(drive);
            store(DriveId.create());
        }
        drives.on(drive).removeAll(missing);
        census.dueRanges.add(ALL);
        PlacementAudit audit = audit(Duration.ofHours(1));
        reportsFail = true;
        assertThatThrownBy(() -> runElevenPages(audit)).hasMessage("the catalogue is away");
        reportsFail = false;

        runElevenPages(audit);

        assertThat(reported).containsExactlyInAnyOrderElementsOf(missing);
        assertThat(audit.run()).as("no further range is due").isEqualTo(Duration.ofSeconds(5));
        assertThat(census.requestedAudits).contains(Optional.of(drive));
        assertThat(census.finishedRanges).hasSize(1);
        assertThat(census.finishedRanges.getFirst().getAbsentDriveIdsList())
                .hasSize(10)
                .doesNotContain(drive.toString());
    }

    @Test
    void eachReturnOfADriveRequestsOneAudit() {
        PlacementAudit audit = audit(Duration.ofHours(1));
        for (boolean readable : List.of(true, true, false, true, true)) {
            driveIsReadable = readable;
            audit.run();
        }
        assertThat(census.requestedAudits).containsExactly(Optional.empty(), Optional.empty());
    }

    @Test
    void rangeIsNotFinishedIfADriveDidNotAnswer() {
        store(drive);
        census.dueRanges.add(ALL);
        drives.unreachable.add(drive);
        runElevenPages(audit(Duration.ofHours(1)));
        assertThat(census.finishedRanges).isEmpty();
    }

    @Test
    void intervalOfZeroLeavesOnlyTheAuditsThatTheCatalogueRequires() {
        census.dueRanges.add(ALL);
        runElevenPages(audit(Duration.ZERO));
        assertThat(census.requestedAudits).isEmpty();
        assertThat(census.finishedRanges).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 100})
    void checksOnlyTheRangeInWhichGarbageHasTakenThePlaceOfAShard(int shards) {
        ShardId lost =
                IntStream.range(0, shards).mapToObj(_ -> store(drive)).toList().getLast();
        census.dueRanges.add(ALL);
        runElevenPages(audit(Duration.ofHours(1)));
        assertThat(scans.checkedShards).isZero();

        drives.on(drive).remove(lost);
        drives.on(drive).add(ShardId.create(lost.createdAt()));
        census.dueRanges.add(ALL);
        runElevenPages(audit(Duration.ofHours(1)));

        assertThat(reported).containsExactly(lost);
        assertThat(scans.checkedShards).isEqualTo(10);
    }

    private static void runElevenPages(PlacementAudit audit) {
        for (int page = 0; page < 11; page++) {
            audit.run();
        }
    }

    private ShardId store(DriveId on) {
        ShardId shard = ShardId.create(Instant.ofEpochSecond(catalogue.blobs.size()));
        drives.on(on).add(shard);
        catalogue.live(FakeCatalogue.layout(RedundancyScheme.copies(1), Map.of(0, new ShardPlacement(on, shard))));
        return shard;
    }

    private NodeView node() {
        return new NodeView(
                NodeId.create(),
                NodeRole.STORAGE,
                new HostPort("127.0.0.1", 1),
                "",
                NodeState.UP,
                Instant.EPOCH,
                List.of(new DriveView(drive, 1, 0, true, driveIsReadable)),
                false);
    }

    private PlacementAudit audit(Duration every) {
        Peers peers = new Peers();
        return new PlacementAudit(
                census.channel,
                scans.comparer,
                peers,
                scans,
                () -> ClusterView.of(1, false, List.of(node())),
                NodeId.create(),
                new PlacementAuditSettings(every, Duration.ZERO, Duration.ZERO),
                InstantSource.system());
    }

    private final class Peers implements ShardPlacementClient {
        @Override
        public int noteBroken(DriveId on, List<ShardId> shards, String reason) {
            if (reportsFail) {
                throw new IllegalStateException("the catalogue is away");
            }
            reported.addAll(shards);
            return shards.size();
        }

        @Override
        public void noteSeenEpoch(DriveId on, long epoch) {
            throw new UnsupportedOperationException();
        }
    }
}
