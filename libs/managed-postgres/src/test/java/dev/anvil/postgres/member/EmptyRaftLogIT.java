package dev.anvil.postgres.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.failover.CatalogueMember;
import dev.anvil.failover.raft.RaftNetwork.Kind;
import dev.anvil.failover.v1.RaftRequest;
import dev.anvil.model.redundancy.CatalogueServer;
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

            List<TestNode> voters = List.of(first, second);
            awaitWarnings(voters);

            // The third member can win an election, because the others store its proposal.
            voters.forEach(voter -> voter.refuses = request -> asksForVote(third, request));
            await().pollInSameThread().atMost(LIMIT.multipliedBy(3)).until(() -> handOver(voters, third));

            await().atMost(LIMIT).ignoreExceptions().untilAsserted(() -> {
                CatalogueServer server = first.copies();
                assertThat(server.unreadyMembers()).isEmpty();
                assertThat(server.primaryProblem()).contains("it cannot vote yet");
                assertThat(server.survivesLossOfANode()).isFalse();
            });
            awaitWarnings(voters);

            nodes.forEach(node -> node.refuses = _ -> false);

            await().atMost(LIMIT).ignoreExceptions().until(() -> first.copies().survivesLossOfANode());
        }
    }

    private static void awaitWarnings(List<TestNode> voters) {
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(voters)
                        .allSatisfy(voter -> assertThat(
                                        voter.node().outageAfterStop().orElse(""))
                                .contains("it cannot vote yet")));
    }

    /** Restarts the primary, and returns whether the successor has won. A starting member lets it go first. */
    private static boolean handOver(List<TestNode> voters, TestNode successor) throws Exception {
        TestNode primary = isPrimary(voters.getFirst()) ? voters.getFirst() : voters.getLast();
        TestNode standby = voters.get(1 - voters.indexOf(primary));
        standby.close();
        standby.startsServices = false;
        standby.start().node().completeStart();
        primary.node().handOver();
        primary.close();
        primary.startsServices = true;
        primary.start().node().completeStart();
        standby.startServices();
        return isPrimary(successor);
    }

    private static boolean isPrimary(TestNode node) {
        return node.node()
                .roster()
                .primary()
                .filter(primary -> primary.address().equals(node.address.toString()))
                .isPresent();
    }

    /** A member that knows no leader sends only proposals and requests for votes. */
    private static boolean mayComeFrom(TestNode node, RaftRequest request) {
        return Kind.valueOf(request.getKind()) == Kind.PROPOSAL || asksForVote(node, request);
    }

    private static boolean asksForVote(TestNode node, RaftRequest request) {
        return Kind.valueOf(request.getKind()) == Kind.REQUEST_VOTE
                && node.node().roster().listed().stream()
                        .filter(member -> member.address().equals(node.address.toString()))
                        .map(CatalogueMember::id)
                        .anyMatch(request.getMessage().toStringUtf8()::contains);
    }
}
