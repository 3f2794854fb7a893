package dev.anvil.gateway.background.finding;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.admin.v1.ClusterView;
import dev.anvil.admin.v1.CountTasksResponse;
import dev.anvil.admin.v1.Drive;
import dev.anvil.admin.v1.EventTargetStatus;
import dev.anvil.admin.v1.Node;
import dev.anvil.admin.v1.NodeState;
import dev.anvil.admin.v1.Role;
import dev.anvil.admin.v1.SpaceDescription;
import dev.anvil.admin.v1.TaskCount;
import dev.anvil.admin.v1.TaskState;
import dev.anvil.admin.v1.TaskType;
import dev.anvil.gateway.backend.catalogue.CatalogueAvailability;
import dev.anvil.metadata.v1.ListMassDeletionsResponse.Deletion;
import dev.anvil.model.DriveList;
import dev.anvil.model.RedundancyScheme;
import dev.anvil.model.finding.Finding;
import dev.anvil.model.finding.Finding.Kind;
import dev.anvil.model.finding.Finding.Severity;
import dev.anvil.model.redundancy.CatalogueServer;
import dev.anvil.model.redundancy.LastBackup;
import dev.anvil.model.redundancy.RedundancyReport;
import dev.anvil.model.redundancy.RedundancyReport.Repair;
import dev.anvil.model.redundancy.RedundancyReport.State;
import dev.anvil.model.redundancy.RedundancyReport.StoredObjects;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.status.DrainDelays;
import dev.anvil.status.DriveSpace;
import dev.anvil.status.EnumWords;
import dev.anvil.status.TrafficStatistics;
import dev.anvil.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

class FindingCollectorTest implements StoreFacts, CatalogueAvailability {
    private String driveProblem = "Input/output error";
    private Instant now = Instant.parse("2030-01-01T00:00:00Z");
    private RedundancyReport redundancy = report("One more failure loses data");
    private final List<String> draining = new ArrayList<>();
    private List<Node> services = List.of(storage("up", "up", 50));
    private final List<TaskCount> tasks = new ArrayList<>();
    private final List<Deletion> deletions = new ArrayList<>();
    private final List<TrafficStatistics> samples = new ArrayList<>();
    private final List<EventTargetStatus> targets = new ArrayList<>();
    private final List<Finding> own = new ArrayList<>();
    private final List<Mute> mutes = new ArrayList<>();
    private List<Finding> shared = List.of();
    private final SpaceDescription.Builder space = SpaceDescription.newBuilder();
    private BooleanSupplier halted = () -> false;
    private boolean wrongCatalogue;
    private Optional<String> outage = Optional.empty();
    private final FindingCollector collector =
            new FindingCollector(this, () -> redundancy, this, () -> List.copyOf(own), () -> mutes, () -> now);

    @Test
    void healthyAndDecommissionedNodesAreNoFindings() {
        services = List.of(storage("up", "up", 50), storage("decommissioned", "down", 100));
        assertThat(kinds()).isEmpty();
    }

    @Test
    void aStoreWithoutAWorkerIsCriticalOnceItHasStarted() {
        Node gateway = service(Role.ROLE_GATEWAY, NodeState.NODE_STATE_UP, 10);
        services = List.of(gateway);
        assertThat(kinds()).isEmpty();

        now = now.plusSeconds(60);
        assertThat(kinds()).containsExactly(Kind.SERVICE_MISSING);

        services = List.of(gateway, service(Role.ROLE_GC_WORKER, NodeState.NODE_STATE_UP, 0));
        assertThat(kinds()).isEmpty();
    }

    @Test
    void degradedObjectsGiveNoAdviceAboutDrivesWhileNoWorkerRuns() {
        Node gateway = service(Role.ROLE_GATEWAY, NodeState.NODE_STATE_UP, 60);
        redundancy =
                report(State.DEGRADED, "", new Finding(Kind.OBJECTS_DEGRADED, Severity.WARN, "Some", "Remove it."));
        services = List.of(gateway);
        assertThat(collector.collect().getLast().text()).contains("until a worker runs");

        services = List.of(gateway, service(Role.ROLE_GC_WORKER, NodeState.NODE_STATE_UP, 0));
        assertThat(collector.collect().getLast().text()).endsWith("Remove it.");
    }

