package dev.anvil.membership.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.membership.view.Announcement;
import dev.anvil.membership.view.NodeEntry;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class FailureDetectorTest {
    private static final PeerName SELF = new PeerName("self");
    private static final PeerName OTHER = new PeerName("other");
    private static final PeerName THIRD = new PeerName("third");

    private final Instant start = Instant.parse("2026-01-01T00:00:00Z");
    private final FailureDetector cluster =
            new FailureDetector(SELF, false, SimulatedCluster.TIMINGS, start, new Random(1));
    private final NodeEntry storage = new NodeEntry(
            new Announcement(
                    NodeId.create(),
                    NodeRole.STORAGE,
                    "a:1",
                    "",
                    List.of(new DriveView(DriveId.create(), 10, 1, true, true)),
                    "",
                    ""),
            NodeState.UP,
            start);
    private final NodeEntry gateway = new NodeEntry(
            new Announcement(NodeId.create(), NodeRole.GATEWAY, "a:2", "", List.of(), "", ""), NodeState.UP, start);

    @Test
    void peerIsUpAfterItsFirstHeartbeat() {
        assertThat(cluster.receive(heartbeat(OTHER, 1, 1), at(0))).isEmpty();

        assertThat(cluster.states()).containsEntry(OTHER, NodeState.UP);
        assertThat(cluster.entries()).containsExactly(storage, gateway);
        assertThat(cluster.neighbours()).containsEntry(OTHER, List.of("at-other"));
    }

    @Test
    void silentPeerIsPingedThenSuspectThenDownThenForgotten() {
        cluster.receive(heartbeat(OTHER, 1, 1), at(0));
        cluster.receive(heartbeat(THIRD, 1, 1), at(0));
        receiveAll(THIRD, 1, 2);

        assertThat(cluster.tick(at(2)))
                .contains(
                        new FailureDetectorAction.Ping(OTHER),
                        new FailureDetectorAction.PingThrough(OTHER, List.of(THIRD)));
        cluster.receive(heartbeat(THIRD, 1, 3), at(3));
        cluster.tick(at(3));
        assertThat(cluster.states()).containsEntry(OTHER, NodeState.SUSPECT);
        assertThat(cluster.entries().getFirst().state()).isEqualTo(NodeState.SUSPECT);
        assertThat(nextHeartbeat(4).failureReports()).containsExactly(new FailureReport(OTHER, 1, false));
        for (int second = 4; second < 600; second++) {
            cluster.receive(heartbeat(THIRD, 1, second), at(second));
            cluster.tick(at(second));
            assertThat(cluster.states()).containsEntry(OTHER, second < 10 ? NodeState.SUSPECT : NodeState.DOWN);
        }
        cluster.tick(at(600));
        assertThat(cluster.states()).doesNotContainKey(OTHER);
    }

    @Test
    void largeClusterAdoptsAFewReportsButNotThoseOfAPeerThatWasCutOff() {
        FailureReport[] all = new FailureReport[FailureDetector.MAX_SMALL_CLUSTER];
        for (int i = 0; i < all.length; i++) {
            all[i] = new FailureReport(new PeerName("member" + i), 1, true);
            cluster.receive(heartbeat(all[i].peer(), 1, 1), at(0));
        }
        cluster.receive(heartbeat(OTHER, 1, 1), at(0));
        cluster.tick(at(0));

        cluster.receive(heartbeat(OTHER, 1, 2, SelfReportedStatus.UP, all), at(1));
        assertThat(cluster.states().values()).containsOnly(NodeState.UP);

        cluster.receive(heartbeat(OTHER, 1, 3, SelfReportedStatus.UP, all[0]), at(1));
        assertThat(cluster.states()).containsEntry(all[0].peer(), NodeState.SUSPECT);
    }

    @Test
    void pingResponsesCountAsSignOfLifeForALimitedTime() {
        cluster.receive(heartbeat(OTHER, 1, 1), at(0));
        for (int second = 1; second <= 9; second++) {
            cluster.recordPingResponse(OTHER, at(second));
            cluster.tick(at(second));
            assertThat(cluster.states()).containsEntry(OTHER, NodeState.UP);
        }
        cluster.recordPingResponse(OTHER, at(10));
        cluster.tick(at(10));
        assertThat(cluster.states()).containsEntry(OTHER, NodeState.SUSPECT);
    }

    @Test
    void suspectRecoversOnlyWithAHigherIncarnation() {
        cluster.receive(heartbeat(OTHER, 5, 1), at(0));
        tick(0, 4);
        assertThat(cluster.receive(heartbeat(OTHER, 5, 2), at(4))).isEmpty();
        assertThat(cluster.states()).containsEntry(OTHER, NodeState.SUSPECT);

        cluster.receive(heartbeat(OTHER, 6, 3), at(4));
        assertThat(cluster.states()).containsEntry(OTHER, NodeState.UP);
    }

    @Test
    void peerRefutesASuspicionAtOnce() {
        PeerHeartbeat before = nextHeartbeat(1);
        FailureReport report = new FailureReport(SELF, before.incarnation(), false);

        cluster.receive(heartbeat(OTHER, 1, 1, SelfReportedStatus.UP, report), at(1));

        assertThat(cluster.tick(start.plusMillis(1_100))).contains(new FailureDetectorAction.PublishHeartbeat());
        assertThat(nextHeartbeat(2).incarnation()).isEqualTo(before.incarnation() + 1);
    }

    @Test
    void reportOfADownPeerIsAcceptedForSuspectsOnly() {
        cluster.receive(heartbeat(OTHER, 1, 1), at(0));
        cluster.receive(heartbeat(THIRD, 1, 1, SelfReportedStatus.UP, new FailureReport(OTHER, 1, true)), at(1));
        assertThat(cluster.states()).containsEntry(OTHER, NodeState.UP);

        tick(1, 4);
        cluster.receive(heartbeat(THIRD, 1, 5, SelfReportedStatus.UP, new FailureReport(OTHER, 1, true)), at(4));
        assertThat(cluster.states()).containsEntry(OTHER, NodeState.DOWN);
    }

    @Test
    void leavingPeerIsDownAtOnce() {
        cluster.receive(heartbeat(OTHER, 1, 1), at(0));
        cluster.receive(heartbeat(OTHER, 1, 2, SelfReportedStatus.LEAVING), at(1));

        assertThat(cluster.states()).containsEntry(OTHER, NodeState.DOWN);
        assertThat(cluster.entries()).containsExactly(new NodeEntry(storage.announcement(), NodeState.DOWN, at(1)));
    }

    @Test
    void olderHeartbeatsAreDropped() {
        cluster.receive(heartbeat(OTHER, 5, 5), at(0));
        assertThat(cluster.receive(heartbeat(OTHER, 5, 5), at(0))).contains(MessageDropReason.REPLAYED);
        assertThat(cluster.receive(heartbeat(OTHER, 5, 4), at(0))).contains(MessageDropReason.REPLAYED);
        assertThat(cluster.receive(heartbeat(OTHER, 4, 9), at(0))).contains(MessageDropReason.ROLLED_BACK);
        assertThat(cluster.receive(heartbeatOf(OTHER, 1, 6, 1, at(-61)), at(0))).contains(MessageDropReason.STALE);
        assertThat(cluster.receive(heartbeatOf(OTHER, 1, 6, 1, at(61)), at(0))).contains(MessageDropReason.FUTURE);
        assertThat(cluster.receive(heartbeat(SELF, 9, 9), at(0))).contains(MessageDropReason.CLAIMED_TWICE);
    }

    @Test
    void secondProcessWithTheSameKeyIsRefused() {
        cluster.receive(heartbeat(OTHER, 5, 1), at(0));
        PeerHeartbeat twin = new PeerHeartbeat(
                OTHER,
                List.of("elsewhere"),
                "",
                at(1),
                77,
                9,
                1,
                SelfReportedStatus.UP,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                1);
        assertThat(cluster.receive(twin, at(1))).contains(MessageDropReason.CLAIMED_TWICE);

        tick(1, 5);
        assertThat(cluster.receive(twin, at(5))).isEmpty();
    }

    @Test
    void restartAtTheSameAddressIsAcceptedAtOnce() {
        cluster.receive(heartbeat(OTHER, 5, 9), at(0));
        assertThat(cluster.receive(heartbeatOf(OTHER, 2, 6, 1, at(1)), at(1))).isEmpty();
        assertThat(cluster.receive(heartbeat(OTHER, 5, 10), at(1))).contains(MessageDropReason.ROLLED_BACK);
    }

    @Test
    void drivesOfARestartingPeerStayKnown() {
        cluster.receive(heartbeat(OTHER, 5, 1), at(0));
        PeerHeartbeat empty = new PeerHeartbeat(
                OTHER,
                List.of("at-other"),
                "",
                start,
                2,
                6,
                1,
                SelfReportedStatus.UP,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                1);
        cluster.receive(empty, at(1));
        assertThat(cluster.entries()).containsExactly(new NodeEntry(storage.announcement(), NodeState.DOWN, at(1)));

        cluster.receive(heartbeatOf(OTHER, 2, 6, 2, start), at(2));
        assertThat(cluster.entries()).containsExactly(storage, gateway);
    }

    @Test
    void joiningPeerIsUpAfterTheFirstContact() {
        FailureDetector joining = new FailureDetector(SELF, true, SimulatedCluster.TIMINGS, start, new Random(1));
        joining.tick(at(1));
        assertThat(joining.isJoining()).isTrue();
        joining.receive(heartbeat(OTHER, 1, 1), at(2));
        joining.tick(at(2));
        assertThat(joining.isJoining()).isFalse();
    }

    @Test
    void continuesAfterTheClockWasSetBack() {
        cluster.receive(heartbeat(OTHER, 1, 1), at(0));
        cluster.tick(at(0));
        nextHeartbeat(0);
        int hourEarlier = -3_600;

        cluster.tick(at(hourEarlier));

        assertThat(cluster.tick(at(hourEarlier + 1))).contains(new FailureDetectorAction.PublishHeartbeat());
        tick(hourEarlier + 2, hourEarlier + 3);
        assertThat(cluster.states()).as("silence is noticed").containsEntry(OTHER, NodeState.SUSPECT);
    }

    @Test
    void noticesSilenceThatBeginsJustAfterAJumpOfTheClock() {
        int hourLater = 3_600;
        cluster.tick(at(0));
        assertThat(cluster.receive(heartbeatOf(OTHER, 1, 1, 1, at(hourLater)), at(hourLater)))
                .isEmpty();

        tick(hourLater, hourLater + 3);

        assertThat(cluster.states()).containsEntry(OTHER, NodeState.SUSPECT);
    }

    @Test
    void memoryIsBounded() {
        for (int i = 0; i < FailureDetector.MAX_PEERS; i++) {
            assertThat(cluster.receive(heartbeat(new PeerName("p" + i), 1, 1), at(0)))
                    .isEmpty();
        }
        assertThat(cluster.receive(heartbeat(OTHER, 1, 1), at(0))).contains(MessageDropReason.FULL);
    }

    private void tick(int from, int to) {
        for (int second = from; second <= to; second++) {
            cluster.tick(at(second));
        }
    }

    private void receiveAll(PeerName peer, int from, int to) {
        for (int second = from; second <= to; second++) {
            cluster.receive(heartbeat(peer, 1, second), at(second));
            if (second < to) {
                cluster.tick(at(second));
            }
        }
    }

    private PeerHeartbeat nextHeartbeat(int second) {
        return cluster.nextHeartbeat(List.of(), "", List.of(), at(second));
    }

    private PeerHeartbeat heartbeat(PeerName peer, long incarnation, long sequence) {
        return heartbeat(peer, incarnation, sequence, SelfReportedStatus.UP);
    }

    private PeerHeartbeat heartbeatOf(PeerName peer, long instance, long incarnation, long sequence, Instant when) {
        return new PeerHeartbeat(
                peer,
                List.of("at-" + peer),
                "",
                when,
                instance,
                incarnation,
                sequence,
                SelfReportedStatus.UP,
                List.of(storage, gateway),
                List.of(),
                List.of(),
                List.of(),
                1);
    }

    private PeerHeartbeat heartbeat(
            PeerName peer,
            long incarnation,
            long sequence,
            SelfReportedStatus status,
            FailureReport... failureReports) {
        return new PeerHeartbeat(
                peer,
                List.of("at-" + peer),
                "",
                start,
                1,
                incarnation,
                sequence,
                status,
                List.of(storage, gateway),
                List.of(failureReports),
                List.of(),
                List.of(),
                1);
    }

    private Instant at(int second) {
        return start.plus(Duration.ofSeconds(second));
    }
}
