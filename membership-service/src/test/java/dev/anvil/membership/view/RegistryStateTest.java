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

class RegistryStateTest {
    private static final SilentNodeTimeouts TIMINGS = new SilentNodeTimeouts(
            Duration.ofSeconds(3),
            Duration.ofSeconds(10),
            Duration.ofMinutes(10),
            Duration.ofSeconds(3),
            Duration.ofSeconds(5));

    private final Instant start = Instant.parse("2026-01-01T00:00:00Z");
    private final RegistryState registry = new RegistryState(TIMINGS, start);
    private final NodeId node = NodeId.create();
    private final DriveView drive = new DriveView(DriveId.create(), 1_000, 10, true, true);
    private final DriveView other = new DriveView(DriveId.create(), 1_000, 10, true, true);
    private final RegistrationId first = new RegistrationId(1);
    private final RegistrationId second = new RegistrationId(2);

    @Test
    void announcedNodeIsUp() {
        registry.announce(first, storage("a:1", drive), at(1));

        assertThat(registry.view().entries())
                .containsExactly(new NodeEntry(storage("a:1", drive), NodeState.UP, at(1)));
    }

    @Test
    void repeatedAnnouncementHasNoEffect() {
        registry.announce(first, storage("a:1", drive), at(1));
        long version = registry.version();

        registry.announce(first, storage("a:1", drive), at(2));

        assertThat(registry.version()).isEqualTo(version);
        assertThat(only().since()).isEqualTo(at(1));
    }

    @Test
    void silentNodeIsSuspectThenDownThenForgottenOrLost() {
        registry.announce(first, storage("a:1", drive), at(0));

        registry.tick(start.plusMillis(2_999));
        assertThat(only().state()).isEqualTo(NodeState.UP);
        registry.tick(at(3));
        assertThat(only()).isEqualTo(new NodeEntry(storage("a:1", drive), NodeState.SUSPECT, at(3)));
        registry.tick(at(10));
        assertThat(only()).isEqualTo(new NodeEntry(storage("a:1", drive), NodeState.DOWN, at(10)));
        registry.announce(
                second, new Announcement(NodeId.create(), NodeRole.GATEWAY, "g:1", "", List.of(), "", ""), at(0));
        registry.tick(at(599));
        assertThat(registry.view().entries()).extracting(NodeEntry::state).containsOnly(NodeState.DOWN);
        registry.tick(at(600));
        assertThat(only()).isEqualTo(new NodeEntry(storage("a:1", drive), NodeState.LOST, at(600)));
        registry.tick(at(1_000_000));
        assertThat(only().state()).isEqualTo(NodeState.LOST);
    }

    @Test
    void registryIsStableOnlyUntilANodeCanBecomeSuspect() {
        registry.announce(first, storage("a:1", drive), at(0));
        assertThat(registry.isStableUntil(at(1)))
                .as("while the view is settling")
                .isFalse();

        registry.announce(first, storage("a:1", drive), at(100));
        registry.tick(at(100));
        assertThat(registry.isStableUntil(at(102))).isTrue();
        assertThat(registry.isStableUntil(at(103))).isFalse();

        registry.disconnected(first, at(100));
        assertThat(registry.isStableUntil(at(101))).isFalse();
    }

    @Test
    void silenceIsNoticedAfterTheClockWasSetBack() {
        registry.announce(first, storage("a:1", drive), at(3_600));

        registry.tick(at(0));
        registry.tick(at(3));

        assertThat(only().state()).isEqualTo(NodeState.SUSPECT);
    }

