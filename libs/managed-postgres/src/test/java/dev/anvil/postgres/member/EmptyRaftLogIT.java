package dev.anvil.postgres.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.failover.CatalogueMember;
import dev.anvil.failover.raft.RaftNetwork.Kind;
import dev.anvil.failover.v1.RaftRequest;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The third member replicates the catalogue, but no message of Raft has ever reached it. */
@RunsIn(Level.DATABASES)
@Timeout(600)
class EmptyRaftLogIT {
    private static final Duration LIMIT = Duration.ofSeconds(90);

    @Test
    void aMemberCountsOnlyWhenItHasTheLog(@TempDir Path root) throws Exception {
        List<TestNode> nodes = new CopyOnWriteArrayList<>();
        try (TestNode first = new TestNode(root.resolve("first"), nodes).start();
                TestNode second = new TestNode(root.resolve("second"), nodes).start();
                TestNode third = new TestNode(root.resolve("third"), nodes)) {
            first.refuses = request -> mayComeFrom(third, request);
            second.refuses = first.refuses;
            third.refuses = _ -> true;
            third.start();

            await().atMost(LIMIT).ignoreExceptions().untilAsserted(() -> {
                assertThat(first.sql("show synchronous_standby_names").getFirst())
                        .startsWith("ANY 2");
                assertThat(first.copies().unreadyMembers())
                        .singleElement()
                        .asString()
                        .contains(third.address.toString(), "it cannot vote yet");
            });

            nodes.forEach(node -> node.refuses = _ -> false);

            await().atMost(LIMIT)
                    .ignoreExceptions()
                    .until(() -> first.copies().unreadyMembers().isEmpty());
        }
    }

    /** A member that knows no leader sends only these two kinds. */
    private static boolean mayComeFrom(TestNode node, RaftRequest request) {
        Kind kind = Kind.valueOf(request.getKind());
        return kind == Kind.PROPOSAL
                || (kind == Kind.REQUEST_VOTE
                        && node.node().roster().listed().stream()
                                .filter(member -> member.address().equals(node.address.toString()))
                                .map(CatalogueMember::id)
                                .anyMatch(request.getMessage().toStringUtf8()::contains));
    }
}
