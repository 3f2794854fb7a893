package dev.anvil.postgres.member;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.failover.CatalogueMember;
import dev.anvil.failover.CopyReason;
import dev.anvil.failover.Failover;
import dev.anvil.failover.FailoverStep;
import dev.anvil.failover.MemberMachine;
import dev.anvil.failover.MemberStatus;
import dev.anvil.failover.Roster;
import dev.anvil.failover.ServerPhase;
import dev.anvil.failover.raft.RaftNetwork;
import dev.anvil.model.DurableFile;
import dev.anvil.model.FailureMessage;
import dev.anvil.postgres.DatabaseUrls;
import dev.anvil.postgres.member.CatalogueNodeStart.SinglePrimary;
import dev.anvil.postgres.member.rpc.CatalogueMovedException;
import dev.anvil.postgres.member.rpc.Enrolment;
import dev.anvil.postgres.member.rpc.FailoverClient;
import dev.anvil.postgres.member.rpc.FailoverGrpcService;
import dev.anvil.postgres.member.rpc.TunnelRequest;
import dev.anvil.postgres.server.EmbeddedPostgres;
import dev.anvil.postgres.server.PostgresFolder;
import dev.anvil.postgres.tunnel.LoopbackPort;
import dev.anvil.postgres.tunnel.Pipe;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.database.NoPrimaryException;
import dev.anvil.runtime.database.PrimaryWait;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.membership.NodeView;
import dev.anvil.runtime.setting.HostPort;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The part of a node in the catalogue of its cluster (ADR 39). Every node with the role {@code metadata} has a local
 * port that leads to the primary, and may be chosen as a member, which runs a PostgreSQL server.
 *
 * <p>All decisions are in {@link Failover}, a state machine without I/O whose comment has the rules. This class is its
 * connection to the world: it asks for the next action, carries it out, and reports the result. A rule therefore
 * belongs in {@code Failover}, where the simulation and the model cover it, and not here.
 *
 * <h2>The loops</h2>
 *
 * <p>Each loop has its own thread, so that neither a disk nor Raft can delay the renewal of a lease.
 *
 * <ul>
 *   <li>{@code calls} exchanges a {@link MemberStatus} with the other nodes, at most one call for each address at a
 *       time. These calls renew the lease, spread the roster and reveal failures.
 *   <li>{@code steps} carries out one {@link FailoverStep} at a time on the local server ({@link MemberServer}). A step
 *       can take hours, as a copy does. A failed one is reported to {@code Failover}, which chooses again.
 *   <li>{@code proposals} lets Raft store the roster that {@code Failover} proposes ({@link MemberVoter}).
 *   <li>{@code revisions} raises the durable counter by which other members notice that this one was rolled back.
 * </ul>
 *
 * <p>The loops pause for half a second, or much less while a change is under way, and wake each other when they have
 * news. They share no lock except within {@code Failover}.
 *
 * <h2>The ports</h2>
 *
 * <p>The services connect to the port {@code sessions}, and the local standby replicates from {@code upstream}.
 * {@link PrimaryConnections} forwards both to the present primary. The number of the first port never changes, so the
 * URLs of the databases stay valid: a single member's server listens there itself, and hands the port to this class
 * when the cluster gets its third node.
 *
 * <h2>Identity</h2>
 *
 * <p>A node that leaves the roster, or becomes the single member again, continues under a new id, because it has given
 * up the data and the votes for which the old one stood. The field {@code failover} is then replaced. Methods read it
 * once into {@code current}, so that a result never reaches another state machine than the one that asked for it.
 */