    @Test
    void lostNodeIsListedUntilItReturnsOrIsNotNeeded() {
        lose(registry);
        registry.announce(second, storage("a:1", drive), at(700));
        assertThat(only().state()).isEqualTo(NodeState.UP);
        assertThat(registry.view().entries()).hasSize(1);

        RegistryState givenUp = new RegistryState(TIMINGS, start);
        lose(givenUp);
        givenUp.addIntent(
                new NodeIntent(node, NodeIntent.RequestedState.DECOMMISSION, at(700), Set.of(drive.id())), at(700));
        assertThat(givenUp.view().entries())
                .as("workers repair the shards of the lost drive at once")
                .containsExactly(new NodeEntry(storage("a:1", drive), NodeState.DECOMMISSIONED, at(700)));
        assertThat(givenUp.view().givenUp()).containsExactly(drive.id());
        givenUp.forgetDrives(Set.of(drive.id()), at(800));
        assertThat(givenUp.view().entries()).isEmpty();

        RegistryState settled = new RegistryState(TIMINGS, start);
        lose(settled);
        settled.forgetDrives(Set.of(other.id()), at(700));
        assertThat(settled.view().entries()).hasSize(1);
        long version = settled.version();
        settled.forgetDrives(Set.of(drive.id()), at(700));
        assertThat(settled.view().entries()).isEmpty();
        assertThat(settled.version()).isGreaterThan(version);
    }

    @Test
    void lostNodesAreSharedAmongPeers() {
        lose(registry);
        RegistryState elsewhere = new RegistryState(TIMINGS, start);
        elsewhere.addLost(registry.lost(), at(601));
        assertThat(elsewhere.view().entries()).isEqualTo(registry.view().entries());
        List<NodeEntry> old = elsewhere.lost();

        elsewhere.forgetDrives(Set.of(drive.id()), at(700));
        registry.addLost(elsewhere.lost(), at(701));
        assertThat(registry.view().entries()).isEmpty();
        registry.addLost(old, at(702));
        assertThat(registry.view().entries()).as("an outdated report").isEmpty();

        registry.tick(at(10_000_000));
        assertThat(registry.lost()).as("no lost node is kept").isEmpty();
    }

    @Test
    void nodeThatDoesNotReturnAfterAStopOfAllPeersIsLost() {
        Announcement returning = new Announcement(NodeId.create(), NodeRole.STORAGE, "b:1", "", List.of(other), "", "");
        registry.updateRemoteNodes(List.of(new NodeEntry(storage("a:1", drive), NodeState.UP, at(1))), false, at(1));
        registry.announce(first, returning, at(1));

        RegistryState restarted = new RegistryState(TIMINGS, at(100));
        restarted.expect(registry.expectedAfterRestart());
        restarted.announce(first, returning, at(129));
        restarted.tick(at(129));
        assertThat(restarted.lost()).isEmpty();
        assertThat(restarted.expectedAfterRestart()).isEqualTo(registry.expectedAfterRestart());

        restarted.tick(at(130));
        assertThat(restarted.view().entries())
                .containsExactlyInAnyOrder(
                        new NodeEntry(storage("a:1", drive), NodeState.LOST, at(130)),
                        new NodeEntry(returning, NodeState.UP, at(129)));
    }

    @Test
    void nodeWhoseDrivesWereEmptiedWhileThisPeerWasStoppedIsNotLostAgain() {
        lose(registry);
        registry.forgetDrives(Set.of(drive.id()), at(700));

        RegistryState restarted = new RegistryState(TIMINGS, at(800));
        restarted.expect(List.of(new NodeEntry(storage("a:1", drive), NodeState.UP, at(1))));
        restarted.addLost(registry.lost(), at(801));
        restarted.tick(at(900));

        assertThat(restarted.view().entries()).isEmpty();
    }

    /** If a peer is lost with its machine, the services that were registered with it are lost as well. */
    @Test
    void nodesOfALostPeerAreLostToo() {
        NodeEntry down = new NodeEntry(storage("a:1", drive), NodeState.DOWN, at(1));
        NodeEntry gateway = new NodeEntry(
                new Announcement(NodeId.create(), NodeRole.GATEWAY, "a:2", "", List.of(), "", ""),
                NodeState.DOWN,
                at(1));
        registry.updateRemoteNodes(List.of(down, gateway), false, at(2));
        registry.updateRemoteNodes(List.of(), false, at(602));
        assertThat(only()).isEqualTo(new NodeEntry(storage("a:1", drive), NodeState.LOST, at(602)));

        registry.updateRemoteNodes(
                List.of(new NodeEntry(storage("a:1", drive), NodeState.UP, at(700))), false, at(700));
        assertThat(only().state()).isEqualTo(NodeState.UP);
    }

