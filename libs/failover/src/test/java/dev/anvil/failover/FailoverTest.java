package dev.anvil.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.failover.SimulatedMembers.Defect;
import dev.anvil.failover.SimulatedMembers.Link;
import dev.anvil.failover.SimulatedMembers.Node;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Seed;
import dev.anvil.testkit.SeededTest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@RunsIn({Level.QUICK, Level.MODELS})
class FailoverTest {
    private static final int RUNS = Integer.getInteger("anvil.simulation.runs", 20);
    private static final int MINUTE = 60_000;

    private final SimulatedMembers cluster = new SimulatedMembers(Seed.random(), Set.of());

    @SeededTest
    void noAnswerIsLostOrStaleAndTheClusterHeals(long seed) {
        Seed.simulate(seed, RUNS, each -> simulate(each, Set.of()));
    }

    @SeededTest(regressions = 523071415)
    void drainsShrinkTheMembersDespiteFaults(long seed) {
        Seed.simulate(seed, RUNS, FailoverTest::shrinkAndGrow);
    }

    private static void shrinkAndGrow(long seed) {
        Random random = new Random(seed);
        SimulatedMembers cluster = new SimulatedMembers(random, Set.of());
        Stream.of("a", "a").forEach(cluster::join);
        for (int round = 0; round < 6; round++) {
            Node staying = cluster.nodes.get(random.nextInt(Roster.SIZE));
            cluster.nodes.forEach(node -> node.drained = !node.equals(staying) && random.nextBoolean());
            cluster.overloaded = random.nextBoolean();
            for (int fault = 0; fault < 6; fault++) {
                cluster.run(random.nextInt(random.nextBoolean() ? 4_000 : 500));
                injectFault(cluster, cluster.nodes.get(random.nextInt(Roster.SIZE)), random);
            }
            cluster.overloaded = false;
            cluster.cut.clear();
            cluster.nodes.forEach(Node::start);
            cluster.nodes.forEach(node -> node.retiring = false);
            cluster.run(10_000);
            cluster.runUntil(
                    () -> cluster.nodes.stream().noneMatch(node -> node.drained)
                            ? cluster.isHealthy()
                            : !cluster.roster().hasFailover()
                                    && !cluster.primary().drained
                                    && cluster.nodes.stream()
                                            .allMatch(node ->
                                                    node.failover.route().isPresent()),
                    2 * MINUTE);
        }
    }

    @Test
    void aStartingMemberWinsOnlyIfNoStartedOneHasTheSameLog() {
        start("a", "a");
        for (int round = 0; round < 10; round++) {
            Node primary = cluster.primary();
            Node starting = standbys().get(round % 2);
            Node started = standbys().get(1 - round % 2);
            starting.failover.setStarting(true);
            primary.kill();
            Map<Node, LogPosition> reports = new HashMap<>();
            cluster.runUntil(
                    () -> {
                        cluster.nodes.forEach(
                                node -> node.failover.status().report().ifPresent(end -> reports.put(node, end)));
                        return starting.failover.serves() || started.failover.serves();
                    },
                    MINUTE);

            if (starting.failover.serves() && reports.containsKey(starting)) {
                assertThat(reports.get(starting)).isNotEqualTo(reports.get(started));
            }
            starting.failover.setStarting(false);
            primary.start();
            cluster.run(5_000);
            cluster.runUntil(cluster::isHealthy, MINUTE);
        }
    }

    @Test
    void aMemberThatCannotVoteMakesBothOthersNecessary() {
        start("a", "a");
        for (Node unreached : cluster.members()) {
            unreached.failover.setLacksRaftLog(true);
            cluster.run(2_000);

            assertThat(unreached.failover.whyNeeded()).isEmpty();
            assertThat(cluster.members())
                    .filteredOn(node -> !node.equals(unreached))
                    .hasSize(2)
                    .allSatisfy(node -> assertThat(node.failover.whyNeeded().orElseThrow())
                            .contains(unreached.failover.self().address(), "it cannot vote yet"));
            unreached.failover.setLacksRaftLog(false);
        }
    }

    @Test
    void standbysAreNeededUntilTheFirstCheckpointEvenAfterAnotherFailover() {
        start("a", "a");
        Node former = cluster.primary();
        former.failover.setAwaitsCheckpoint(true);
        cluster.run(2_000);
        former.kill();
        var _ = awaitSuccessorOf(former);
        former.start();
        cluster.run(5_000);
        cluster.runUntil(cluster::isHealthy, MINUTE);
        cluster.run(2_000);

        assertThat(cluster.primary().failover.whyNeeded()).isEmpty();
        assertThat(standbys())
                .hasSize(2)
                .allSatisfy(node ->
                        assertThat(node.failover.whyNeeded().orElseThrow()).contains("first checkpoint"));

        cluster.primary().failover.setAwaitsCheckpoint(false);
        cluster.run(2_000);
        assertThat(standbys()).allMatch(node -> node.failover.whyNeeded().isEmpty());
    }