public final class CatalogueNode implements FailoverGrpcService.Handler, PrimaryWait, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CatalogueNode.class);
    private static final Duration INTERVAL = Duration.ofMillis(500);
    private static final Duration HURRIED_INTERVAL = Duration.ofMillis(40);

    /**
     * How long a stop waits for a new primary. This includes the checkpoint of a large catalogue, during which the
     * primary still serves.
     */
    private static final Duration HANDOVER_TIMEOUT = Duration.ofSeconds(45);

    /**
     * How often a member saves its {@code Revisions}. A rollback by less than two of these intervals may go unnoticed.
     */
    private static final Duration REVISION_INTERVAL = Duration.ofSeconds(5);

    /**
     * Failed proposals cause a warning only after this time, because they fail for a moment in most failovers, until
     * Raft has a leader.
     */
    private static final Duration PROPOSAL_WARNING_INTERVAL = Duration.ofSeconds(30);

    /**
     * How long a start waits for the copies of the catalogue. A large one takes hours, so the start then continues, and
     * the status shows what is missing.
     */
    private static final Duration MAX_WAIT_FOR_COPY = Duration.ofMinutes(1);

    /**
     * The limit of {@link #awaitCallers}. Another node needs one interval to connect and one to call. The rest is a
     * margin.
     */
    private static final Duration WAIT_FOR_CALLERS = INTERVAL.multipliedBy(4);

    /**
     * The threads that call other nodes, at most one for each address. They are platform threads, because a virtual
     * thread would wait behind the requests of a busy node.
     */
    private static final Executor CALLERS = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("catalogue-call").factory());

    private final MemberOptions options;
    private final String password;
    private final MemberFolder folder;
    private final CatalogueNodeStart.SingleStart singleStart;
    private final MemberLocation location;
    private final FailoverClient failoverClient;
    private final MemberServer server;
    private final MemberVoter voter;
    private final PrimaryConnections connections;
    private final LoopbackPort upstream;
    private final int sessionPort;
    private final MetadataNodes metadataNodes = new MetadataNodes();
    private final StatusCallLog callLog = new StatusCallLog();
    private final BackgroundTask steps = new BackgroundTask("catalogue-server", this::takeStep);
    private final BackgroundTask proposals = new BackgroundTask("catalogue-roster", this::propose);
    private final BackgroundTask calls = new BackgroundTask("catalogue-status", this::callNodes);
    private final BackgroundTask revisions =
            BackgroundTask.every(REVISION_INTERVAL, "catalogue-revision", this::saveRevisions);

    /** The addresses to which a call is under way. */
    private final Set<String> called = ConcurrentHashMap.newKeySet();

    private volatile Failover failover;
    private volatile Supplier<ClusterView> view = () -> ClusterView.EMPTY;
    private volatile @Nullable LoopbackPort sessions;
    private volatile boolean starting = true;
    private volatile boolean mayBeOldImage;
    private volatile boolean caughtUp;
    private volatile boolean closed;

    /** When the loop of the proposals last had none, stored one, or reported a failure. */
    private long proposalSettledNanos = System.nanoTime();

    /** @param single the running server, if this node is the single member */
    CatalogueNode(
            MemberOptions options,
            MemberFolder.Saved saved,
            String password,
            Optional<SinglePrimary> single,
            CatalogueNodeStart.SingleStart singleStart)
            throws IOException, InterruptedException {
        PostgresFolder postgres = new PostgresFolder(options.folder().postgres());
        this.options = options;
        this.password = password;
        this.singleStart = singleStart;
        this.folder = new MemberFolder(options.folder());
        this.location = new MemberLocation(postgres.root());
        this.failover = newFailover(saved.id(), saved.roster());
        this.failoverClient = new FailoverClient(options.channels());
        this.server = new MemberServer(postgres, options.instance().environment(), password, single);
        this.voter = new MemberVoter(folder, failoverClient, this::wake);
        this.connections = new PrimaryConnections(() -> failover, failoverClient, server::port, this::hurry);
        // The port of the single primary later leads to its successors, so that the URLs of the databases stay valid.
        this.sessionPort = single.isPresent() ? server.port() : EmbeddedPostgres.choosePort(postgres);
        if (single.isEmpty()) {
            acceptSessions();
            DurableFile.write(postgres.port(), sessionPort + "\n");
        }
        this.upstream = new LoopbackPort(0, connections::forwardReplication);
        if (!saved.roster().lists(saved.id())) {
            server.setDataAside();
        }
        List.of(steps, proposals, calls, revisions).forEach(BackgroundTask::start);
    }

    private Failover newFailover(String id, Roster roster) throws IOException {
        Failover created = new Failover(
                options.member(id),
                roster,
                folder.readRevisions(),
                () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
        created.setStarting(starting);
        return created;
    }

    void setRosterBeforeStart(Roster before) {
        failover.setRosterBeforeStart(before);
    }

    void setMayBeOldImage(boolean may) {
        mayBeOldImage = may;
    }

    /**
     * Gives other nodes time to reveal that a single member is an old image, before clients can write to it. The member
     * cannot ask them, because the image may be from a time when it knew no other node. The port of this node must be
     * open already.
     */
    public void awaitCallers() throws InterruptedException {
        boolean _ = await(WAIT_FOR_CALLERS, () -> !mayBeOldImage || roster().hasFailover());
    }

    private void acceptSessions() throws IOException {
        if (sessions == null) {
            sessions = new LoopbackPort(sessionPort, connections::forwardSession);
        }
    }

    public DatabaseUrls urls() {
        return EmbeddedPostgres.urls(sessionPort, password);
    }

    public Roster roster() {
        return failover.roster();
    }

    private Duration takeStep() throws InterruptedException {
        Failover current = failover;
        current.setFull(server.isFull());
        Optional<FailoverStep> step = current.nextStep();
        if (step.isEmpty()) {
            return interval();
        }
        boolean isRoutine = step.get() instanceof FailoverStep.Supervise || step.get() instanceof FailoverStep.Follow;
        try {
            // Closing all sessions would delay a handover. They forward nothing any more, and end with the server.
            if (!(step.get() instanceof FailoverStep.StopPrimary)) {
                connections.check();
            }
            take(step.get(), current);
        } catch (IOException | SQLException | RuntimeException e) {
            String reason = FailureMessage.of(e);
            if (!closed && !reason.equals(current.status().failure())) {
                LOG.warn("The server of the catalogue on this node has failed: {}", reason);
            }
            current.failed(reason);
            server.reset();
            isRoutine = false;
        }
        if (!isRoutine) {
            hurry();
        }
        return BackgroundTask.NO_PAUSE;
    }

    private void take(FailoverStep step, Failover current) throws IOException, SQLException, InterruptedException {
        switch (step) {
            case FailoverStep.Save(Roster roster) -> {
                save(current.self().id(), roster);
                current.saved(roster);
            }
            case FailoverStep.ReadLog _ -> {
                server.retireSinglePrimary();
                acceptSessions();
                current.logRead(server.readLog());
            }
            case FailoverStep.Copy(CopyReason reason, boolean mayDeleteFirst) -> copy(current, reason, mayDeleteFirst);
            case FailoverStep.Rewind _ when !server.canRewind() -> copy(current, CopyReason.REWIND_MISSING, true);
            case FailoverStep.Rewind _ -> {
                LOG.info("Rewinding the catalogue, because its log has diverged from that of the primary");
                current.setCopyProgress("it is being rewound, because its log has diverged");
                server.rewind(upstream.port());
                current.copied();
            }
            case FailoverStep.Follow(boolean confirms) -> {
                boolean makesProgress = server.follow(current.self().id(), confirms, upstream.port());
                server.keepLogFor(current.membersBehind());
                current.followed(makesProgress, !makesProgress && server.needsRemovedLog(upstream.port()));
            }
            case FailoverStep.Promote(int timeline) -> {
                MemberServer.Promotion promotion = server.promote(timeline, current.roster());
                current.setAwaitsCheckpoint(current.awaitsCheckpoint() || !promotion.wroteBuffers());
                current.promoted(promotion.forks());
            }
            case FailoverStep.Supervise supervise -> {
                if (current.awaitsCheckpoint()
                        && server.hasReplayedCheckpoint(
                                supervise.roster().term().number())) {
                    current.setAwaitsCheckpoint(false);
                }
                MemberServer.Progress progress = server.supervise(supervise, location.of(current));
                current.supervised(supervise, progress.endOfLog(), progress.standbys());
            }
            case FailoverStep.Checkpoint _ -> {
                server.checkpoint();
                current.checkpointed();
            }
            case FailoverStep.StopPrimary _ -> {
                server.stopPrimary();
                current.primaryStopped();
            }
            case FailoverStep.ContinueAlone _ -> continueAlone();
            case FailoverStep.Leave(Roster roster, boolean rolledBack) -> leave(roster, rolledBack);
        }
    }

    private void copy(Failover current, CopyReason reason, boolean mayDeleteFirst)
            throws IOException, SQLException, InterruptedException {
        server.copy(current.self().id(), upstream.port(), mayDeleteFirst, progress -> {
            LOG.info("Copying the catalogue to this node, because {}: {}", reason.text(), progress);
            current.setCopyProgress("it is being copied, because " + reason.text() + ": " + progress);
        });
        current.copied();
    }

    private void save(String id, Roster roster) throws IOException {
        folder.write(id, roster);
        options.rememberMembers(roster);
        LOG.info(
                "The roster of the catalogue has changed: term {}, primary {}, members {}, learners {}",
                roster.term().number(),
                roster.primary().map(CatalogueMember::address).orElse("to be elected"),
                roster.members().stream().map(CatalogueMember::address).toList(),
                roster.learners().stream().map(CatalogueMember::address).toList());
        failoverClient.retain(roster.listed().stream()
                .map(failover::locate)
                .map(CatalogueMember::address)
                .collect(Collectors.toSet()));
    }

    private void saveRevisions() {
        Failover current = failover;
        current.revisionsToSave().ifPresent(next -> {
            try {
                folder.writeRevisions(next);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            current.addRevisions(next);
        });
    }

    private void continueAlone() throws IOException, InterruptedException {
        LOG.info("Fewer than three nodes remain, so this node gets the only catalogue");
        SinglePrimary primary = server.becomeSingle(() -> {
            CatalogueNodeStart.endMembership(options, singleStart);
            // The server takes over this port, so that the URLs of the databases stay valid.
            try (LoopbackPort _ = sessions) {
                sessions = null;
            }
            return singleStart.run();
        });
        if (server.port() != sessionPort) {
            acceptSessions();
        }
        voter.close();
        MemberFolder.Saved first = CatalogueNodeStart.beginGeneration(options, folder, primary);
        failover = newFailover(first.id(), first.roster());
    }

    /** The log of Raft is deleted last, when the node cannot return with the id that has voted. */
    private void leave(Roster roster, boolean rolledBack) throws IOException, InterruptedException {
        server.retireSinglePrimary();
        acceptSessions();
        MemberFolder.Saved last = folder.read().orElseThrow();
        if (rolledBack) {
            LOG.warn("The data folder is older than what other nodes know of it, so this node does not"
                    + " use its catalogue. See \"A machine was rolled back\" in docs/operations/recovery.md");
            server.setDataAside();
        } else if (!last.roster().isMember(last.id())
                || last.roster().generation().equals(roster.generation())) {
            server.deleteData();
        } else {
            server.setDataAside();
        }
        String id = MemberFolder.newId();
        save(id, roster);
        voter.deleteLog();
        failover = newFailover(id, roster);
    }

    private Duration propose() {
        Failover current = failover;
        try {
            if (current.roster().hasFailover() && current.route().isEmpty()) {
                server.makeRoomForElection();
            }
            voter.maintain(current);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Roster roster = current.roster();
        if (roster.isMember(current.self().id())) {
            current.setMachines(machines(view.get(), roster));
        }
        Optional<Roster> proposal = current.proposal();
        if (proposal.isEmpty()) {
            proposalSettledNanos = System.nanoTime();
            return interval();
        }
        try {
            if (roster.hasFailover() || !roster.isPrimary(current.self().id())) {
                current.learn(voter.register().propose(proposal.get()));
            } else if (proposal.get().version() == roster.version() + 1) {
                // The single member decides alone.
                folder.write(current.self().id(), proposal.get());
                current.learn(proposal.get());
            }
            proposalSettledNanos = System.nanoTime();
            wake();
        } catch (IOException e) {
            BackgroundTask.noteFailure(e);
            logFailedProposal(e);
        }
        return HURRIED_INTERVAL;
    }

    private void logFailedProposal(IOException failure) {
        if (System.nanoTime() - proposalSettledNanos > PROPOSAL_WARNING_INTERVAL.toNanos()) {
            proposalSettledNanos = System.nanoTime();
            LOG.warn("Cannot change the primary or the members of the catalogue: {}", FailureMessage.of(failure));
        } else {
            LOG.debug("A proposal for the roster was not stored, and will be repeated", failure);
        }
    }

    /** If a new node has the address of a former one, the healthier of the two counts. */
    private static Map<String, MemberMachine> machines(ClusterView view, Roster roster) {
        // A lost node may return, so the cluster shrinks only if that one is drained too.
        boolean mayShrink =
                !view.settling() && view.draining().containsAll(view.lostSince().keySet());
        Map<String, MemberMachine> machines = new HashMap<>();
        view.nodes(NodeRole.STORAGE).stream()
                .sorted(Comparator.comparing(NodeView::state))
                .forEach(node -> {
                    boolean drained = node.state() == NodeState.DRAINING
                            || (!node.drives().isEmpty()
                                    && node.drives().stream().map(DriveView::id).allMatch(view.draining()::contains));
                    machines.putIfAbsent(
                            node.address().toString(),
                            new MemberMachine(
                                    node.zone(),
                                    drained || node.state() == NodeState.DECOMMISSIONED,
                                    drained && mayShrink));
                });
        // The view has no addresses of lost nodes, or of removed ones that have stopped.
        if (mayShrink
                && !view.draining().isEmpty()
                && !(view.lostSince().isEmpty() && view.givenUp().isEmpty())) {
            MemberMachine absent = new MemberMachine("", true, !view.lostSince().isEmpty());
            if (absent.drained()
                    || machines.values().stream()
                                    .filter(machine -> !machine.retiring())
                                    .count()
                            == 1) {
                roster.members().forEach(member -> machines.putIfAbsent(member.address(), absent));
            }
        }
        return machines;
    }

    private Duration callNodes() {
        Failover current = failover;
        current.setStarting(starting);
        current.checkPrimary();
        caughtUp = !starting && current.status().phase() != ServerPhase.COPYING && (caughtUp || isSettled());
        connections.check();
        Stream<String> addresses = current.nodesToCall().stream().map(CatalogueMember::address);
        // All members that this node knows may have been replaced while it was stopped.
        Stream<String> seeds = current.route().isEmpty() ? seeds() : Stream.empty();
        Stream.concat(addresses, seeds)
                .filter(called::add)
                .forEach(address -> CALLERS.execute(() -> call(current, address)));
        if (current.serves()) {
            knownNodes()
                    .filter(address -> !current.hasHeardFrom(address))
                    .filter(called::add)
                    .forEach(address -> Thread.startVirtualThread(() -> announceTo(current, address)));
        }
        // The calls do not hurry once a primary serves, because the new sessions need the processor.
        return current.route().isPresent() ? INTERVAL : interval();
    }

    private Stream<String> seeds() {
        return Stream.concat(options.instance().seeds().stream(), roster().generation().origin().stream())
                .filter(address -> !address.equals(options.address()));
    }

    private Stream<String> knownNodes() {
        return Stream.of(
                        roster().listed().stream().map(CatalogueMember::address),
                        seeds(),
                        MetadataNodes.in(view.get()).stream().map(HostPort::toString))
                .flatMap(addresses -> addresses)
                .filter(address -> !address.equals(options.address()))
                .distinct();
    }

    /**
     * Calls a node that has not called this primary, because it may use another generation of the catalogue. One of the
     * two generations then gives way.
     */
    private void announceTo(Failover current, String address) {
        try {
            MemberStatus answer = failoverClient.exchange(address, current.status());
            callLog.answered(address);
            if (answer.roster().generation().number()
                    != current.roster().generation().number()) {
                current.answered(answer);
            }
        } catch (IOException e) {
            callLog.failed(address, e);
        } finally {
            called.remove(address);
        }
    }

    private void call(Failover current, String address) {
        boolean hadRoute = current.route().isPresent();
        try {
            current.answered(failoverClient.exchange(address, current.status()));
            callLog.answered(address);
            afterStatus();
        } catch (IOException e) {
            current.notAnswered(address);
            callLog.failed(address, e);
        } finally {
            called.remove(address);
        }
        if (hadRoute && current.route().isEmpty()) {
            hurry();
        }
    }

    private void afterStatus() {
        if (failover.route().isEmpty()) {
            steps.wake();
            proposals.wake();
        }
    }

    private Duration interval() {
        return failover.isInAHurry() ? HURRIED_INTERVAL : INTERVAL;
    }

    private void hurry() {
        failover.hurry();
        wake();
    }

    private void wake() {
        steps.wake();
        proposals.wake();
        calls.wake();
    }

    @Override
    public Enrolment enrol(String applicant) {
        Failover current = failover;
        Roster roster = current.roster();
        return new Enrolment(
                roster,
                password,
                roster.isMember(current.self().id()),
                metadataNodes.admit(applicant, roster, view.get()));
    }

    /** Asks the other nodes whether the databases have moved to a server of their own. */
    public Optional<DatabaseUrls> findMove() {
        for (String address : knownNodes().toList()) {
            try {
                Enrolment _ = failoverClient.enrol(address, "");
            } catch (CatalogueMovedException e) {
                return Optional.of(e.urls());
            } catch (StatusRuntimeException e) {
                LOG.debug("A node does not say where the databases are: {}: {}", address, e.getMessage());
            }
        }
        return Optional.empty();
    }

    /** Returns whether a primary serves whose commits are all on a second machine. */
    public boolean isReplicated() {
        Roster roster = roster();
        return roster.hasFailover()
                && roster.term().indispensable().isEmpty()
                && failover.route().isPresent();
    }

    @Override
    public MemberStatus answer(MemberStatus caller) {
        Roster before = failover.roster();
        boolean wasStarting = failover.statusOf(caller.sender().id())
                .filter(MemberStatus::starting)
                .isPresent();
        MemberStatus own = failover.answer(caller);
        if (wasStarting && !caller.starting()) {
            // The status should count the caller by the time that its start command returns.
            hurry();
        }
        if (own.roster().supersedes(before)) {
            wake();
        }
        afterStatus();
        return own;
    }

    @Override
    public byte[] receiveRaft(String recipient, RaftNetwork.Kind kind, byte[] message) throws IOException {
        if (!recipient.equals(failover.self().id())) {
            throw new IOException("this node has given up the id " + recipient);
        }
        MemberVoter.requireCurrentLog(failover);
        return voter.register().receive(kind, message);
    }

    @Override
    public void connect(TunnelRequest request, Pipe caller) throws IOException {
        connections.accept(request, caller);
    }

    @Override
    public int awaitPrimary() throws SQLException {
        return connections.numberOf(connections.awaitRoute().orElseThrow(() -> new NoPrimaryException(whyNoPrimary())));
    }

    private String whyNoPrimary() {
        Failover current = failover;
        Roster roster = current.roster();
        long reached = roster.members().stream()
                .filter(member -> current.statusOf(member.id()).isPresent())
                .count();
        if (!roster.hasFailover()) {
            return "the only node with the catalogue does not answer";
        }
        return reached < roster.neededReports()
                ? "this node reaches %d of the %d nodes with the catalogue, and needs %d"
                        .formatted(reached, roster.members().size(), roster.neededReports())
                : "the catalogue has no primary with a current copy yet";
    }

    /** Is called once the services run. The primary chooses members among the nodes in this view. */
    public void watch(Supplier<ClusterView> clusterView) {
        view = clusterView;
        starting = false;
        hurry();
    }

    /**
     * Waits until the cluster can do without another node: the third one has made it highly available, and a member
     * that returns has caught up. A rolling restart relies on this.
     */
    public void completeStart() throws InterruptedException {
        if (!await(MAX_WAIT_FOR_COPY, this::isSettled)) {
            LOG.warn("The copies of the catalogue are not complete yet; `anvil status` shows their state");
        }
    }

    /**
     * Returns whether this node has caught up since it started or began a new copy. A failover does not change the
     * answer, because all nodes would then leave their load balancer at once.
     */
    public boolean hasCaughtUp() {
        return caughtUp;
    }

    private boolean isSettled() {
        Failover current = failover;
        Roster roster = current.roster();
        String id = current.self().id();
        boolean isStandby = roster.lists(id) && !roster.isPrimary(id);
        return roster.isPrimary(id)
                || current.primaryStatus()
                        .filter(primary -> primary.serves()
                                && (!isStandby || primary.current().contains(id)))
                        .filter(primary -> !primary.changesMembers()
                                || (roster.isMember(id) && roster.leaving().isEmpty()))
                        .isPresent();
    }

    /** If this node has the primary, returns when another one serves. The services of this node stop afterwards. */
    public void handOver() throws InterruptedException {
        Failover current = failover;
        String id = current.self().id();
        boolean isPrimary = current.roster().hasFailover() && current.roster().isPrimary(id);
        outageAfterStop().ifPresent(reason -> LOG.warn("{}: {}", DataFolder.OUTAGE_WARNING, reason));
        current.prepareStop();
        hurry();
        if (isPrimary) {
            boolean _ = await(
                    HANDOVER_TIMEOUT,
                    () -> !current.status().phase().leads()
                            && (current.route().isPresent() || !othersCanServe(current)));
            if (current.route().isPresent()) {
                // The requests that have waited for the handover should not lose the drives of this node too.
                Thread.sleep(MemberServer.TIME_FOR_DELAYED_REQUESTS);
            }
        }
        connections.prepareStop();
    }

    /** Returns why the other nodes still need this one. It asks no other node, so it delays no stop. */
    Optional<String> outageAfterStop() {
        Failover current = failover;
        Roster roster = current.roster();
        String id = current.self().id();
        if (!roster.isMember(id)) {
            return Optional.empty();
        }
        if (!roster.hasFailover()) {
            return MetadataNodes.in(view.get()).stream()
                            .anyMatch(node -> !node.toString().equals(options.address()))
                    ? Optional.of("it has the only catalogue, so requests fail")
                    : Optional.empty();
        }
        return current.whyNeeded();
    }

    private static boolean othersCanServe(Failover current) {
        Roster roster = current.roster();
        return roster.members().stream()
                .filter(member -> !member.id().equals(current.self().id()))
                .allMatch(member -> current.statusOf(member.id()).isPresent());
    }

    private static boolean await(Duration limit, BooleanSupplier condition) throws InterruptedException {
        long deadline = System.nanoTime() + limit.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0) {
                return false;
            }
            Thread.sleep(HURRIED_INTERVAL);
        }
        return true;
    }

    @Override
    public void close() throws IOException, InterruptedException {
        closed = true;
        connections.close();
        List.of(calls, proposals, steps, revisions).forEach(BackgroundTask::close);
        try (failoverClient;
                voter;
                upstream;
                LoopbackPort _ = sessions) {
            server.stop();
        }
    }
}
