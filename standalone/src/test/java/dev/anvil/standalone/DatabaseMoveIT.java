package dev.anvil.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.postgres.server.EmbeddedPostgres;
import dev.anvil.runtime.setting.PostgresUrl;
import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.ChildProcess;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Object;

/** One instance under load goes through refused, killed and successful moves, because each start takes seconds. */
@RunsIn(Level.DATABASES)
class DatabaseMoveIT {
    private static final String BUCKET = "moved";
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String TRIGGERS = "select count(*) from pg_trigger where tgname = 'anvil_change_log'";

    @TempDir
    private Path folder;

    @Test
    void acknowledgedChangesSurviveFailedMovesAndTheSuccessfulOne() throws Exception {
        Path data = folder.resolve("data");
        try (EmbeddedPostgres other =
                EmbeddedPostgres.start(folder.resolve("other"), "p@ss", System.getenv(), System.out::println)) {
            String used = other.urls().global().replace("p@ss", "p%40ss");
            String server = used.replace("/anvil_global", "");
            Map<String, String> expected;
            Map<String, String> earlierVariables;
            try (Instance up = Instance.up(data, Map.of(), "--buckets", BUCKET);
                    Writers writers = new Writers(up.client())) {
                String source = up.value("REGIONAL_DATABASE_URL");
                earlierVariables =
                        Map.of("GLOBAL_DATABASE_URL", up.value("GLOBAL_DATABASE_URL"), "REGIONAL_DATABASE_URL", source);
                writers.awaitProgress();
                // A trigger adds a subscription for this bucket, and must not do so again on the new server.
                up.anvil("admin", "settings", "set", "webhook/down", "url=http://127.0.0.1:1")
                        .succeeded();
                try (S3Client s3 = up.client()) {
                    s3.putBucketNotificationConfiguration(b -> b.bucket(BUCKET)
                            .notificationConfiguration(
                                    all -> all.queueConfigurations(rule -> rule.queueArn("arn:minio:sqs::down:webhook")
                                            .eventsWithStrings("s3:ObjectCreated:*"))));
                }
                query(used, "create table important (id integer)");
                assertThat(move(up, used).output()).contains("anvil_global of the new server is not empty");
                assertThat(move(up, server.replace("p%40ss", "wrong")).output())
                        .contains("were not moved", "password authentication failed")
                        .doesNotContain("wrong");

                interruptedInThePause(data, source, server, ChildProcess::kill);
                writers.awaitProgress();
                await(() -> query(source, TRIGGERS).equals("0"));

                interruptedInThePause(data, source, server, command -> {
                    command.signal("STOP");
                    writers.awaitProgress();
                    command.signal("CONT");
                    assertThat(command.exitCode()).isEqualTo(1);
                    assertThat(command.output()).contains("were not moved");
                });
                writers.awaitProgress();
                await(() -> query(source, TRIGGERS).equals("0"));

                Tool.Outcome moved = move(up, server, "--name-prefix", "store");
                System.out.println(moved.output());
                assertThat(moved.status()).as(moved.output()).isZero();
                writers.awaitProgress();
                expected = writers.stop();
                assertThat(contents(up)).isEqualTo(expected);
                assertThat(up.variablesIn("node.env").get("REGIONAL_DATABASE_URL"))
                        .isEqualTo(server + "/store_regional");
                await(() -> Files.notExists(data.resolve("postgres/data/postmaster.pid")));
                assertThat(move(up, server).output()).contains("already have a server of their own");
            }
            assertThat(query(server + "/store_global", "select count(*) > 10 from pg_constraint where contype = 'f'"))
                    .isEqualTo("t");
            assertThat(query(server + "/store_regional", "select count(*) from pg_trigger where tgenabled = 'D'"))
                    .isEqualTo("0");
            FileSystemUtils.deleteRecursively(data.resolve("postgres"));
            // A shell may still have the variables of the included server.
            try (Instance up = Instance.up(data, earlierVariables);
                    S3Client s3 = up.client()) {
                assertThat(contents(up)).isEqualTo(expected);
                s3.createBucket(b -> b.bucket("uses-the-sequences"));
                assertThat(up.variablesIn("databases.env")).containsValue(up.value("GLOBAL_DATABASE_URL"));
            }
            Files.delete(data.resolve("databases.env"));
            Tool.Outcome refused = new Tool(folder, Map.of()).run(Checkout.anvil(), "up", "--data", data.toString());
            assertThat(refused.status()).isEqualTo(1);
            assertThat(refused.output()).contains("databases.env is missing");
        }
    }

    private interface Fault {
        void apply(ChildProcess command) throws Exception;
    }

