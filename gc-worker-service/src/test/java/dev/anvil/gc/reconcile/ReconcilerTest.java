package dev.anvil.gc.reconcile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.blob.ShardDamage;
import dev.anvil.blob.ShardFailure;
import dev.anvil.catalogue.blob.BlobStatus;
import dev.anvil.catalogue.blob.ShardReplacement;
import dev.anvil.gc.blob.FakeCatalogue;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.model.RedundancyScheme;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardPlacement;
import dev.anvil.placement.Goal;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ReconcilerTest {
    private static final RedundancyScheme COPIES = RedundancyScheme.copies(3);

    private final FakeCatalogue catalogue = new FakeCatalogue();
    private final FakeShardWrites writes = new FakeShardWrites();
    private final List<NodeView> nodes = new ArrayList<>();
    private final Reconciler reconciler = writes.reconciler(catalogue, () -> ClusterView.of(1, false, nodes));
    private final BlobLayout blob =
            catalogue.live(FakeCatalogue.layout(COPIES, Map.of(0, shard(), 1, shard(), 2, shard())));
    private final BlobStatus.Live before = (BlobStatus.Live) catalogue.lookUp(blob.blob());
    private final DriveId first = shard().drive();
    private final DriveId second = shard().drive();
    private final Relocation twoShards = new Relocation(Goal.EVEN_DRIVES, COPIES, Map.of(0, first, 2, second));

    @Test
    void finishedShardIsKeptIfTheOtherTargetRefuses() {
        writes.refusing.add(second);

        assertThat(reconciler.move(before, twoShards)).isInstanceOf(MoveResult.Failed.class);

        assertThat(layout().drives()).containsEntry(0, first);
        assertThat(layout().without(Set.of(0))).isEqualTo(blob.without(Set.of(0)));
        assertThat(writes.discarded).isEmpty();
    }

    @Test
    void blobKeepsAllItsShardsIfAPartOfThePlanWouldWeakenIt() {
        DriveId besideTheThird = addDrive(nodes.get(2).id());
        writes.refusing.add(second);

        reconciler.move(before, new Relocation(Goal.EVEN_DRIVES, COPIES, Map.of(0, besideTheThird, 2, second)));

        assertThat(layout()).isEqualTo(blob);
        assertThat(writes.discarded).extracting(ShardPlacement::drive).containsExactly(besideTheThird);
    }

    @Test
    void slotKeepsItsShardIfItsTargetLeavesDuringTheCopy() {
        NodeView ofSecond = nodes.getLast();
        writes.onWrite = (_, _) -> nodes.remove(ofSecond);

        assertThat(reconciler.move(before, twoShards)).isInstanceOf(MoveResult.Failed.class);

        assertThat(layout().shard(2)).isEqualTo(blob.shard(2));
        assertThat(writes.discarded).extracting(ShardPlacement::drive).containsExactly(second);
    }

    @Test
    void repairDoesNotTakeTheShardOfANodeThatReturnsMeanwhile() {
        NodeView absent = nodes.get(2);
        nodes.subList(2, nodes.size()).clear();
        DriveId crowded = addDrive(nodes.getFirst().id());
        writes.lostDrives.add(absent.drives().getFirst().id());
        writes.onWrite = (_, _) -> {
            nodes.add(absent);
            writes.lostDrives.clear();
        };

        reconciler.reconcile(before, Goal.REPAIR, new BlobFindings());

        assertThat(layout()).isEqualTo(blob);
        assertThat(writes.discarded).extracting(ShardPlacement::drive).containsExactly(crowded);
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
        ClusterView view = ClusterView.of(1, false, List.of(node))
                .withDraining(state == NodeState.DRAINING ? Set.of(drive.id()) : Set.of());

        assertThat(new PlannerSource(() -> view).current().isInService(drive.id(), Goal.DRAIN))
                .isEqualTo(expected);
    }

    @Test
    void concurrentRepairOfAnotherSlotCostsNoCopy() {
        ShardPlacement repaired = shard();
        writes.onWrite = (_, _) -> catalogue.swap(blob.blob(), 1, before.placementVersion(), repaired);

        assertThat(reconciler.move(before, twoShards)).isInstanceOf(MoveResult.Moved.class);

        assertThat(layout().drives()).isEqualTo(Map.of(0, first, 1, repaired.drive(), 2, second));
        assertThat(writes.reads).hasSize(1);
        assertThat(writes.discarded).isEmpty();
    }

    @Test
    void concurrentRepairKeepsItsSlotAndItsDrive() {
        ShardPlacement repaired = new ShardPlacement(second, ShardId.create(Instant.EPOCH));
        writes.onWrite = (_, _) -> catalogue.swap(blob.blob(), 0, before.placementVersion(), repaired);

        assertThat(reconciler.move(before, twoShards)).isInstanceOf(MoveResult.Changed.class);

        assertThat(layout().shard(0)).contains(repaired);
        assertThat(writes.discarded)
                .hasSize(2)
                .doesNotContainAnyElementsOf(layout().shards().values());
    }

    @Test
    void shardsOfTheFormerSchemeNeverEnterARewrittenBlob() {
        BlobLayout rewritten = new BlobLayout(
                blob.blob(), blob.length(), RedundancyScheme.copies(2), 1_024, Map.of(0, shard(), 1, shard()));
        BlobStatus.Live withGap = new BlobStatus.Live(blob.without(Set.of(2)), 1);
        writes.onWrite = (_, _) -> catalogue.replace(new ShardReplacement(rewritten, 1, Set.of(), false));

        reconciler.reconcile(withGap, Goal.REPAIR, new BlobFindings());

        assertThat(layout()).isEqualTo(rewritten);
        assertThat(writes.discarded).hasSize(1);
    }

    @Test
    void newShardsStayIfTheCatalogueDoesNotAnswer() {
        catalogue.losesAnswers = true;

        assertThatThrownBy(() -> reconciler.move(before, twoShards)).isInstanceOf(ServiceFailure.class);

        assertThat(writes.discarded).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"SHARD_TOO_OLD", "BORN_IN_FUTURE"})
    void refusalByRuleCFailsOnlyThisBlob(RefusalReason refusal) {
        catalogue.refusal = Optional.of(refusal);

        assertThat(reconciler.move(before, twoShards)).isInstanceOf(MoveResult.Failed.class);

        assertThat(writes.discarded)
                .extracting(ShardPlacement::drive)
                .containsExactlyInAnyOrderElementsOf(twoShards.targets().values());
    }

    @Test
    void reportsLostShardsUnlessTheyWereReplaced() {
        writes.onWrite = (layout, damage) -> IntStream.range(0, 3)
                .forEach(slot -> damage.onDamage(
                        new ShardDamage(layout.blob(), slot, layout.shard(slot).orElseThrow(), ShardFailure.CORRUPT)));

        assertThat(reconciler.move(before, twoShards)).isInstanceOf(MoveResult.Moved.class);

        assertThat(catalogue.broken).containsExactly(blob.shard(1).orElseThrow().shard());
    }

    private BlobLayout layout() {
        return ((BlobStatus.Live) catalogue.lookUp(blob.blob())).layout();
    }

    /** Returns a shard on a new node. */
    private ShardPlacement shard() {
        return new ShardPlacement(addDrive(NodeId.create()), ShardId.create(Instant.EPOCH));
    }

    private DriveId addDrive(NodeId node) {
        DriveView drive = new DriveView(DriveId.create(), 1_000_000, 0, true, true);
        nodes.add(new NodeView(
                node, NodeRole.STORAGE, new HostPort("a", 1), "", NodeState.UP, Instant.EPOCH, List.of(drive), false));
        return drive.id();
    }
}
