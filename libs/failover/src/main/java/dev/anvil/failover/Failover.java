package dev.anvil.failover;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The decisions of one node about the catalogue. PostgreSQL replicates, and makes each commit wait for a standby. Raft
 * stores the {@link Roster}. This class joins the two by six rules, which {@code docs/models/failover.pml} verifies:
 *
 * <dl>
 *   <dt>FENCE
 *   <dd>A member confirms nothing to the primary of an earlier term once it has reported the end of its log.
 *   <dt>MAJORITY
 *   <dd>An election needs the reports of all members but one. A member that has lost its data does not report.
 *   <dt>TIMELINE
 *   <dd>The newest of these logs wins, and continues on the timeline that has the number of the term.
 *   <dt>STANDBY
 *   <dd>Every server starts as a standby. A primary that has ended resigns, and is never started again in its term.
 *   <dt>BARRIER
 *   <dd>A new primary serves nothing until a member has its whole log, so no answer rests on a commit that can be lost.
 *   <dt>LEASE
 *   <dd>The primary serves only while a member has promised not to report, so no read misses the writes of a successor.
 * </dl>
 *
 * <p>These rules assume that a member keeps what it has confirmed. One whose {@link Revisions} show that it was rolled
 * back is ignored, and returns under a new id like one that has lost its disk.
 *
 * <p>The node runs three loops, which may be delayed for any time: it takes the {@link #nextStep}, passes the
 * {@link #proposal} to Raft, and sends its {@link #status} to the {@link #nodesToCall}. Connections between the servers
 * ask for permission before they forward anything. Only LEASE depends on a clock, and only on its rate. Thread-safe.
 *
 * <h2>The state of a node</h2>
 *
 * <p>A node has one {@link ServerPhase} in each term. Apart from failures, the phases follow each other like this:
 *
 * <ul>
 *   <li>{@code UNKNOWN} begins each term. The node reads its log, and is then {@code FENCED}, or {@code UNUSABLE} if it
 *       has no readable data.
 *   <li>A {@code FENCED} member reports the end of its log for an election. The winner passes through {@code PROMOTING}
 *       to {@code PRIMARY}, and to {@code STOPPING} when it hands over.
 *   <li>The other nodes are {@code FOLLOWING} if their log is a part of the primary's. Otherwise, or without data, they
 *       are {@code COPYING}, and begin again with {@code UNKNOWN}.
 * </ul>
 *
 * <p>{@link TermState} has everything that is valid for one term only. A new term or a resignation replaces that
 * object, and the result of a step counts only if the object is still the one with which the step began. One monitor
 * guards all fields, and no method does I/O or waits.
 */
public final class Failover {
    static final long LEASE_MILLIS = 3_000;

    /** Connections with a node end when it has been silent for this long. */
    private static final long MAX_SILENCE_MILLIS = 5_000;

    /** A node may be silent for longer during a copy, which can take hours and would have to begin again. */
    private static final long MAX_SILENCE_IN_COPY_MILLIS = 60_000;

    /** If the primary has not answered for this long, a node calls the other members too. */
    private static final long DOUBT_MILLIS = 1_000;

    /**
     * When the primary has not answered for this long, new statements wait for it or for its successor. A connection
     * pool waits longer than this for a connection.
     */
    private static final long HOLD_REQUESTS_MILLIS = 1_500;

    private static final long CHECK_INTERVAL_MILLIS = 1_000;
    private static final long HURRIED_CHECK_INTERVAL_MILLIS = 150;
    private static final long BARRIER_CHECK_INTERVAL_MILLIS = 25;
    private static final long HURRY_MILLIS = 1_500;
    private static final long RETRY_MILLIS = 2_000;

    /** A primary whose server or disk does not answer for this long resigns. */
    private static final long SUPERVISION_TIMEOUT_MILLIS = 5_000;

    private static final long STEP_TIMEOUT_MILLIS = 60_000;

    /** A primary resigns if the other members have tried in vain to follow it for this long. */
    private static final long STUCK_MILLIS = 15_000;

    /** A copy that has run for this long has overcome the failure of the previous attempt. */
    private static final long RECOVERED_MILLIS = 20_000;

    /** How long a diverged member waits for a rewind to become safe. Commits may be waiting for its copy. */
    private static final long REWIND_WAIT_MILLIS = 10_000;

    /**
     * How long a diverged member waits for a rewind while the other members follow the primary. A standby that is
     * catching up is ready long before a large copy would be.
     */
    private static final long CATCH_UP_WAIT_MILLIS = 120_000;

    /** How often a node tries to start or to rewind its data, before it is copied. */
    private static final int ATTEMPTS = 3;

    /** A member whose Raft has not started for this long, as with a damaged log, returns under a new id. */
    private static final long RAFT_REPAIR_MILLIS = 60_000;

    /** The way to the primary of a term: directly, or through a member that has a link to it. */
    public record Route(int term, CatalogueMember via) {}

    /** What holds for one term only. */
    private static final class TermState {
        ServerPhase phase = ServerPhase.UNKNOWN;
        Optional<LogPosition> endOfLog = Optional.empty();
        OptionalLong promise = OptionalLong.empty();
        Optional<PrimaryTerm> primary = Optional.empty();

        /** Whether this process has asked to become the primary, and has not been promoted yet. */
        boolean candidate;

        /** Whether the last call to the primary has failed. */
        boolean missesAnswer;

        boolean checkpointed;
        OptionalLong stuckSince = OptionalLong.empty();
        OptionalLong awaitsRewindSince = OptionalLong.empty();
        int failedReads;
        int rewinds;
        boolean logRemoved;
        Optional<String> copyProgress = Optional.empty();
    }

    private record RunningStep(FailoverStep step, TermState state, long began) {}

    private final CatalogueMember self;
    private final LongSupplier clock;
    private final Contacts contacts;
    private Roster roster;
    private Roster saved;
    private Revisions revisions;
    private Optional<Roster> beforeStart = Optional.empty();
    private TermState state = new TermState();
    private Optional<RunningStep> running = Optional.empty();
    private Map<String, MemberMachine> machines = Map.of();
    private String serverFailure = "";
    private String raftFailure = "";
    private boolean lacksRaftLog;
    private boolean full;
    private boolean starting;
    private boolean stopping;
    private boolean dismissed;
    private boolean comparedRevisions;
    private boolean rolledBack;

    /**
     * This flag is not in {@link TermState}, because the successor of a primary has the same log until its own first
     * checkpoint.
     */
    private boolean awaitsCheckpoint;

    // Milliseconds on the clock.
    private long termChangedAt;
    private long promisedAt;
    private long hurriedAt;
    private long raftFailedAt;
    private long checkedAt = Contacts.NEVER;
    private long failedAt = Contacts.NEVER;
    private long resignedAt = Contacts.NEVER;

    /**
     * @param saved the last roster that this node has written; if the node is its single member, the primary runs
     * @param revisions the last ones that this node has written
     * @param clock monotonic milliseconds
     */
    public Failover(CatalogueMember self, Roster saved, Revisions revisions, LongSupplier clock) {
        this.self = self;
        this.clock = clock;
        this.contacts = new Contacts(clock);
        this.roster = saved;
        this.saved = saved;
        this.revisions = revisions;
        this.termChangedAt = clock.getAsLong();
        this.hurriedAt = termChangedAt;
        // The previous process may have given a promise just before its end.
        this.promisedAt = termChangedAt;
        if (isSingle() && !saved.wasDissolved()) {
            lead(List.of());
        }
    }

    public CatalogueMember self() {
        return self;
    }

    public synchronized Roster roster() {
        return roster;
    }

    // What the node learns

    /** A new term takes effect at once for all connections (FENCE). */
    public synchronized void learn(Roster other) {
        boolean sameGeneration =
                other.generation().number() == roster.generation().number();
        if (other.supersedes(roster) && (sameGeneration || !isSingle())) {
            adopt(other, sameGeneration);
        }
    }

    private void adopt(Roster other, boolean sameGeneration) {
        if (!isOfThisTerm(other)) {
            state = new TermState();
        }
        if (!other.term().equals(roster.term())) {
            termChangedAt = clock.getAsLong();
        }
        dismissed |= roster.lists(self.id()) && !(sameGeneration && other.lists(self.id()));
        roster = other;
        hurry();
    }

    /** Returns the answer to the call of another node. */
    public synchronized MemberStatus answer(MemberStatus caller) {
        hear(caller, false);
        return status();
    }

    public synchronized void answered(MemberStatus answer) {
        if (hear(answer, true)
                && isOfThisTerm(answer.roster())
                && roster.isPrimary(answer.sender().id())
                && answer.phase().leads()) {
            state.promise = OptionalLong.of(answer.sentAt());
            state.missesAnswer = false;
            answer.primary().ifPresent(primary -> awaitsCheckpoint = primary.awaitsCheckpoint());
            promisedAt = clock.getAsLong();
        }
    }

    /**
     * Records a failed call. If it went to the primary, new sessions wait, because a primary that refuses connections
     * would use up the retries of clients.
     */
    public synchronized void notAnswered(String address) {
        state.missesAnswer |= !isElected()
                && roster.primary()
                        .filter(node -> node.address().equals(address))
                        .isPresent();
    }

    /** Returns false if the status does not count, because one of the two nodes is outdated. */
    private boolean hear(MemberStatus other, boolean isAnswer) {
        if (showsOldImage(other.roster())) {
            rolledBack = true;
            adopt(other.roster(), false);
        } else if (isSingle()
                && other.primary().filter(MemberStatus.Primary::serves).isPresent()
                && roster.givesWayTo(other.roster())) {
            adopt(other.roster(), false);
        }
        learn(other.roster());
        if (!rolledBack && other.revisions().of(self.id()) > revisions.of(self.id())) {
            rolledBack = true;
            dismissed = true;
            resign();
        }
        if (rolledBack || isOutdated(other)) {
            return false;
        }
        addRevisions(other.revisions());
        comparedRevisions |= roster.lists(other.sender().id());
        contacts.add(other, isAnswer);
        if (isOfThisTerm(other.roster())
                && other.promise().isPresent()
                && roster.isMember(other.sender().id())) {
            state.primary.ifPresent(primary ->
                    primary.promised(other.sender().id(), other.promise().getAsLong()));
        }
        return true;
    }

    /** Takes the roster that a single member had in its data folder, before it began this generation. */
    public synchronized void setRosterBeforeStart(Roster before) {
        beforeStart = Optional.of(before);
    }

    /**
     * A single member writes each roster before it publishes it, so no node knows a later one unless the data folder is
     * an old image. After the start it may have acknowledged writes, and gives way only to a primary that serves.
     */
    private boolean showsOldImage(Roster other) {
        return starting
                && isSingle()
                && other.generation().number() != roster.generation().number()
                && beforeStart.filter(other::supersedes).isPresent()
                && other.members().stream().anyMatch(member -> !member.address().equals(self.address()));
    }

    private boolean isOutdated(MemberStatus other) {
        String id = other.sender().id();
        return other.revisions().of(id) < revisions.of(id);
    }

    /**
     * Returns what a member writes next, and then passes to {@link #addRevisions}. Its own revision rises only beside a
     * primary, or a restored member could catch up unnoticed while it is alone.
     */
    public synchronized Optional<Revisions> revisionsToSave() {
        if (!roster.hasFailover() || !roster.isMember(self.id()) || dismissed) {
            return Optional.empty();
        }
        return Optional.of(serves() || reachesPrimary() ? revisions.raise(self.id()) : revisions);
    }

    public synchronized void addRevisions(Revisions durable) {
        revisions = revisions.merge(durable, id -> id.equals(self.id()) || roster.isMember(id));
    }

    /** Returns whether this node may exchange messages of Raft. With an old log, it could vote twice in an election. */
    public synchronized boolean mayVote() {
        return comparedRevisions && !rolledBack;
    }

    /** Takes the nodes with drives from the view of the cluster. */
    public synchronized void setMachines(Map<String, MemberMachine> byAddress) {
        machines = Map.copyOf(byAddress);
    }

    /** Takes the reason why this member cannot vote, or an empty text. */
    public synchronized void setRaftFailure(String failure) {
        raftFailedAt = raftFailure.isEmpty() ? clock.getAsLong() : raftFailedAt;
        raftFailure = failure;
    }

    /**
     * Records that this member has not received the log of Raft yet. Unlike a failure of Raft, that needs no new id,
     * because it ends when the leader reaches this member.
     */
    public synchronized void setLacksRaftLog(boolean lacks) {
        lacksRaftLog = lacks;
    }

    /** A primary that was promoted before it had written its buffers needs a checkpoint that all standbys have. */
    public synchronized void setAwaitsCheckpoint(boolean awaits) {
        awaitsCheckpoint = awaits;
    }

    public synchronized boolean awaitsCheckpoint() {
        return awaitsCheckpoint;
    }

    /** A primary whose disk is nearly full refuses additions, so it hands over if the other members have room. */
    public synchronized void setFull(boolean nowFull) {
        full = nowFull;
    }

    /** A node that is starting its services is slow, so it leaves an election to a member with the same log. */
    public synchronized void setStarting(boolean nowStarting) {
        starting = nowStarting;
    }

    /** Checks more often for a moment, for example because the connection of a standby has ended. */
    public synchronized void hurry() {
        hurriedAt = clock.getAsLong();
    }

    public synchronized boolean isInAHurry() {
        return since(hurriedAt) < HURRY_MILLIS;
    }

    /** The node is about to stop. If it is the primary, it hands over to another member. */
    public synchronized void prepareStop() {
        stopping = true;
    }

    // What the node tells others

    public synchronized MemberStatus status() {
        return new MemberStatus(
                self,
                roster,
                revisions,
                clock.getAsLong(),
                state.phase,
                state.promise,
                report(),
                reachesPrimary(),
                suspects(),
                servingTerm()
                        .map(primary -> new MemberStatus.Primary(
                                serves(),
                                primary.forks(),
                                primary.current(),
                                selection(primary).changesMembers(),
                                failures(),
                                awaitsCheckpoint)),
                starting,
                state.copyProgress.filter(_ -> state.phase == ServerPhase.COPYING),
                failure());
    }

    private Map<String, String> failures() {
        Map<String, String> failures = new HashMap<>(Map.of(self.id(), failure()));
        otherMembers().forEach(other -> failures.put(other.sender().id(), other.failure()));
        failures.values().removeIf(String::isEmpty);
        return failures;
    }

    private String failure() {
        // The reason of an earlier attempt must not make the primary give up a copy that makes progress.
        boolean recovers = state.phase == ServerPhase.COPYING && since(failedAt) > RECOVERED_MILLIS;
        return Stream.of(
                        recovers ? "" : serverFailure,
                        raftFailure,
                        full ? "the disk of its data folder is nearly full" : "",
                        lacksRaftLog ? "it cannot vote yet, because the other members have not reached it" : "")
                .filter(reason -> !reason.isEmpty())
                .findFirst()
                .orElse("");
    }

    /** While all is well, every node calls the primary, and the primary calls no node. */
    public synchronized List<CatalogueMember> nodesToCall() {
        if (serves()) {
            return List.of();
        }
        boolean awaitsRewind = state.phase == ServerPhase.FENCED && state.awaitsRewindSince.isPresent();
        if (reachesPrimary() && since(promisedAt) < DOUBT_MILLIS && primaryServes() && !awaitsRewind) {
            return roster.primary().map(this::locate).stream().toList();
        }
        return roster.listed().stream()
                .map(this::locate)
                .filter(node -> !node.address().equals(self.address()))
                .toList();
    }

    /** Returns a node with its present address. Only a primary updates the roster, and its election needs calls. */
    public synchronized CatalogueMember locate(CatalogueMember node) {
        return node.id().equals(self.id()) ? self : contacts.asAnnounced(node);
    }

    public synchronized boolean hasHeardFrom(String address) {
        return contacts.recent().stream()
                .anyMatch(status -> status.sender().address().equals(address) && isOfThisTerm(status.roster()));
    }

    private Optional<LogPosition> report() {
        boolean promiseHasEnded = roster.term().afterResignation() || since(promisedAt) >= LEASE_MILLIS;
        return state.endOfLog.filter(
                _ -> state.phase == ServerPhase.FENCED && roster.primary().isEmpty() && promiseHasEnded && !dismissed);
    }

    private boolean reachesPrimary() {
        return state.promise.isPresent() && since(promisedAt) < LEASE_MILLIS;
    }

    private boolean suspects() {
        return roster.primary().isPresent()
                && !isElected()
                && !reachesPrimary()
                && since(termChangedAt) >= LEASE_MILLIS;
    }

    // What the node proposes

    /** Returns the successor of the roster that this node wants. It may be lost, delayed or repeated. */
    public synchronized Optional<Roster> proposal() {
        if (!roster.isMember(self.id()) || dismissed || roster.wasDissolved()) {
            return Optional.empty();
        }
        if (roster.primary().isEmpty()) {
            return candidacy();
        }
        if (isElected()) {
            return proposalOfPrimary();
        }
        boolean allSuspect =
                suspects() && otherMembers().filter(MemberStatus::suspects).count() + 1 >= roster.neededReports();
        return allSuspect ? Optional.of(roster.withElection(false)) : Optional.empty();
    }

    /**
     * Proposes this node as the primary if MAJORITY and TIMELINE allow it. If two members have the same log, Raft
     * accepts one of them.
     */
    private Optional<Roster> candidacy() {
        Optional<LogPosition> own = report();
        if (own.isEmpty() || stopping || cannotVote() || letsOthersWin() || yieldsToStartedMember(own.get())) {
            return Optional.empty();
        }
        Set<String> notNewer = otherMembers()
                .filter(other -> !isOutdated(other))
                .filter(other -> other.report()
                        .filter(end -> end.compareTo(own.get()) <= 0)
                        .isPresent())
                .map(other -> other.sender().id())
                .collect(Collectors.toCollection(HashSet::new));
        notNewer.add(self.id());
        if (notNewer.size() < roster.neededReports()
                || !roster.term().indispensable().stream().allMatch(notNewer::contains)) {
            return Optional.empty();
        }
        state.candidate = true;
        return Optional.of(roster.withPrimary(self.id()));
    }

    /**
     * Returns whether this starting node leaves the election to a started member with the same log. It does so only for
     * the time of a lease, because the other member may be unable to win.
     */
    private boolean yieldsToStartedMember(LogPosition own) {
        return starting
                && since(termChangedAt) < LEASE_MILLIS
                && otherMembers()
                        .anyMatch(other -> !other.starting()
                                && other.report().filter(own::equals).isPresent());
    }

    /**
     * Returns whether this node is drained, and therefore delays its candidacy after a resignation. Otherwise two
     * drained members could pass the catalogue back and forth.
     */
    private boolean letsOthersWin() {
        MemberMachine own = machines.get(self.address());
        return own != null
                && own.drained()
                && roster.term().indispensable().isEmpty()
                && roster.term().afterResignation()
                && since(termChangedAt) < LEASE_MILLIS;
    }

    private Optional<Roster> proposalOfPrimary() {
        if (!state.phase.leads() && !state.candidate) {
            // STANDBY
            return Optional.of(roster.withElection(true));
        }
        return servingTerm().flatMap(primary -> {
            if (roster.term().indispensable().isPresent()) {
                return Optional.of(roster.withoutIndispensable()).filter(_ -> primary.hasPassedBarrier());
            }
            Optional<Roster> next = serves() && !stopping ? selection(primary).next() : Optional.empty();
            // A single member with a full disk would refuse additions, and could not hand over.
            return next.filter(successor -> !(full && successor.wasDissolved()));
        });
    }

    /**
     * Ends the term of a primary that is of no use. The loop that calls other nodes runs this check, because the loops
     * of the steps and the proposals may hang.
     */
    public synchronized void checkPrimary() {
        if (!isElected() || !roster.hasFailover() || !(state.phase.leads() || state.candidate)) {
            return;
        }
        boolean failsToReplicate =
                servingTerm().filter(primary -> !primary.hasStandby()).isPresent()
                        && otherMembers()
                                        .filter(other -> other.phase() == ServerPhase.FOLLOWING)
                                        .count()
                                >= roster.neededReports();
        state.stuckSince = failsToReplicate ? OptionalLong.of(state.stuckSince.orElseGet(clock)) : OptionalLong.empty();
        if (running.filter(this::hangs).isPresent()
                || state.stuckSince.stream().anyMatch(time -> since(time) > STUCK_MILLIS)) {
            serverFailure = "its PostgreSQL or the disk of its data folder does not answer";
            resign();
        }
    }

    /**
     * Returns whether the supervision of the primary is overdue. This node should then not lead Raft, because the
     * leader needs a working disk in order to replace the primary.
     */
    public synchronized boolean mayHaveHangingDisk() {
        return running.filter(step -> step.step() instanceof FailoverStep.Supervise
                        && since(step.began()) > SUPERVISION_TIMEOUT_MILLIS / 2)
                .isPresent();
    }

    private boolean hangs(RunningStep step) {
        boolean isShort = step.step() instanceof FailoverStep.Supervise || step.step() instanceof FailoverStep.Save;
        return since(step.began()) > (isShort ? SUPERVISION_TIMEOUT_MILLIS : STEP_TIMEOUT_MILLIS);
    }

    private void resign() {
        state = new TermState();
        resignedAt = clock.getAsLong();
    }

    // What the node does with its server

    /** The caller reports the result with one of the following methods before it asks again. */
    public synchronized Optional<FailoverStep> nextStep() {
        Optional<FailoverStep> step = since(failedAt) < RETRY_MILLIS ? Optional.empty() : Optional.ofNullable(choose());
        running = step.map(chosen -> new RunningStep(chosen, state, clock.getAsLong()));
        return step;
    }

    private @Nullable FailoverStep choose() {
        dismissed |= cannotVote() && !isElected() && othersSuffice();
        if (dismissed) {
            return new FailoverStep.Leave(roster, rolledBack);
        }
        if (!saved.equals(roster)) {
            return new FailoverStep.Save(roster);
        }
        if (!roster.lists(self.id())) {
            return null;
        }
        if (isElected()) {
            return roster.wasDissolved()
                    ? enter(ServerPhase.STOPPING, new FailoverStep.ContinueAlone())
                    : stepOfPrimary();
        }
        if (state.phase == ServerPhase.UNKNOWN) {
            // A primary that has resigned leaves the election to the others, if they can decide it.
            boolean abstains = roster.primary().isEmpty() && since(resignedAt) < LEASE_MILLIS;
            return abstains || stopping ? null : new FailoverStep.ReadLog();
        }
        return stepOfStandby();
    }

    private boolean cannotVote() {
        return !raftFailure.isEmpty() && since(raftFailedAt) > RAFT_REPAIR_MILLIS;
    }

    private boolean othersSuffice() {
        return membersBehind().isEmpty();
    }

    /** Returns the other standbys that are not known to keep up with the primary. */
    public synchronized List<String> membersBehind() {
        Set<String> current = primaryStatus().map(MemberStatus.Primary::current).orElse(Set.of());
        return roster.members().stream()
                .map(CatalogueMember::id)
                .filter(id -> !id.equals(self.id()) && !roster.isPrimary(id) && !current.contains(id))
                .toList();
    }

    private @Nullable FailoverStep stepOfPrimary() {
        if (state.candidate) {
            state.candidate = false;
            return enter(
                    ServerPhase.PROMOTING,
                    new FailoverStep.Promote(roster.term().number()));
        }
        PrimaryTerm primary = servingTerm().orElse(null);
        if (primary == null) {
            return null;
        }
        boolean othersAreBetter = (full || cannotVote())
                && otherMembers().allMatch(other -> other.failure().isEmpty());
        boolean canLeave = (roster.isLeaving(self.id())
                        || othersAreBetter
                        || selection(primary).prefersAnotherPrimary())
                && othersSuffice();
        if (roster.hasFailover() && (stopping || canLeave)) {
            return state.checkpointed
                    ? enter(ServerPhase.STOPPING, new FailoverStep.StopPrimary())
                    : new FailoverStep.Checkpoint();
        }
        return isCheckDue() ? new FailoverStep.Supervise(roster, primary.confirmations(roster)) : null;
    }

    private @Nullable FailoverStep stepOfStandby() {
        FailoverStep follow = new FailoverStep.Follow(roster.isMember(self.id()));
        Optional<MemberStatus.Primary> primary =
                primaryStatus().filter(_ -> reachesPrimary() && !roster.isLeaving(self.id()));
        if (primary.isEmpty()) {
            state.awaitsRewindSince = OptionalLong.empty();
            boolean disconnects =
                    state.phase == ServerPhase.FOLLOWING && (!reachesPrimary() || roster.isLeaving(self.id()));
            // The data may become readable again, for example when a full disk has space.
            boolean retries = state.phase == ServerPhase.UNUSABLE && isCheckDue();
            return disconnects || retries ? enter(ServerPhase.UNKNOWN, new FailoverStep.ReadLog()) : null;
        }
        if (state.phase == ServerPhase.UNUSABLE) {
            return stepWithoutLog();
        }
        if (state.logRemoved) {
            return copy(CopyReason.LOG_REMOVED);
        }
        if (state.phase == ServerPhase.FOLLOWING) {
            return isCheckDue() ? follow : null;
        }
        return isPartOfLogOf(primary.get()) ? enter(ServerPhase.FOLLOWING, follow) : stepAfterDivergence();
    }

    private FailoverStep stepWithoutLog() {
        if (state.failedReads == 0) {
            return copy(state.rewinds == 0 ? CopyReason.NO_DATA : CopyReason.REWIND_FAILED);
        }
        return state.failedReads < ATTEMPTS
                ? enter(ServerPhase.UNKNOWN, new FailoverStep.ReadLog())
                : copy(CopyReason.UNREADABLE);
    }

    /** A rewind risks the data, so all other members must have every commit that this one has confirmed. */
    private @Nullable FailoverStep stepAfterDivergence() {
        if (state.rewinds >= ATTEMPTS) {
            return copy(CopyReason.REWIND_FAILED);
        }
        if (primaryServes() && othersSuffice()) {
            state.rewinds++;
            return enter(ServerPhase.COPYING, new FailoverStep.Rewind());
        }
        state.awaitsRewindSince = OptionalLong.of(state.awaitsRewindSince.orElseGet(clock));
        boolean othersCatchUp = otherMembers()
                        .filter(other -> other.failure().isEmpty()
                                && (other.phase().leads() || other.phase() == ServerPhase.FOLLOWING))
                        .count()
                == roster.members().size() - 1;
        // A pair has no other standby, and its primary cannot serve without this one.
        long limit = othersCatchUp && !roster.isPair() ? CATCH_UP_WAIT_MILLIS : REWIND_WAIT_MILLIS;
        return since(state.awaitsRewindSince.getAsLong()) > limit ? copy(CopyReason.REWIND_UNSAFE) : null;
    }

    private FailoverStep copy(CopyReason reason) {
        state.failedReads = 0;
        return enter(ServerPhase.COPYING, new FailoverStep.Copy(reason, othersSuffice()));
    }

    /**
     * Returns false if the log of this node has diverged, as that of a former primary usually has: it contains commits
     * that no standby received.
     */
    private boolean isPartOfLogOf(MemberStatus.Primary primary) {
        LogPosition end = state.endOfLog.orElseThrow();
        return end.timeline() == roster.term().number()
                || primary.forks().stream().anyMatch(end::leadsTo);
    }

    private FailoverStep enter(ServerPhase phase, FailoverStep step) {
        state.phase = phase;
        return step;
    }

    private boolean isCheckDue() {
        if (!isInAHurry() || !isElected()) {
            return since(checkedAt) >= CHECK_INTERVAL_MILLIS;
        }
        return since(checkedAt) >= (serves() ? HURRIED_CHECK_INTERVAL_MILLIS : BARRIER_CHECK_INTERVAL_MILLIS);
    }

    public synchronized void saved(Roster written) {
        saved = written;
        complete(() -> serverFailure = roster.lists(self.id()) ? serverFailure : "");
    }

    /** Completes the reading of the log. The end is empty if the node has no data. */
    public synchronized void logRead(Optional<LogPosition> end) {
        complete(() -> {
            state.endOfLog = end;
            state.failedReads = 0;
            state.phase = end.isPresent() ? ServerPhase.FENCED : ServerPhase.UNUSABLE;
        });
    }

    /** Reports the progress of a copy or a rewind, without completing the step. */
    public synchronized void setCopyProgress(String text) {
        state.copyProgress = Optional.of(text);
    }

    /** Completes a copy or a rewind. */
    public synchronized void copied() {
        complete(() -> {
            state.phase = ServerPhase.UNKNOWN;
            state.logRemoved = false;
        });
    }

    /** @param logRemoved whether the primary has said that it lacks the log that this standby needs next */
    public synchronized void followed(boolean makesProgress, boolean logRemoved) {
        complete(() -> {
            state.logRemoved = logRemoved;
            if (makesProgress) {
                serverFailure = "";
            }
        });
    }

    /** Completes a promotion. The forks are the positions at which the new timeline has left earlier ones. */
    public synchronized void promoted(List<LogPosition> forks) {
        // The reported log may end with a part of a record. A standby with the same part has not diverged.
        complete(() ->
                lead(Stream.concat(forks.stream(), state.endOfLog.stream()).toList()));
    }

    private void lead(List<LogPosition> forks) {
        state.phase = ServerPhase.PRIMARY;
        state.primary = Optional.of(new PrimaryTerm(clock, forks));
        hurry();
    }

    /** Takes the durable end of the log on the primary, and on each connected standby by its id. */
    public synchronized void supervised(FailoverStep.Supervise step, long endOfLog, Map<String, Long> flushed) {
        complete(() -> {
            PrimaryTerm primary = state.primary.orElseThrow();
            primary.observe(step.roster(), endOfLog, flushed);
            serverFailure = "";
            if (primary.confirmations(roster) != step.confirmations()) {
                hurry();
            }
        });
    }

    public synchronized void checkpointed() {
        complete(() -> state.checkpointed = true);
    }

    public synchronized void primaryStopped() {
        complete(this::resign);
    }

    /**
     * Completes a step that has failed. The failure is ignored if the term has ended meanwhile, because it then says
     * nothing about this node.
     */
    public synchronized void failed(String reason) {
        FailoverStep step = running.orElseThrow().step();
        complete(() -> {
            serverFailure = reason;
            failedAt = clock.getAsLong();
            if (step instanceof FailoverStep.ReadLog && !isElected()) {
                state.phase = ServerPhase.UNUSABLE;
                state.failedReads++;
            } else if (!isElected()) {
                state.phase = ServerPhase.UNKNOWN;
            } else if (roster.hasFailover()) {
                resign();
            }
        });
    }

    /** Ignores the result of a step that began in an earlier term, or before a resignation. */
    private void complete(Runnable result) {
        boolean applies = running.orElseThrow().state().equals(state);
        running = Optional.empty();
        checkedAt = clock.getAsLong();
        if (applies) {
            result.run();
        }
    }

    // What connections may do

    /** Returns whether a statement may be passed to the server of this node now (BARRIER and LEASE). */
    public synchronized boolean serves() {
        PrimaryTerm primary = servingTerm().orElse(null);
        return primary != null
                && !roster.wasDissolved()
                && (!roster.hasFailover()
                        || (primary.hasPassedBarrier()
                                && primary.hasLease(roster)
                                && roster.term().indispensable().isEmpty()));
    }

    /** Returns whether sessions that began in this term may stay connected to the server of this node. */
    public synchronized boolean keepsSessions(int term) {
        return term == roster.term().number() && state.phase == ServerPhase.PRIMARY;
    }

    /** Returns whether the primary of this term may send its log to a node, and receive its confirmations. */
    public synchronized boolean replicatesTo(String id, int term) {
        return term == roster.term().number() && state.primary.isPresent() && roster.lists(id) && !roster.isLeaving(id);
    }

    /** Returns whether this node may receive the log of the primary of this term, and confirm it (FENCE). */
    public synchronized boolean follows(int term) {
        return term == roster.term().number()
                && !dismissed
                && (state.phase == ServerPhase.FOLLOWING || state.phase == ServerPhase.COPYING);
    }

    /** Returns where new sessions go, or empty if this node knows no primary that serves. */
    public synchronized Optional<Route> route() {
        Optional<CatalogueMember> via;
        if (isElected() || reachesPrimary()) {
            via = roster.primary().filter(_ -> primaryServes() && !missesAnswer());
        } else if (since(termChangedAt) < DOUBT_MILLIS) {
            // The new primary is about to answer this node too.
            via = Optional.empty();
        } else {
            via = otherMembers()
                    .filter(other -> other.reachesPrimary()
                            && contacts.sinceAnswer(other.sender().id()) < DOUBT_MILLIS)
                    .map(MemberStatus::sender)
                    .findFirst();
        }
        return via.map(node -> new Route(roster.term().number(), locate(node)));
    }

    private boolean missesAnswer() {
        return state.missesAnswer || (!isElected() && since(promisedAt) >= HOLD_REQUESTS_MILLIS);
    }

    /** Returns whether a connection with a node, which began in this term, is still of use. */
    public synchronized boolean isConnected(String id, int term) {
        return term == roster.term().number() && (id.equals(self.id()) || contacts.sinceHeard(id) < MAX_SILENCE_MILLIS);
    }

    /** Like {@link #isConnected}, for a connection that carries the log or a copy. A copy gets more time. */
    public synchronized boolean isConnectedForReplication(String id, int term) {
        boolean copies = state.phase == ServerPhase.COPYING || contacts.wasCopying(id);
        return isConnected(id, term)
                || (copies && term == roster.term().number() && contacts.sinceHeard(id) < MAX_SILENCE_IN_COPY_MILLIS);
    }

    // What people are told

    /** Returns the last status of this node or another, unless it is silent. */
    public synchronized Optional<MemberStatus> statusOf(String id) {
        return id.equals(self.id()) ? Optional.of(status()) : contacts.recent(id);
    }

    public synchronized Optional<MemberStatus.Primary> primaryStatus() {
        return roster.term()
                .primary()
                .flatMap(this::statusOf)
                .filter(status -> isOfThisTerm(status.roster()))
                .flatMap(MemberStatus::primary);
    }

    /** Returns why this one of several members should not stop, according to the last status of the primary. */
    public synchronized Optional<String> whyNeeded() {
        MemberStatus.Primary primary =
                primaryStatus().filter(MemberStatus.Primary::serves).orElse(null);
        if (primary == null) {
            return Optional.empty();
        }
        if (!roster.servesWithout(self.id(), primary.current())) {
            return Optional.of("another member of the catalogue is away or behind, so requests fail."
                    + " Start this node again, or bring back that member");
        }
        for (CatalogueMember member : roster.members()) {
            String failure = primary.failures().get(member.id());
            if (failure != null && !member.id().equals(self.id())) {
                return Optional.of("the catalogue may be unable to elect a primary. Start this node again, and repair"
                        + " the member " + member.address() + ": " + failure);
            }
        }
        // The primary writes a checkpoint before it hands over.
        return primary.awaitsCheckpoint() && !isElected()
                ? Optional.of("the new primary of the catalogue has not completed its first checkpoint, so this member"
                        + " may need a new copy. Do not stop another one until `anvil status --can-stop` succeeds")
                : Optional.empty();
    }

    private boolean primaryServes() {
        return isElected()
                ? serves()
                : primaryStatus().filter(MemberStatus.Primary::serves).isPresent();
    }

    private Optional<PrimaryTerm> servingTerm() {
        return state.phase == ServerPhase.PRIMARY ? state.primary : Optional.empty();
    }

    private MemberSelection selection(PrimaryTerm primary) {
        return new MemberSelection(self, roster, primary, contacts, machines);
    }

    /** Returns what the other members have recently said about this term. */
    private Stream<MemberStatus> otherMembers() {
        return roster.members().stream()
                .filter(member -> !member.id().equals(self.id()))
                .flatMap(member -> contacts.recent(member.id()).stream())
                .filter(status -> isOfThisTerm(status.roster()));
    }

    private boolean isOfThisTerm(Roster other) {
        return other.generation().number() == roster.generation().number()
                && other.term().number() == roster.term().number();
    }

    private boolean isElected() {
        return roster.isPrimary(self.id());
    }

    private boolean isSingle() {
        return isElected() && !roster.hasFailover();
    }

    private long since(long time) {
        return clock.getAsLong() - time;
    }
}
