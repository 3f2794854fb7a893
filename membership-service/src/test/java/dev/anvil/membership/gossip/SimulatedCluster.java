package dev.anvil.membership.gossip;

import dev.anvil.runtime.membership.NodeState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;

/**
 * Peers with different clocks in a network with loss, delay and partitions. The seed determines everything. Pings
 * need a connection between neighbours. Gossipsub is not simulated: a heartbeat goes straight to every peer.
 */
final class SimulatedCluster {
    static final GossipTimings TIMINGS = new GossipTimings(
            Duration.ofSeconds(1),
            Duration.ofSeconds(3),
            Duration.ofSeconds(10),
            Duration.ofMinutes(10),
            Duration.ofMinutes(1));

    private static final Duration STEP = Duration.ofMillis(100);
    private static final int MAX_DELAY_MILLIS = 150;
    private static final int MAX_LOST_FIRST_HEARTBEATS = 4;
    private static final int MAX_SKEW_MILLIS = 10_000;

    /** One machine. Its state is lost when it stops. */
    static final class Machine {
        final int number;
        final PeerName name;
        Duration skew;
        int side;
        boolean stopped;
        FailureDetector cluster;
        /** How often a running peer considered it down. */
        int timesDown;

        int timesSuspect;

        private long observedRevision = -1;
        private Set<PeerName> neighbours = Set.of();
        private Map<PeerName, NodeState> notUp = Map.of();

        Machine(int number, Duration skew, FailureDetector cluster) {
            this.number = number;
            this.name = nameOf(number);
            this.skew = skew;
            this.cluster = cluster;
        }
    }

    private record Event(Instant at, long order, Runnable what) implements Comparable<Event> {
        @Override
        public int compareTo(Event other) {
            int byTime = at.compareTo(other.at);
            return byTime != 0 ? byTime : Long.compare(order, other.order);
        }
    }

    private final Random random;
    private final double loss;
    private final List<Machine> machines = new ArrayList<>();
    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private long order;

    /** What all peers together have received. */
    long heartbeats;

    long pings;

    SimulatedCluster(int size, double loss, long seed) {
        this.random = new Random(seed);
        this.loss = loss;
        for (int i = 0; i < size; i++) {
            Duration skew = Duration.ofMillis(random.nextInt(2 * MAX_SKEW_MILLIS) - MAX_SKEW_MILLIS);
            machines.add(new Machine(i, skew, fresh(i, skew)));
        }
    }

    /** Like real ids, the names have no relation to the order of the machines. */
    private static PeerName nameOf(int number) {
        return new PeerName("%08x-%d".formatted(new SplittableRandom(number).nextInt(), number));
    }

    private FailureDetector fresh(int number, Duration skew) {
        return new FailureDetector(nameOf(number), false, TIMINGS, now.plus(skew), new Random(random.nextLong()));
    }

    Machine machine(int number) {
        return machines.get(number);
    }

    List<Machine> machines() {
        return machines;
    }

    /** Stops the machine without a message and starts it again without its state. */
    void restart(Machine machine) {
        machine.skew = Duration.ofMillis(random.nextInt(2 * MAX_SKEW_MILLIS) - MAX_SKEW_MILLIS);
        machine.cluster = fresh(machine.number, machine.skew);
        machine.stopped = false;
        machine.observedRevision = -1;
        observe(machine);
    }

    void run(Duration time) {
        for (Instant end = now.plus(time); now.isBefore(end); now = now.plus(STEP)) {
            while (!events.isEmpty() && !events.peek().at().isAfter(now)) {
                events.poll().what().run();
            }
            machines.stream().filter(machine -> !machine.stopped).forEach(this::tick);
        }
    }

    /** Returns the time until the condition held, or the limit. */
    Duration runUntil(Duration limit, Predicate<SimulatedCluster> condition) {
        Instant begun = now;
        while (!condition.test(this) && Duration.between(begun, now).compareTo(limit) < 0) {
            run(STEP);
        }
        return Duration.between(begun, now);
    }

    private Instant clockOf(Machine machine) {
        return now.plus(machine.skew);
    }

    private void tick(Machine machine) {
        for (FailureDetectorAction action : machine.cluster.tick(clockOf(machine))) {
            switch (action) {
                case FailureDetectorAction.PublishHeartbeat _ ->
                    publish(
                            machine,
                            machine.cluster.nextHeartbeat(
                                    List.of("at-" + machine.number), "", List.of(), clockOf(machine)));
                case FailureDetectorAction.Ping ping -> ping(machine, machine, find(ping.peer()));
                case FailureDetectorAction.PingThrough through ->
                    through.helpers().forEach(helper -> ping(machine, find(helper), find(through.peer())));
                case FailureDetectorAction.FetchPeers _ -> fetch(machine);
            }
        }
        observe(machine);
    }

