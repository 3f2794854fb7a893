package dev.anvil.failover.raft;

import static org.assertj.core.api.Assertions.assertThat;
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
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three members, of which the second and the third have their logs on a disk that becomes full. */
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

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theMajorityReturnsAfterAnElectionOnFullDisks(boolean restarts) throws IOException {
        LoopDisk.assumeLoopDevices();
        LoopDisk disk = new LoopDisk(folder.resolve("image"), folder.resolve("disk"));
        disk.mount();
        try {
            start(disk);
            disk.fill();
            connected = true;
            await("several rounds of an election").atMost(LIMIT).until(() -> messages.get() >= 8);

            if (restarts) {
                stop();
                disk.free();
                start(disk);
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

    private void start(LoopDisk disk) throws IOException {
        RaftNetwork network = (recipient, kind, message) -> {
            RaftRegister member = member(recipient);
            messages.incrementAndGet();
            return member.receive(kind, message);
        };
        for (String id : IDS) {
            Path parent = id.equals("first") ? folder : disk.folder();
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
