package dev.anvil.failover.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.catchIOException;
import static org.awaitility.Awaitility.await;

import dev.anvil.failover.CatalogueMember;
import dev.anvil.failover.Roster;
import dev.anvil.failover.raft.RaftNetwork.Kind;
import dev.anvil.testkit.LoopDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Calls between members are lost or late. A deposed leader was cut off with entries that only it has. */
class LostRaftMessagesIT {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final List<String> IDS = List.of("first", "second", "third");

    /** A lost call takes this long to fail. After a lost heartbeat, Ratis then sends another one, and no entries. */
    private static final Duration CALL_TIMEOUT = Duration.ofMillis(400);

    private final Map<String, RaftRegister> members = new ConcurrentHashMap<>();
    private final Map<String, Roster> accepted = new ConcurrentHashMap<>();
    private final NavigableMap<Long, String> leaders = new ConcurrentSkipListMap<>();
    private volatile Predicate<Call> lost = _ -> false;
    private volatile Predicate<Call> unanswered = _ -> false;

    @TempDir
    private Path folder;

    private record Call(String sender, String recipient, Kind kind, int entries) {
        boolean involves(String id) {
            return sender.equals(id) || recipient.equals(id);
        }
    }

    @Test
    void theFirstLeaderOfAClusterCanStillHelpToReplaceItsSuccessor() throws IOException {
        lost = call -> !leaders.isEmpty() && call.involves(leaders.firstEntry().getValue());
        start();
        await("the first leader").atMost(LIMIT).until(() -> !leaders.isEmpty());
        String deposed = leaders.firstEntry().getValue();
        agree(another(deposed), 1);

        AtomicInteger appends = new AtomicInteger();
        lost = call -> {
            if (call.kind() == Kind.APPEND_ENTRIES && call.recipient().equals(deposed)) {
                appends.incrementAndGet();
            }
            return false;
        };
        await("the return of the first leader").atMost(LIMIT).until(() -> appends.get() >= 3);
        String successor = leader();
        lost = call -> call.involves(successor);

        agree(another(successor), 2);
    }

    @Test
    void theEntriesOfADeposedLeaderDoNotCountAsCopiesOfThoseOfItsSuccessor() throws IOException {
        String deposed = deposeALeader();

        AtomicInteger calls = new AtomicInteger();
        lost = call -> {
            calls.incrementAndGet();
            return call.entries() > 0;
        };
        await("several rounds of heartbeats").atMost(LIMIT).until(() -> {
            assertThatIOException()
                    .as("a proposal that no follower has received")
                    .isThrownBy(() -> member(leader()).propose(roster(2)));
            return calls.get() >= 12;
        });
        assertThat(accepted.values()).containsOnly(roster(1));

        lost = _ -> false;
        agree(deposed, 2);
    }

    @Test
    void aDeposedLeaderCanStandForElectionAfterItsLogHasShrunk() throws IOException {
        String deposed = deposeALeader();
        lost = call -> call.involves(deposed);
        agree(another(deposed), 2);
        lost = _ -> false;
        await().atMost(LIMIT).until(() -> roster(2).equals(accepted.get(deposed)));

        AtomicInteger requests = new AtomicInteger();
        lost = call -> {
            if (call.kind() == Kind.REQUEST_VOTE && call.sender().equals(deposed)) {
                requests.incrementAndGet();
            }
            return true;
        };

        await("its requests for votes").atMost(LIMIT).until(() -> requests.get() >= 6);
    }

    @Test
    void aNewMemberBecomesAVoterAlthoughItsFirstAnswerIsLost() throws IOException {
        start();
        agree("first", 1);
        await().atMost(LIMIT).until(() -> accepted.size() == IDS.size());
        AtomicBoolean answered = new AtomicBoolean();
        unanswered = call -> call.recipient().equals("fourth") && call.entries() > 0 && !answered.getAndSet(true);
        start("fourth");

        String proposer = leader();
        Roster next = roster(2, List.of(proposer, another(proposer), "fourth"));
        agree(proposer, next);

        await().atMost(LIMIT).until(() -> next.equals(accepted.get("fourth")));
    }

    @Test
    void aFollowerConfirmsOnlyWhatItHasStoredWhenALateCallOverlapsTheNext() throws Exception {
        start("first");
        assertThat(append(0, 1)).isTrue();
        try (ExecutorService network = Executors.newSingleThreadExecutor()) {
            for (int index = 1; index < 400; index += 2) {
                int first = index;
                Future<?> late = network.submit(() -> catchIOException(() -> append(first, 1)));
                assertThat(repeat(() -> append(first, 2))).isTrue();
                late.get();

                assertThat(append(first + 2, 0)).as("has entry %d", first + 1).isTrue();
            }
        }
    }

    @Test
    void aFollowerNeverConfirmsAnEntryAndVotesForACandidateWithoutIt() throws Exception {
        start("first");
        assertThat(append(0, 1)).isTrue();
        try (ExecutorService network = Executors.newFixedThreadPool(2)) {
            for (long term = 2; term < 200; term += 2) {
                long ofLeader = term;
                Future<Boolean> confirms = network.submit(() -> repeat(() -> append(ofLeader, 1, 1)));
                Future<Boolean> votes = network.submit(() -> repeat(() -> votesAgainst(ofLeader)));

                assertThat(List.of(confirms.get(), votes.get())).contains(false);
            }
        }
    }