    @Test
    void aKilledServiceIsAWarningUntilAnotherHasStarted() {
        Node killed = service(Role.ROLE_METADATA, NodeState.NODE_STATE_DOWN, 60);
        Node old = service(Role.ROLE_METADATA, NodeState.NODE_STATE_UP, 3_600);
        services = List.of(killed, old);
        assertThat(collector.collect()).map(Finding::severity).containsExactly(Severity.WARN);

        services = List.of(killed, old, service(Role.ROLE_METADATA, NodeState.NODE_STATE_UP, 30));
        assertThat(kinds()).isEmpty();
    }

    private Node service(Role role, NodeState state, int secondsAgo) {
        return Node.newBuilder()
                .setNodeId(UUID.randomUUID().toString())
                .setRole(role)
                .setState(state)
                .setGrpcAddress("host:1")
                .setSinceMillis(now.minusSeconds(secondsAgo).toEpochMilli())
                .build();
    }

    @Test
    void aCheckThatIsImpossibleIsAFindingAndHidesNoOther() {
        halted = () -> {
            throw ServiceFailure.unavailable("no connection", new IOException());
        };
        tasks.add(TaskCount.newBuilder()
                .setType(TaskType.TASK_TYPE_EXPIRE)
                .setState(TaskState.TASK_STATE_DEAD_LETTER)
                .setCount(1)
                .build());
        deletions.add(deletion("", "1:job:KEY"));
        assertThat(kinds()).containsExactly(Kind.REDUNDANCY_UNKNOWN, Kind.MASS_DELETION, Kind.TASKS_FAILED);
        redundancy = RedundancyReport.unknown(null, "The store does not answer.");
        assertThat(kinds()).containsExactly(Kind.REDUNDANCY_UNKNOWN);
    }

    @Test
    void aMassDeletionSaysHowToUndoIt() {
        deletions.add(deletion("END", ""));
        assertThat(collector.collect())
                .map(Finding::text)
                .anyMatch(text -> text.contains("the command that `anvil history photos` prints"));
    }

    @Test
    void aMinoritySaysThatRequestsAreRefusedAndWhichNodesAreDown() {
        outage = Optional.of("this node reaches no majority");
        services = List.of(storage("down", "up", 50));
        assertThat(kinds()).containsExactly(Kind.CATALOGUE_UNREACHABLE, Kind.NODE_DOWN);
        assertThat(collector.collect().getFirst().text()).contains("Requests are refused", "no majority");
    }

    @Test
    void givingUpANodeIsAdvisedOnlyWhenItIsLostAndAllObjectsAreKnownToBeReadable() {
        services = List.of(storage("down", "up", 50));
        assertThat(collector.collect().getFirst().text()).doesNotContain("--accept-loss");

        services = List.of(storage("lost", "up", 50));
        assertThat(collector.collect().getFirst().text()).contains("--accept-loss");

        redundancy = report(RedundancyReport.State.UNREADABLE, "3 objects are unreadable");
        assertThat(collector.collect().getFirst().text())
                .contains("Find out why its pod")
                .doesNotContain("--accept-loss");

        redundancy = report(State.DEGRADED, "", new Finding(Kind.COUNTING, Severity.INFO, "Half is counted", ""));
        assertThat(collector.collect()).noneMatch(finding -> finding.text().contains("--accept-loss"));

        redundancy = RedundancyReport.unknown(null, "The catalogue cannot be asked.");
        assertThat(collector.collect()).noneMatch(finding -> finding.text().contains("--accept-loss"));
    }

    @Test
    void stuckTasksAreAFindingUnlessAnOutageExplainsThem() {
        services = List.of(storage("up", "up", 50).toBuilder()
                .setTaskProblems("upkeep fails")
                .build());
        assertThat(kinds()).containsExactly(Kind.TASK_STUCK);
        assertThat(collector.collect().getFirst().text()).contains("node-1", "upkeep fails");

        outage = Optional.of("no majority");
        assertThat(kinds()).containsExactly(Kind.CATALOGUE_UNREACHABLE);
    }