    @Test
    void aRestoredMemberDoesNotElectOneThatLacksCommits() {
        start("a", "a");
        Node primary = cluster.primary();
        Node restored = standbys().getFirst();
        Node behind = standbys().getLast();
        Runnable restore = restored.takeImage();
        cluster.run(11_000);
        behind.kill();
        cluster.run(5_000);
        primary.kill();
        restore.run();

        restored.start();
        Failover outdated = restored.failover;
        cluster.run(MINUTE);
        assertThat(outdated.mayVote()).isFalse();
        behind.start();
        cluster.run(MINUTE);
        assertThat(outdated.mayVote()).isFalse();
        assertThat(behind.failover.route()).isEmpty();

        primary.start();
        cluster.runUntil(cluster::isHealthy, MINUTE);
        assertThat(cluster.roster().isMember(outdated.self().id())).isFalse();
    }

    @Test
    void aFormerPrimaryIsRewound() {
        Node former = divergedPrimary();

        former.start();

        cluster.runUntil(cluster::isHealthy, MINUTE);
        assertThat(former.copies).isEmpty();
    }

    @Test
    void aFormerPrimaryKeepsItsDataWhileAnotherMemberIsAway() {
        Node former = divergedPrimary();
        standbys().forEach(Node::kill);
        cluster.run(5_000);

        former.start();

        cluster.runUntil(() -> former.phase() == ServerPhase.FOLLOWING, MINUTE);
        assertThat(former.copies).containsExactly(CopyReason.REWIND_UNSAFE);
    }

    @Test
    void aFormerPrimaryWaitsForAMemberThatCatchesUp() {
        Node former = divergedPrimary();
        standbys().stream()
                .filter(node -> node != former)
                .forEach(slow -> cluster.cut.add(new Link(slow, cluster.primary(), true)));
        cluster.run(2_000);

        former.start();
        cluster.run(15_000);
        cluster.cut.clear();

        cluster.runUntil(cluster::isHealthy, MINUTE);
        assertThat(former.copies).isEmpty();
    }

    private Node divergedPrimary() {
        start("a", "a");
        Node former = cluster.primary();
        isolate(cluster, former);
        awaitSuccessorOf(former);
        former.kill();
        former.copies.clear();
        cluster.cut.clear();
        return former;
    }

    @Test
    void aStandbyIsCopiedNeitherForAStallNorForOneFailedStart() {
        start("a", "a");
        Node slow = standbys().getFirst();
        slow.copies.clear();

        cluster.cut.add(new Link(slow, cluster.primary(), true));
        cluster.run(2 * MINUTE);
        cluster.cut.clear();
        restartWithFailures(slow, 1);
        assertThat(slow.copies).isEmpty();

        restartWithFailures(slow, 3);
        assertThat(slow.copies).containsExactly(CopyReason.UNREADABLE);
    }

    private void restartWithFailures(Node node, int failures) {
        node.kill();
        node.failingStarts = failures;
        node.start();
        cluster.runUntil(() -> node.phase() == ServerPhase.FOLLOWING, MINUTE);
    }

    @Test
    void aCrashAtAnyTimeDoesNotPassForARollback() {
        start("a", "a");
        List<CatalogueMember> members = cluster.roster().members();

        for (int millis = 0; millis <= 5_000; millis += 250) {
            cluster.run(millis);
            cluster.nodes.forEach(Node::kill);
            cluster.nodes.forEach(Node::start);
            cluster.runUntil(cluster::isHealthy, MINUTE);
        }

        assertThat(cluster.roster().members()).isEqualTo(members);
    }

    @Test
    void requestsWaitForASilentPrimaryBeforeTheirPoolGivesUp() {
        start("a", "a");
        Failover standby = standbys().getFirst().failover;

        isolate(cluster, cluster.primary());

        assertThat(cluster.runUntil(() -> standby.route().isEmpty(), MINUTE)).isLessThan(2_000);
    }

    @Test
    void aDrainedPrimaryDoesNotWaitForADrainedMemberThatIsDead() {
        start("a", "a");
        List<Node> standbys = standbys();
        standbys.getFirst().kill();
        cluster.run(10_000);

        standbys.getFirst().drained = true;
        cluster.primary().drained = true;

        awaitSingleMember(standbys.getLast());
    }