    /** A lock on the new server stops the command at the moment when the instance has no database. */
    private void interruptedInThePause(Path data, String source, String server, Fault fault) throws Exception {
        List<String> arguments = List.of(
                Checkout.anvil(),
                "admin",
                "database",
                "move",
                server,
                "--name-prefix",
                "store",
                "--data",
                data.toString());
        String sourceServer = source.replace("/anvil_regional", "/postgres");
        try (ChildProcess command = new Tool(folder, Map.of()).start(arguments)) {
            command.awaitOutput("copying the rows");
            try (Connection blocker = connect(server + "/store_regional");
                    Statement statement = blocker.createStatement()) {
                blocker.setAutoCommit(false);
                // Only the removal of the temporary indexes conflicts with this.
                statement.execute("lock table catalogue in access share mode");
                await(() -> query(sourceServer, "select datallowconn from pg_database where datname = 'anvil_regional'")
                        .equals("f"));
                await(() -> query(server + "/postgres", "select count(*) from pg_locks where not granted")
                        .equals("1"));
                fault.apply(command);
            }
        }
    }

    private static Tool.Outcome move(Instance up, String... arguments) {
        List<String> all = new ArrayList<>(List.of("admin", "database", "move"));
        all.addAll(List.of(arguments));
        return up.anvil(all.toArray(String[]::new));
    }

    private static Map<String, String> contents(Instance up) throws IOException {
        try (S3Client s3 = up.client()) {
            return s3.listObjectsV2Paginator(b -> b.bucket(BUCKET)).contents().stream()
                    .map(S3Object::key)
                    .collect(Collectors.toMap(
                            key -> key,
                            key -> s3.getObjectAsBytes(b -> b.bucket(BUCKET).key(key))
                                    .asUtf8String()));
        }
    }

    private static Connection connect(String url) throws SQLException {
        PostgresUrl address = PostgresUrl.parse("URL", url);
        return DriverManager.getConnection(address.jdbcUrl(), address.user(), address.password());
    }

    private static String query(String url, String sql) throws SQLException {
        try (Connection connection = connect(url);
                Statement statement = connection.createStatement()) {
            if (!statement.execute(sql)) {
                return "";
            }
            ResultSet rows = statement.getResultSet();
            assertThat(rows.next()).isTrue();
            return rows.getString(1);
        }
    }

    private static void await(Callable<Boolean> condition) throws Exception {
        long end = System.nanoTime() + LIMIT.toNanos();
        while (!condition.call()) {
            assertThat(System.nanoTime()).as("the condition is met in time").isLessThan(end);
            LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
        }
    }

    /** Clients that add, overwrite and delete keys of their own, and repeat each request until it succeeds. */
    private static final class Writers implements AutoCloseable {
        private final S3Client s3;
        private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        private final List<Future<?>> clients = new ArrayList<>();
        private final Map<String, String> acknowledged = new ConcurrentHashMap<>();
        private final AtomicLong requests = new AtomicLong();
        private volatile boolean stopped;

        Writers(S3Client s3) {
            this.s3 = s3;
            for (String client : List.of("a", "b")) {
                clients.add(threads.submit(() -> write(client)));
            }
        }

        private void write(String client) {
            for (int i = 0; !stopped; i++) {
                put(client + "/new-" + i, "\t\\N " + i);
                put(client + "/overwritten \"(,)\\ ü", "version " + i);
                if (i % 2 == 1) {
                    String key = client + "/new-" + (i - 1);
                    repeat(() -> s3.deleteObject(b -> b.bucket(BUCKET).key(key)));
                    acknowledged.remove(key);
                }
            }
        }

        private void put(String key, String content) {
            repeat(() -> s3.putObject(b -> b.bucket(BUCKET).key(key), RequestBody.fromString(content)));
            acknowledged.put(key, content);
        }

        private void repeat(Runnable request) {
            long end = System.nanoTime() + LIMIT.toNanos();
            while (true) {
                try {
                    request.run();
                    requests.incrementAndGet();
                    // Leaves most of two cores to the move.
                    LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
                    return;
                } catch (SdkException e) {
                    if (System.nanoTime() > end) {
                        throw e;
                    }
                }
            }
        }

        void awaitProgress() throws Exception {
            long before = requests.get();
            await(() -> requests.get() > before + 20);
        }

        Map<String, String> stop() throws ExecutionException, InterruptedException {
            stopped = true;
            for (Future<?> client : clients) {
                var _ = client.get();
            }
            return Map.copyOf(acknowledged);
        }

        @Override
        public void close() {
            stopped = true;
            threads.close();
            s3.close();
        }
    }
}