    @Test
    void wrongCatalogueIsNamedWithItsRemedy() {
        outage = Optional.of("the drives belong to catalogue A");
        wrongCatalogue = true;

        assertThat(kinds()).containsExactly(Kind.WRONG_CATALOGUE);
        assertThat(collector.collect().getFirst().text()).contains("catalogue A", "REGIONAL_DATABASE_URL");
    }

    @Test
    void findingsAreSortedBySeverity() {
        redundancy = report("", new Finding(Kind.LIMITED_REDUNDANCY, Severity.INFO, "A single disk", ""));
        tasks.add(TaskCount.newBuilder()
                .setType(TaskType.TASK_TYPE_EXPIRE)
                .setState(TaskState.TASK_STATE_DEAD_LETTER)
                .setCount(1)
                .build());
        halted = () -> true;
        services = List.of(storage("up", "read-only", 99), storage("up", "unreachable", 99));
        assertThat(kinds())
                .containsExactly(
                        Kind.DRIVES_UNREACHABLE,
                        Kind.DRIVES_FULL,
                        Kind.SPACE_LOW,
                        Kind.DELETION_HALTED,
                        Kind.TASKS_FAILED,
                        Kind.LIMITED_REDUNDANCY);
    }

    @Test
    void failedDriveIsNamedWithItsReasonAndTheRisk() {
        services = List.of(storage("up", "down", 50));
        assertThat(collector.collect().getFirst().text())
                .contains(
                        "Drive drive-1 of node-1 has failed",
                        "/data/drive-1 reports: Input/output error",
                        "One more failure");
    }

    @Test
    void loadingDriveShowsItsProgressAndHasNotFailed() {
        driveProblem = "rebuilding its index (37 %)";
        for (String state : List.of("up", "draining")) {
            Node.Builder node = storage(state, "down", 50).toBuilder();
            node.getDrivesBuilder(0).setLoading(true);
            services = List.of(node.build());
            assertThat(kinds()).containsExactly(Kind.DRIVE_LOADING);
            assertThat(collector.collect().getFirst().text())
                    .contains("Drive drive-1 of node-1 is rebuilding its index (37 %)", "One more failure");
        }
    }

    @Test
    void slowDriveIsNamed() {
        Node.Builder node = storage("up", "up", 50).toBuilder();
        node.getDrivesBuilder(0).setFolder("/mnt/d3").setSlow(true);
        services = List.of(node.build());
        assertThat(kinds()).containsExactly(Kind.DRIVE_SLOW);
        assertThat(collector.collect().getFirst().text()).contains("/mnt/d3", "much slower than its peers");
    }

    @Test
    void warningOfAWorkingDriveIsAFinding() {
        Node.Builder node = storage("up", "up", 50).toBuilder();
        node.getDrivesBuilder(0).setProblem("a segment has unreadable areas");
        services = List.of(node.build());
        assertThat(kinds()).containsExactly(Kind.DRIVE_WARNING);
        assertThat(collector.collect().getFirst().text()).contains("unreadable areas");
    }

    @Test
    void aDelayedDrainIsAFindingUntilItIsCancelled() {
        services = List.of(storage("up", "up", 50));
        draining.add(services.getFirst().getDrives(0).getDriveId());
        assertThat(collector.collect())
                .filteredOn(finding -> finding.kind() == Kind.DRAIN_STUCK)
                .singleElement()
                .matches(finding -> finding.text().contains("no drive has room"));
        services = List.of(storage("up", "up", 50));
        assertThat(kinds()).isEmpty();
    }

    @Test
    void aDriveThatIsBeingReplacedHasNotFailed() {
        driveProblem = DriveList.BEING_REPLACED;
        services = List.of(storage("up", "down", 50));
        assertThat(collector.collect())
                .filteredOn(finding -> finding.kind() == Kind.DRIVE_FAILED)
                .extracting(finding -> finding.severity() + " " + finding.title())
                .containsExactly("WARN Drive drive-1 of node-1 is being replaced");
    }

    @Test
    void spaceThatWillRunOutIsAFindingUnlessTheGrowthWasOnlyMeasuredBriefly() {
        samples.addAll(List.of(sample(0, 40, 0), sample(10, 44, 0), sample(20, 48, 0)));
        assertThat(kinds()).isEmpty();
        samples.add(sample(30, 52, 0));
        now = now.plusSeconds(1_200);
        assertThat(collector.collect())
                .extracting(Finding::title)
                .containsExactly("The drives will be full within 3 hours");
    }

