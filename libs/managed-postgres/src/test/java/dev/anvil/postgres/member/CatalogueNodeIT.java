package dev.anvil.postgres.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.anvil.datafolder.DataFolder;
import dev.anvil.failover.CatalogueMember;
import dev.anvil.failover.CopyReason;
import dev.anvil.failover.Roster;
import dev.anvil.model.redundancy.CatalogueServer;
import dev.anvil.postgres.server.BaseBackup;
import dev.anvil.postgres.server.EmbeddedPostgres;
import dev.anvil.postgres.server.LocalServer;
import dev.anvil.postgres.server.PostgresTools;
import dev.anvil.postgres.server.Standby;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import org.springframework.util.FileSystemUtils;

/** Real servers and real Raft in one process, while a client on each node writes. */
@RunsIn(Level.DATABASES)
@Timeout(600)
class CatalogueNodeIT {
    private static final Duration LIMIT = Duration.ofSeconds(90);

    @TempDir
    private Path root;

    private final List<TestNode> nodes = new CopyOnWriteArrayList<>();
    private final List<BackgroundTask> writers = new ArrayList<>();
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();

    @BeforeEach
    void startThreeNodes() throws Exception {
        join().sql("create table written (id uuid)");
        join();
        join();
        awaitHealth();
    }

    @AfterEach
    void everyAcknowledgedWriteIsThere() throws Exception {
        try {
            awaitHealth();
            writers.forEach(BackgroundTask::stop);
            await().ignoreExceptions()
                    .untilAsserted(
                            () -> assertThat(acknowledged).isSubsetOf(primary().sql("select id from written")));
        } finally {
            writers.forEach(BackgroundTask::stop);
            for (TestNode node : nodes) {
                node.close();
            }
        }
    }

    @Test
    void aMemberCountsOnlyWhenItsServicesHaveStarted() throws Exception {
        TestNode standby = nodes.stream()
                .filter(node -> !node.equals(primary()))
                .findFirst()
                .orElseThrow();
        standby.close();
        standby.startsServices = false;
        standby.start();

        await().atMost(LIMIT)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(standby.copies().unreadyMembers())
                        .singleElement()
                        .matches(member ->
                                member.confirmsCommits() && member.note().equals("it is still starting")));

        assertThat(standby.node().hasCaughtUp()).isFalse();