    @Test
    void aNodeGetsTheOnlyCatalogueOnlyIfItsDiskHasRoom() {
        start("a", "a");
        Node staying = standbys().getFirst();
        staying.failover.setFull(true);
        cluster.run(2_000);
        Roster before = cluster.roster();

        cluster.nodes.forEach(node -> node.drained = !node.equals(staying));
        cluster.run(2 * MINUTE);
        assertThat(cluster.roster()).isEqualTo(before);

        staying.failover.setFull(false);
        awaitSingleMember(staying);
    }

    private List<Node> standbys() {
        return cluster.members().stream()
                .filter(node -> !node.equals(cluster.primary()))
                .toList();
    }

    private void awaitSingleMember(Node node) {
        cluster.runUntil(() -> cluster.members().equals(List.of(node)) && node.failover.serves(), 3 * MINUTE);
    }

    @Test
    void neitherAFailureNorARemovalShrinksTheMembers() {
        start("a", "a");
        cluster.primary().retiring = true;
        cluster.primary().kill();

        cluster.run(11 * MINUTE);

        assertThat(cluster.roster().members()).hasSize(Roster.SIZE);
    }

    @ParameterizedTest
    @EnumSource
    void theSimulationNoticesADefect(Defect defect) {
        assertThatThrownBy(() -> LongStream.range(0, 1_000).forEach(seed -> simulate(seed, Set.of(defect))))
                .hasMessageStartingWith("an answer");
    }

    private static void simulate(long seed, Set<Defect> defects) {
        deliverLogAfterElection(seed, defects);
        runFaults(seed, defects);
    }

    /** Random faults rarely meet the moment in which only the rule FENCE prevents a loss. */
    private static void deliverLogAfterElection(long seed, Set<Defect> defects) {
        SimulatedMembers cluster = new SimulatedMembers(new Random(seed), defects);
        Stream.of("a", "a").forEach(cluster::join);
        cluster.runUntil(cluster::isHealthy, MINUTE);
        Node former = cluster.primary();
        isolate(cluster, former);
        cluster.runUntil(
                () -> cluster.nodes.stream()
                        .anyMatch(node -> !node.equals(former) && node.phase() == ServerPhase.PRIMARY),
                MINUTE);
        cluster.cut.removeIf(Link::replication);
        cluster.run(2_000);
    }

    private static void runFaults(long seed, Set<Defect> defects) {
        Random random = new Random(seed);
        SimulatedMembers cluster = new SimulatedMembers(random, defects);
        IntStream.range(0, 2 + random.nextInt(3)).forEach(_ -> cluster.join("a"));
        for (int round = 0; round < 4; round++) {
            cluster.overloaded = random.nextBoolean();
            int dataLoss = round == 0 ? -1 : random.nextInt(16);
            for (int fault = 0; fault < 8; fault++) {
                Node node = cluster.nodes.get(random.nextInt(cluster.nodes.size()));
                if (fault != dataLoss || !cluster.allMembersHaveData()) {
                    injectFault(cluster, node, random);
                } else if (random.nextBoolean()) {
                    node.loseData();
                    node.start();
                } else {
                    node.loseDisk();
                }
                cluster.run(random.nextInt(random.nextBoolean() ? 6_000 : 500));
            }
            cluster.overloaded = false;
            cluster.cut.clear();
            cluster.nodes.forEach(Node::start);
            if (cluster.nodes.stream().filter(node -> !node.retiring).count() < Roster.SIZE) {
                cluster.nodes.forEach(node -> node.retiring = false);
            }
            cluster.run(10_000);
            cluster.runUntil(cluster::isHealthy, 2 * MINUTE);
        }
    }

    private static void injectFault(SimulatedMembers cluster, Node node, Random random) {
        Node other = cluster.nodes.get(random.nextInt(cluster.nodes.size()));
        boolean replication = random.nextBoolean();
        switch (random.nextInt(9)) {
            case 0 -> node.kill();
            case 1 -> cluster.nodes.forEach(Node::start);
            case 2 -> node.freeze(random.nextInt(10_000));
            case 3 -> isolate(cluster, node);
            case 4 -> cluster.cut.add(new Link(node, other, replication));
            case 5, 6 -> cluster.cut.removeIf(link -> link.replication() == replication);
            case 7 -> node.retiring = !node.retiring;
            default -> {
                if (cluster.roster().hasFailover()) {
                    node.crashServer();
                }
            }
        }
    }

    private static void isolate(SimulatedMembers cluster, Node node) {
        cluster.nodes.forEach(other -> cut(cluster, node, other));
    }