    @Test
    void aDriveWhoseSpaceCannotBeUsedDoesNotEndTheWarning() {
        services = List.of(storage("up", "up", 95));
        assertThat(kinds()).isEmpty();

        services = List.of(storage("up", "up", 99), storage("up", "up", 0));
        space.setRoomBytes(1).setUnusableBytes(99);
        assertThat(collector.collect().getFirst().text())
                .contains("only room for 1 B", "99 B of the free space cannot");
    }

    @Test
    void historyThatWasDeletedForSpaceIsAProblemWithItsReach() {
        space.getShortenedForQuotaBuilder().setBuckets(1);
        assertThat(collector.collect()).hasSize(1).noneMatch(Finding::isProblem);

        space.getShortenedForSpaceBuilder().setBuckets(2).setReachSeconds(3 * 3_600);
        assertThat(collector.collect().getFirst())
                .matches(Finding::isProblem)
                .extracting(Finding::text)
                .asString()
                .contains("2 buckets", "covers 3 h");
    }

    @Test
    void theDiskOfTheCatalogueIsNamedEarlyIfItFillsBeforeTheDrives() {
        CatalogueServer server =
                new CatalogueServer(List.of("regional"), "nas", "/data", 60L << 30, 40L << 30, 0, 0, List.of());

        assertThat(SpaceFindings.ofCatalogue(server, false, new DriveSpace(20, 80, 100)))
                .isPresent();
        assertThat(SpaceFindings.ofCatalogue(server, false, new DriveSpace(80, 20, 100)))
                .isEmpty();
    }

    @Test
    void theDiskOfTheCatalogueIsNotBlamedForTheDrivesOfItsCopies() {
        CatalogueServer server =
                new CatalogueServer(List.of("regional"), "nas", "/data", 1L << 30, 40L << 30, 2, 3, List.of());

        assertThat(SpaceFindings.ofCatalogue(server, true, new DriveSpace(100, 0, 100))
                        .orElseThrow()
                        .text())
                .contains("Add drives")
                .doesNotContain("Enlarge");
    }

    @Test
    void aTargetThatIsFarBehindIsAFinding() {
        targets.add(EventTargetStatus.newBuilder()
                .setTarget("kafka/busy")
                .setLagSeconds(60)
                .build());
        targets.add(EventTargetStatus.newBuilder()
                .setTarget("webhook/down")
                .setLagSeconds(3_600)
                .build());

        assertThat(collector.collect()).extracting(Finding::id).containsExactly("notifications-delayed webhook/down");
    }

    @Test
    void singleFailedRequestsAreNoFinding() {
        samples.add(sample(0, 0, 9));
        assertThat(kinds()).isEmpty();
        samples.add(sample(1, 0, 1));
        assertThat(kinds()).containsExactly(Kind.REQUESTS_FAIL);
    }

    @Test
    void aStoreThatIsNoTrialNeedsABackup() {
        services = List.of(storage("up", "up", 10L << 30));
        assertThat(kinds()).contains(Kind.NO_BACKUP);
    }

    @Test
    void aMutedProblemIsANoticeUntilTheMuteEnds() {
        deletions.add(deletion("", "1:job:KEY"));
        mutes.add(new Mute(Kind.MASS_DELETION, now.plusSeconds(1)));
        assertThat(collector.collect()).hasSize(1).noneMatch(Finding::isProblem);
        now = now.plusSeconds(1);
        assertThat(collector.collect()).hasSize(1).allMatch(Finding::isProblem);
    }

    @Test
    void theFindingsOfOneGatewayAreSharedAndWithdrawn() {
        own.add(new Finding(Kind.CERTIFICATE, Severity.WARN, "It expires", ""));
        collector.synchronize();
        own.clear();
        assertThat(kinds()).containsExactly(Kind.CERTIFICATE);
        collector.synchronize();
        assertThat(kinds()).isEmpty();
    }

    @Test
    void aCertificateIsAFindingOnlyWhenItsRenewalIsLate() {
        assertThat(certificate(90, 15)).isEmpty();
        assertThat(certificate(6, 2)).isEmpty();
        assertThat(certificate(90, 13)).contains(Severity.WARN);
        assertThat(certificate(90, -1)).contains(Severity.BAD);
    }

