package dev.anvil.postgres.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.anvil.metadata.database.Schema;
import dev.anvil.postgres.CatalogueSchemas;
import dev.anvil.postgres.DatabaseUrls;
import dev.anvil.postgres.TestDrives;
import dev.anvil.postgres.database.DatabaseMove;
import dev.anvil.postgres.database.MoveWatcher;
import dev.anvil.postgres.database.PostgresServerUrl;
import dev.anvil.postgres.database.PostgresSession;
import dev.anvil.postgres.server.EmbeddedPostgres;
import dev.anvil.runtime.channel.InProcessServers;
import dev.anvil.runtime.channel.ServiceChannelFactory;
import dev.anvil.runtime.credential.ClusterSecret;
import dev.anvil.runtime.credential.ServiceCredential;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;

/** Recoveries, moves and upgrades of nodes with real servers and real Raft. */
@RunsIn(Level.DATABASES)
@Timeout(900)
class MemberOperationsIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);

    @TempDir
    private Path root;

    private final Consumer<String> progress = System.out::println;
    private final List<TestNode> nodes = new CopyOnWriteArrayList<>();
    private final Map<TestNode, MoveWatcher> watchers = new HashMap<>();
    private final Map<TestNode, DatabaseUrls> switched = new ConcurrentHashMap<>();

    @AfterEach
    void stopAll() throws Exception {
        for (TestNode node : nodes) {
            stop(node);
        }
    }

    @Test
    void theLastMemberContinuesOnlyByDecisionAndTheOthersGiveWay() throws Exception {
        join().sql("create table catalogue as select 1 as epoch, 1 as seen_epoch, null::timestamptz as halted_at");
        TestNode survivor = join();
        join();
        awaitThreeMembers();
        survivor.close();
        assertThatThrownBy(() -> takeover(survivor)).hasMessageContaining("runs and has the catalogue");
        ServiceChannelFactory distrusted = new ServiceChannelFactory(
                new ServiceCredential(ClusterSecret.of("the secret of another cluster"), InstantSource.system()),
                new InProcessServers(),
                Optional.empty());
        assertThatThrownBy(() -> CatalogueTakeover.check(survivor.folder, List.of(), () -> distrusted, progress))
                .hasMessageContaining("the authentication with it fails");
        assertThatThrownBy(() -> startServer(survivor.folder.postgres())).hasMessageContaining("copy of one member");

        stopAll();
        takeover(survivor).promote(TestNode.PASSWORD, TestDrives.ON_OWN_DISKS, System.getenv(), progress);

        // Against the advice, the former members run first.
        nodes.getFirst().start();
        nodes.getLast().start();
        awaitAnswer(nodes.getFirst(), "select halted_at is null from catalogue", "t");
        survivor.start();
        for (TestNode node : nodes) {
            awaitAnswer(node, "select halted_at is null from catalogue", "f");
        }
        awaitThreeMembers();
        assertThat(nodes.getFirst().folder.postgres()).isDirectoryContaining("glob:**/data.before-*");
    }

    @Test
    void aFormerMemberContinuesIfTheLastOneIsLostAfterADrain() throws Exception {
        join().sql("create table catalogue as select 1 as epoch, 1 as seen_epoch, null::timestamptz as halted_at");
        join();
        join();
        awaitThreeMembers();
        TestNode former = primary();
        former.sql("create table written as select 'before the drain'");
        former.state = NodeState.DRAINING;
        awaitAnswer(former, "show synchronous_standby_names", "");
        await().atMost(LIMIT).until(() -> Files.notExists(former.postgres().data()));
        stopAll();

        try (DirectoryStream<Path> copies = Files.newDirectoryStream(former.folder.postgres(), "data.before-*")) {
            Files.move(copies.iterator().next(), former.postgres().data());
        }
        takeover(former).promote(TestNode.PASSWORD, TestDrives.ON_OWN_DISKS, System.getenv(), progress);
        former.start();

        awaitAnswer(former, "select * from written", "before the drain");
    }

    @Test
    void aCatalogueThatKnowsNothingOfTheMembersGivesWay() throws Exception {
        TestNode first = join();
        first.sql("create table written as select 'by the cluster'");
        join();
        join();
        awaitThreeMembers();
        first.close();
        FileSystemUtils.deleteRecursively(first.folder.postgres());

        first.startAlone();

        awaitAnswer(first, "table written", "by the cluster");
        assertThat(first.folder.postgres()).isDirectoryContaining("glob:**/data.before-*");
    }

    @Test
    void anImageOfTheFirstNodeDoesNotServeAloneEvenIfTheClusterHasNoPrimary() throws Exception {
        TestNode first = join();
        first.close();
        Callable<TestNode> restore = first.takeImage();
        first.start().sql("create table written as select 'after the image'");
        join();
        TestNode third = join();
        awaitThreeMembers();
        first.close();
        third.close();

        first.startsServices = false;
        restore.call().startAlone();

        await().atMost(LIMIT).until(() -> Files.notExists(first.postgres().data()));
        first.startServices();
        third.start();
        awaitAnswer(first, "table written", "after the image");
        awaitThreeMembers();
    }

    @Test
    void anImageOfTheFirstNodeLearnsOfTheClusterEvenIfItStartsAtOnce() throws Exception {
        TestNode first = join();
        first.close();
        Callable<TestNode> restore = first.takeImage();
        first.start();
        TestNode second = join();
        TestNode third = join();
        awaitThreeMembers();
        first.close();
        third.close();
        await().atMost(LIMIT).until(() -> !second.node().isReplicated());

        restore.call().startAlone();

        assertThat(first.node().roster().hasFailover()).isTrue();
    }

    @Test
    void theSecondNodeFollowsARecoveredFirstOne() throws Exception {
        TestNode first = join();
        TestNode second = join();
        awaitAnswer(second, "select 1", "1");
        first.close();
        FileSystemUtils.deleteRecursively(first.folder.postgres().resolve("member"));
        assertThatThrownBy(first::start).hasMessageContaining("had the only catalogue");
        first.close();

        first.startAlone().sql("create table written as select 'afterwards'");

        awaitAnswer(second, "table written", "afterwards");
    }

    @Test
    void metadataServicesAreAdmittedWhileThereAreConnections() throws Exception {
        TestNode first = join();

        for (int number = 2; number <= MetadataNodes.MAX; number++) {
            assertThat(ask(first, number)).contains(true);
        }
        assertThat(ask(first, 20)).contains(false);
    }

    private Optional<Boolean> ask(TestNode member, int number) throws InterruptedException {
        return new MetadataAdmission("192.0.2." + number + ":50051", TestNode::channels, progress)
                .ask(List.of(member.address));
    }

    @Test
    void aFailoverUndoesAMoveAndEveryNodeFollowsTheNextOne() throws Exception {
        TestNode first = join();
        Schema.GLOBAL.migrate(PostgresSession.dataSource(first.node().urls().global()));
        Schema.REGIONAL.migrate(PostgresSession.dataSource(first.node().urls().regional()));
        join();
        join();
        awaitThreeMembers();
        nodes.forEach(this::watch);
        TestNode failing = primary();
        TestNode other = nodes.get(failing.equals(first) ? 1 : 0);
        try (EmbeddedPostgres target = startServer(root.resolve("target"))) {
            failInThePause(failing, target);
            awaitAnswer(other, "select count(*) from pg_namespace where nspname = 'anvil_change_log'", "0");
            assertThat(switched).isEmpty();
            other.sql("update catalogue set epoch = 77");

            try (PostgresSession global = PostgresSession.open(target.urls().global());
                    PostgresSession regional =
                            PostgresSession.open(target.urls().regional())) {
                FutureTask<Duration> move = startMove(other, target, progress);
                await().atMost(LIMIT).until(() -> switched.size() == 2 || move.isDone());
                // No metadata service connects to the new server, for which the command would wait.
                if (!move.cancel(true)) {
                    Duration _ = move.get();
                }
                assertThat(regional.number("select epoch from catalogue")).isEqualTo(77);
                assertThat(global.isTrue("to_regnamespace('anvil_move') is null"))
                        .isTrue();
            }
            switched.forEach((node, urls) -> node.service.reportMove(urls));

            watch(failing.start());
            await().atMost(LIMIT).until(() -> target.urls().equals(switched.get(failing)));
        }
    }

    /** The machine with the primary and the command dies while the databases are closed. */
    private void failInThePause(TestNode node, EmbeddedPostgres target) throws Exception {
        try (PostgresSession blocker = PostgresSession.open(target.urls().regional())) {
            Consumer<String> steps = step -> {
                if (step.contains("latest changes")) {
                    // Only the removal of the temporary indexes conflicts with this.
                    assertThatCode(() -> blocker.execute("begin; lock table catalogue in access share mode"))
                            .doesNotThrowAnyException();
                }
            };
            FutureTask<Duration> move = startMove(node, target, steps);
            await().atMost(LIMIT)
                    .until(
                            () -> move.isDone()
                                    || blocker.isTrue(
                                            "exists (select from pg_locks where not granted and relation = to_regclass('catalogue'))"));
            assertThat(move).isNotDone();
            stop(node);
            blocker.execute("rollback");
            assertThatThrownBy(move::get).hasMessageContaining("were not moved");
        }
    }

    private static FutureTask<Duration> startMove(TestNode node, EmbeddedPostgres target, Consumer<String> steps) {
        PostgresServerUrl server = PostgresServerUrl.parse(target.urls().global());
        CatalogueSchemas schemas = new CatalogueSchemas(Schema.GLOBAL, Schema.REGIONAL);
        FutureTask<Duration> move =
                new FutureTask<>(new DatabaseMove(schemas, node.node().urls(), server, "anvil", steps)::run);
        Thread.startVirtualThread(move);
        return move;
    }

    private void watch(TestNode node) {
        MoveWatcher watcher = new MoveWatcher(
                node.node().urls(), node.address.toString(), node.node()::findMove, urls -> switched.put(node, urls));
        watchers.put(node, watcher);
        watcher.start();
    }

    private void stop(TestNode node) throws Exception {
        Optional.ofNullable(watchers.remove(node)).ifPresent(MoveWatcher::close);
        node.close();
    }

    private EmbeddedPostgres startServer(Path folder) throws IOException, InterruptedException {
        return EmbeddedPostgres.start(folder, TestNode.PASSWORD, System.getenv(), progress);
    }

    private CatalogueTakeover takeover(TestNode node) throws IOException {
        return CatalogueTakeover.check(node.folder, List.of(), TestNode::channels, progress);
    }

    private TestNode join() throws IOException, InterruptedException {
        return new TestNode(root.resolve("node" + nodes.size()), nodes).start();
    }

    private TestNode primary() {
        String address =
                nodes.getFirst().node().roster().primary().orElseThrow().address();
        return nodes.stream()
                .filter(node -> node.address.toString().equals(address))
                .findFirst()
                .orElseThrow();
    }

    private void awaitThreeMembers() {
        nodes.forEach(node -> awaitAnswer(node, "show synchronous_standby_names", "ANY 2 (member)"));
    }

    private static void awaitAnswer(TestNode node, String query, String answer) {
        await().atMost(LIMIT)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(node.sql(query)).containsExactly(answer));
    }
}