    private static void cut(SimulatedMembers cluster, Node one, Node other) {
        for (boolean replication : List.of(false, true)) {
            cluster.cut.addAll(List.of(new Link(one, other, replication), new Link(other, one, replication)));
        }
    }

    @Test
    void twoNodesKeepASingleMemberAndTheThirdBringsFailover() {
        Node second = cluster.join("a");
        cluster.run(MINUTE);
        assertThat(cluster.roster().listed()).hasSize(1);
        assertThat(second.failover.route()).isPresent();

        cluster.join("a");
        cluster.runUntil(cluster::isHealthy, 10_000);
    }

    @Test
    void writesContinueSoonAfterThePrimaryIsCutOff() {
        start("a", "a");
        Node primary = cluster.primary();

        isolate(cluster, primary);

        assertThat(awaitSuccessorOf(primary)).isLessThan(5_500);
        assertThat(primary.failover.route()).isEmpty();
    }

    @Test
    void aPlannedStopDoesNotWaitForTheLease() {
        start("a", "a");

        cluster.primary().failover.prepareStop();

        assertThat(awaitSuccessorOf(cluster.primary())).isLessThan(2_000);
    }

    @Test
    void aNodeWithoutALinkToThePrimaryGoesThroughTheThird() {
        start("a", "a");
        Roster before = cluster.roster();
        List<Node> standbys = cluster.members().stream()
                .filter(node -> !node.equals(cluster.primary()))
                .toList();

        cut(cluster, standbys.getFirst(), cluster.primary());
        cluster.run(MINUTE);

        assertThat(cluster.roster()).isEqualTo(before);
        assertThat(standbys.getFirst().failover.route().orElseThrow().via())
                .isEqualTo(standbys.getLast().failover.self());
    }

    @Test
    void aDrainedPrimaryPassesItsPlaceOn() {
        start("a", "a", "a");
        Node primary = cluster.primary();

        primary.retiring = true;

        cluster.runUntil(() -> cluster.isHealthy() && !cluster.members().contains(primary), MINUTE);
    }

    @Test
    void aDeadMemberIsReplacedButNotDuringARestart() {
        start("a", "a", "a");
        Node dead = cluster.primary();

        dead.kill();

        assertThat(cluster.runUntil(cluster::isHealthy, 11 * MINUTE)).isGreaterThan(9 * MINUTE);
        assertThat(cluster.members()).doesNotContain(dead);
    }

    @Test
    void aMemberThatCannotVoteReturnsUnderANewId() {
        start("a", "a");
        Failover damaged = cluster.primary().failover;

        damaged.setRaftFailure("its log is damaged");

        cluster.runUntil(
                () -> cluster.isHealthy()
                        && !cluster.roster().isMember(damaged.self().id()),
                2 * MINUTE);
    }

    @Test
    void aPrimaryWithAFullDiskHandsOverUnlessOthersAreFullToo() {
        start("a", "a");
        cluster.primary().failover.setFull(true);
        awaitSuccessorOf(cluster.primary());
        cluster.runUntil(cluster::isHealthy, MINUTE);
        Roster afterwards = cluster.roster();

        cluster.nodes.forEach(node -> node.failover.setFull(true));
        cluster.run(MINUTE);

        assertThat(cluster.roster()).isEqualTo(afterwards);
    }

    @Test
    void aPrimaryThatAnswersButCannotReplicateResigns() {
        start("a", "a");

        cluster.nodes.forEach(node -> cluster.cut.add(new Link(node, cluster.primary(), true)));

        awaitSuccessorOf(cluster.primary());
    }

    @Test
    void membersMoveToNewZones() {
        start("a", "a");

        start("b", "b", "c");

        assertThat(cluster.members()).extracting(node -> node.zone).containsExactlyInAnyOrder("a", "b", "c");
    }

    @Test
    void onlyARecoveryDisplacesACatalogueWithSeveralMembers() {
        start("a", "a");
        CatalogueMember other = new CatalogueMember("other", "node9", "");

        assertThat(Roster.single(other, 1, 2, 0).supersedes(cluster.roster())).isFalse();
        assertThat(Roster.single(other, 1, 2, 1).supersedes(cluster.roster())).isTrue();
    }

    private void start(String... zones) {
        Stream.of(zones).forEach(cluster::join);
        cluster.run(5_000);
        cluster.runUntil(cluster::isHealthy, MINUTE);
    }

    private long awaitSuccessorOf(Node primary) {
        return cluster.runUntil(
                () -> cluster.nodes.stream().anyMatch(node -> !node.equals(primary) && node.failover.serves()), MINUTE);
    }
}