    @Test
    void everyKindIsDocumented() throws IOException {
        String document = Files.readString(Checkout.root().resolve("docs/operations/alerts.md"));
        assertThat(Kind.values())
                .filteredOn(kind -> !document.contains("`" + kind + "`"))
                .containsExactly(Kind.OTHER);
    }

    private Optional<Severity> certificate(int days, int daysLeft) {
        Instant end = now.plus(Duration.ofDays(daysLeft));
        return CertificateFindings.ofExpiry(end.minus(Duration.ofDays(days)), end, now)
                .map(Finding::severity);
    }

    private List<Kind> kinds() {
        return collector.collect().stream().map(Finding::kind).toList();
    }

    private static TrafficStatistics sample(int minute, long used, long failures) {
        return new TrafficStatistics(
                Instant.EPOCH.plusSeconds(60L * minute),
                Duration.ofSeconds(10),
                new TrafficStatistics.Requests(10, 0, 0, 0, 0),
                0,
                failures,
                List.of(),
                0,
                0,
                0,
                used,
                100);
    }

    private static RedundancyReport report(String summary, Finding... findings) {
        return report(State.COMPLETE, summary, findings);
    }

    private static RedundancyReport report(RedundancyReport.State state, String summary, Finding... findings) {
        return new RedundancyReport(
                state,
                RedundancyScheme.copies(2),
                1,
                0,
                0,
                summary,
                "",
                new StoredObjects(1, 0, 0, 0, 0, 0),
                new Repair(0, 0, 0),
                List.of(),
                LastBackup.NONE,
                List.of(findings));
    }

    private Node storage(String state, String driveState, long used) {
        return Node.newBuilder()
                .setNodeId(UUID.randomUUID().toString())
                .setName("node-1")
                .setRole(Role.ROLE_STORAGE)
                .setState(EnumWords.parse(NodeState.class, state).orElseThrow())
                .setGrpcAddress("host:1")
                .setUnreachable(driveState.equals("unreachable"))
                .addDrives(Drive.newBuilder()
                        .setDriveId(UUID.randomUUID().toString())
                        .setFolder("/data/drive-1")
                        .setDevice("/dev/sdc")
                        .setReadable(!driveState.equals("down"))
                        .setWritable(!driveState.equals("read-only"))
                        .setProblem(driveState.equals("down") ? driveProblem : "")
                        .setCapacityBytes(100)
                        .setUsedBytes(used)
                        .setUsableBytes(100 - used))
                .build();
    }

    @Override
    public ClusterView cluster() {
        return ClusterView.newBuilder()
                .setRegion("r")
                .addAllNodes(services)
                .addAllDrainingDrives(draining)
                .build();
    }

    @Override
    public SpaceDescription space() {
        return space.build();
    }

    @Override
    public CountTasksResponse tasks() {
        return CountTasksResponse.newBuilder().addAllCounts(tasks).build();
    }

    @Override
    public DrainDelays drainDelays() {
        return new DrainDelays(Map.of(services.getFirst().getDrives(0).getDriveId(), "no drive has room"));
    }

    @Override
    public boolean isDeletionHalted() {
        return halted.getAsBoolean();
    }

    @Override
    public List<TrafficStatistics> traffic(Instant after) {
        return samples;
    }

    @Override
    public List<Deletion> massDeletions() {
        return deletions;
    }

    @Override
    public List<EventTargetStatus> eventTargets() {
        return targets;
    }

    @Override
    public List<Finding> sharedFindings() {
        return shared;
    }

    @Override
    public void share(List<Finding> findings) {
        shared = findings;
    }

    @Override
    public Optional<String> problem() {
        return outage;
    }

    @Override
    public boolean isWrong() {
        return wrongCatalogue;
    }

    @Override
    public boolean isFull() {
        return false;
    }

    private static Deletion deletion(String undoUntil, String author) {
        return Deletion.newBuilder()
                .setTenant("default")
                .setBucket("photos")
                .setUndoAt("THEN")
                .setUndoUntil(undoUntil)
                .setObjects(450)
                .setAuthor(author)
                .build();
    }
}