    @Test
    void lostNodeIsRemovedWhenItsDrivesWereMoved() {
        lose(registry);
        Announcement heir = new Announcement(NodeId.create(), NodeRole.STORAGE, "b:1", "", List.of(drive), "", "");
        registry.announce(second, heir, at(700));
        assertThat(only()).isEqualTo(new NodeEntry(heir, NodeState.UP, at(700)));
    }

    private void lose(RegistryState from) {
        from.announce(first, storage("a:1", drive), at(0));
        from.tick(at(600));
        assertThat(from.view().entries()).extracting(NodeEntry::state).containsExactly(NodeState.LOST);
    }

    @Test
    void brokenStreamMakesTheNodeSuspectAtOnce() {
        registry.announce(first, storage("a:1", drive), at(0));

        registry.disconnected(first, at(1));
        assertThat(only()).isEqualTo(new NodeEntry(storage("a:1", drive), NodeState.SUSPECT, at(1)));
        registry.tick(at(10));
        assertThat(only().state()).isEqualTo(NodeState.DOWN);
    }

    @Test
    void announcementMakesASuspectNodeUpAgain() {
        registry.announce(first, storage("a:1", drive), at(0));
        registry.tick(at(12));

        registry.announce(first, storage("a:1", drive), at(13));

        assertThat(only()).isEqualTo(new NodeEntry(storage("a:1", drive), NodeState.UP, at(13)));
    }

    @Test
    void stoppedNodeIsRemovedOrDownIfItHasDrives() {
        registry.announce(first, storage("a:1"), at(0));
        registry.leave(first, at(1));
        assertThat(registry.view().entries()).isEmpty();

        registry.announce(second, storage("a:1", drive), at(2));
        registry.leave(second, at(3));
        registry.tick(at(7));
        assertThat(only()).isEqualTo(new NodeEntry(storage("a:1", drive), NodeState.DOWN, at(3)));
    }

    @Test
    void viewContainsNodesOfOtherPeers() {
        Announcement elsewhere = new Announcement(NodeId.create(), NodeRole.STORAGE, "c:1", "", List.of(other), "", "");
        registry.announce(first, storage("a:1", drive), at(0));
        long version = registry.version();

        registry.updateRemoteNodes(List.of(new NodeEntry(elsewhere, NodeState.SUSPECT, at(1))), false, at(1));

        assertThat(registry.version()).isGreaterThan(version);
        assertThat(registry.view().entries())
                .containsExactlyInAnyOrder(
                        new NodeEntry(storage("a:1", drive), NodeState.UP, at(0)),
                        new NodeEntry(elsewhere, NodeState.SUSPECT, at(1)));
        assertThat(registry.localNodes()).containsExactly(new NodeEntry(storage("a:1", drive), NodeState.UP, at(0)));
    }

    @Test
    void nodeCanMoveToAnotherPeerWithTheSameAddress() {
        registry.updateRemoteNodes(List.of(new NodeEntry(storage("a:1", drive), NodeState.UP, at(0))), false, at(0));

        assertThatThrownBy(() -> registry.announce(first, storage("b:1", drive), at(1)))
                .isInstanceOfSatisfying(
                        AnnouncementRefusedException.class,
                        e -> assertThat(e.reason()).isEqualTo(Reason.CLAIMED_TWICE));
        Announcement thief = new Announcement(NodeId.create(), NodeRole.STORAGE, "b:1", "", List.of(drive), "", "");
        assertThatThrownBy(() -> registry.announce(first, thief, at(1)))
                .isInstanceOf(AnnouncementRefusedException.class);
        registry.announce(first, storage("a:1", drive), at(1));
        assertThat(only().since()).isEqualTo(at(1));
    }

    @Test
    void nodeThatMovedToAnotherPeerIsRemoved() {
        registry.announce(first, storage("a:1", drive), at(5));
        registry.disconnected(first, at(6));
        registry.updateRemoteNodes(List.of(new NodeEntry(storage("a:1", drive), NodeState.UP, at(6))), false, at(7));
        assertThat(registry.localNodes()).isEmpty();
        assertThat(only().state()).isEqualTo(NodeState.UP);

        RegistryState later = new RegistryState(TIMINGS, start);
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
        registry.updateRemoteNodes(List.of(new NodeEntry(before, NodeState.DOWN, at(1))), false, at(1));
        registry.announce(first, storage("a:1", drive), at(2));

        assertThat(registry.view().entries())
                .flatExtracting(entry -> entry.announcement().drives())
                .containsExactlyInAnyOrder(drive, other);
    }

