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

    private final FakeMember memberA = new FakeMember();
    private final FakeMember memberB = new FakeMember();
    private final NodeAnnouncement self =
            new NodeAnnouncement(NodeId.create(), NodeRole.STORAGE, new HostPort("me", 3), "", List.of());
    private final MembershipLink link = new MembershipLink(
            List.of(A, B),
            address -> address.equals(A) ? memberA.dial(address) : memberB.dial(address),
            () -> Optional.of(self),
            FAST);

    @AfterEach
    void close() {
        link.close();
    }

    @Test
    void announcesPeriodically() {
        link.start();
        memberA.push(view(1, false));

        await().until(() -> memberA.announced.size() >= 3);

        assertThat(memberA.announced).containsOnly(self);
        assertThat(memberB.dialled).isEmpty();
    }

    @Test
    void notifiesListenersOfTheCurrentAndAllLaterViews() {
        link.start();
        memberA.push(view(1, false));
        await().until(() -> link.current().version() == 1);
        var seen = new CopyOnWriteArrayList<Long>();
        link.onView(view -> seen.add(view.version()));
        memberA.push(view(2, false));

        await().until(() -> seen.contains(2L));

        assertThat(seen).containsExactly(1L, 2L);
        assertThat(link.current().version()).isEqualTo(2);
        assertThat(link.connectedTo()).contains(A);
        assertThat(link.problem()).isEmpty();
    }

    @Test
    void ignoresOlderViewsOfTheSameMember() {
        link.start();
        memberA.push(view(5, false));
        memberA.push(view(4, false));
        memberA.push(view(6, false));

        await().until(() -> link.current().version() >= 6);

        var seen = new CopyOnWriteArrayList<Long>();
        link.onView(view -> seen.add(view.version()));
        assertThat(seen).containsExactly(6L);
    }

    @Test
    void switchesToAnotherMemberAndKeepsTheView() {
        link.start();
        memberA.push(view(9, false));
        await().until(() -> link.current().version() == 9);

        memberA.breakWith(MemberConnectionException.broken("gone"));
        await().until(() -> !memberB.announced.isEmpty());
        assertThat(link.current().version()).isEqualTo(9);

        // Versions of different members are independent, so a lower version of another member is accepted.
        memberB.push(view(3, false));
        await().until(() -> link.current().version() == 3);
        assertThat(link.connectedTo()).contains(B);
    }

    @Test
    void keepsTheCompleteViewWhileANewMemberIsSettling() {
        link.start();
        memberA.push(view(9, false));
        await().until(() -> link.current().version() == 9);
        memberA.breakWith(MemberConnectionException.broken("gone"));
        memberB.push(view(20, true));
        await().until(() -> link.connectedTo().equals(Optional.of(B)));
        assertThat(link.current().version()).isEqualTo(9);

        memberB.push(view(21, false));

        await().until(() -> link.current().version() == 21);
    }

    @Test
    void acceptsTheFirstViewFromASettlingMember() {
        link.start();
        memberA.push(view(1, true));
        await().until(() -> link.current().version() == 1);
        memberA.push(view(2, true));

        await().until(() -> link.current().version() == 2);
    }

    @Test
    void retriesIndefinitelyAndReportsTheProblem() {
        memberA.breakWith(MemberConnectionException.refused("ALREADY_EXISTS: stop the other one"));
        memberB.breakWith(MemberConnectionException.refused("ALREADY_EXISTS: stop the other one"));
        link.start();

        await().until(() -> memberA.dialled.size() > 5);

        assertThat(link.problem().orElseThrow())
                .contains("rejected the registration")
                .contains("stop the other one");
        memberA.heal();
        memberB.heal();
        memberA.push(view(1, false));
        memberB.push(view(1, false));
        await().until(() -> link.connectedTo().isPresent());
        assertThat(link.problem()).isEmpty();
    }

    @Test
    void leavesASilentMember() {
        link.start();

        await().until(() -> !memberB.dialled.isEmpty());

        assertThat(link.problem().orElseThrow()).contains("no data received");
    }

    @Test
    void closeDeregistersAndKeepsTheLastView() {
        link.start();
        memberA.push(view(1, false));
        await().until(() -> link.current().version() == 1);

        link.close();

        assertThat(memberA.goodbyes).hasValue(1);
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
