package dev.anvil.failover.raft;

import dev.anvil.failover.CatalogueMember;
import dev.anvil.failover.Roster;
import dev.anvil.failover.raft.RaftNetwork.Kind;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.rpc.CallId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.util.IOUtils;
import org.apache.ratis.util.JavaUtils;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;
import org.apache.ratis.util.function.CheckedSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A register in Raft that accepts the first proposal for each version of the roster. It has no other logic, so members
 * with different versions of Anvil agree about its content.
 *
 * <p>A failover adds about two kilobytes to the log, and a healthy cluster adds nothing. Therefore it has no snapshots.
 */
public final class RaftRegister implements Closeable {
    /** A member with less space does not vote. It can still pass its own proposals to the others. */
    public static final long MIN_FREE_BYTES = 2 << 20;

    private static final int PROPOSAL_TIMEOUT_SECONDS = 2;

    private final String self;
    private final File folder;
    private final RaftNetwork network;
    private final Register register;
    private final RaftGroupId group;
    private final RaftServer server;
    private final ClientId client = ClientId.randomId();
    private final AtomicInteger attempts = new AtomicInteger();
    private final Lock answering = new ReentrantLock();

    // An entry that was not durable yet, and when that was first seen. Guarded by this.
    private long awaitedIndex = RaftLog.INVALID_LOG_INDEX;
    private long awaitedSinceNanos;

    /**
     * @param self the id of a member of the roster
     * @param accepted receives each roster that Raft has accepted, after a restart also the earlier ones
     */
    public RaftRegister(String self, Roster roster, Path folder, RaftNetwork network, Consumer<Roster> accepted)
            throws IOException {
        this.self = self;
        this.folder = folder.toFile();
        this.network = network;
        this.register = new Register(accepted);
        this.group = RaftGroupId.valueOf(new UUID(0, roster.generation().number()));
        List<String> founders = roster.generation().founders();
        syncLog(folder);
        this.server = RaftServer.newBuilder()
                .setServerId(RaftPeerId.valueOf(self))
                // A later member waits until the leader adds it.
                .setGroup(RaftGroup.valueOf(group, peers(founders.contains(self) ? founders : List.of())))
                .setProperties(properties(folder))
                .setParameters(RaftTransport.parameters(this::callUnlessBroken))
                .setStateMachine(register)
                .setOption(RaftStorage.StartupOption.RECOVER)
                .build();
        try {
            server.start();
        } catch (IOException | RuntimeException e) {
            server.close();
            throw e;
        }
    }

    /** Ratis takes what it finds for durable, but a killed process may have left it in the page cache. */
    private static void syncLog(Path folder) throws IOException {
        try (Stream<Path> files = Files.exists(folder) ? Files.walk(folder) : Stream.empty()) {
            for (Path file : files.toList()) {
                if (file.toFile().getName().startsWith("log_inprogress_")) {
                    sync(file);
                }
            }
        }
    }

