package dev.anvil.failover.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchIOException;
import static org.awaitility.Awaitility.await;

import dev.anvil.failover.CatalogueMember;
import dev.anvil.failover.Roster;
import dev.anvil.testkit.LoopDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three members, of which the second and the third have their logs on a disk that may become full. */
class RaftRegisterIT {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final List<String> IDS = List.of("first", "second", "third");
    private static final Roster ROSTER = new Roster(
            new Roster.Generation(1, 0, IDS, Optional.empty()),
            1,
            new Roster.Term(1, Optional.empty(), false, Optional.empty()),
            IDS.stream().map(id -> new CatalogueMember(id, id, id)).toList(),
            List.of(),
            Optional.empty());

    private final Map<String, RaftRegister> members = new ConcurrentHashMap<>();
    private final AtomicInteger messages = new AtomicInteger();
    private volatile boolean connected;
    private volatile boolean refusesProposals;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theMajorityReturnsAfterAnElectionOnFullDisks(boolean restarts) throws IOException {
        LoopDisk.assumeLoopDevices();
        LoopDisk disk = new LoopDisk(folder.resolve("image"), folder.resolve("disk"));
        disk.mount();
        try {
            start(disk.folder());
            disk.fill();
            connected = true;
            await("several rounds of an election").atMost(LIMIT).until(() -> messages.get() >= 8);

            if (restarts) {
                stop();
                disk.free();
                start(disk.folder());
            } else {
                disk.free();
            }

            await().atMost(LIMIT)
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .untilAsserted(
                            () -> assertThat(member("first").propose(ROSTER)).isEqualTo(ROSTER));
        } finally {
            stop();
            disk.unmount();
        }
    }

    @Test
    void followersNoticeALeaderThatKeepsRefusingAndAgreeAfterARestart() throws IOException {
        try {
            connected = true;
            refusesProposals = true;
            start(folder);
            assertThat(members.values()).noneMatch(RaftRegister::isStuck);

            await().atMost(LIMIT)
                    .until(() -> members.values().stream()
                                    .filter(RaftRegisterIT::isStuckAfterProposal)
                                    .count()
                            == 2);
            for (RaftRegister member : members.values()) {
                assertThat(member.describe()).contains("leader=", "applied");
            }

            stop();
            refusesProposals = false;
            start(folder);
            await().atMost(LIMIT)
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .until(() -> member("first").propose(ROSTER).equals(ROSTER));
        } finally {
            stop();
        }
    }

    private static boolean isStuckAfterProposal(RaftRegister member) {
        var _ = catchIOException(() -> member.propose(ROSTER));
        return member.isStuck();
    }

    private void start(Path disk) throws IOException {
        RaftNetwork network = (recipient, kind, message) -> {
            RaftRegister member = member(recipient);
            if (refusesProposals && kind == RaftNetwork.Kind.PROPOSAL_FOR_LEADER) {
                throw new IOException("the leader is not ready");
            }
            messages.incrementAndGet();
            return member.receive(kind, message);
        };
        for (String id : IDS) {
            Path parent = id.equals("first") ? folder : disk;
            members.put(id, new RaftRegister(id, ROSTER, parent.resolve(id), network, _ -> {}));
        }
    }

    private RaftRegister member(String id) throws IOException {
        return Optional.ofNullable(members.get(id))
                .filter(_ -> connected)
                .orElseThrow(() -> new IOException(id + " cannot be reached"));
    }

    private void stop() throws IOException {
        for (RaftRegister member : members.values()) {
            member.close();
        }
        members.clear();
    }
}
