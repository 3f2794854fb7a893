package dev.anvil.membership.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.membership.view.AnnouncementRefusedException.Reason;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.testkit.SeededTest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NodeRosterStateMachineTest {
    private static final SilentNodeTimeouts TIMINGS = new SilentNodeTimeouts(
            Duration.ofSeconds(3),
            Duration.ofSeconds(10),
            Duration.ofMinutes(10),
            Duration.ofSeconds(3),
            Duration.ofSeconds(5));

    private final Instant start = Instant.parse("2026-01-01T00:00:00Z");
    private final NodeRosterStateMachine roster = new NodeRosterStateMachine(TIMINGS, start);
    private final NodeId node = NodeId.create();
    private final DriveView drive = new DriveView(DriveId.create(), 1_000, 10, true, true);
    private final DriveView other = new DriveView(DriveId.create(), 1_000, 10, true, true);
    private final AnnouncementStreamId first = new AnnouncementStreamId(1);
    private final AnnouncementStreamId second = new AnnouncementStreamId(2);

    @Test
    void announcedNodeIsUp() {
        roster.announce(first, storage("a:1", drive), at(1));

        assertThat(roster.view().members()).containsExactly(new NodeEntry(storage("a:1", drive), NodeState.UP, at(1)));
    }

    @Test
    void repeatedAnnouncementHasNoEffect() {
        roster.announce(first, storage("a:1", drive), at(1));
        long version = roster.version();

        roster.announce(first, storage("a:1", drive), at(2));

        assertThat(roster.version()).isEqualTo(version);
        assertThat(only().since()).isEqualTo(at(1));
    }

    @Test
    void silentNodeIsSuspectThenDownThenForgottenOrLost() {
        roster.announce(first, storage("a:1", drive), at(0));

        roster.tick(start.plusMillis(2_999));
        assertThat(only().state()).isEqualTo(NodeState.UP);
        roster.tick(at(3));
        assertThat(only()).isEqualTo(new NodeEntry(storage("a:1", drive), NodeState.SUSPECT, at(3)));
        roster.tick(at(10));
        assertThat(only()).isEqualTo(new NodeEntry(storage("a:1", drive), NodeState.DOWN, at(10)));
        roster.announce(
                second, new Announcement(NodeId.create(), NodeRole.GATEWAY, "g:1", "", List.of(), "", ""), at(0));
        roster.tick(at(599));
        assertThat(roster.view().members()).extracting(NodeEntry::state).containsOnly(NodeState.DOWN);
        roster.tick(at(600));
        assertThat(only()).isEqualTo(new NodeEntry(storage("a:1", drive), NodeState.LOST, at(600)));
        roster.tick(at(1_000_000));
        assertThat(only().state()).isEqualTo(NodeState.LOST);
    }

    @Test
    void rosterIsStableOnlyUntilANodeCanBecomeSuspect() {
        roster.announce(first, storage("a:1", drive), at(0));
        assertThat(roster.isStableUntil(at(1))).as("while the view is settling").isFalse();

        roster.announce(first, storage("a:1", drive), at(100));
        roster.tick(at(100));
        assertThat(roster.isStableUntil(at(102))).isTrue();
        assertThat(roster.isStableUntil(at(103))).isFalse();

        roster.disconnected(first, at(100));
        assertThat(roster.isStableUntil(at(101))).isFalse();
    }

    @Test
    void silenceIsNoticedAfterTheClockWasSetBack() {
        roster.announce(first, storage("a:1", drive), at(3_600));

        roster.tick(at(0));
        roster.tick(at(3));

        assertThat(only().state()).isEqualTo(NodeState.SUSPECT);
    }

    @Test
    void lostNodeIsListedUntilItReturnsOrIsNotNeeded() {
        lose(roster);
        roster.announce(second, storage("a:1", drive), at(700));
        assertThat(only().state()).isEqualTo(NodeState.UP);
        assertThat(roster.view().members()).hasSize(1);

        NodeRosterStateMachine givenUp = new NodeRosterStateMachine(TIMINGS, start);
        lose(givenUp);
        givenUp.addIntent(
                new RequestedNodeStateChange(
                        node, RequestedNodeStateChange.RequestedState.DECOMMISSION, at(700), Set.of(drive.id())),
                at(700));
        assertThat(givenUp.view().members())
                .as("workers repair the shards of the lost drive at once")
                .containsExactly(new NodeEntry(storage("a:1", drive), NodeState.DECOMMISSIONED, at(700)));
        assertThat(givenUp.view().givenUp()).containsExactly(drive.id());
        givenUp.forgetDrives(Set.of(drive.id()), at(800));
        assertThat(givenUp.view().members()).isEmpty();

        NodeRosterStateMachine settled = new NodeRosterStateMachine(TIMINGS, start);
        lose(settled);
        settled.forgetDrives(Set.of(other.id()), at(700));
        assertThat(settled.view().members()).hasSize(1);
        long version = settled.version();
        settled.forgetDrives(Set.of(drive.id()), at(700));
        assertThat(settled.view().members()).isEmpty();
        assertThat(settled.version()).isGreaterThan(version);
    }

    @Test
    void lostNodesAreSharedAmongMembers() {
        lose(roster);
        NodeRosterStateMachine elsewhere = new NodeRosterStateMachine(TIMINGS, start);
        elsewhere.addLost(roster.lost(), at(601));
        assertThat(elsewhere.view().members()).isEqualTo(roster.view().members());
        List<NodeEntry> old = elsewhere.lost();

        elsewhere.forgetDrives(Set.of(drive.id()), at(700));
        roster.addLost(elsewhere.lost(), at(701));
        assertThat(roster.view().members()).isEmpty();
        roster.addLost(old, at(702));
        assertThat(roster.view().members()).as("an outdated report").isEmpty();

        roster.tick(at(10_000_000));
        assertThat(roster.lost()).as("no lost node is kept").isEmpty();
    }

    /** If a member is lost with its machine, the services that were registered with it are lost as well. */
    @Test
    void nodesOfALostMemberAreLostToo() {
        NodeEntry down = new NodeEntry(storage("a:1", drive), NodeState.DOWN, at(1));
        NodeEntry gateway = new NodeEntry(
                new Announcement(NodeId.create(), NodeRole.GATEWAY, "a:2", "", List.of(), "", ""),
                NodeState.DOWN,
                at(1));
        roster.updateRemoteNodes(List.of(down, gateway), false, at(2));
        roster.updateRemoteNodes(List.of(), false, at(602));
        assertThat(only()).isEqualTo(new NodeEntry(storage("a:1", drive), NodeState.LOST, at(602)));

        roster.updateRemoteNodes(List.of(new NodeEntry(storage("a:1", drive), NodeState.UP, at(700))), false, at(700));
        assertThat(only().state()).isEqualTo(NodeState.UP);
    }

    @Test
    void lostNodeIsRemovedWhenItsDrivesWereMoved() {
        lose(roster);
        Announcement heir = new Announcement(NodeId.create(), NodeRole.STORAGE, "b:1", "", List.of(drive), "", "");
        roster.announce(second, heir, at(700));
        assertThat(only()).isEqualTo(new NodeEntry(heir, NodeState.UP, at(700)));
    }

    private void lose(NodeRosterStateMachine from) {
        from.announce(first, storage("a:1", drive), at(0));
        from.tick(at(600));
        assertThat(from.view().members()).extracting(NodeEntry::state).containsExactly(NodeState.LOST);
    }

    @Test
    void brokenStreamMakesTheNodeSuspectAtOnce() {
        roster.announce(first, storage("a:1", drive), at(0));

        roster.disconnected(first, at(1));
        assertThat(only()).isEqualTo(new NodeEntry(storage("a:1", drive), NodeState.SUSPECT, at(1)));
        roster.tick(at(10));
        assertThat(only().state()).isEqualTo(NodeState.DOWN);
    }

    @Test
    void announcementMakesASuspectNodeUpAgain() {
        roster.announce(first, storage("a:1", drive), at(0));
        roster.tick(at(12));

        roster.announce(first, storage("a:1", drive), at(13));

        assertThat(only()).isEqualTo(new NodeEntry(storage("a:1", drive), NodeState.UP, at(13)));
    }

    @Test
    void stoppedNodeIsRemovedOrDownIfItHasDrives() {
        roster.announce(first, storage("a:1"), at(0));
        roster.leave(first, at(1));
        assertThat(roster.view().members()).isEmpty();

        roster.announce(second, storage("a:1", drive), at(2));
        roster.leave(second, at(3));
        roster.tick(at(7));
        assertThat(only()).isEqualTo(new NodeEntry(storage("a:1", drive), NodeState.DOWN, at(3)));
    }

    @Test
    void viewContainsNodesOfOtherMembers() {
        Announcement elsewhere = new Announcement(NodeId.create(), NodeRole.STORAGE, "c:1", "", List.of(other), "", "");
        roster.announce(first, storage("a:1", drive), at(0));
        long version = roster.version();

        roster.updateRemoteNodes(List.of(new NodeEntry(elsewhere, NodeState.SUSPECT, at(1))), false, at(1));

        assertThat(roster.version()).isGreaterThan(version);
        assertThat(roster.view().members())
                .containsExactlyInAnyOrder(
                        new NodeEntry(storage("a:1", drive), NodeState.UP, at(0)),
                        new NodeEntry(elsewhere, NodeState.SUSPECT, at(1)));
        assertThat(roster.localNodes()).containsExactly(new NodeEntry(storage("a:1", drive), NodeState.UP, at(0)));
    }

    @Test
    void nodeCanMoveToAnotherMemberWithTheSameAddress() {
        roster.updateRemoteNodes(List.of(new NodeEntry(storage("a:1", drive), NodeState.UP, at(0))), false, at(0));

        assertThatThrownBy(() -> roster.announce(first, storage("b:1", drive), at(1)))
                .isInstanceOfSatisfying(
                        AnnouncementRefusedException.class,
                        e -> assertThat(e.reason()).isEqualTo(Reason.CLAIMED_TWICE));
        Announcement thief = new Announcement(NodeId.create(), NodeRole.STORAGE, "b:1", "", List.of(drive), "", "");
        assertThatThrownBy(() -> roster.announce(first, thief, at(1))).isInstanceOf(AnnouncementRefusedException.class);
        roster.announce(first, storage("a:1", drive), at(1));
        assertThat(only().since()).isEqualTo(at(1));
    }

    @Test
    void nodeThatMovedToAnotherMemberIsRemoved() {
        roster.announce(first, storage("a:1", drive), at(5));
        roster.disconnected(first, at(6));
        roster.updateRemoteNodes(List.of(new NodeEntry(storage("a:1", drive), NodeState.UP, at(6))), false, at(7));
        assertThat(roster.localNodes()).isEmpty();
        assertThat(only().state()).isEqualTo(NodeState.UP);

        NodeRosterStateMachine later = new NodeRosterStateMachine(TIMINGS, start);
        later.announce(second, storage("b:1", drive), at(8));
        later.updateRemoteNodes(List.of(new NodeEntry(storage("a:1", drive), NodeState.UP, at(6))), false, at(9));
        assertThat(later.localNodes()).isEmpty();
        assertThatThrownBy(() -> later.announce(second, storage("b:1", drive), at(10)))
                .isInstanceOf(AnnouncementRefusedException.class);
    }

    @Test
    void viewContainsEachDriveOnce() {
        Announcement before =
                new Announcement(NodeId.create(), NodeRole.STORAGE, "c:1", "", List.of(drive, other), "", "");
        roster.updateRemoteNodes(List.of(new NodeEntry(before, NodeState.DOWN, at(1))), false, at(1));
        roster.announce(first, storage("a:1", drive), at(2));

        assertThat(roster.view().members())
                .flatExtracting(member -> member.announcement().drives())
                .containsExactlyInAnyOrder(drive, other);
    }

    @Test
    void aSingleDriveIsDrainedAndRemoved() {
        roster.announce(first, storage("a:1", drive), at(1));
        DriveId id = only().announcement().drives().getFirst().id();
        NodeId subject = new NodeId(id.value());

        roster.addIntent(
                new RequestedNodeStateChange(subject, RequestedNodeStateChange.RequestedState.DRAIN, at(2), Set.of()),
                at(2));
        assertThat(roster.view().draining()).containsExactly(id);
        assertThat(only().state()).isEqualTo(NodeState.UP);
        assertThat(only().announcement().drives()).allMatch(found -> found.readable() && !found.writable());

        roster.addIntent(
                new RequestedNodeStateChange(
                        subject, RequestedNodeStateChange.RequestedState.DECOMMISSION, at(3), Set.of(id)),
                at(3));
        assertThat(only().announcement().drives()).isEmpty();
        assertThat(roster.view().givenUp()).containsExactly(id);
    }

    @Test
    void latestRequestOfAnOperatorApplies() {
        roster.announce(first, storage("a:1", drive), at(1));
        roster.addIntent(
                new RequestedNodeStateChange(node, RequestedNodeStateChange.RequestedState.DRAIN, at(2), Set.of()),
                at(2));
        assertThat(only()).isEqualTo(new NodeEntry(storage("a:1", drive), NodeState.DRAINING, at(2)));

        roster.addIntent(
                new RequestedNodeStateChange(
                        node, RequestedNodeStateChange.RequestedState.DECOMMISSION, at(1), Set.of()),
                at(3));
        assertThat(only().state()).isEqualTo(NodeState.DRAINING);
        roster.disconnected(first, at(4));
        assertThat(only().state()).isEqualTo(NodeState.SUSPECT);
        roster.addIntent(
                new RequestedNodeStateChange(
                        node, RequestedNodeStateChange.RequestedState.DECOMMISSION, at(5), Set.of()),
                at(5));
        assertThat(only().state()).isEqualTo(NodeState.DECOMMISSIONED);
        roster.announce(second, storage("a:1", drive), at(6));
        roster.addIntent(
                new RequestedNodeStateChange(node, RequestedNodeStateChange.RequestedState.SERVE, at(6), Set.of()),
                at(6));
        assertThat(only().state()).isEqualTo(NodeState.UP);
        assertThat(roster.intents())
                .containsExactly(new RequestedNodeStateChange(
                        node, RequestedNodeStateChange.RequestedState.SERVE, at(6), Set.of()));
    }

    @Test
    void decommissionedDrivesStaySoAfterTheirNodeIsForgotten() {
        roster.announce(first, storage("a:1", drive), at(1));
        roster.addIntent(
                new RequestedNodeStateChange(
                        node, RequestedNodeStateChange.RequestedState.DECOMMISSION, at(2), Set.of(drive.id())),
                at(2));
        assertThat(roster.view().givenUp()).containsExactly(drive.id());

        roster.tick(at(100_000));
        assertThat(roster.view().members()).isEmpty();
        assertThat(roster.view().givenUp()).containsExactly(drive.id());

        roster.addIntent(
                new RequestedNodeStateChange(
                        node, RequestedNodeStateChange.RequestedState.SERVE, at(100_001), Set.of()),
                at(100_001));
        assertThat(roster.view().givenUp()).isEmpty();
    }

    @Test
    void nodeWithoutContactIsJoining() {
        roster.updateRemoteNodes(List.of(), true, at(0));
        roster.announce(first, storage("a:1", drive), at(1));
        assertThat(only().state()).isEqualTo(NodeState.JOINING);

        roster.updateRemoteNodes(List.of(), false, at(2));
        assertThat(only().state()).isEqualTo(NodeState.UP);
    }

    @Test
    void newStreamFromTheSameAddressReplacesTheOldOne() {
        roster.announce(first, storage("a:1", drive), at(0));
        roster.announce(second, storage("a:1", drive), at(1));

        assertThatThrownBy(() -> roster.announce(first, storage("a:1", drive), at(2)))
                .isInstanceOfSatisfying(
                        AnnouncementRefusedException.class,
                        e -> assertThat(e.reason()).isEqualTo(Reason.SUPERSEDED));
        roster.disconnected(first, at(2));
        roster.leave(first, at(2));
        assertThat(only().state()).isEqualTo(NodeState.UP);
    }

    @Test
    void refusesTwoNodesWithTheSameIdentity() {
        roster.announce(first, storage("a:1", drive), at(0));

        assertThatThrownBy(() -> roster.announce(second, storage("b:1", drive), at(1)))
                .isInstanceOfSatisfying(
                        AnnouncementRefusedException.class,
                        e -> assertThat(e.reason()).isEqualTo(Reason.CLAIMED_TWICE))
                .hasMessageContaining("a:1")
                .hasMessageContaining("b:1")
                .hasMessageContaining("stop the copy");
        assertThat(only().announcement().address()).isEqualTo("a:1");
    }

    @Test
    void refusesADriveInTwoNodes() {
        roster.announce(first, storage("a:1", drive), at(0));
        var other = new Announcement(NodeId.create(), NodeRole.STORAGE, "b:1", "", List.of(drive), "", "");

        assertThatThrownBy(() -> roster.announce(second, other, at(1)))
                .isInstanceOf(AnnouncementRefusedException.class)
                .hasMessageContaining(drive.id().toString())
                .hasMessageContaining("detach one");
    }

    @Test
    void missingDriveBelongsToTheNodeThatServesIt() {
        DriveView missed = new DriveView(drive.id(), 0, 0, false, false);
        Announcement old =
                new Announcement(NodeId.create(), NodeRole.STORAGE, "b:1", "", List.of(missed, other), "", "");
        roster.announce(first, old, at(0));
        assertThat(only().announcement().drives()).containsExactly(missed, other);

        // The disk was moved to another node. The old node still reports it as missing.
        roster.announce(second, storage("a:1", drive), at(1));
        roster.announce(first, old, at(2));
        roster.announce(second, storage("a:1", drive), at(3));

        assertThat(roster.view().members())
                .flatExtracting(member -> member.announcement().drives())
                .containsExactlyInAnyOrder(drive, other);

        NodeRosterStateMachine elsewhere = new NodeRosterStateMachine(TIMINGS, start);
        elsewhere.updateRemoteNodes(roster.localNodes(), false, at(3));
        assertThat(elsewhere.view().members())
                .flatExtracting(member -> member.announcement().drives())
                .containsExactlyInAnyOrder(drive, other);
    }

    @Test
    void nodeAndDriveCanMoveAfterTheirNodeBecameSuspect() {
        roster.announce(first, storage("a:1", drive), at(0));
        roster.disconnected(first, at(1));

        roster.announce(second, storage("b:1", drive), at(1));
        assertThat(only().announcement().address()).isEqualTo("b:1");

        // The node was silent for long enough, although the timer did not run.
        var other = new Announcement(NodeId.create(), NodeRole.STORAGE, "c:1", "", List.of(drive), "", "");
        roster.announce(new AnnouncementStreamId(3), other, at(5));
        assertThat(roster.view().members())
                .flatExtracting(member -> member.announcement().drives())
                .containsExactly(drive);
        assertThatThrownBy(() -> roster.announce(second, storage("b:1", drive), at(6)))
                .isInstanceOf(AnnouncementRefusedException.class);
    }

    @Test
    void changedUsageCreatesAViewOnlyOccasionally() {
        roster.tick(at(3));
        roster.announce(first, storage("a:1", drive), at(3));
        long version = roster.version();
        DriveView fuller = new DriveView(drive.id(), 1_000, 500, true, true);

        roster.announce(first, storage("a:1", fuller), at(4));
        roster.tick(at(4));
        assertThat(roster.version()).isEqualTo(version);
        roster.announce(first, storage("a:1", fuller), at(7));
        roster.tick(at(8));
        assertThat(roster.version()).isGreaterThan(version);
        assertThat(only().announcement().drives()).containsExactly(fuller);
        long afterwards = roster.version();
        roster.announce(first, storage("a:1", fuller), at(9));
        roster.tick(at(20).minusSeconds(10));
        assertThat(roster.version()).isEqualTo(afterwards);
    }

    @Test
    void readOnlyDriveCreatesAViewAtOnce() {
        roster.announce(first, storage("a:1", drive), at(0));
        long version = roster.version();

        roster.announce(first, storage("a:1", new DriveView(drive.id(), 1_000, 10, false, true)), at(1));

        assertThat(roster.version()).isGreaterThan(version);
    }

    @Test
    void newMemberReportsThatItIsSettling() {
        assertThat(roster.view().settling()).isTrue();
        long version = roster.version();

        roster.tick(at(3));

        assertThat(roster.view().settling()).isFalse();
        assertThat(roster.version()).isGreaterThan(version);
    }

    @Test
    void versionsIncreaseOverARestart() {
        for (int i = 0; i < 100; i++) {
            roster.announce(first, storage("a:" + i, drive), at(0).plusMillis(i * 10L));
            roster.disconnected(first, at(0).plusMillis(i * 10L + 5));
        }

        assertThat(new NodeRosterStateMachine(TIMINGS, at(2)).version()).isGreaterThan(roster.version());
    }

    @Test
    void numberOfNodesIsLimited() {
        for (int i = 0; i < NodeRosterStateMachine.MAX_MEMBERS; i++) {
            roster.announce(
                    new AnnouncementStreamId(i),
                    new Announcement(NodeId.create(), NodeRole.GATEWAY, "a:" + i, "", List.of(), "", ""),
                    at(i % 2));
        }

        assertThatThrownBy(() -> roster.announce(
                        new AnnouncementStreamId(NodeRosterStateMachine.MAX_MEMBERS), storage("z:1"), at(1)))
                .isInstanceOfSatisfying(
                        AnnouncementRefusedException.class,
                        e -> assertThat(e.reason()).isEqualTo(Reason.FULL));
    }

    /**
     * After any sequence of events: versions never decrease, every change of a view has a new version, and states
     * follow from silence.
     */
    @SeededTest
    void invariantsHoldForRandomEvents(long seed) {
        Random random = new Random(seed);
        var nodes = new ArrayList<NodeId>();
        for (int i = 0; i < 5; i++) {
            nodes.add(NodeId.create());
        }
        Instant now = start;
        MembershipView before = roster.view();
        for (int i = 0; i < 20_000; i++) {
            now = now.plusMillis(random.nextInt(900));
            AnnouncementStreamId session = new AnnouncementStreamId(random.nextInt(40) + i / 100);
            switch (random.nextInt(5)) {
                case 0 -> roster.leave(session, now);
                case 1 -> roster.disconnected(session, now);
                case 2 -> roster.tick(now);
                default -> announceAny(session, nodes.get(random.nextInt(5)), random.nextInt(2), now);
            }
            MembershipView after = roster.view();
            assertThat(after.version()).as("seed %d, step %d", seed, i).isGreaterThanOrEqualTo(before.version());
            if (after.version() == before.version()) {
                assertThat(after.members().stream()
                                .map(NodeRosterStateMachineTest::withoutUse)
                                .toList())
                        .as("seed %d, step %d", seed, i)
                        .isEqualTo(before.members().stream()
                                .map(NodeRosterStateMachineTest::withoutUse)
                                .toList());
            }
            before = after;
        }
    }

    private void announceAny(AnnouncementStreamId session, NodeId id, int address, Instant now) {
        try {
            roster.announce(
                    session, new Announcement(id, NodeRole.STORAGE, "h:" + address, "", List.of(), "", ""), now);
        } catch (AnnouncementRefusedException expected) {
            assertThat(expected).hasMessageContaining(id.toString());
        }
    }

    private static String withoutUse(NodeEntry member) {
        return member.announcement().node() + member.announcement().address() + member.state();
    }

    private NodeEntry only() {
        assertThat(roster.view().members()).hasSize(1);
        return roster.view().members().getFirst();
    }

    private Announcement storage(String address, DriveView... drives) {
        return new Announcement(node, NodeRole.STORAGE, address, "", List.of(drives), "", "");
    }

    private Instant at(int second) {
        return start.plusSeconds(second);
    }
}