    private static void sync(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path)) {
            channel.force(true);
        }
    }

    private static RaftProperties properties(Path folder) {
        RaftProperties properties = new RaftProperties();
        RaftConfigKeys.Rpc.setType(properties, new RaftTransport());
        RaftServerConfigKeys.setStorageDir(properties, List.of(folder.toFile()));
        // Raft has a new leader before the lease of a primary on the same machine has expired.
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, millis(1_200));
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, millis(1_800));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(properties, millis(150));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(properties, millis(600));
        RaftServerConfigKeys.Rpc.setSleepTime(properties, millis(250));
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(properties, millis(3_000));
        RaftServerConfigKeys.Log.Appender.setBufferByteLimit(properties, SizeInBytes.valueOf("64KB"));
        RaftServerConfigKeys.Log.setWriteBufferSize(properties, SizeInBytes.valueOf("128KB"));
        RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SizeInBytes.valueOf("1MB"));
        RaftServerConfigKeys.Log.setPreallocatedSize(properties, SizeInBytes.valueOf("1MB"));
        return properties;
    }

    private static TimeDuration millis(long count) {
        return TimeDuration.valueOf(count, TimeUnit.MILLISECONDS);
    }

    private static List<RaftPeer> peers(List<String> ids) {
        return ids.stream().map(id -> RaftPeer.newBuilder().setId(id).build()).toList();
    }

    /**
     * A leader whose disk has failed or hangs commits nothing, but Ratis lets it send heartbeats. Its silence makes the
     * others elect a new one.
     */
    private byte[] callUnlessBroken(String recipient, Kind kind, byte[] message) throws IOException {
        if (register.logFailed || logHangs()) {
            throw new IOException("this member cannot write its log of Raft");
        }
        requireSpace();
        if (kind == Kind.REQUEST_VOTE) {
            // A candidate has voted for itself.
            syncVote(RequestVoteRequestProto.parseFrom(message));
        }
        byte[] answer = network.call(recipient, kind, message);
        requireSpace();
        return answer;
    }

    /**
     * On a full disk, Ratis replaces the file with its term and vote by an empty one, and can never start again. Both
     * change only after an exchange of messages, because each election begins with a pre-vote. The disk can
     * still fill up between this check and the write.
     */
    private void requireSpace() throws IOException {
        if (folder.getUsableSpace() < MIN_FREE_BYTES && folder.exists()) {
            throw new IOException("this member does not vote while its disk is full: " + folder);
        }
    }

    private synchronized boolean logHangs() throws IOException {
        RaftLog log = server.getDivision(group).getRaftLog();
        long now = System.nanoTime();
        boolean wasTruncated = awaitedIndex >= log.getNextIndex();
        if (wasTruncated || log.getFlushIndex() >= awaitedIndex) {
            awaitedIndex = log.getNextIndex() - 1;
            awaitedSinceNanos = now;
        }
        return now - awaitedSinceNanos > TimeUnit.SECONDS.toNanos(PROPOSAL_TIMEOUT_SECONDS);
    }

    /** Ratis closes itself after a long pause of the process, and never writes to a log again that has failed. */
    public boolean isAlive() {
        try {
            return !register.logFailed && server.getDivision(group).getInfo().isAlive();
        } catch (IOException _) {
            return false;
        }
    }

    /** Ratis ignores the vote of a member with an empty log, because that member might have lost its disk. */
    public boolean hasEmptyLog() throws IOException {
        return server.getDivision(group).getRaftLog().getLastEntryTermIndex() == null;
    }

    /** Returns the newest roster that the leader knows afterwards. After a failure, the proposal may still win. */
    public Roster propose(Roster proposal) throws IOException {
        byte[] message = RosterJson.write(proposal);
        List<String> others =
                ids(proposal).stream().filter(id -> !id.equals(self)).toList();
        if (others.isEmpty() || server.getDivision(group).getInfo().getLeaderId() != null) {
            return RosterJson.read(passToLeader(message), Roster.class);
        }
        String any = others.get(Math.floorMod(attempts.getAndIncrement(), others.size()));
        return RosterJson.read(network.call(any, Kind.PROPOSAL, message), Roster.class);
    }

    public byte[] receive(Kind kind, byte[] message) throws IOException {
        requireSpace();
        return switch (kind) {
            case REQUEST_VOTE -> oneAtATime(() -> vote(RequestVoteRequestProto.parseFrom(message)));
            case APPEND_ENTRIES -> oneAtATime(() -> append(AppendEntriesRequestProto.parseFrom(message)));
            case INSTALL_SNAPSHOT ->
                server.installSnapshot(InstallSnapshotRequestProto.parseFrom(message))
                        .toByteArray();
            case START_ELECTION ->
                server.startLeaderElection(StartLeaderElectionRequestProto.parseFrom(message))
                        .toByteArray();
            case PROPOSAL -> passToLeader(message);
            case PROPOSAL_FOR_LEADER -> store(message);
        };
    }

    private MessageLite vote(RequestVoteRequestProto request) throws IOException {
        MessageLite reply = server.requestVote(request);
        syncVote(request);
        return reply;
    }

    /** Ratis stores its vote by renaming a file, which a power failure undoes unless the folder is synced. */
    private void syncVote(RequestVoteRequestProto request) throws IOException {
        if (!request.getPreVote()) {
            sync(server.getDivision(group)
                    .getRaftStorage()
                    .getStorageDir()
                    .getCurrentDir()
                    .toPath());
        }
    }

    /**
     * A server of Ratis 3.3.0 that stops never answers a call whose entries it has not stored yet. An interrupt does
     * not end the wait, because no other call may begin while the entries can still be stored.
     */
    private MessageLite append(AppendEntriesRequestProto request) throws IOException {
        try {
            return (MessageLite)
                    CompletableFuture.anyOf(server.appendEntriesAsync(postponeCommit(request)), register.stopped)
                            .join();
        } catch (CompletionException e) {
            throw IOUtils.asIOException(JavaUtils.unwrapCompletionException(e));
        }
    }

    /**
     * In two cases Ratis 3.3.0 commits too early, and the follower then refuses entries for good. At the beginning of
     * the log it commits an entry that it has not compared, which may be from a deposed leader. And a new member
     * refuses to confirm committed entries again if its first answer was lost. Committing later is always safe.
     */
    private static AppendEntriesRequestProto postponeCommit(AppendEntriesRequestProto request) {
        return request.hasPreviousLog() && !request.getInitializing()
                ? request
                : request.toBuilder().setLeaderCommit(RaftLog.INVALID_LOG_INDEX).build();
    }

    /**
     * Ratis 3.3.0 checks entries under its lock, but stores them later. In between it would vote for a candidate that
     * lacks them, commit those that they replace, or confirm others with the same first index without storing them.
     */
    private byte[] oneAtATime(CheckedSupplier<MessageLite, IOException> call) throws IOException {
        try {
            if (!answering.tryLock(1, TimeUnit.SECONDS)) {
                throw new IOException("this member is still busy with an earlier call");
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
        try {
            return call.get().toByteArray();
        } finally {
            answering.unlock();
        }
    }

    private byte[] passToLeader(byte[] proposal) throws IOException {
        RaftPeerId leader = server.getDivision(group).getInfo().getLeaderId();
        if (leader == null) {
            throw new IOException("Raft has no leader");
        }
        return leader.equals(server.getId())
                ? store(proposal)
                : network.call(leader.toString(), Kind.PROPOSAL_FOR_LEADER, proposal);
    }

    private byte[] store(byte[] message) throws IOException {
        if (!server.getDivision(group).getInfo().isLeaderReady()) {
            throw new IOException("this member is not the leader of Raft");
        }
        Roster proposal = RosterJson.read(message, Roster.class);
        if (register.wouldAccept(proposal)) {
            if (proposal.leaving().isEmpty() && !proposal.wasDissolved()) {
                // The successor votes before the roster permits the leaving member to delete its log.
                setVoters(ids(proposal));
            }
            await(server.submitClientRequestAsync(RaftClientRequest.newBuilder()
                    .setClientId(client)
                    .setCallId(CallId.getAndIncrement())
                    .setServerId(server.getId())
                    .setGroupId(group)
                    .setType(RaftClientRequest.writeRequestType())
                    .setMessage(Message.valueOf(ByteString.copyFrom(message)))
                    .build()));
        }
        return RosterJson.write(register.value.orElseThrow());
    }

    /** Ratis answers at once if these are the voters already. */
    private void setVoters(List<String> ids) throws IOException {
        await(server.setConfigurationAsync(
                new SetConfigurationRequest(client, server.getId(), group, CallId.getAndIncrement(), peers(ids))));
    }

    private static List<String> ids(Roster roster) {
        return roster.members().stream().map(CatalogueMember::id).toList();
    }

    private static void await(CompletableFuture<RaftClientReply> request) throws IOException {
        try {
            RaftClientReply reply = request.get(PROPOSAL_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            if (!reply.isSuccess()) {
                throw new IOException("Raft has refused the request", reply.getException());
            }
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("Raft has not completed the request", e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
    }

    private static final class Register extends BaseStateMachine {
        private final Consumer<Roster> accepted;
        /** Fails when the server has stopped, whether it was closed or has closed itself. */
        private final CompletableFuture<Void> stopped = new CompletableFuture<>();

        private volatile Optional<Roster> value = Optional.empty();
        private volatile boolean logFailed;

        Register(Consumer<Roster> accepted) {
            this.accepted = accepted;
        }

        /** A proposal is the successor of an accepted roster, so it cannot skip a version. */
        boolean wouldAccept(Roster proposal) {
            return proposal.version() > value.map(Roster::version).orElse(0L);
        }

        @Override
        public void notifyLogFailed(Throwable cause, @Nullable LogEntryProto entry) {
            logFailed = true;
        }

        @Override
        public void close() {
            stopped.completeExceptionally(new IOException("the Raft server of this member has stopped"));
        }

        @Override
        public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
            LogEntryProto entry = transaction.getLogEntry();
            Roster proposal =
                    RosterJson.read(entry.getStateMachineLogEntry().getLogData().toByteArray(), Roster.class);
            if (wouldAccept(proposal)) {
                value = Optional.of(proposal);
                accepted.accept(proposal);
            }
            updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
            return CompletableFuture.completedFuture(Message.EMPTY);
        }
    }
}
