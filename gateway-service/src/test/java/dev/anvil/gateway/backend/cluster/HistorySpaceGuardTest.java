package dev.anvil.gateway.backend.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import dev.anvil.metadata.v1.DropOldestHistoryResponse;
import dev.anvil.metadata.v1.HistoryCatalogueGrpc;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.membership.NodeView;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.testkit.FakeChannel;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HistorySpaceGuardTest {
    private static final long GB = 1_000_000_000;

    private final List<String> requested = new ArrayList<>();
    private final MembershipPlacementViewSource placement = new MembershipPlacementViewSource();

    /** Time passes so fast that no write waits. */
    private final AtomicLong seconds = new AtomicLong();

    private ClusterView view = ClusterView.EMPTY;
    private long dropped;
    private BooleanSupplier freesSpace = () -> false;
    private final HistorySpaceGuard guard = new HistorySpaceGuard(
            () -> view,
            placement,
            new FakeChannel().on(HistoryCatalogueGrpc.getDropOldestHistoryMethod(), request -> {
                requested.add(request.getMinBytes() / GB + " to " + request.getBytes() / GB);
                dropped = Math.max(dropped, request.getBytes());
                return DropOldestHistoryResponse.newBuilder()
                        .setFreeSoon(freesSpace.getAsBoolean())
                        .build();
            }),
            () -> Instant.EPOCH.plusSeconds(seconds.addAndGet(60)));

    @ParameterizedTest
    @CsvSource({
        "95 % full,                          15200, 800, 0,    ''",
        "99.9 % full,                        15984, 16,  0,    ''",
        "a disk that other files fill,       1,     3,   0,    ''",
        "in the headroom,                    15990, 10,  0,    15 to 12",
        "full,                               16000, 0,   0,    2 to 32",
        "compaction will free enough,        16000, 0,   2000, ''",
        "compaction may leave the garbage,   16000, 0,   500,  2 to 32",
    })
    void aWriteTakesOnlyWhatItNeeds(String situation, long used, long usable, long dead, String expected)
            throws IOException {
        use(node(NodeState.UP, used, usable, dead));

        guard.makeRoom(2 * GB, InputStream::nullInputStream);

        assertThat(String.join(", ", requested)).as(situation).isEqualTo(expected);
    }

    @Test
    void theAbsenceOfANodeWithRoomCostsNoHistory() throws IOException {
        use(node(NodeState.UP, 100, 0, 0), node(NodeState.DOWN, 100, 900, 0));

        guard.makeRoom(GB, InputStream::nullInputStream);
        var _ = guard.refusal(GB, new IOException());

        assertThat(requested).isEmpty();
    }

    @Test
    void clientsRetryARefusalOnlyIfSpaceIsBeingFreed() {
        use(node(NodeState.UP, 100, 1, 0));
        assertThat(guard.refusal(1, new IOException()).refusal()).isEqualTo(RefusalReason.STORAGE_FULL);
        assertThat(requested).as("although the view still has room").containsExactly("0 to 4");

        freesSpace = () -> true;
        assertThat(guard.refusal(1, new IOException()).refusal()).isEqualTo(RefusalReason.LIMIT_EXCEEDED);
    }

    @ParameterizedTest
    @CsvSource({"0, 3", "1, 3", "1, 900"})
    void clientsRetryARefusalIfEnoughOtherDrivesHaveRoom(long freeOnFullest, long freeOnOthers) {
        use(node(NodeState.UP, 100, freeOnFullest, 0), node(NodeState.UP, 100, freeOnOthers, 0));

        assertThat(guard.refusal(GB, new IOException()).refusal()).isEqualTo(RefusalReason.LIMIT_EXCEEDED);
    }

    @Test
    void smallWritesAreRetriedWhileFullDrivesFreeTheirLastGarbage() {
        use(node(NodeState.UP, 100, 0, 4));

        assertThat(guard.refusal(1, new IOException()).refusal()).isEqualTo(RefusalReason.LIMIT_EXCEEDED);
        assertThat(guard.refusal(GB, new IOException()).refusal()).isEqualTo(RefusalReason.STORAGE_FULL);
    }

    @Test
    void aLargeUploadCostsHistoryOnlyAfterItsContentHasArrived() throws IOException {
        use(node(NodeState.UP, 1, 0, 0));
        int bytes = 41_000_000;
        freesSpace = () -> dropped > 0;

        assertThatThrownBy(() -> guard.makeRoom(bytes, () -> new ByteArrayInputStream(new byte[1_000])))
                .isInstanceOf(EOFException.class);
        assertThat(dropped).isZero();

        assertThatThrownBy(() -> guard.makeRoom(bytes, () -> new ByteArrayInputStream(new byte[bytes])))
                .hasMessageContaining("try again");
        assertThat(dropped).isGreaterThan(bytes);

        guard.makeRoom(bytes, () -> fail("the retry needs its content"));
    }

    private void use(NodeView... nodes) {
        view = ClusterView.of(1, false, List.of(nodes));
        placement.accept(view);
    }

    private static NodeView node(NodeState state, long used, long usable, long dead) {
        DriveView.Space space = new DriveView.Space(usable * GB, dead * GB);
        List<DriveView> drives = Stream.generate(DriveId::create)
                .limit(4)
                .map(id -> new DriveView(
                        id,
                        16_000 * GB,
                        used * GB,
                        usable > 0,
                        true,
                        DriveView.UNKNOWN_DISK,
                        space,
                        DriveView.Details.NONE))
                .toList();
        return new NodeView(
                NodeId.create(), NodeRole.STORAGE, new HostPort("a", 1), "", state, Instant.EPOCH, drives, false);
    }
}
