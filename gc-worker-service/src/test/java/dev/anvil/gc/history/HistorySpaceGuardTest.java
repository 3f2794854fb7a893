package dev.anvil.gc.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.metadata.v1.DropOldestHistoryResponse;
import dev.anvil.metadata.v1.HistoryCatalogueGrpc;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.membership.NodeView;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.testkit.FakeChannel;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HistorySpaceGuardTest {
    private static final NodeId FIRST = new NodeId(new UUID(1, 1));
    private static final NodeId SECOND = new NodeId(new UUID(1, 2));
    private static final String SCARCE = "950/50/0 950/50/0 950/50/0";

    private final List<Long> requested = new ArrayList<>();
    private Instant now = Instant.EPOCH;
    private ClusterView view = ClusterView.EMPTY;

    /** Each drive is written as used, usable and dead bytes. */
    @ParameterizedTest
    @CsvSource({
        "a disk with 85 % of other files, 10/140/0,                                  0",
        "60 % full,                       600/400/0 600/400/0 600/400/0,             0",
        "compaction will free enough,     950/50/200,                                0",
        "one small drive is full,         100/0/0 100/900/0 100/900/0 100/900/0,     0",
        "95 % full,                       950/50/0 950/50/0 950/50/0,                200",
        "only one large drive has space,  1000/0/0 1000/0/0 1000/9000/0,             300",
    })
    void deletesWhatIsMissing(String situation, String drives, long expected) {
        view = view(drives);

        guard(FIRST).run();

        assertThat(requested).as(situation).isEqualTo(expected == 0 ? List.of() : List.of(expected));
    }

    @Test
    void waitsForTheSpaceOfDeletedHistory() {
        HistorySpaceGuard guard = guard(FIRST);
        view = view(SCARCE);
        guard.run();
        now = now.plusSeconds(35);
        guard.run();
        assertThat(requested).containsExactly(200L);

        view = view("980/20/0 980/20/0 980/20/0");
        guard.run();
        assertThat(requested).containsExactly(200L, 60L);

        now = now.plusSeconds(60);
        guard.run();
        assertThat(requested).containsExactly(200L, 60L, 260L);
    }

    @Test
    void deletesNothingForDrivesThatCannotFreeSpace() {
        List<NodeView> nodes = new ArrayList<>(view("800/200/0").nodes());
        List<DriveView> away = view(SCARCE).nodes(NodeRole.STORAGE).getFirst().drives();
        nodes.add(new NodeView(
                NodeId.create(),
                NodeRole.STORAGE,
                new HostPort("away", 1),
                "",
                NodeState.DOWN,
                Instant.EPOCH,
                away,
                false));
        view = ClusterView.of(1, false, nodes);

        guard(FIRST).run();

        assertThat(requested).isEmpty();
    }

    @Test
    void onlyOneWorkerDeletes() {
        view = view(SCARCE);

        guard(SECOND).run();

        assertThat(requested).isEmpty();
    }

    private HistorySpaceGuard guard(NodeId worker) {
        FakeChannel history = new FakeChannel().on(HistoryCatalogueGrpc.getDropOldestHistoryMethod(), request -> {
            requested.add(request.getBytes());
            return DropOldestHistoryResponse.newBuilder()
                    .setBytes(request.getBytes())
                    .build();
        });
        return new HistorySpaceGuard(
                history, worker, () -> view, new HistorySpaceSettings(Duration.ofSeconds(30)), () -> now);
    }

    private static ClusterView view(String drives) {
        List<DriveView> views = Stream.of(drives.split(" ", -1))
                .map(drive -> Stream.of(drive.split("/", -1)).map(Long::valueOf).toList())
                .map(bytes -> new DriveView(
                        DriveId.create(),
                        1_000,
                        bytes.get(0),
                        true,
                        true,
                        DriveView.UNKNOWN_DISK,
                        new DriveView.Space(bytes.get(1), bytes.get(2)),
                        DriveView.Details.NONE))
                .toList();
        return ClusterView.of(
                1,
                false,
                List.of(
                        node(NodeId.create(), NodeRole.STORAGE, views),
                        node(FIRST, NodeRole.GC_WORKER, List.of()),
                        node(SECOND, NodeRole.GC_WORKER, List.of())));
    }

    private static NodeView node(NodeId id, NodeRole role, List<DriveView> drives) {
        return new NodeView(id, role, new HostPort("localhost", 1), "", NodeState.UP, Instant.EPOCH, drives, false);
    }
}
