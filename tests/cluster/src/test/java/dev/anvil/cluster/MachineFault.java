package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.testkit.LoopDisk;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** What can happen to a machine of a {@link JoinedCluster}. */
enum MachineFault {
    POWER_FAILURE("The machine loses power"),
    KILLED_ANVIL("Anvil is killed"),
    KILLED_POSTGRES("PostgreSQL is killed"),
    FREEZE("The machine is frozen"),
    PARTITION("The machine is cut off"),
    ONE_SIDED_PARTITION("The machine only sends, or only receives"),
    ONE_LINK("The link between two machines is cut"),
    CLOCK_JUMP("The clock jumps by 1 or 10 minutes"),
    FULL_DISK("The disk is full"),
    HANGING_DISK("The disk hangs"),
    LOST_DISK("The disk dies, and a new machine joins"),
    RETIREMENT("The machine is drained and decommissioned"),
    PLANNED_STOP("The node is stopped, in a rolling restart"),
    POWER_FAILURE_OF_ALL("All machines lose power, and two start again");

    private final String description;

    MachineFault(String description) {
        this.description = description;
    }

    String description() {
        return description;
    }

    boolean isPlanned() {
        return this == PLANNED_STOP || this == RETIREMENT;
    }

    /** Returns what ends the fault. Until then, the other machines have to serve without the victim. */
    Runnable begin(JoinedCluster cluster, Machine victim, Random random) {
        List<Machine> others = new ArrayList<>(cluster.except(victim));
        Collections.shuffle(others, random);
        return switch (this) {
            case POWER_FAILURE -> {
                // A machine without power does not close its connections.
                cluster.cutOff(victim);
                victim.cutPower();
                yield () -> {
                    cluster.healNetwork();
                    victim.start();
                };
            }
            case KILLED_ANVIL -> {
                victim.node().kill();
                yield victim::start;
            }
            case KILLED_POSTGRES -> {
                victim.signalPostgres("KILL");
                yield () -> {};
            }
            case FREEZE -> {
                victim.node().signal("STOP");
                victim.signalPostgres("STOP");
                yield () -> {
                    victim.signalPostgres("CONT");
                    victim.node().signal("CONT");
                };
            }
            case PARTITION -> {
                cluster.cutOff(victim);
                yield () -> {
                    awaitRefusal(victim);
                    cluster.healNetwork();
                };
            }
            case ONE_SIDED_PARTITION -> {
                others.forEach(
                        random.nextBoolean()
                                ? other -> cluster.drop(other, victim)
                                : other -> cluster.drop(victim, other));
                yield cluster::healNetwork;
            }
            case ONE_LINK -> {
                cluster.cutLink(victim, others.getFirst());
                yield cluster::healNetwork;
            }
            case CLOCK_JUMP -> {
                // Nodes accept a difference of 5 minutes between their clocks, and signatures of clients one of 15.
                int minutes = List.of(-10, -1, 1, 10).get(random.nextInt(4));
                System.out.println("The clock jumps by " + minutes + " minutes");
                cluster.shiftClock(victim, minutes);
                yield () -> cluster.shiftClock(victim, 0);
            }
            case FULL_DISK -> {
                victim.systemDisk().fill();
                yield victim.systemDisk()::free;
            }
            case HANGING_DISK -> {
                victim.systemDisk().hang();
                yield victim.systemDisk()::resume;
            }
            case LOST_DISK -> {
                LoopDisk.destroy(victim.disks());
                yield () -> {
                    cluster.remove(victim);
                    cluster.add()
                            .node()
                            .run("admin", "nodes", "decommission", victim.name(), "--accept-loss", "--yes")
                            .succeeded();
                };
            }
            case RETIREMENT -> {
                ClusterNode successor = cluster.add().node();
                successor
                        .run("admin", "nodes", "drain", victim.name(), "--wait", "--yes")
                        .succeeded();
                successor.run("admin", "nodes", "decommission", victim.name()).succeeded();
                victim.node().close();
                yield () -> cluster.remove(victim);
            }
            case PLANNED_STOP -> {
                victim.node().close();
                yield victim::start;
            }
            case POWER_FAILURE_OF_ALL -> {
                cluster.machines().parallelStream().forEach(Machine::cutPower);
                others.forEach(Machine::launch);
                others.forEach(machine -> machine.node().awaitReady());
                yield victim::start;
            }
        };
    }

    private static void awaitRefusal(Machine minority) {
        try (SignedRequests requests = new SignedRequests(minority.node())) {
            await("the minority answers 503 with the reason")
                    .atMost(JoinedCluster.LIMIT.multipliedBy(3))
                    .pollInterval(Duration.ofMillis(500))
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .untilAsserted(() -> {
                        SignedRequests.Response response = requests.send("GET", HotKeys.BUCKET, "", "", new byte[0]);
                        assertThat(response.status()).isEqualTo(503);
                        assertThat(response.text()).contains("reaches 1 of the 3 nodes");
                    });
        }
    }
}
