package dev.anvil.membership.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.membership.gossip.SimulatedCluster.Machine;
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

    private final long seed = Seed.value();
    private final int simulations = Integer.getInteger("anvil.simulations", 1);

    @ParameterizedTest
    @CsvSource({"3, 0.0", "3, 0.2", "7, 0.1", "30, 0.2", "60, 0.05"})
    void allMembersDetectFailuresAndAgree(int size, double loss) {
        for (int run = 0; run < simulations; run++) {
            SimulatedCluster cluster = new SimulatedCluster(size, loss, seed + run);
            assertThat(cluster.runUntil(TO_MEET, SimulatedCluster::agrees)).isLessThan(TO_MEET);
            cluster.run(Duration.ofSeconds(20));
            assertThat(cluster.runUntil(TO_REFUTE, SimulatedCluster::agrees))
                    .as("with message loss a member may be suspected for a short time")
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

    @RunsIn(Level.MODELS)
    @Test
    void twoHundredMembersAgree() {
        SimulatedCluster cluster = new SimulatedCluster(200, 0.05, seed);
        assertThat(cluster.runUntil(TO_MEET, SimulatedCluster::agrees)).isLessThan(TO_MEET);
        for (int i = 0; i < 40; i++) {
            cluster.machine(i).stopped = true;
        }
        assertThat(cluster.runUntil(TO_FIND_DOWN, SimulatedCluster::agrees)).isLessThan(TO_FIND_DOWN);
        assertOthersWereNeverDown(cluster, 40);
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
    void suspendedMemberReturnsWithoutSuspectingOthers() {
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