        standby.startServices();
        await().atMost(LIMIT).until(standby.node()::hasCaughtUp);
        await().atMost(LIMIT).ignoreExceptions().until(() -> standby.copies().survivesLossOfANode());
    }

    @Test
    void aPrimaryCountsOnlyWhenItsServicesHaveStarted() throws Exception {
        for (TestNode node : nodes) {
            node.close();
            node.startsServices = false;
        }
        for (TestNode node : nodes) {
            node.start();
        }
        awaitHealth();
        TestNode primary = primary();
        nodes.stream().filter(node -> !node.equals(primary)).forEach(TestNode::startServices);

        CatalogueServer server = await().atMost(LIMIT)
                .ignoreExceptions()
                .until(primary::copies, copies -> copies.unreadyMembers().isEmpty());
        assertThat(server.survivesLossOfANode()).isFalse();

        primary.startServices();
        await().atMost(LIMIT).ignoreExceptions().until(() -> primary.copies().survivesLossOfANode());
    }

    @Test
    void aRestoredMemberDoesNotElectOneThatLacksCommits() throws Exception {
        TestNode primary = primary();
        List<TestNode> standbys =
                nodes.stream().filter(node -> !node.equals(primary)).toList();
        TestNode restored = standbys.getFirst();
        TestNode behind = standbys.getLast();
        restored.close();
        Callable<TestNode> restore = restored.takeImage();
        MemberFolder files = new MemberFolder(restored.folder);
        String id = files.read().orElseThrow().id();
        long revision = files.readRevisions().of(id);
        restored.start();
        await().atMost(LIMIT)
                .until(() -> new MemberFolder(behind.folder).readRevisions().of(id) > revision);
        behind.close();
        awaitWrites();
        primary.close();
        restored.close();

        restore.call().start();
        behind.start();

        assertThatThrownBy(behind.node()::awaitPrimary).hasMessageContaining("reaches 1 of the 3 nodes");
        assertThat(restored.folder.postgres()).isDirectoryContaining("glob:**/data.before-*");
        primary.start();
    }

    @Test
    void aPrimaryThatEndsIsReplacedAndRejoins() throws Exception {
        TestNode stopped = primary();
        stopped.node().handOver();
        stopped.close();
        awaitWrites();
        stopped.start();
        awaitHealth();

        TestNode crashed = primary();
        crashed.close();
        awaitWrites();
        crashed.start();
        awaitHealth();

        PostgresTools.kill(primary().postgres().process().orElseThrow());
        awaitWrites();
    }

    @Test
    void aHandoverWaitsForStandbysThatHaveReplayedASegmentButLackItsPadding() throws Exception {
        TestNode former = primary();
        String filled = fillNewSegment(former, 2 << 20);
        long shutdowns = shutdowns(former);
        former.sendsSlowly = true;
        long began = System.nanoTime();

        Future<?> handover = ForkJoinPool.commonPool().submit(() -> {
            former.node().handOver();
            return null;
        });

        await().atMost(LIMIT).until(() -> shutdowns(former) > shutdowns);
        Duration served = Duration.ofNanos(System.nanoTime() - began);
        former.sendsSlowly = false;
        handover.get();
        former.close();
        former.start();
        assertThat(served).isGreaterThan(MemberServer.MAX_WAIT_FOR_STANDBYS);
        assertThat(currentSegment()).isGreaterThan(filled);
    }

    @Test
    void aHandoverSendsNoPaddingForANearlyEmptySegment() throws Exception {
        TestNode former = primary();
        String filled = fillNewSegment(former, 0);

        former.node().handOver();

        former.close();
        former.start();
        assertThat(currentSegment()).isEqualTo(filled);
    }

    /** Returns the name of the segment when both standbys have its content. */
    private String fillNewSegment(TestNode primary, int bytes) throws IOException, SQLException {
        LocalServer server = server(primary);
        var _ = server.query("select pg_switch_wal()");
        var _ = server.query("select pg_logical_emit_message(true, 'test', repeat('x', %d))".formatted(bytes));
        awaitHealth();
        return currentSegment();
    }

    private static long shutdowns(TestNode node) throws IOException {
        return Files.readAllLines(node.postgres().log()).stream()
                .filter(line -> line.contains("received fast shutdown request"))
                .count();
    }

    /** Leaves out the timeline. */
    private String currentSegment() throws SQLException {
        awaitWrites();
        return primary()
                .sql("select substr(pg_walfile_name(pg_current_wal_lsn()), 9)")
                .getFirst();
    }

    @Test
    void aFormerPrimaryIsRewoundAlthoughBothSidesHaveWrittenCheckpoints() throws Exception {
        TestNode former = diverge();
        Object created = dataCreated(former);
        outrunKeptLog(server(primary()));

        former.start();

        awaitHealth();
        assertThat(dataCreated(former)).isEqualTo(created);
        LocalServer rewound = server(former);
        assertThat(rewound.query("select to_regclass('unconfirmed')")).isEmpty();
        BaseBackup.verify(rewound, OptionalInt.empty());
        writers.forEach(BackgroundTask::stop);
        String digest = "select md5(string_agg(id::text, '' order by id)) from written";
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(rewound.query(EmbeddedPostgres.REGIONAL, digest))
                        .contains(primary().sql(digest).getFirst()));
        startWriter(former);
    }

    @Test
    void anInterruptedRewindLeavesNoDataAndIsFollowedByACopy() throws Exception {
        TestNode former = diverge();
        Object created = dataCreated(former);
        former.start();
        await().atMost(LIMIT)
                .pollInterval(Duration.ofMillis(5))
                .until(() -> Files.readString(former.postgres().log()).contains("need to copy"));

        former.close();

        assertThat(former.postgres().data()).doesNotExist();
        former.start();
        awaitHealth();
        assertThat(dataCreated(former)).isNotEqualTo(created);
    }

    @Test
    void aMemberThatIsFarBehindFollowsTheNextPrimaryWithoutACopy() throws Exception {
        TestNode primary = primary();
        TestNode behind = nodes.get((nodes.indexOf(primary) + 1) % Roster.SIZE);
        LocalServer successor = server(nodes.get((nodes.indexOf(primary) + 2) % Roster.SIZE));
        Object created = dataCreated(behind);
        String slots = "select slot_name from pg_replication_slots";
        await().atMost(LIMIT).until(() -> successor.query(slots).isEmpty());
        behind.close();
        await().atMost(LIMIT).until(() -> successor.query(slots).isPresent());
        outrunKeptLog(server(primary));
        String lastCheckpoint = "select checkpoint_lsn from pg_control_checkpoint()";
        await().atMost(LIMIT).untilAsserted(() -> {
            var _ = successor.query("checkpoint");
            assertThat(successor.query(lastCheckpoint))
                    .isEqualTo(server(primary).query(lastCheckpoint));
        });

        primary.close();
        behind.start();

        awaitWrites();
        assertThat(dataCreated(behind)).isEqualTo(created);
        primary.start();
    }

    @Test
    void aStandbyCanRestartAfterAnotherWasPromotedDuringARestartpoint() throws Exception {
        TestNode former = primary();
        List<TestNode> standbys = new ArrayList<>(nodes);
        standbys.remove(former);
        beginRestartpoints(standbys);
        former.sql("create table emptied as select generate_series(1, 500)");
        vacuumUntil("relallvisible > 0");
        former.sql("checkpoint");
        awaitWrites();
        var _ = awaitBusyCheckpointers(standbys);
        former.close();
        awaitWrites();
        // A second replay finds the visibility map truncated, and needs an image of its page.
        primary().sql("delete from emptied");
        vacuumUntil("relpages = 0");
        standbys.remove(primary());
        TestNode standby = standbys.getFirst();
        Object created = dataCreated(standby);
        former.start();
        awaitHealth();

        standby.close();
        standby.start();

        await().atMost(LIMIT).until(standby.node()::hasCaughtUp);
        assertThat(standby.postgres().log()).content().doesNotContain("PANIC");
        assertThat(dataCreated(standby)).isEqualTo(created);
    }

    @Test
    void aSlowRestartpointDelaysTheNextStopButNotTheFailover() throws Exception {
        TestNode former = primary();
        List<TestNode> standbys = new ArrayList<>(nodes);
        standbys.remove(former);
        beginRestartpoints(standbys);
        List<String> checkpointers = awaitBusyCheckpointers(standbys);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        Logger logger = (Logger) LoggerFactory.getLogger(Standby.class);
        log.start();
        logger.addAppender(log);
        try {
            signal("STOP", checkpointers);
            former.close();

            awaitWrites();

            assertThat(log.list).anyMatch(event -> event.getMessage().contains("may need a new copy"));
            assertThat(awaitBusyCheckpointers(standbys)).isEqualTo(checkpointers);

            await().atMost(LIMIT)
                    .ignoreExceptions()
                    .until(() -> primary().copies().primaryProblem().contains("first checkpoint"));
            awaitWrites();
            assertThat(primary().copies().primaryProblem()).contains("first checkpoint");
        } finally {
            logger.detachAppender(log);
            signal("CONT", checkpointers);
        }
        former.start();
        await().atMost(LIMIT).ignoreExceptions().until(() -> primary().copies().survivesLossOfANode());
        await().atMost(LIMIT)
                .until(() -> nodes.stream()
                        .allMatch(node -> node.node().outageAfterStop().isEmpty()));
    }

    private static void signal(String name, List<String> processes) throws IOException, InterruptedException {
        String command = "kill -" + name + " " + String.join(" ", processes);
        assertThat(new ProcessBuilder("sh", "-c", command).start().waitFor()).isZero();
    }

    private void beginRestartpoints(List<TestNode> standbys) throws SQLException {
        primary().sql("create table dirty as select generate_series(1, 200000)");
        primary().sql("checkpoint");
        var _ = awaitBusyCheckpointers(standbys);
    }

    /** Returns the ids of their processes. */
    private List<String> awaitBusyCheckpointers(List<TestNode> standbys) {
        String busy = "select pid from pg_stat_activity where wait_event = 'CheckpointWriteDelay'";
        return standbys.stream()
                .map(standby ->
                        await().atMost(LIMIT).until(() -> server(standby).query(busy), Optional::isPresent))
                .map(Optional::orElseThrow)
                .toList();
    }

    private void vacuumUntil(String condition) {
        await().atMost(LIMIT).untilAsserted(() -> {
            primary().sql("vacuum emptied");
            assertThat(primary().sql("select oid from pg_class where relname = 'emptied' and " + condition))
                    .isNotEmpty();
        });
    }

    @Test
    void theLastStandbyConfirmsCommitsAlthoughItCannotCreateASlot() throws Exception {
        int primary = nodes.indexOf(primary());
        TestNode away = nodes.get((primary + 1) % Roster.SIZE);
        LocalServer last = server(nodes.get((primary + 2) % Roster.SIZE));
        String slots = "select slot_name from pg_replication_slots where slot_name like 'member%'";
        await().atMost(LIMIT).until(() -> last.query(slots).isEmpty());
        var _ = last.query("""
                select pg_create_physical_replication_slot('other_' || number)
                from generate_series(1, current_setting('max_replication_slots')::int) number""");
        Optional<String> started = last.query("select pg_postmaster_start_time()");
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        Logger logger = (Logger) LoggerFactory.getLogger(MemberServer.class);
        log.start();
        logger.addAppender(log);
        try {
            away.close();
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(List.copyOf(log.list))
                            .anyMatch(event -> event.getFormattedMessage().contains("cannot keep the log")));
        } finally {
            logger.detachAppender(log);
        }

        awaitWrites();

        var _ = last.query("select pg_drop_replication_slot(slot_name) from pg_replication_slots");
        await().atMost(LIMIT).until(() -> last.query(slots).isPresent());
        assertThat(last.query("select pg_postmaster_start_time()")).isEqualTo(started);
        away.start();
    }

    @Test
    void aMemberWhoseLogIsGoneIsCopiedAndSaysWhy() throws Exception {
        TestNode primary = primary();
        TestNode away = nodes.get((nodes.indexOf(primary) + 1) % Roster.SIZE);
        away.close();
        primary.sql("create table filler as select repeat('x', 1000) from generate_series(1, 200000)");
        primary.sql("checkpoint");
        primary.sql("select pg_drop_replication_slot(slot_name) from pg_replication_slots where not active");
        outrunKeptLog(server(primary));

        away.start();

        await().atMost(LIMIT)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(primary.copies().unreadyMembers())
                        .anyMatch(member -> member.note().contains(CopyReason.LOG_REMOVED.text())));
    }

    /** Returns a stopped primary with a commit and checkpoints that its successor lacks. */
    private TestNode diverge() throws Exception {
        TestNode former = primary();
        List<TestNode> others =
                nodes.stream().filter(node -> !node.equals(former)).toList();
        LocalServer server = server(former);
        writeSegments(server);
        awaitHealth();
        for (TestNode other : others) {
            other.close();
        }
        var _ = server.query("set synchronous_commit = local; create table unconfirmed ()");
        var _ = server.query("checkpoint");
        former.close();
        for (TestNode other : others) {
            other.start();
        }
        awaitWrites();
        return former;
    }

    private static void outrunKeptLog(LocalServer primary) throws SQLException {
        writeSegments(primary);
        var _ = primary.query("checkpoint");
    }

    /** Writes more than a server keeps without a slot. */
    private static void writeSegments(LocalServer primary) throws SQLException {
        for (int segment = 0; segment < 10; segment++) {
            var _ = primary.query("select pg_logical_emit_message(false, 'test', ''::text), pg_switch_wal()");
        }
    }

    /** Bypasses the lease and the routing. */
    private static LocalServer server(TestNode node) throws IOException {
        String port = Files.readAllLines(node.postgres().data().resolve("postmaster.pid"))
                .get(3);
        return new LocalServer(Integer.parseInt(port), TestNode.PASSWORD);
    }

    private static Object dataCreated(TestNode node) throws IOException {
        return Files.getAttribute(node.postgres().data(), "creationTime");
    }

    @Test
    void aStopWarnsOnlyIfTheCatalogueNeedsTheNode() throws Exception {
        TestNode primary = primary();
        List<TestNode> standbys =
                nodes.stream().filter(node -> !node.equals(primary)).toList();
        // A standby learns only with the next status of the primary that the other one has caught up.
        CatalogueNode standby = standbys.getFirst().node();
        standby.completeStart();
        await().atMost(LIMIT).until(() -> standby.outageAfterStop().isEmpty());
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        Logger logger = (Logger) LoggerFactory.getLogger(CatalogueNode.class);
        log.start();
        logger.addAppender(log);
        try {
            standbys.getFirst().node().handOver();
            standbys.getFirst().close();
            await().atMost(LIMIT)
                    .ignoreExceptions()
                    .until(() -> !primary.copies().survivesLossOfANode());
            assertThat(List.copyOf(log.list)).noneMatch(CatalogueNodeIT::warnsOfOutage);

            primary.node().handOver();
            assertThat(List.copyOf(log.list)).anyMatch(CatalogueNodeIT::warnsOfOutage);
        } finally {
            logger.detachAppender(log);
        }
        primary.close();
        primary.start();
        standbys.getFirst().start();
    }

    private static boolean warnsOfOutage(ILoggingEvent event) {
        return event.getFormattedMessage().startsWith(DataFolder.OUTAGE_WARNING);
    }

    @Test
    void aMinorityRefusesAndAnyTwoMembersStart() throws Exception {
        TestNode primary = primary();
        List<TestNode> standbys =
                nodes.stream().filter(node -> !node.equals(primary)).toList();
        CatalogueServer healthy = await().atMost(LIMIT)
                .ignoreExceptions()
                .until(standbys.getLast()::copies, CatalogueServer::survivesLossOfANode);
        assertThat(healthy.address()).isEqualTo(primary.address.toString());
        assertThat(healthy.members()).hasSize(2).allMatch(member -> member.lagBytes() != null);
        standbys.getFirst().close();
        awaitWrites();
        await().atMost(LIMIT)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(primary.copies().unreadyMembers())
                        .singleElement()
                        .matches(member -> member.state() == CatalogueServer.Standby.State.FAILED)
                        .matches(member -> member.location()
                                .contains(standbys.getFirst().address.toString())));
        long lostAt = System.nanoTime();
        standbys.getLast().close();
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThatThrownBy(primary.node()::awaitPrimary)
                        .hasMessage("this node reaches 1 of the 3 nodes with the catalogue, and needs 2"));
        assertThat(Duration.ofNanos(System.nanoTime() - lostAt)).isGreaterThan(Duration.ofSeconds(14));
        primary.close();

        for (TestNode standby : standbys) {
            standby.start();
        }
        awaitWrites();
        primary.start();
    }

    @Test
    void aDrainedMemberAndOneWithoutItsFolderAreReplaced() throws Exception {
        TestNode drained = primary();
        join();
        drained.state = NodeState.DRAINING;
        await().atMost(LIMIT).until(() -> !addresses(drained.node().roster()).contains(drained.address.toString()));
        await().atMost(LIMIT).until(() -> Files.notExists(drained.postgres().data()));
        awaitHealth();

        TestNode emptied = primary();
        emptied.close();
        FileSystemUtils.deleteRecursively(emptied.folder.postgres());
        emptied.start();
        awaitHealth();

        // This needs the vote of a new member.
        TestNode last = primary();
        last.close();
        awaitWrites();
        last.start();
    }

    private TestNode join() throws IOException, InterruptedException {
        TestNode node = new TestNode(root.resolve("node" + nodes.size()), nodes).start();
        startWriter(node);
        return node;
    }

    private void startWriter(TestNode node) {
        writers.add(new BackgroundTask("writer", () -> write(node)));
        writers.getLast().start();
    }

    private Duration write(TestNode node) throws InterruptedException {
        try (Connection connection = node.connect();
                Statement statement = connection.createStatement()) {
            while (true) {
                String id = UUID.randomUUID().toString();
                statement.execute("insert into written values ('" + id + "')");
                acknowledged.add(id);
                Thread.sleep(20);
            }
        } catch (SQLException _) {
            // The write may or may not have happened.
            return Duration.ofMillis(100);
        }
    }

    private Roster roster() {
        return nodes.stream()
                .map(node -> node.node().roster())
                .max(Comparator.comparingLong(Roster::version))
                .orElseThrow();
    }

    private static List<String> addresses(Roster roster) {
        return roster.members().stream().map(CatalogueMember::address).toList();
    }

    private TestNode primary() {
        String address = await().atMost(LIMIT)
                .until(() -> roster().primary(), Optional::isPresent)
                .orElseThrow()
                .address();
        return nodes.stream()
                .filter(node -> node.address.toString().equals(address))
                .findFirst()
                .orElseThrow();
    }

    private void awaitWrites() {
        int before = acknowledged.size();
        await().atMost(LIMIT).until(() -> acknowledged.size() > before + 20);
    }

    private void awaitHealth() {
        awaitWrites();
        await().atMost(LIMIT)
                .ignoreExceptions()
                .until(() -> primary()
                                .sql("show synchronous_standby_names")
                                .getFirst()
                                .startsWith("ANY 2")
                        && roster().listed().size() == Roster.SIZE);
    }
}
