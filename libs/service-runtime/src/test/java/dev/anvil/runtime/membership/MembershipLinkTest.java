package dev.anvil.runtime.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.runtime.setting.HostPort;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class MembershipLinkTest {
    private static final HostPort A = new HostPort("a", 1);
    private static final HostPort B = new HostPort("b", 2);
    private static final MembershipLinkTimings FAST = new MembershipLinkTimings(
            Duration.ofMillis(20),
            Duration.ofMillis(200),
            Duration.ofMillis(600),
            Duration.ofMillis(1),
            Duration.ofMillis(5));

    private final FakeMembership peerA = new FakeMembership();
    private final FakeMembership peerB = new FakeMembership();
    private final NodeAnnouncement self =
            new NodeAnnouncement(NodeId.create(), NodeRole.STORAGE, new HostPort("me", 3), "", List.of());
    private final MembershipLink link = new MembershipLink(
            List.of(A, B),
            address -> address.equals(A) ? peerA.dial(address) : peerB.dial(address),
            () -> Optional.of(self),
            FAST);

    @AfterEach
    void close() {
        link.close();
    }

    @Test
    void announcesPeriodically() {
        link.start();
        peerA.push(view(1, false));

        await().until(() -> peerA.announced.size() >= 3);

        assertThat(peerA.announced).containsOnly(self);
        assertThat(peerB.dialled).isEmpty();
    }

    @Test
    void firstAnnouncementDoesNotWaitForAHeartbeat() {
        Duration never = Duration.ofDays(1);
        AtomicBoolean portIsOpen = new AtomicBoolean();
        try (MembershipLink starting = new MembershipLink(
                List.of(A),
                peerA::dial,
                () -> portIsOpen.getAndSet(true) ? Optional.of(self) : Optional.empty(),
                new MembershipLinkTimings(never, never, never, never, never))) {
            starting.start();

            await().until(() -> peerA.announced.contains(self));
        }
    }

    @Test
    void notifiesListenersOfTheCurrentAndAllLaterViews() {
        link.start();
        peerA.push(view(1, false));
        await().until(() -> link.current().version() == 1);
        var seen = new CopyOnWriteArrayList<Long>();
        link.onView(view -> seen.add(view.version()));
        peerA.push(view(2, false));

        await().until(() -> seen.contains(2L));

        assertThat(seen).containsExactly(1L, 2L);
        assertThat(link.current().version()).isEqualTo(2);
        assertThat(link.connectedTo()).contains(A);
        assertThat(link.problem()).isEmpty();
    }

    @Test
    void ignoresOlderViewsOfTheSamePeer() {
        link.start();
        peerA.push(view(5, false));
        peerA.push(view(4, false));
        peerA.push(view(6, false));

        await().until(() -> link.current().version() >= 6);

        var seen = new CopyOnWriteArrayList<Long>();
        link.onView(view -> seen.add(view.version()));
        assertThat(seen).containsExactly(6L);
    }

    @Test
    void switchesToAnotherPeerAndKeepsTheView() {
        link.start();
        peerA.push(view(9, false));
        await().until(() -> link.current().version() == 9);

        peerA.breakWith(MembershipException.broken("gone"));
        await().until(() -> !peerB.announced.isEmpty());
        assertThat(link.current().version()).isEqualTo(9);

        // Versions of different peers are independent, so a lower version of another peer is accepted.
        peerB.push(view(3, false));
        await().until(() -> link.current().version() == 3);
        assertThat(link.connectedTo()).contains(B);
    }

    @Test
    void keepsTheCompleteViewWhileANewPeerIsSettling() {
        link.start();
        peerA.push(view(9, false));
        await().until(() -> link.current().version() == 9);
        peerA.breakWith(MembershipException.broken("gone"));
        peerB.push(view(20, true));
        await().until(() -> link.connectedTo().equals(Optional.of(B)));
        assertThat(link.current().version()).isEqualTo(9);

        peerB.push(view(21, false));

        await().until(() -> link.current().version() == 21);
    }

    @Test
    void acceptsTheFirstViewFromASettlingPeer() {
        link.start();
        peerA.push(view(1, true));
        await().until(() -> link.current().version() == 1);
        peerA.push(view(2, true));

        await().until(() -> link.current().version() == 2);
    }

    @Test
    void retriesIndefinitelyAndReportsTheProblem() {
        peerA.breakWith(MembershipException.refused("ALREADY_EXISTS: stop the other one"));
        peerB.breakWith(MembershipException.refused("ALREADY_EXISTS: stop the other one"));
        link.start();

        await().until(() -> peerA.dialled.size() > 5);

        assertThat(link.problem().orElseThrow())
                .contains("rejected the registration")
                .contains("stop the other one");
        peerA.heal();
        peerB.heal();
        peerA.push(view(1, false));
        peerB.push(view(1, false));
        await().until(() -> link.connectedTo().isPresent());
        assertThat(link.problem()).isEmpty();
    }

    @Test
    void leavesASilentPeer() {
        link.start();

        await().until(() -> !peerB.dialled.isEmpty());

        assertThat(link.problem().orElseThrow()).contains("no data received");
    }

    @Test
    void closeDeregistersAndKeepsTheLastView() {
        link.start();
        peerA.push(view(1, false));
        await().until(() -> link.current().version() == 1);

        link.close();

        assertThat(peerA.goodbyes).hasValue(1);
        assertThat(link.current().version()).isEqualTo(1);
    }

    @Test
    void driveBelongsToTheHealthierNode() {
        var drive = new DriveView(DriveId.create(), 1, 0, true, true);
        NodeView old = new NodeView(
                NodeId.create(), NodeRole.STORAGE, A, "", NodeState.DOWN, Instant.EPOCH, List.of(drive), false);
        NodeView now = new NodeView(
                NodeId.create(), NodeRole.STORAGE, B, "", NodeState.UP, Instant.EPOCH, List.of(drive), false);

        assertThat(ClusterView.of(1, false, List.of(old, now)).nodeOf(drive.id()))
                .contains(now);
        assertThat(ClusterView.of(1, false, List.of(now, old)).nodeOf(drive.id()))
                .contains(now);
    }

    private static ClusterView view(long version, boolean settling) {
        return ClusterView.of(version, settling, List.of());
    }
}
