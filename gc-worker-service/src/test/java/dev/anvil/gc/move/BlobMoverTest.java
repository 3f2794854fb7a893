package dev.anvil.gc.move;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.blob.ShardDamage;
import dev.anvil.blob.ShardFailure;
import dev.anvil.catalogue.blob.BlobStatus;
import dev.anvil.gc.blob.FakeCatalogue;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.model.RedundancyScheme;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardPlacement;
import dev.anvil.placement.Relocation;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.membership.NodeView;
import dev.anvil.runtime.setting.HostPort;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class BlobMoverTest {
    private static final RedundancyScheme COPIES = RedundancyScheme.copies(3);

    private final FakeCatalogue catalogue = new FakeCatalogue();
    private final FakeShardWrites writes = new FakeShardWrites();
    private final BlobMover mover = writes.mover(catalogue);
    private final BlobLayout blob =
            catalogue.live(FakeCatalogue.layout(COPIES, Map.of(0, shard(), 1, shard(), 2, shard())));
    private final BlobStatus.Live before = (BlobStatus.Live) catalogue.lookUp(blob.blob());
    private final Relocation twoShards = new Relocation(COPIES, Map.of(0, DriveId.create(), 2, DriveId.create()));

    @Test
    void blobKeepsAllItsShardsIfOneTargetRefuses() {
        writes.onWrite = (_, _) -> writes.refusing.addAll(twoShards.targets().values());

        assertThat(mover.move(before, twoShards, false)).isInstanceOf(MoveResult.Refused.class);

        assertThat(catalogue.lookUp(blob.blob())).isEqualTo(before);
        assertThat(writes.discarded)
                .hasSize(1)
                .doesNotContainAnyElementsOf(blob.shards().values());
    }

    @Test
    void blobKeepsItsShardsIfATargetLeavesDuringTheCopy() {
        writes.onWrite = (_, _) -> writes.removed.add(twoShards.targets().get(2));

        assertThat(mover.move(before, twoShards, false)).isInstanceOf(MoveResult.Refused.class);

        assertThat(catalogue.lookUp(blob.blob())).isEqualTo(before);
        assertThat(writes.discarded).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({
        "UP, false, true, true",
        "DRAINING, false, true, false",
        "UP, true, true, false",
        "UP, false, false, false"
    })
    void targetMustBeAHealthyDriveThatOtherNodesReach(
            NodeState state, boolean unreachable, boolean healthy, boolean expected) {
        DriveView drive = new DriveView(DriveId.create(), 1_000, 0, healthy, healthy);
        NodeView node = new NodeView(
                NodeId.create(),
                NodeRole.STORAGE,
                new HostPort("node", 1),
                "",
                state,
                Instant.EPOCH,
                List.of(drive),
                unreachable);

        assertThat(MoveConfiguration.isInService(ClusterView.of(1, false, List.of(node)), drive.id()))
                .isEqualTo(expected);
    }

    @Test
    void concurrentRepairIsKeptAndOnlyTheNewShardsAreDeleted() {
        ShardPlacement repaired = shard();
        writes.onWrite = (_, _) -> catalogue.swap(blob.blob(), 1, before.placementVersion(), repaired);

        assertThat(mover.move(before, twoShards, false)).isInstanceOf(MoveResult.Changed.class);

        assertThat(((BlobStatus.Live) catalogue.lookUp(blob.blob())).layout().shard(1))
                .contains(repaired);
        assertThat(writes.discarded)
                .extracting(ShardPlacement::drive)
                .containsExactlyInAnyOrderElementsOf(twoShards.targets().values());
    }

    @Test
    void newShardsStayIfTheCatalogueDoesNotAnswer() {
        catalogue.losesAnswers = true;

        assertThatThrownBy(() -> mover.move(before, twoShards, false)).isInstanceOf(ServiceFailure.class);

        assertThat(writes.discarded).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"SHARD_TOO_OLD", "BORN_IN_FUTURE"})
    void refusalByRuleCFailsOnlyThisBlob(RefusalReason refusal) {
        catalogue.refusal = Optional.of(refusal);

        assertThat(mover.move(before, twoShards, false)).isInstanceOf(MoveResult.Failed.class);

        assertThat(writes.discarded)
                .extracting(ShardPlacement::drive)
                .containsExactlyInAnyOrderElementsOf(twoShards.targets().values());
    }

    @Test
    void reportsLostShardsUnlessTheyWereReplaced() {
        writes.onWrite = (layout, damage) -> IntStream.range(0, 3)
                .forEach(slot -> damage.onDamage(
                        new ShardDamage(layout.blob(), slot, layout.shard(slot).orElseThrow(), ShardFailure.CORRUPT)));

        assertThat(mover.move(before, twoShards, false)).isInstanceOf(MoveResult.Moved.class);

        assertThat(writes.reported).extracting(ShardDamage::slot).containsExactly(1);
    }

    private static ShardPlacement shard() {
        return new ShardPlacement(DriveId.create(), ShardId.create(Instant.EPOCH));
    }
}
