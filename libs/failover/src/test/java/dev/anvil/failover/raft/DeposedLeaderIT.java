package dev.anvil.failover.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import dev.anvil.failover.CatalogueMember;
import dev.anvil.failover.Roster;
import dev.anvil.failover.raft.RaftNetwork.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A leader is cut off with entries that only it has, and comes back after the others have elected a new one. */
class DeposedLeaderIT {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final List<String> IDS = List.of("first", "second", "third");

    /** A lost call takes this long to fail. Ratis then tries again with a heartbeat, and not with entries. */
    private static final Duration CALL_TIMEOUT = Duration.ofMillis(400);

    private final Map<String, RaftRegister> members = new ConcurrentHashMap<>();
    private final Map<String, Roster> accepted = new ConcurrentHashMap<>();
    private final NavigableMap<Long, String> leaders = new ConcurrentSkipListMap<>();
    private volatile Predicate<Call> lost = _ -> false;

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
    void itsEntriesDoNotCountAsCopiesOfThoseOfItsSuccessor() throws IOException {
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

    private void agree(String proposer, long version) {
        await("version " + version)
                .atMost(LIMIT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> member(proposer).propose(roster(version)).equals(roster(version)));
    }

    private void start() throws IOException {
        for (String id : IDS) {
            RaftNetwork network = (recipient, kind, message) -> send(id, recipient, kind, message);
            members.put(id, new RaftRegister(id, roster(1), folder.resolve(id), network, it -> accepted.put(id, it)));
        }
    }

    private byte[] send(String sender, String recipient, Kind kind, byte[] message) throws IOException {
        int entries = 0;
        if (kind == Kind.APPEND_ENTRIES) {
            AppendEntriesRequestProto request = AppendEntriesRequestProto.parseFrom(message);
            entries = request.getEntriesCount();
            leaders.put(request.getLeaderTerm(), sender);
        }
        if (lost.test(new Call(sender, recipient, kind, entries))) {
            LockSupport.parkNanos(CALL_TIMEOUT.toNanos());
            throw new IOException("the call has timed out");
        }
        return member(recipient).receive(kind, message);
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
        return new Roster(
                new Roster.Generation(1, 0, IDS, Optional.empty()),
                version,
                new Roster.Term(1, Optional.of("first"), false, Optional.empty()),
                IDS.stream().map(id -> new CatalogueMember(id, id, id)).toList(),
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
