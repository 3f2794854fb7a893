package dev.anvil.membership.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.membership.gossip.SimulatedCluster.Machine;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Seed;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Simulates whole clusters in virtual time. {@code -Danvil.simulations=N} sets the number of runs.
 */
@RunsIn({Level.QUICK, Level.MODELS})
class ClusterSimulationTest {
    private static final Duration TO_MEET = Duration.ofSeconds(5);
    private static final Duration TO_FIND_DOWN = Duration.ofSeconds(14);
    private static final Duration TO_REFUTE = Duration.ofSeconds(6);
    private static final Duration TO_HEAL = Duration.ofSeconds(15);
    private static final Duration TO_SETTLE = Duration.ofSeconds(21);
    private static final Duration TO_REPEAT_REPORTS = Duration.ofSeconds(90);
    private static final int LARGE = 48;

    private final long seed = Seed.value();
    private final int simulations = Integer.getInteger("anvil.simulations", 1);

    @ParameterizedTest
    @CsvSource({"3, 0.0", "3, 0.2", "7, 0.1", "30, 0.2"})
    void allPeersDetectFailuresAndAgree(int size, double loss) {
        for (int run = 0; run < simulations; run++) {
            SimulatedCluster cluster = new SimulatedCluster(size, loss, seed + run);
            assertThat(cluster.runUntil(TO_MEET, SimulatedCluster::agrees)).isLessThan(TO_MEET);
            cluster.run(Duration.ofSeconds(20));
            assertThat(cluster.runUntil(TO_REFUTE, SimulatedCluster::agrees))
                    .as("with message loss a peer may be suspected for a short time")
                    .isLessThan(TO_REFUTE);

            int dead = Math.max(1, size / 5);
            for (int i = 0; i < dead; i++) {
                cluster.machine(i).stopped = true;
            }
            assertThat(cluster.runUntil(TO_FIND_DOWN, SimulatedCluster::agrees)).isLessThan(TO_FIND_DOWN);
            for (int i = 0; i < dead; i++) {
                cluster.restart(cluster.machine(i));
            }
            assertThat(cluster.runUntil(TO_HEAL, SimulatedCluster::agrees)).isLessThan(TO_HEAL);
            assertOthersWereNeverDown(cluster, dead);
        }
    }

    @ParameterizedTest
    @CsvSource({"3", "34"})
    void peerThatStartsAfterAFailureKnowsTheFailedOneAsLongAsTheOthers(int size) {
        SimulatedCluster cluster = settled(size);
        Machine dead = cluster.machine(0);
        dead.stopped = true;
        cluster.run(Duration.ofMinutes(1));

        for (Machine survivor : cluster.machines().subList(1, 3)) {
            cluster.restart(survivor);
            cluster.run(TO_MEET);
            assertThat(survivor.cluster.states()).containsEntry(dead.name, NodeState.DOWN);
        }

        cluster.run(SimulatedCluster.TIMINGS.pruneAfter().minusMinutes(1));
        assertThat(cluster.machines())
                .noneMatch(machine -> machine.cluster.states().containsKey(dead.name));
    }

    @RunsIn(Level.MODELS)
    @Test
    void twoHundredPeersAgree() {
        assertLargeClusterAgrees(200, seed);
    }

    @Test
    void largeClusterAgreesDespiteLostMessages() {
        for (int run = 0; run < simulations; run++) {
            assertLargeClusterAgrees(LARGE, seed + run);
        }
    }

    private static void assertLargeClusterAgrees(int size, long seed) {
        SimulatedCluster cluster = new SimulatedCluster(size, 0.05, seed);
        cluster.run(TO_SETTLE);
        List<Machine> dead = cluster.machines().subList(0, size / 5);
        dead.forEach(machine -> machine.stopped = true);
        assertAgreesWithin(TO_REPEAT_REPORTS, cluster);
        dead.forEach(cluster::restart);
        assertAgreesWithin(TO_REPEAT_REPORTS, cluster);
        assertOthersWereNeverDown(cluster, dead.size());
    }

    @ParameterizedTest
    @CsvSource({"3, 3400", "32, 3400", "33, 3700", "70, 3700"})
    void allPeersSuspectAFailedOneAfterThreeSeconds(int size, int millis) {
        SimulatedCluster cluster = settled(size);
        Machine failed = cluster.machine(0);
        failed.stopped = true;
        cluster.run(Duration.ofMillis(millis));
        assertThat(failed.timesSuspect).isEqualTo(size - 1);
        assertAgreesWithin(Duration.ofMillis(7_200), cluster);

        cluster.restart(failed);
        assertAgreesWithin(TO_MEET, cluster);
        assertThat(cluster.machines().subList(1, size)).allMatch(machine -> machine.timesSuspect == 0);
    }