    @Test
    void aSingleDriveIsDrainedAndRemoved() {
        registry.announce(first, storage("a:1", drive), at(1));
        DriveId id = only().announcement().drives().getFirst().id();
        NodeId subject = new NodeId(id.value());

        registry.addIntent(new NodeIntent(subject, NodeIntent.RequestedState.DRAIN, at(2), Set.of()), at(2));
        assertThat(registry.view().draining()).containsExactly(id);
        assertThat(only().state()).isEqualTo(NodeState.UP);
        assertThat(only().announcement().drives()).allMatch(found -> found.readable() && !found.writable());

        registry.addIntent(new NodeIntent(subject, NodeIntent.RequestedState.DECOMMISSION, at(3), Set.of(id)), at(3));
        assertThat(only().announcement().drives()).isEmpty();
        assertThat(registry.view().givenUp()).containsExactly(id);
    }

    @Test
    void maintenanceOutlastsTheLossOfItsNodeEndsByItselfAndLeavesADrainAlone() {
        registry.announce(first, storage("a:1", drive), at(1));
        registry.addIntent(new NodeIntent(node, NodeIntent.RequestedState.DRAIN, at(2), Set.of()), at(2));
        registry.addIntent(NodeIntent.maintenance(node, at(3), at(7_200)), at(3));

        registry.tick(at(7_199));
        assertThat(only().state()).isEqualTo(NodeState.LOST);
        assertThat(registry.view().maintenanceUntil()).containsEntry(drive.id(), at(7_200));
        assertThat(registry.view().draining()).containsExactly(drive.id());

        long version = registry.version();
        registry.tick(at(7_200));
        assertThat(registry.view().maintenanceUntil()).isEmpty();
        assertThat(registry.version()).isGreaterThan(version);
    }

    @Test
    void aPeerThatReturnsCannotBringBackMaintenanceThatWasEnded() {
        registry.announce(first, storage("a:1", drive), at(1));
        NodeIntent announced = NodeIntent.maintenance(node, at(2), at(7_200));
        registry.addIntent(NodeIntent.maintenance(node, at(3), at(3)), at(3));
        registry.tick(at(4));
        registry.addIntent(announced, at(4));
        assertThat(registry.view().maintenanceUntil()).isEmpty();

        registry.tick(at(300_000));
        registry.addIntent(announced, at(300_000));
        assertThat(registry.intents()).isEmpty();
    }

    @Test
    void latestRequestOfAnOperatorApplies() {
        registry.announce(first, storage("a:1", drive), at(1));
        registry.addIntent(new NodeIntent(node, NodeIntent.RequestedState.DRAIN, at(2), Set.of()), at(2));
        assertThat(only()).isEqualTo(new NodeEntry(storage("a:1", drive), NodeState.DRAINING, at(2)));

        registry.addIntent(new NodeIntent(node, NodeIntent.RequestedState.DECOMMISSION, at(1), Set.of()), at(3));
        assertThat(only().state()).isEqualTo(NodeState.DRAINING);
        registry.disconnected(first, at(4));
        assertThat(only().state()).isEqualTo(NodeState.SUSPECT);
        registry.addIntent(new NodeIntent(node, NodeIntent.RequestedState.DECOMMISSION, at(5), Set.of()), at(5));
        assertThat(only().state()).isEqualTo(NodeState.DECOMMISSIONED);
        registry.announce(second, storage("a:1", drive), at(6));
        registry.addIntent(new NodeIntent(node, NodeIntent.RequestedState.SERVE, at(6), Set.of()), at(6));
        assertThat(only().state()).isEqualTo(NodeState.UP);
        assertThat(registry.intents())
                .containsExactly(new NodeIntent(node, NodeIntent.RequestedState.SERVE, at(6), Set.of()));
    }

