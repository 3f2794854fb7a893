package dev.anvil.postgres.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.anvil.runtime.setting.PostgresUrl;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@RunsIn(Level.CI)
class EmbeddedPostgresIT {
    private static final String PASSWORD = "0123456789abcdef0123456789abcdef";

    @TempDir
    private Path root;

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    private EmbeddedPostgres start() throws IOException, InterruptedException {
        return EmbeddedPostgres.start(
                root.resolve("postgres"), PASSWORD, System.getenv(), new PrintStream(output)::println);
    }

    private static Connection connect(String text) throws SQLException {
        PostgresUrl url = PostgresUrl.parse("URL", text);
        return DriverManager.getConnection(url.jdbcUrl(), url.user(), url.password());
    }

    private static String ask(String url, String question) throws SQLException {
        try (Connection connection = connect(url);
                Statement statement = connection.createStatement();
                ResultSet answer = statement.executeQuery(question)) {
            answer.next();
            return answer.getString(1);
        }
    }

    private static void run(String url, String order) throws SQLException {
        try (Connection connection = connect(url);
                Statement statement = connection.createStatement()) {
            statement.execute(order);
        }
    }

    private long serverProcess() throws IOException {
        return Long.parseLong(
                Files.readAllLines(root.resolve("postgres/data/postmaster.pid")).getFirst());
    }

    @Test
    void serverKeepsItsDataAndPortAndListensLocallyOnly() throws Exception {
        String url;
        try (EmbeddedPostgres server = start()) {
            url = server.urls().global();
            assertThat(server.urls().regional()).isNotEqualTo(url);
            assertThat(ask(url, "show fsync")).isEqualTo("on");
            assertThat(ask(url, "show synchronous_commit")).isEqualTo("on");
            assertThat(ask(url, "show listen_addresses")).isEqualTo("127.0.0.1");
            assertThat(EmbeddedPostgres.isOwn(root.resolve("postgres"), PASSWORD, server.urls()))
                    .isTrue();
            assertThatThrownBy(() -> connect(url(server, "wrong"))).hasMessageContaining("password");
            for (String statement : List.of(
                    "copy (select) to program 'cat'",
                    "select pg_read_file('PG_VERSION')",
                    "alter system set archive_command = 'true'",
                    "create function run(cstring) returns int language c as 'libc.so.6', 'system'",
                    "set role postgres")) {
                assertThatThrownBy(() -> run(server.urls().global(), statement))
                        .hasMessageContaining("permission denied");
            }
            assertThatThrownBy(() -> connect(server.urls().global().replace("//anvil:", "//postgres:")))
                    .hasMessageContaining("password");
            LocalServer control = new LocalServer(server.port(), PASSWORD);
            assertThat(control.query("select pg_switch_wal()")).isPresent();
            assertThatThrownBy(() -> control.query("select pg_promote()")).hasMessageContaining("not in progress");
            assertThatThrownBy(() -> control.query("select pg_read_binary_file('../port')"))
                    .hasMessageContaining("below the data directory");
            run(url, "create table kept(it text)");
            run(url, "insert into kept values ('yes')");
        }
        try (EmbeddedPostgres server = start()) {
            assertThat(server.urls().global()).isEqualTo(url);
            assertThat(ask(url, "select it from kept")).isEqualTo("yes");
        }
        assertThat(root.resolve("postgres/data/postmaster.pid")).doesNotExist();
    }

    @Test
    void aCopyDoesNotYieldToReadsWhileCommitsLackAStandby() throws Exception {
        try (EmbeddedPostgres server = EmbeddedPostgres.start(
                        root, PASSWORD, System.getenv(), _ -> {}, new StandbySettings("absent", "", false, false));
                ControlSession control = new ControlSession(new LocalServer(server.port(), PASSWORD))) {
            String url = server.urls().global();
            run(url, "select");
            await().atMost(1, TimeUnit.MINUTES).until(() -> control.transactions() > 0);

            control.checkpoint();
            var commit = new FutureTask<>(() -> ask(url, "select pg_logical_emit_message(true, '', ''::text)"));
            Thread.startVirtualThread(commit);
            await().atMost(30, TimeUnit.SECONDS).until(() -> control.transactions() == 0);

            server.configure(StandbySettings.NONE);
            assertThat(commit.get()).isNotEmpty();
        }
    }

    private static String url(EmbeddedPostgres server, String password) {
        return server.urls().global().replace(PASSWORD, password);
    }

    @Test
    void stopsALeftoverServerAndKeepsItsData() throws Exception {
        EmbeddedPostgres abandoned = start();
        run(abandoned.urls().regional(), "create table kept as select 1 as it");
        long left = serverProcess();
        abandoned.abandon();

        try (EmbeddedPostgres server = start()) {
            assertThat(ProcessHandle.of(left).flatMap(process -> process.info().commandLine()))
                    .isEmpty();
            assertThat(serverProcess()).isNotEqualTo(left);
            assertThat(ask(server.urls().regional(), "select it from kept")).isEqualTo("1");
        }
        assertThat(output.toString(StandardCharsets.UTF_8)).contains("process " + left);
    }

    @Test
    void killedServerRecovers() throws Exception {
        EmbeddedPostgres killed = start();
        run(killed.urls().global(), "create table kept as select 1 as it");
        killed.abandon();
        killServer();

        try (EmbeddedPostgres server = start()) {
            assertThat(ask(server.urls().global(), "select it from kept")).isEqualTo("1");
        }
    }

    private void killServer() throws Exception {
        ProcessHandle process = ProcessHandle.of(serverProcess()).orElseThrow();
        process.destroyForcibly();
        process.onExit().get();
    }

    @Test
    void killedServerIsStartedAgainWhileTheInstanceRuns() throws Exception {
        try (EmbeddedPostgres server = start()) {
            String url = server.urls().global();
            run(url, "create table kept as select 1 as it");
            killServer();
            long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
            while (!accepts(url) && System.nanoTime() < end) {
                Thread.sleep(200);
            }
            assertThat(ask(url, "select it from kept")).isEqualTo("1");
        }
        assertThat(root.resolve("postgres/data/postmaster.pid")).doesNotExist();
    }

    private static boolean accepts(String url) {
        try (Connection connection = connect(url)) {
            return connection.isValid(1);
        } catch (SQLException _) {
            return false;
        }
    }

    @Test
    void ignoresAPidFileOfAnUnrelatedProcess() throws Exception {
        start().close();
        Files.writeString(
                root.resolve("postgres/data/postmaster.pid"),
                ProcessHandle.current().pid() + "\n");
        try (EmbeddedPostgres server = start()) {
            assertThat(ask(server.urls().global(), "select 1")).isEqualTo("1");
        }
    }
}