    private void publish(Machine from, PeerHeartbeat heartbeat) {
        for (Machine to : machines) {
            if (to != from && (arrives(from, to) || isLastChanceToMeet(from, to, heartbeat))) {
                heartbeats++;
                later(to, () -> to.cluster.receive(heartbeat, clockOf(to)));
            }
        }
    }

    /**
     * Until a peer fails, those of a small cluster meet only by heartbeats. Among 30 peers with a loss of
     * 20 %, one run in 40 has a peer that receives nothing from another one for five seconds.
     */
    private static boolean isLastChanceToMeet(Machine from, Machine to, PeerHeartbeat heartbeat) {
        return heartbeat.sequence() == MAX_LOST_FIRST_HEARTBEATS + 1
                && canReach(from, to)
                && !to.cluster.states().containsKey(from.name);
    }

    private void fetch(Machine asking) {
        List<Machine> connected = connectionsOf(asking);
        if (connected.isEmpty()) {
            return;
        }
        Machine source = connected.get(random.nextInt(connected.size()));
        if (answers(asking, source)) {
            List<FetchedPeer> all = source.cluster.peersAfter("", clockOf(source));
            later(asking, () -> all.forEach(peer -> asking.cluster.receiveFetched(peer, clockOf(asking))));
        }
    }

    private void ping(Machine asking, Machine through, Machine target) {
        pings++;
        if ((asking == through || answers(asking, through)) && answers(through, target)) {
            later(asking, () -> asking.cluster.recordPingResponse(target.name, clockOf(asking)));
        }
    }

    List<Machine> connectionsOf(Machine machine) {
        return machines.stream()
                .filter(other -> !other.stopped && areNeighbours(machine, other))
                .toList();
    }

    private static boolean areNeighbours(Machine one, Machine other) {
        return one.neighbours.contains(other.name) || other.neighbours.contains(one.name);
    }

    private boolean answers(Machine from, Machine to) {
        return areNeighbours(from, to) && arrives(from, to) && arrives(to, from);
    }

    private boolean arrives(Machine from, Machine to) {
        return canReach(from, to) && random.nextDouble() >= loss;
    }

    private static boolean canReach(Machine from, Machine to) {
        return !from.stopped && !to.stopped && from.side == to.side;
    }

    private void later(Machine at, Runnable what) {
        FailureDetector meant = at.cluster;
        events.add(new Event(now.plusMillis(1 + random.nextInt(MAX_DELAY_MILLIS)), order++, () -> {
            if (!at.stopped && at.cluster == meant) {
                what.run();
            }
        }));
    }

    private Machine find(PeerName name) {
        return machines.get(Integer.parseInt(name.value().substring(name.value().indexOf('-') + 1)));
    }

    /** Like a real peer, it reads the state only after the revision has changed. */
    private void observe(Machine observer) {
        if (observer.observedRevision == observer.cluster.revision()) {
            return;
        }
        observer.observedRevision = observer.cluster.revision();
        observer.neighbours = Set.copyOf(observer.cluster.neighbours().keySet());
        Map<PeerName, NodeState> states = observer.cluster.states();
        Map<PeerName, NodeState> notUp = new HashMap<>();
        states.forEach((peer, state) -> {
            if (state != NodeState.UP) {
                notUp.put(peer, state);
                if (observer.notUp.get(peer) != state) {
                    find(peer).timesDown += state == NodeState.DOWN ? 1 : 0;
                    find(peer).timesSuspect += state == NodeState.SUSPECT ? 1 : 0;
                }
            }
        });
        observer.notUp = notUp;
    }

    /** Returns whether all running peers agree: running machines are up, stopped ones down. */
    boolean agrees() {
        return machines.stream().filter(machine -> !machine.stopped).allMatch(this::isRight);
    }

    private boolean isRight(Machine observer) {
        Map<PeerName, NodeState> states = observer.cluster.states();
        return machines.stream()
                .filter(machine -> machine != observer)
                .allMatch(machine -> machine.stopped
                        // Peers that started later do not know the machine.
                        ? states.getOrDefault(machine.name, NodeState.DOWN) == NodeState.DOWN
                        : states.get(machine.name) == NodeState.UP);
    }
}