    @Test
    void decommissionedDrivesStaySoAfterTheirNodeIsForgotten() {
        registry.announce(first, storage("a:1", drive), at(1));
        registry.addIntent(
                new NodeIntent(node, NodeIntent.RequestedState.DECOMMISSION, at(2), Set.of(drive.id())), at(2));
        assertThat(registry.view().givenUp()).containsExactly(drive.id());

        registry.tick(at(100_000));
        assertThat(registry.view().entries()).isEmpty();
        assertThat(registry.view().givenUp()).containsExactly(drive.id());

        registry.addIntent(new NodeIntent(node, NodeIntent.RequestedState.SERVE, at(100_001), Set.of()), at(100_001));
        assertThat(registry.view().givenUp()).isEmpty();
    }

    @Test
    void nodeWithoutContactIsJoining() {
        registry.updateRemoteNodes(List.of(), true, at(0));
        registry.announce(first, storage("a:1", drive), at(1));
        assertThat(only().state()).isEqualTo(NodeState.JOINING);

        registry.updateRemoteNodes(List.of(), false, at(2));
        assertThat(only().state()).isEqualTo(NodeState.UP);
    }

    @Test
    void newStreamFromTheSameAddressReplacesTheOldOne() {
        registry.announce(first, storage("a:1", drive), at(0));
        registry.announce(second, storage("a:1", drive), at(1));

        assertThatThrownBy(() -> registry.announce(first, storage("a:1", drive), at(2)))
                .isInstanceOfSatisfying(
                        AnnouncementRefusedException.class,
                        e -> assertThat(e.reason()).isEqualTo(Reason.SUPERSEDED));
        registry.disconnected(first, at(2));
        registry.leave(first, at(2));
        assertThat(only().state()).isEqualTo(NodeState.UP);
    }

    @Test
    void refusesTwoNodesWithTheSameIdentity() {
        registry.announce(first, storage("a:1", drive), at(0));

        assertThatThrownBy(() -> registry.announce(second, storage("b:1", drive), at(1)))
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
        registry.announce(first, storage("a:1", drive), at(0));
        var other = new Announcement(NodeId.create(), NodeRole.STORAGE, "b:1", "", List.of(drive), "", "");

        assertThatThrownBy(() -> registry.announce(second, other, at(1)))
                .isInstanceOf(AnnouncementRefusedException.class)
                .hasMessageContaining(drive.id().toString())
                .hasMessageContaining("detach one");
    }

    @Test
    void missingDriveBelongsToTheNodeThatServesIt() {
        DriveView missed = new DriveView(drive.id(), 0, 0, false, false);
        Announcement old =
                new Announcement(NodeId.create(), NodeRole.STORAGE, "b:1", "", List.of(missed, other), "", "");
        registry.announce(first, old, at(0));
        assertThat(only().announcement().drives()).containsExactly(missed, other);

        // The disk was moved to another node. The old node still reports it as missing.
        registry.announce(second, storage("a:1", drive), at(1));
        registry.announce(first, old, at(2));
        registry.announce(second, storage("a:1", drive), at(3));

        assertThat(registry.view().entries())
                .flatExtracting(entry -> entry.announcement().drives())
                .containsExactlyInAnyOrder(drive, other);

        RegistryState elsewhere = new RegistryState(TIMINGS, start);
        elsewhere.updateRemoteNodes(registry.localNodes(), false, at(3));
        assertThat(elsewhere.view().entries())
                .flatExtracting(entry -> entry.announcement().drives())
                .containsExactlyInAnyOrder(drive, other);
    }

    @Test
    void nodeAndDriveCanMoveAfterTheirNodeBecameSuspect() {
        registry.announce(first, storage("a:1", drive), at(0));
        registry.disconnected(first, at(1));

        registry.announce(second, storage("b:1", drive), at(1));
        assertThat(only().announcement().address()).isEqualTo("b:1");

        // The node was silent for long enough, although the timer did not run.
        var other = new Announcement(NodeId.create(), NodeRole.STORAGE, "c:1", "", List.of(drive), "", "");
        registry.announce(new RegistrationId(3), other, at(5));
        assertThat(registry.view().entries())
                .flatExtracting(entry -> entry.announcement().drives())
                .containsExactly(drive);
        assertThatThrownBy(() -> registry.announce(second, storage("b:1", drive), at(6)))
                .isInstanceOf(AnnouncementRefusedException.class);
    }