    /** The disk hangs only to keep the entry unstored. On any disk, a stop can come between a call and its write. */
    @Test
    void aFollowerThatStopsEndsTheCallWhoseEntryItHasNotStored() throws Exception {
        LoopDisk.assumeLoopDevices();
        LoopDisk disk = new LoopDisk(folder.resolve("image"), folder.resolve("first"));
        disk.mount();
        FutureTask<Boolean> call = new FutureTask<>(() -> append(1, 1));
        try (ExecutorService operator = Executors.newSingleThreadExecutor()) {
            start("first");
            assertThat(append(0, 1)).isTrue();
            disk.hang();
            try {
                Thread leader = Thread.ofPlatform().daemon().start(call);
                await().atMost(LIMIT).until(() -> leader.getState() == Thread.State.WAITING);

                var _ = operator.submit(() -> catchIOException(this::stop));

                assertThat(call).failsWithin(LIMIT).withThrowableThat().withMessageContaining("has stopped");
            } finally {
                disk.resume();
            }
        } finally {
            stop();
            disk.unmount();
        }
    }

    private static boolean repeat(Callable<Boolean> call) {
        return await().pollDelay(Duration.ZERO)
                .atMost(LIMIT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(call, _ -> true);
    }

    /** Plays a candidate that has no entry of this term. */
    private boolean votesAgainst(long term) throws IOException {
        RequestVoteRequestProto.Builder request = RequestVoteRequestProto.newBuilder()
                .setServerRequest(from("third"))
                .setCandidateTerm(term + 1);
        request.getCandidateLastEntryBuilder().setTerm(term - 1).setIndex(1);
        byte[] answer =
                member("first").receive(Kind.REQUEST_VOTE, request.build().toByteArray());
        return RequestVoteReplyProto.parseFrom(answer).getServerReply().getSuccess();
    }

    private static RaftRpcRequestProto from(String sender) {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(RaftPeerId.valueOf(sender).toByteString())
                .setReplyId(RaftPeerId.valueOf("first").toByteString())
                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(RaftGroupId.valueOf(new UUID(0, 1))))
                .build();
    }

    private boolean append(int firstIndex, int count) throws IOException {
        return append(1, firstIndex, count);
    }

    /** Plays the leader of the first member, and returns whether that member confirms. */
    private boolean append(long term, int firstIndex, int count) throws IOException {
        AppendEntriesRequestProto.Builder request = AppendEntriesRequestProto.newBuilder()
                .setServerRequest(from("second"))
                .setLeaderTerm(term)
                .setLeaderCommit(-1);
        if (firstIndex > 0) {
            request.getPreviousLogBuilder().setTerm(1).setIndex(firstIndex - 1L);
        }
        for (int index = firstIndex; index < firstIndex + count; index++) {
            request.addEntriesBuilder()
                    .setTerm(term)
                    .setIndex(index)
                    .getMetadataEntryBuilder()
                    .setCommitIndex(0);
        }
        byte[] answer =
                member("first").receive(Kind.APPEND_ENTRIES, request.build().toByteArray());
        return AppendEntriesReplyProto.parseFrom(answer).getServerReply().getSuccess();
    }

    /** Its successor has not delivered any entry yet. */
    private String deposeALeader() throws IOException {
        start();
        agree("first", 1);
        await().atMost(LIMIT).until(() -> accepted.size() == IDS.size());
        String deposed = leader();
        lost = call -> call.involves(deposed) || call.entries() > 0;
        try (ExecutorService proposers = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < 10; i++) {
                var _ = proposers.submit(() -> member(deposed).propose(roster(2)));
            }
        }
        await("a new leader").atMost(LIMIT).until(() -> !leader().equals(deposed));
        return deposed;
    }

    private void agree(String proposer, long version) {
        agree(proposer, roster(version));
    }

    private void agree(String proposer, Roster roster) {
        await("version " + roster.version())
                .atMost(LIMIT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> member(proposer).propose(roster).equals(roster));
    }

    private void start() throws IOException {
        for (String id : IDS) {
            start(id);
        }
    }

    private void start(String id) throws IOException {
        RaftNetwork network = (recipient, kind, message) -> send(id, recipient, kind, message);
        members.put(id, new RaftRegister(id, roster(1), folder.resolve(id), network, it -> accepted.put(id, it)));
    }

    private byte[] send(String sender, String recipient, Kind kind, byte[] message) throws IOException {
        int entries = 0;
        if (kind == Kind.APPEND_ENTRIES) {
            AppendEntriesRequestProto request = AppendEntriesRequestProto.parseFrom(message);
            entries = request.getEntriesCount();
            leaders.put(request.getLeaderTerm(), sender);
        }
        Call call = new Call(sender, recipient, kind, entries);
        if (lost.test(call)) {
            LockSupport.parkNanos(CALL_TIMEOUT.toNanos());
            throw new IOException("the call has timed out");
        }
        byte[] answer = member(recipient).receive(kind, message);
        if (unanswered.test(call)) {
            throw new IOException("the answer is lost");
        }
        return answer;
    }

    private String leader() {
        return leaders.lastEntry().getValue();
    }

    private RaftRegister member(String id) throws IOException {
        return Optional.ofNullable(members.get(id)).orElseThrow(() -> new IOException(id + " has not started"));
    }

    private static String another(String id) {
        return IDS.get((IDS.indexOf(id) + 1) % IDS.size());
    }

    private static Roster roster(long version) {
        return roster(version, IDS);
    }

    private static Roster roster(long version, List<String> ids) {
        return new Roster(
                new Roster.Generation(1, 0, IDS, Optional.empty()),
                version,
                new Roster.Term(1, Optional.of(ids.getFirst()), false, Optional.empty()),
                ids.stream().map(id -> new CatalogueMember(id, id, id)).toList(),
                List.of(),
                Optional.empty());
    }

    @AfterEach
    void stop() throws IOException {
        for (RaftRegister member : members.values()) {
            member.close();
        }
    }
}
