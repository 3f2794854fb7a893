package dev.anvil.failover;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Nodes that run {@link Failover} with models of PostgreSQL, Raft and the network, on a simulated clock. Clients write
 * and read on each node that says that it serves, and every answer is compared with all earlier ones.
 */
final class SimulatedMembers {
    private static final int TICK_MILLIS = 50;

    /** A way in which the code around {@link Failover} could disobey it. */
    enum Defect {
        CONFIRMS_AFTER_FENCE,
        SERVES_WITHOUT_LEASE,
        REPORTS_LOST_DATA_AS_EMPTY
    }

    /** The calls and the replication between two nodes use different connections, which can fail separately. */
    record Link(Node from, Node to, boolean replication) {}

    private record Event(long time, long order, Node node, Failover process, Runnable action) {}

    final List<Node> nodes = new ArrayList<>();
    final Set<Link> cut = new HashSet<>();

    /** Whether some messages and steps take seconds. */
    boolean overloaded;

    private final Random random;
    private final Set<Defect> defects;
    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::time).thenComparingLong(Event::order));
    private Roster register;
    private long now;
    private long counter;

    /** The longest log that clients were told about. A record is its timeline, which has only one writer. */
    private final List<Integer> told = new ArrayList<>();

    SimulatedMembers(Random random, Set<Defect> defects) {
        this.random = random;
        this.defects = defects;
        CatalogueMember first = new CatalogueMember("first", "node0", "");
        register = Roster.single(first, 1, 1, 0);
        Node node = new Node(first, "a");
        node.log.add(1);
        node.leads = 1;
    }

    Node join(String zone) {
        return new Node(new CatalogueMember("m" + counter++, "node" + nodes.size(), ""), zone);
    }

    Roster roster() {
        return register;
    }

    Node primary() {
        return at(register.primary().orElseThrow());
    }

    List<Node> members() {
        return register.members().stream().map(this::at).toList();
    }

    private Node at(CatalogueMember member) {
        return nodes.get(Integer.parseInt(member.address().substring("node".length())));
    }

    /** Returns whether three members have the catalogue, and no change is under way. */
    boolean isHealthy() {
        return register.hasFailover()
                && register.primary().isPresent()
                && members().stream()
                        .allMatch(node ->
                                node.runs() && node.phase() != ServerPhase.UNKNOWN && register.isMember(node.self.id()))
                && primary()
                        .failover
                        .status()
                        .primary()
                        .filter(status -> status.serves() && status.current().size() == 2 && !status.changesMembers())
                        .isPresent();
    }

    /** Only then does a lost disk or a rewind take the data of a member, because two such losses need an operator. */
    boolean allMembersHaveData() {
        return members().stream().allMatch(node -> !node.log.isEmpty() && register.isMember(node.self.id()));
    }

    /** Returns the milliseconds that have passed. */
    long runUntil(BooleanSupplier condition, long limitMillis) {
        long start = now;
        do {
            if (now - start > limitMillis) {
                throw new IllegalStateException("no progress: "
                        + nodes.stream()
                                .map(node -> "\n" + node.failover.status())
                                .toList());
            }
            tick();
        } while (!condition.getAsBoolean());
        return now - start;
    }

    void run(long millis) {
        for (long end = now + millis; now < end; ) {
            tick();
        }
    }

    private void tick() {
        now += TICK_MILLIS;
        while (!events.isEmpty() && events.element().time() <= now) {
            Event event = events.remove();
            Node node = event.node();
            if (node.up && node.failover.equals(event.process())) {
                if (node.runs()) {
                    event.action().run();
                } else {
                    events.add(new Event(node.frozenUntil, counter++, node, event.process(), event.action()));
                }
            }
        }
        nodes.stream().filter(Node::runs).forEach(Node::tick);
    }

    private void tell(List<Integer> log, int length) {
        int common = Math.min(length, told.size());
        if (common > 0 && !log.get(common - 1).equals(told.get(common - 1))) {
            throw new AssertionError("an answer contradicts an earlier one");
        }
        told.addAll(log.subList(common, length));
    }

    final class Node {
        final String zone;
        final List<CopyReason> copies = new ArrayList<>();
        int failingStarts;
        boolean retiring;
        boolean drained;
        Failover failover;

        private final double clockRate = 0.97 + 0.06 * random.nextDouble();
        private final Map<String, Long> flushed = new TreeMap<>();
        private CatalogueMember self;
        private Roster saved = register;
        private Revisions revisions = Revisions.NONE;
        private List<Integer> log = new ArrayList<>();
        private boolean up = true;
        private boolean busy;
        private long frozenUntil;
        private long nextCall;

        /** The timeline that the server writes, or 0. */
        private int leads;

        private int visible;

        /** Whether commits wait for no standby. */
        private boolean alone = true;

        /** The roster with which the standby was connected. */
        private Optional<Roster> upstream = Optional.empty();

        private boolean madeProgress;

        private Node(CatalogueMember self, String zone) {
            this.self = self;
            this.zone = zone;
            this.failover = new Failover(self, saved, revisions, this::clock);
            nodes.add(this);
        }

        private long clock() {
            return (long) (now * clockRate);
        }

        ServerPhase phase() {
            return failover.status().phase();
        }

        boolean runs() {
            return up && now >= frozenUntil;
        }

        void freeze(long millis) {
            frozenUntil = now + millis;
        }

        void crashServer() {
            leads = 0;
            flushed.clear();
        }

        void kill() {
            up = false;
            upstream = Optional.empty();
            crashServer();
        }

        void start() {
            if (!up) {
                up = true;
                busy = false;
                failover = new Failover(self, saved, revisions, this::clock);
                leads = !saved.hasFailover() && saved.isPrimary(self.id())
                        ? saved.term().number()
                        : 0;
            }
        }

        /** The node keeps its id. */
        void loseData() {
            kill();
            log = new ArrayList<>();
            if (defects.contains(Defect.REPORTS_LOST_DATA_AS_EMPTY)) {
                log.add(1);
            }
        }

        /** Returns what stops the node, and gives it the present content of its disk again. */
        Runnable takeImage() {
            Roster oldRoster = saved;
            Revisions oldRevisions = revisions;
            List<Integer> oldLog = List.copyOf(log);
            return () -> {
                kill();
                saved = oldRoster;
                revisions = oldRevisions;
                log = new ArrayList<>(oldLog);
            };
        }

        void loseDisk() {
            startAnew(register);
        }

        private void startAnew(Roster roster) {
            kill();
            log = new ArrayList<>();
            self = new CatalogueMember("m" + counter++, self.address(), "");
            saved = roster;
            start();
        }

        private void later(Runnable action) {
            long delay = random.nextInt(overloaded && random.nextInt(40) == 0 ? 5_000 : TICK_MILLIS);
            events.add(new Event(now + delay, counter++, this, failover, action));
        }

        private boolean reaches(Node other, boolean replication) {
            return other.up && (other.equals(this) || !cut.contains(new Link(this, other, replication)));
        }

        private void tick() {
            // Raft repeats an entry whose first delivery was lost with a process.
            if (now % 60_000 == 0 && cut.isEmpty() && register.hasFailover() && register.isMember(self.id())) {
                failover.learn(register);
            }
            if (now % 5_000 == 0) {
                revisions = failover.revisionsToSave().orElse(revisions);
                failover.addRevisions(revisions);
            }
            upstream.ifPresent(this::replicate);
            serveClients();
            if (!busy) {
                Optional<FailoverStep> step = failover.nextStep();
                Roster roster = failover.roster();
                busy = step.isPresent();
                step.ifPresent(chosen -> later(() -> take(chosen, roster)));
            }
            if (now >= nextCall || failover.isInAHurry()) {
                nextCall = now + 500;
                failover.checkPrimary();
                failover.nodesToCall().forEach(member -> call(at(member)));
                if (failover.route().isEmpty() && (!failover.roster().lists(self.id()) || !register.hasFailover())) {
                    call(members().getFirst());
                }
                failover.setMachines(nodes.stream()
                        .collect(Collectors.toMap(
                                node -> node.self.address(),
                                node -> new MemberMachine(node.zone, node.retiring || node.drained, node.drained))));
                failover.proposal().ifPresent(this::propose);
            }
        }

        private void call(Node other) {
            Failover caller = failover;
            MemberStatus status = caller.status();
            if (!other.equals(this) && reaches(other, false)) {
                other.later(() -> {
                    MemberStatus answer = other.failover.answer(status);
                    later(() -> caller.answered(answer));
                });
            }
        }

        private void propose(Roster proposal) {
            if (!failover.roster().hasFailover()) {
                register = proposal;
                saved = proposal;
                failover.learn(proposal);
                return;
            }
            List<Node> voters = members().stream()
                    .filter(node -> node.runs() && reaches(node, false))
                    .toList();
            if (voters.size() >= 2) {
                // The proposal can be accepted after the end of its sender.
                Node leader = voters.get(random.nextInt(voters.size()));
                leader.later(() -> {
                    register = proposal.supersedes(register) ? proposal : register;
                    Roster accepted = register;
                    voters.forEach(voter -> voter.later(() -> voter.failover.learn(accepted)));
                });
            }
        }

        private void serveClients() {
            boolean serves =
                    defects.contains(Defect.SERVES_WITHOUT_LEASE) ? failover.keepsSessions(leads) : failover.serves();
            if (leads == 0 || !serves) {
                return;
            }
            if (visible < told.size()) {
                throw new AssertionError("an answer lacks an acknowledged write");
            }
            tell(log, visible);
            log.add(leads);
            visible = alone ? log.size() : visible;
        }

        /** A commit waits for one standby here, which is all that a failover may rely on. */
        private void replicate(Roster roster) {
            Node primary = at(roster.primary().orElseThrow());
            if (!isConnectedTo(primary, roster.term().number())) {
                primary.flushed.remove(self.id());
                return;
            }
            if (random.nextInt(3) == 0) {
                return;
            }
            if (log.size() > primary.log.size() || !log.getLast().equals(primary.log.get(log.size() - 1))) {
                throw new AssertionError("an answer would rest on a standby whose log has diverged");
            }
            log.addAll(primary.log.subList(log.size(), Math.min(primary.log.size(), log.size() + random.nextInt(40))));
            madeProgress = true;
            primary.flushed.put(self.id(), (long) log.size());
            if (roster.isMember(self.id())) {
                primary.visible = Math.max(primary.visible, log.size());
                if (primary.failover.keepsSessions(primary.leads) && log.getLast() == primary.leads) {
                    tell(log, log.size());
                }
            }
        }

        private boolean isConnectedTo(Node primary, int term) {
            return primary.runs()
                    && reaches(primary, true)
                    && primary.leads == term
                    && primary.failover.replicatesTo(self.id(), term)
                    && (failover.follows(term) || defects.contains(Defect.CONFIRMS_AFTER_FENCE));
        }

        private void take(FailoverStep step, Roster roster) {
            busy = false;
            switch (step) {
                case FailoverStep.Save(Roster written) -> {
                    saved = written.supersedes(saved) ? written : saved;
                    failover.saved(written);
                }
                case FailoverStep.ReadLog _
                when failingStarts > 0 -> {
                    failingStarts--;
                    failover.failed("the server does not start");
                }
                case FailoverStep.ReadLog _ -> {
                    crashServer();
                    failover.logRead(
                            log.isEmpty() ? Optional.empty() : Optional.of(new LogPosition(log.getLast(), log.size())));
                }
                case FailoverStep.Copy(CopyReason reason, boolean _) -> {
                    copies.add(reason);
                    copy(at(roster.primary().orElseThrow()), roster.term().number());
                }
                case FailoverStep.Rewind _ -> rewind(roster);
                case FailoverStep.Follow _ -> {
                    upstream = Optional.of(roster);
                    failover.followed(madeProgress, false);
                    madeProgress = false;
                }
                case FailoverStep.Promote(int timeline) -> promote(timeline);
                case FailoverStep.Supervise _ when leads == 0 -> failover.failed("the server has ended");
                case FailoverStep.Supervise supervise -> failover.supervised(supervise, log.size(), flushed);
                case FailoverStep.Checkpoint _ -> failover.checkpointed();
                case FailoverStep.StopPrimary _ -> {
                    crashServer();
                    failover.primaryStopped();
                }
                case FailoverStep.ContinueAlone _ -> continueAlone();
                case FailoverStep.Leave(Roster next, boolean _) -> startAnew(next);
            }
        }

        private void continueAlone() {
            kill();
            self = new CatalogueMember("m" + counter++, self.address(), "");
            saved = Roster.single(
                    self,
                    log.getLast(),
                    saved.generation().number() + 1,
                    saved.generation().replaces());
            register = saved;
            alone = true;
            visible = log.size();
            start();
        }

        private void rewind(Roster roster) {
            upstream = Optional.empty();
            if (allMembersHaveData()) {
                log = new ArrayList<>();
            }
            busy = true;
            later(() -> {
                busy = false;
                copy(at(roster.primary().orElseThrow()), roster.term().number());
            });
        }

        private void copy(Node primary, int term) {
            upstream = Optional.empty();
            if (isConnectedTo(primary, term)) {
                log = new ArrayList<>(primary.log);
                failover.copied();
            } else {
                failover.failed("the copy was interrupted");
            }
        }

        private void promote(int timeline) {
            upstream = Optional.empty();
            leads = timeline;
            alone = false;
            visible = log.size();
            log.add(timeline);
            failover.promoted(IntStream.range(1, log.size())
                    .filter(length -> !log.get(length - 1).equals(log.get(length)))
                    .mapToObj(length -> new LogPosition(log.get(length - 1), length))
                    .toList());
        }
    }
}
