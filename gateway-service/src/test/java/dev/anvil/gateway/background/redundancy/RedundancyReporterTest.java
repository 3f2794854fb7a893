package dev.anvil.gateway.background.redundancy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.catalogue.peer.CensusProtoConverter;
import dev.anvil.catalogue.redundancy.BlobCount;
import dev.anvil.catalogue.redundancy.Tolerance;
import dev.anvil.metadata.v1.CatalogueHealthGrpc;
import dev.anvil.metadata.v1.CensusCatalogueGrpc;
import dev.anvil.metadata.v1.CensusGroup;
import dev.anvil.metadata.v1.CensusGroup.Condition;
import dev.anvil.metadata.v1.GetCensusResponse;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.model.finding.Finding;
import dev.anvil.model.redundancy.CatalogueCopies;
import dev.anvil.model.redundancy.CatalogueServer;
import dev.anvil.model.redundancy.CatalogueServer.Standby;
import dev.anvil.model.redundancy.LastBackup;
import dev.anvil.model.redundancy.RedundancyReport;
import dev.anvil.model.redundancy.RedundancyReport.Repair;
import dev.anvil.model.redundancy.RedundancyReport.State;
import dev.anvil.model.redundancy.RedundancyReport.StoredObjects;
import dev.anvil.placement.PlacementView;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.membership.NodeView;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.status.CopiesProtoConverter;
import dev.anvil.testkit.FakeChannel;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RedundancyReporterTest {
    private boolean loading;
    private int nearlyFull;
    private ClusterView view = view(1, 6, false, 0);
    private GetCensusResponse blobs = counted(1, group(500, 2, 0, Condition.COMPLETE));
    private List<CatalogueServer> servers = List.of(included(2, 3, 3));
    private LastBackup backup = LastBackup.NONE;
    private boolean catalogueAnswers = true;

    private final FakeChannel metadata = new FakeChannel()
            .on(CensusCatalogueGrpc.getGetCensusMethod(), _ -> blobs)
            .on(CatalogueHealthGrpc.getDescribeCopiesMethod(), _ -> {
                if (!catalogueAnswers) {
                    throw ServiceFailure.unavailable("no connection", new IOException());
                }
                return CopiesProtoConverter.message(new CatalogueCopies(servers, backup));
            });
    private final RedundancyReporter reporter =
            new RedundancyReporter(() -> view, () -> new PlacementView(List.of()), metadata);

    @Test
    void threeNodesSurviveNoNodeWhileALinkIsMissing() {
        useThreeNodes();
        useMembers(2, voter(1), voter(2));
        view = ClusterView.of(
                1,
                false,
                view.nodes().stream()
                        .map(node -> new NodeView(
                                node.id(),
                                node.role(),
                                node.address(),
                                node.zone(),
                                node.state(),
                                node.since(),
                                node.drives(),
                                false,
                                node.address().host().equals("node0") ? 0 : 1))
                        .toList());

        assertThat(reporter.report().nodes()).isZero();
        assertThat(reporter.report().warnings())
                .extracting(Finding::title)
                .containsExactly("Direct links to other nodes are missing at node1:1, node2:1");
    }

    @Test
    void sixDisksWithThreeStandbysHaveNoFinding() {
        expect(State.COMPLETE, "4+2. Survives the loss of 2 disks.");
    }

    @Test
    void oneDiskIsOnlyANotice() {
        view = view(1, 6, true, 0);
        blobs = counted(1, group(500, 0, 0, Condition.COMPLETE));
        servers = List.of(included(0, 0, 0));
        expect(
                State.COMPLETE,
                "4+2. Does not survive the loss of a disk. Drives share a disk: mount a disk for each.",
                "INFO Anvil runs on a single disk");
    }

    @Test
    void objectsThatReferToAReplacedDriveAreTheWeakestPart() {
        blobs = counted(1, group(43, 2, 0, Condition.COMPLETE), group(215, 1, 0, Condition.REPAIRING));
        expect(
                State.DEGRADED,
                "4+2. Survives the loss of 1 disk. 215 objects survive only one more disk.",
                "WARN 215 objects are being repaired");
        assertThat(reporter.report().objects()).isEqualTo(new StoredObjects(1, 0, 0, 215, 2_150, 0));
        assertThat(reporter.report().repair()).isEqualTo(new Repair(43, 215, 60));
    }

    @Test
    void twoCopiesAreAWarningIfTheOtherDrivesLackRoom() {
        blobs = counted(1, group(500, 2, 0, Condition.COMPLETE), group(3, 1, 0, Condition.COMPLETE));
        assertThat(reporter.report().warnings()).isEmpty();
        nearlyFull = 4;
        view = view(1, 6, false, 0);
        assertThat(reporter.report().warnings())
                .extracting(Finding::title)
                .containsExactly("Objects get less redundancy, because 4 drives are nearly full");
    }

    @Test
    void loadingDrivesDoNotCountButNeedNoRepair() {
        loading = true;
        view = view(1, 6, false, 2);
        blobs = counted(1, group(1, 0, 0, Condition.DRIVE_ABSENT));
        expect(
                State.DEGRADED,
                "4+2. One more failure loses data. 1 object survives no further loss of a disk. 2 drives are loading.",
                "BAD 1 object is waiting for a missing drive");
        assertThat(reporter.report().warnings().getFirst().explanation()).contains("need no repair");
    }

    @Test
    void usedUpParityIsUrgent() {
        view = view(1, 6, false, 2);
        blobs = counted(1, group(1, 0, 0, Condition.NO_TARGET));
        expect(
                State.DEGRADED,
                "4+2. One more failure loses data. 1 object survives no further loss of a disk. 2 drives are missing.",
                "BAD 1 object cannot be repaired");
    }

    @Test
    void aRepairWithoutRoomSaysHowToMakeSome() {
        nearlyFull = 6;
        view = view(1, 7, false, 1);
        blobs = counted(1, group(1, 1, 0, Condition.NO_TARGET));

        assertThat(reporter.report().warnings())
                .anyMatch(finding -> finding.text().contains("--retention"));
    }

    @Test
    void objectsAreCalledUnreadableOnlyAfterTheCount() {
        CensusGroup unreadable = group(7, -1, -1, Condition.UNREADABLE);
        blobs = counted(0.5, unreadable);
        assertThat(reporter.report().summary()).isEqualTo("Some objects may be unreadable");
        blobs = counted(1, unreadable);
        expect(State.UNREADABLE, "4+2. 7 objects are unreadable.", "BAD 7 objects are unreadable");
        assertThat(reporter.report().disks()).isZero();
    }

    @Test
    void adviceForUnreadableObjectsDependsOnWhetherADiskIsMissing() {
        blobs = counted(1, group(7, -1, -1, Condition.UNREADABLE));
        assertThat(reporter.report().findings().getFirst().text())
                .contains("No disk is missing", "anvil admin verify --contents");
        view = view(1, 6, false, 3);
        assertThat(reporter.report().findings().getFirst().text()).contains("Keep the missing disks");
    }

    @Test
    void anUnfinishedCountIsAFinding() {
        blobs = counted(0.25, group(500, 0, 0, Condition.COMPLETE));
        expect(
                State.COUNTING,
                "4+2. Not known to survive the loss of a disk. The objects are being counted (25 %).",
                "INFO The objects are being counted (25 %)");
    }

    @Test
    void aCatalogueWithoutCopiesSurvivesNoDisk() {
        servers = List.of(included(0, 0, 0));
        expect(
                State.COMPLETE,
                "4+2. Does not survive the loss of a disk. The catalogue on node1 has no copy.",
                "WARN The catalogue on node1 has no copy");
    }

    @Test
    void fewerStandbysThanWantedAreAWarningBeforeTheyLimitTheResult() {
        servers = List.of(included(2, 2, 3));
        expect(
                State.DEGRADED,
                "4+2. Survives the loss of 2 disks.",
                "WARN The catalogue on node1 has 2 of 3 synchronous copies");
    }

    @Test
    void standbysOnFailedDrivesDoNotCount() {
        view = view(1, 12, false, 11);
        assertThat(reporter.report().disks()).isOne();
        assertThat(reporter.report().weakestPart()).startsWith("The catalogue on node1 has 1 of 3 synchronous copies.");
    }

    @Test
    void threeNodesSurviveNoNodeUntilTheCatalogueIsCopied() {
        useThreeNodes();
        expect(
                State.COMPLETE,
                "8+4. Survives the loss of 2 disks. The catalogue and all its copies are on node1.",
                "WARN The catalogue and all its copies are on node1");
    }

    @Test
    void twoNodesAreToldWhatTheyDoNotSurvive() {
        view = view(2, 6, false, 0);
        assertThat(reporter.report().warnings().getFirst().text())
                .contains("No node serves requests while", "need the other node too", "third node with `anvil join`");
    }

    @Test
    void threeMembersSurviveOneNodeAlthoughCommitsWaitForTwoCopies() {
        view = view(6, 2, false, 0);
        blobs = counted(1, group(500, 4, 2, Condition.COMPLETE));
        useMembers(2, voter(1), voter(2), member(3, Standby.State.BEHIND, Standby.Role.LEARNER, ""));
        expect(
                State.COMPLETE,
                "8+4. Survives the loss of 2 disks or 1 node."
                        + " The objects survive 2 nodes, but the catalogue needs two of its three members.");
    }

    @Test
    void aMemberThatCannotTakeOverIsNamedAndALearnerDoesNotMakeUpForIt() {
        useThreeNodes();
        String title = "The catalogue survives no further failure without node2";
        for (Standby unready : List.of(
                member(2, Standby.State.BEHIND, Standby.Role.VOTER, ""),
                member(2, Standby.State.FAILED, Standby.Role.VOTER, "it does not answer"),
                member(2, Standby.State.SYNCHRONOUS, Standby.Role.VOTER, "its log of Raft is damaged"))) {
            useMembers(1, voter(1), unready, member(3, Standby.State.ASYNCHRONOUS, Standby.Role.LEARNER, ""));
            expect(State.DEGRADED, "8+4. Survives the loss of 1 disk. " + title + ".", "WARN " + title);
            assertThat(reporter.report().warnings().getFirst().explanation())
                    .startsWith("node2 (node2:1): " + unready.note())
                    .contains("`anvil recover`");
        }
    }

    @Test
    void anElectionAmongFourMembersNeedsTheOneThatLeaves() {
        useThreeNodes();
        useMembers(2, voter(1), voter(2), member(3, Standby.State.FAILED, Standby.Role.LEAVING, "it does not answer"));
        String title = "The catalogue survives no further failure without node3";
        expect(State.DEGRADED, "8+4. Survives the loss of 2 disks. " + title + ".", "WARN " + title);
    }

    @Test
    void aNodeThatReplacesItsOwnMemberIsNamedOnce() {
        useThreeNodes();
        useMembers(
                1,
                voter(1),
                member(3, Standby.State.FAILED, Standby.Role.LEAVING, "it does not answer"),
                member(3, Standby.State.BEHIND, Standby.Role.VOTER, ""));
        assertThat(reporter.report().text()).endsWith("The catalogue survives no further failure without node3.");
    }

    @Test
    void membersSurviveAZoneOnlyIfEachIsKnownToHaveItsOwn() {
        view = view(4, 3, false, 0);
        blobs = counted(1, group(new Tolerance(4, 1, 1), Condition.COMPLETE, new BlobCount(1, 1)));
        useMembers(2, voter(1), voter(2));
        assertThat(reporter.report().summary()).endsWith("or 1 node or 1 zone");
        useMembers(2, voter(1), voter(3));
        assertThat(reporter.report().text()).contains("or 1 node.", "members of the catalogue share a zone");
        useMembers(2, voter(1), voter(5));
        assertThat(reporter.report().zones()).isZero();
    }

    @Test
    void differentClocksOfMembersAreAWarning() {
        useThreeNodes();
        Standby.Member late = new Standby.Member("node2:1", Standby.Role.VOTER, "", 40);
        useMembers(2, voter(1), new Standby("node2", "", Standby.State.SYNCHRONOUS, 0L, false, late));
        assertThat(reporter.report().warnings().getFirst().title()).endsWith("differ by 40 seconds");
    }

    @Test
    void theMetricsNameOnlyThePresentPrimary() {
        MeterRegistry registry = new SimpleMeterRegistry();
        RedundancyMeters meters = new RedundancyMeters(reporter, InstantSource.fixed(Instant.EPOCH), registry);
        Duration _ = meters.update();
        useMembers(2, voter(1), voter(2));
        Duration _ = meters.update();
        assertThat(registry.get("anvil.catalogue.primary").gauges())
                .extracting(gauge -> gauge.getId().getTag("host"))
                .containsExactly("node0");
    }

    @Test
    void aStandbyProtectsAgainstTheLossOfANodeOnlyOnAnotherMachine() {
        useThreeNodes();
        Standby remote = new Standby("a", "", Standby.State.SYNCHRONOUS, 0L, false);
        servers = List.of(external(1, remote));
        expect(
                State.COMPLETE,
                "8+4. Survives the loss of 1 disk or 1 node. The objects survive 4 disks, but the catalogue waits for only 1 copy.");
        servers = List.of(external(1, remote, new Standby("b", "", Standby.State.SYNCHRONOUS, 0L, true)));
        assertThat(reporter.report().nodes()).isZero();
    }

    @Test
    void objectsThatWereWrittenBeforeAJoinSurviveNoNode() {
        view = view(3, 2, false, 0);
        servers = List.of(external(1, new Standby("a", "", Standby.State.SYNCHRONOUS, 0L, false)));
        assertThat(reporter.report().nodes()).isZero();
        assertThat(reporter.report().weakestPart()).contains("500 objects have too many shards on one node");
        assertThat(reporter.report().warnings()).extracting(Finding::kind).contains(Finding.Kind.NO_NODE_REDUNDANCY);

        view = view(2, 3, false, 0);
        assertThat(reporter.report().warnings())
                .as("two nodes cannot do better")
                .extracting(Finding::kind)
                .doesNotContain(Finding.Kind.NO_NODE_REDUNDANCY);
    }

    @Test
    void aStandbyWhoseStateIsHiddenDoesNotCount() {
        useThreeNodes();
        servers = List.of(external(1, new Standby("a", "", Standby.State.CONNECTED, null, false)));
        String title = "The catalogue at db:5432 has 1 unverified copy";
        expect(State.COMPLETE, "8+4. Not known to survive the loss of a disk. " + title + ".", "WARN " + title);
        assertThat(reporter.report().nodes()).isZero();
    }

    @Test
    void theWeakerOfTwoServersCounts() {
        servers = List.of(included(2, 3, 3), external(0, new Standby("a", "", Standby.State.ASYNCHRONOUS, 0L, false)));
        String title = "The catalogue at db:5432 has no visible synchronous copy";
        expect(State.COMPLETE, "4+2. Not known to survive the loss of a disk. " + title + ".", "WARN " + title);
    }

    @Test
    void failedAndOverdueBackupsAreWarnings() {
        backup = new LastBackup(null, "", false, "no space", false, true);
        expect(State.COMPLETE, "4+2. Survives the loss of 2 disks.", "WARN The last backup has failed");
        backup = new LastBackup(Instant.EPOCH, "/backups", true, "", false, true);
        expect(State.COMPLETE, "4+2. Survives the loss of 2 disks.", "WARN The scheduled backup is overdue");
        backup = new LastBackup(Instant.EPOCH, "/backups", false, "", true, true);
        expect(State.COMPLETE, "4+2. Survives the loss of 2 disks.", "WARN No backup is complete");
    }

    @Test
    void nothingIsPromisedWhileTheCatalogueDoesNotAnswer() {
        MeterRegistry registry = new SimpleMeterRegistry();
        RedundancyMeters meters = new RedundancyMeters(reporter, InstantSource.fixed(Instant.EPOCH), registry);
        Gauge disks = registry.get("anvil.redundancy.survives")
                .tags("part", "store", "domain", "disk")
                .gauge();
        Duration _ = meters.update();
        assertThat(disks.value()).isEqualTo(2);

        catalogueAnswers = false;
        Duration _ = meters.update();

        expect(
                State.UNKNOWN,
                "4+2. The redundancy is unknown. The catalogue cannot be asked (no connection).",
                "WARN The redundancy is unknown");
        assertThat(disks.value()).isNaN();
        assertThat(registry.get("anvil.redundancy.known").gauge().value()).isZero();
    }

    @Test
    void aPrimaryThatIsNotReadyIsNamedAndNoNodeMayFail() {
        useThreeNodes();
        servers = List.of(new CatalogueServer(
                List.of("regional"),
                "node0",
                "node0:1",
                "/postgres",
                1,
                1L,
                2,
                2,
                List.of(voter(1), voter(2)),
                "it cannot vote yet"));

        RedundancyReport report = reporter.report();

        assertThat(report.nodes()).isZero();
        assertThat(report.text()).contains("The primary of the catalogue, node0, is not ready: it cannot vote yet");
        assertThat(report.warnings())
                .extracting(Finding::text)
                .anyMatch(advice -> advice.contains("reach each other"))
                .noneMatch(advice -> advice.contains("anvil recover"));
    }

    private void expect(State state, String text, String... findings) {
        RedundancyReport report = reporter.report();
        assertThat(report.text()).isEqualTo(text);
        assertThat(report.state()).isEqualTo(state);
        assertThat(report.findings())
                .extracting(finding -> finding.severity() + " " + finding.title())
                .containsExactly(findings);
    }

    private void useThreeNodes() {
        view = view(3, 6, false, 0);
        blobs = counted(1, group(500, 4, 1, Condition.COMPLETE));
    }

    private void useMembers(int quorum, Standby... members) {
        servers = List.of(new CatalogueServer(
                List.of("regional"), "node0", "node0:1", "/postgres", 1, 1L, quorum, 2, List.of(members), ""));
    }

    private static Standby voter(int node) {
        return member(node, Standby.State.SYNCHRONOUS, Standby.Role.VOTER, "");
    }

    private static Standby member(int node, Standby.State state, Standby.Role role, String failure) {
        return new Standby(
                "node" + node, "", state, 0L, false, new Standby.Member("node" + node + ":1", role, failure, 0));
    }

    private static CensusGroup group(long number, int disks, int nodes, Condition condition) {
        return group(new Tolerance(disks, nodes, 0), condition, new BlobCount(number, 10 * number));
    }

    private static CensusGroup group(Tolerance survives, Condition condition, BlobCount count) {
        return CensusGroup.newBuilder()
                .setSurvives(CensusProtoConverter.message(survives))
                .setCondition(condition)
                .setBlobs(count.blobs())
                .setBytes(count.bytes())
                .build();
    }

    private static GetCensusResponse counted(double share, CensusGroup... groups) {
        Tolerance weakest = Stream.of(groups)
                .map(group -> CensusProtoConverter.tolerance(group.getSurvives()))
                .reduce(Tolerance::min)
                .orElseThrow();
        return GetCensusResponse.newBuilder()
                .setSurvives(CensusProtoConverter.message(weakest))
                .addAllHistogram(List.of(groups))
                .setCountedShare(share)
                .setRepairedBlobs(43)
                .setRepairMillisLeft(60_000)
                .build();
    }

    /** The standbys are on the first drives. */
    private static CatalogueServer included(int quorum, int standbys, int wanted) {
        return new CatalogueServer(
                List.of("regional"),
                "node1",
                "/postgres",
                1,
                1L,
                quorum,
                wanted,
                IntStream.rangeClosed(1, standbys)
                        .mapToObj(i ->
                                new Standby("s" + i, "/drive-" + i + "/catalogue", Standby.State.SYNCHRONOUS, 0L, true))
                        .toList());
    }

    private static CatalogueServer external(int quorum, Standby... standbys) {
        return new CatalogueServer(List.of("global"), "db:5432", "", 1, null, quorum, 1, List.of(standbys));
    }

    /** @param failed how many of the last drives of each node have failed */
    private ClusterView view(int nodes, int drivesPerNode, boolean oneDisk, int failed) {
        List<NodeView> all = new ArrayList<>();
        for (int node = 0; node < nodes; node++) {
            List<DriveView> drives = new ArrayList<>();
            for (int i = 1; i <= drivesPerNode; i++) {
                long used = i <= nearlyFull ? 99 : 0;
                boolean works = i <= drivesPerNode - failed;
                drives.add(new DriveView(
                        DriveId.parse(new UUID(node, i).toString()),
                        100,
                        used,
                        works,
                        works,
                        oneDisk ? 1 : 100L * node + i,
                        new DriveView.Space(100 - used, 0),
                        new DriveView.Details("/drive-" + i, "", "", Optional.empty(), loading && !works)));
            }
            all.add(new NodeView(
                    NodeId.create(),
                    NodeRole.STORAGE,
                    new HostPort("node" + node, 1),
                    "zone" + node % 3,
                    NodeState.UP,
                    Instant.EPOCH,
                    drives,
                    false));
        }
        return ClusterView.of(1, false, all);
    }
}