    @Test
    void changedUsageCreatesAViewOnlyOccasionally() {
        registry.tick(at(3));
        registry.announce(first, storage("a:1", drive), at(3));
        long version = registry.version();
        DriveView fuller = new DriveView(drive.id(), 1_000, 500, true, true);

        registry.announce(first, storage("a:1", fuller), at(4));
        registry.tick(at(4));
        assertThat(registry.version()).isEqualTo(version);
        registry.announce(first, storage("a:1", fuller), at(7));
        registry.tick(at(8));
        assertThat(registry.version()).isGreaterThan(version);
        assertThat(only().announcement().drives()).containsExactly(fuller);
        long afterwards = registry.version();
        registry.announce(first, storage("a:1", fuller), at(9));
        registry.tick(at(20).minusSeconds(10));
        assertThat(registry.version()).isEqualTo(afterwards);
    }

    @Test
    void readOnlyDriveCreatesAViewAtOnce() {
        registry.announce(first, storage("a:1", drive), at(0));
        long version = registry.version();

        registry.announce(first, storage("a:1", new DriveView(drive.id(), 1_000, 10, false, true)), at(1));

        assertThat(registry.version()).isGreaterThan(version);
    }

    @Test
    void newPeerReportsThatItIsSettling() {
        assertThat(registry.view().settling()).isTrue();
        long version = registry.version();

        registry.tick(at(3));

        assertThat(registry.view().settling()).isFalse();
        assertThat(registry.version()).isGreaterThan(version);
    }

    @Test
    void versionsIncreaseOverARestart() {
        for (int i = 0; i < 100; i++) {
            registry.announce(first, storage("a:" + i, drive), at(0).plusMillis(i * 10L));
            registry.disconnected(first, at(0).plusMillis(i * 10L + 5));
        }

        assertThat(new RegistryState(TIMINGS, at(2)).version()).isGreaterThan(registry.version());
    }

    @Test
    void numberOfNodesIsLimited() {
        for (int i = 0; i < RegistryState.MAX_PEERS; i++) {
            registry.announce(
                    new RegistrationId(i),
                    new Announcement(NodeId.create(), NodeRole.GATEWAY, "a:" + i, "", List.of(), "", ""),
                    at(i % 2));
        }

        assertThatThrownBy(() -> registry.announce(new RegistrationId(RegistryState.MAX_PEERS), storage("z:1"), at(1)))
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
        MembershipView before = registry.view();
        for (int i = 0; i < 20_000; i++) {
            now = now.plusMillis(random.nextInt(900));
            RegistrationId session = new RegistrationId(random.nextInt(40) + i / 100);
            switch (random.nextInt(5)) {
                case 0 -> registry.leave(session, now);
                case 1 -> registry.disconnected(session, now);
                case 2 -> registry.tick(now);
                default -> announceAny(session, nodes.get(random.nextInt(5)), random.nextInt(2), now);
            }
            MembershipView after = registry.view();
            assertThat(after.version()).as("seed %d, step %d", seed, i).isGreaterThanOrEqualTo(before.version());
            if (after.version() == before.version()) {
                assertThat(after.entries().stream()
                                .map(RegistryStateTest::withoutUse)
                                .toList())
                        .as("seed %d, step %d", seed, i)
                        .isEqualTo(before.entries().stream()
                                .map(RegistryStateTest::withoutUse)
                                .toList());
            }
            before = after;
        }
    }

    private void announceAny(RegistrationId session, NodeId id, int address, Instant now) {
        try {
            registry.announce(
                    session, new Announcement(id, NodeRole.STORAGE, "h:" + address, "", List.of(), "", ""), now);
        } catch (AnnouncementRefusedException expected) {
            assertThat(expected).hasMessageContaining(id.toString());
        }
    }

    private static String withoutUse(NodeEntry entry) {
        return entry.announcement().node() + entry.announcement().address() + entry.state();
    }

    private NodeEntry only() {
        assertThat(registry.view().entries()).hasSize(1);
        return registry.view().entries().getFirst();
    }

    private Announcement storage(String address, DriveView... drives) {
        return new Announcement(node, NodeRole.STORAGE, address, "", List.of(drives), "", "");
    }

    private Instant at(int second) {
        return start.plusSeconds(second);
    }
}