    @ParameterizedTest
    @CsvSource({"1, 5", "1, 60", "16, 8", "24, 60"})
    void partitionOfALargeClusterHeals(int cut, int seconds) {
        for (int run = 0; run < simulations; run++) {
            SimulatedCluster cluster = new SimulatedCluster(LARGE, 0, seed + run);
            cluster.run(TO_SETTLE);
            cluster.machines().subList(0, cut).forEach(machine -> machine.side = 1);
            cluster.run(Duration.ofSeconds(seconds));
            assertThat(cluster.agrees()).isFalse();
            cluster.machines().forEach(machine -> machine.side = 0);
            assertAgreesWithin(TO_HEAL, cluster);
            assertThat(cluster.machines().subList(cut, LARGE))
                    .as("only the other side considers a peer down")
                    .allMatch(machine -> machine.timesDown <= cut);
        }
    }

    @Test
    void largeClusterBoundsTheHeartbeatsAndNeighboursOfEachPeer() {
        SimulatedCluster cluster = settled(LARGE);

        assertThat(heartbeatsPerSecond(cluster)).isLessThan(22);
        assertThat(cluster.machines())
                .allMatch(machine -> machine.cluster.neighbours().size() == 9);
        assertOthersWereNeverDown(cluster, 0);
    }

    private static long heartbeatsPerSecond(SimulatedCluster cluster) {
        cluster.run(TO_SETTLE);
        long before = cluster.heartbeats;
        cluster.run(Duration.ofSeconds(10));
        return (cluster.heartbeats - before) / 10 / cluster.machines().size();
    }

    private SimulatedCluster settled(int size) {
        SimulatedCluster cluster = new SimulatedCluster(size, 0, seed);
        cluster.run(TO_SETTLE);
        return cluster;
    }

    private static void assertAgreesWithin(Duration limit, SimulatedCluster cluster) {
        assertThat(cluster.runUntil(limit, SimulatedCluster::agrees)).isLessThan(limit);
    }

    @ParameterizedTest
    @CsvSource({"4, 2", "6, 3", "25, 12"})
    void partitionHeals(int size, int cut) {
        SimulatedCluster cluster = new SimulatedCluster(size, 0.05, seed);
        cluster.run(TO_MEET);
        for (int i = 0; i < cut; i++) {
            cluster.machine(i).side = 1;
        }
        cluster.run(Duration.ofSeconds(40));
        assertThat(cluster.agrees()).isFalse();
        cluster.machines().forEach(machine -> machine.side = 0);
        assertThat(cluster.runUntil(TO_HEAL, SimulatedCluster::agrees)).isLessThan(TO_HEAL);
    }

    @Test
    void suspendedPeerReturnsWithoutSuspectingOthers() {
        SimulatedCluster cluster = new SimulatedCluster(7, 0.05, seed);
        cluster.run(TO_MEET);
        Machine suspended = cluster.machine(3);
        suspended.stopped = true;
        cluster.run(Duration.ofSeconds(30));
        suspended.stopped = false;
        assertThat(cluster.runUntil(TO_HEAL, SimulatedCluster::agrees)).isLessThan(Duration.ofSeconds(5));
        List<Integer> others = cluster.machines().stream()
                .filter(machine -> machine != suspended)
                .map(machine -> machine.timesDown)
                .toList();
        assertThat(others).containsOnly(0);
    }

    @Test
    void stateIsStableUnderFrequentRestarts() {
        SimulatedCluster cluster = new SimulatedCluster(30, 0.05, seed);
        Random random = new Random(seed);
        cluster.run(TO_MEET);
        int restarting = 6;
        for (int round = 0; round < 10; round++) {
            Machine machine = cluster.machine(random.nextInt(restarting));
            if (machine.stopped) {
                cluster.restart(machine);
            } else {
                machine.stopped = true;
            }
            cluster.run(Duration.ofSeconds(2 + random.nextInt(8)));
        }
        assertOthersWereNeverDown(cluster, restarting);
        assertThat(cluster.runUntil(TO_HEAL, SimulatedCluster::agrees)).isLessThan(TO_HEAL);
    }

    private static void assertOthersWereNeverDown(SimulatedCluster cluster, int restarting) {
        assertThat(cluster.machines().subList(restarting, cluster.machines().size()))
                .allSatisfy(machine -> assertThat(machine.timesDown)
                        .as("%s was down", machine.name)
                        .isZero());
    }
}
