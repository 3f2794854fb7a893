package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.anvil.admin.v1.CountTasksRequest;
import dev.anvil.admin.v1.CountTasksResponse;
import dev.anvil.admin.v1.GetViewRequest;
import dev.anvil.client.AdminClient;
import dev.anvil.client.CatalogueVerificationResult;
import dev.anvil.client.CatalogueVerifier;
import dev.anvil.client.GatewayConnection;
import dev.anvil.status.EnumWords;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.ProxyKind;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Suite;
import dev.anvil.testkit.Tool;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * Two processes of every stateless service, and gateways behind nginx. Processes are killed or stopped one by one and
 * restarted, while clients with the SDK's standard retries continue. No client may see a failure.
 */
@RunsIn(Level.KILLS)
class KilledServicesIT {
    private static final int CLIENTS = 4;
    private static final Duration TAKEN_OVER = Duration.ofSeconds(20);
    private static final Duration LEASE = Duration.ofSeconds(5);

    @TempDir
    static Path folder;

    private static SeparateProcesses suite;
    private static BehindProxy proxy;

    @BeforeAll
    static void start() {
        assumeTrue(ProxyKind.NGINX.isInstalled(), "nginx is not installed");
        assumeTrue(Tool.isInstalled("openssl"), "openssl is not installed, which makes the proxy's certificate");
        suite = SeparateProcesses.start(
                folder.resolve("suite"),
                Map.of(
                        "ANVIL_HISTORY_RETENTION",
                        "0s",
                        "ANVIL_RECLAIM_DELAY",
                        "1s",
                        "ANVIL_WORKER_LEASE",
                        LEASE.toSeconds() + "s",
                        "ANVIL_SHUTDOWN_DELAY",
                        "2s"),
                ServiceKind.MEMBERSHIP,
                ServiceKind.METADATA,
                ServiceKind.WORKER,
                ServiceKind.GATEWAY);
        proxy = BehindProxy.start(
                ProxyKind.NGINX, folder.resolve("proxy"), suite, TestCertificate.make(folder.resolve("tls")));
    }

    @AfterAll
    static void stop() {
        if (proxy != null) {
            proxy.close();
        }
        if (suite != null) {
            suite.close();
        }
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "STORAGE")
    void killedServiceCausesNoFailedRequests(ServiceKind kind) {
        ServiceProcess first = suite.all(kind).getFirst();
        restartUnderLoad(kind + "-killed", first, ServiceProcess::kill);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "STORAGE")
    void stoppedServiceCausesNoFailedRequests(ServiceKind kind) {
        ServiceProcess last = suite.all(kind).getLast();
        restartUnderLoad(kind + "-stopped", last, ServiceProcess::stop);
    }

    /** The test suspends the worker while it has a task, because most tasks take only milliseconds. */
    @Test
    void tasksOfAKilledWorkerAreCompletedByAnother() {
        ServiceProcess worker = suite.all(ServiceKind.WORKER).getFirst();
        String id = nodeId(worker);
        Set<Long> begun = new HashSet<>();
        restartUnderLoad("worker-busy", worker, busy -> {
            try {
                Waiting.until("a worker has leased a task", TAKEN_OVER, () -> {
                    if (leasedBy(id).isEmpty()) {
                        return false;
                    }
                    busy.signal("STOP");
                    begun.addAll(leasedBy(id));
                    if (begun.isEmpty()) {
                        busy.signal("CONT");
                    }
                    return !begun.isEmpty();
                });
            } finally {
                busy.kill();
            }
            Waiting.until(
                    "another worker has completed the tasks",
                    LEASE.plus(TAKEN_OVER),
                    () -> begun.stream().noneMatch(waiting()::contains));
        });
    }

    private static void restartUnderLoad(String name, ServiceProcess one, Consumer<ServiceProcess> ending) {
        // An earlier test that failed may have left a process stopped.
        suite.all().forEach(ServiceProcess::start);
        List<StoredObjects> objects = IntStream.range(0, CLIENTS)
                .mapToObj(client -> name.toLowerCase(Locale.ROOT) + "-" + client)
                .map(StoredObjects::new)
                .toList();
        try (S3Client s3 = proxy.client()) {
            objects.forEach(each -> each.createBucket(s3));
            try (ClientLoad load = ClientLoad.start(CLIENTS, (client, round) -> work(s3, objects.get(client), round))) {
                load.awaitRounds(20);
                ending.accept(one);
                load.awaitRounds(40);
                awaitAllRegistered(one);
                requireNoFailure(load, "without " + one);
                load.throttledDuring(one::start);
                load.awaitRounds(40);
                requireNoFailure(load, "with " + one + " again");
            }
            objects.forEach(each -> {
                each.allAreListed(s3, "at the end");
                each.allReadBack(s3, "at the end");
            });
        }
        awaitAllDone();
    }

    private static void requireNoFailure(ClientLoad load, String when) {
        assertThat(load.failures())
                .as(() -> when + "; output of nginx:\n" + proxy.output())
                .isEmpty();
    }

    private static void work(S3Client s3, StoredObjects objects, int round) {
        List<String> keys = List.of("small-" + round, "large-" + round, "overwritten");
        objects.put(s3, keys.get(0), 4_096);
        objects.put(s3, keys.get(1), 300_000);
        objects.put(s3, keys.get(2), 10_000 + round);
        keys.forEach(key -> objects.readBack(s3, key, "in round " + round));
        if (round % 5 == 0) {
            objects.putInParts(s3, "parts-" + round);
        }
        if (round > 0) {
            objects.delete(s3, "large-" + (round - 1));
        }
        objects.allAreListed(s3, "in round " + round);
    }

    /** Waits until all services are registered with the remaining peers. */
    private static void awaitAllRegistered(ServiceProcess restarted) {
        List<String> peers = suite.all(ServiceKind.MEMBERSHIP).stream()
                .filter(peer -> peer != restarted)
                .map(peer -> "\"member\":\"" + peer.ports().grpcAddress() + "\"")
                .toList();
        Waiting.until(
                "all services are registered",
                TAKEN_OVER,
                () -> List.of(ServiceKind.STORAGE, ServiceKind.WORKER, ServiceKind.GATEWAY).stream()
                        .flatMap(kind -> suite.all(kind).stream())
                        .filter(service -> service != restarted)
                        .map(ServiceProcess::health)
                        .allMatch(health -> peers.stream().anyMatch(health::contains)));
    }

    private static String nodeId(ServiceProcess service) {
        return administration(administration ->
                administration.nodes().getClusterView(GetViewRequest.getDefaultInstance()).getNodesList().stream()
                        .filter(known -> known.getGrpcAddress()
                                .equals(ServiceKind.Ports.address(
                                        service.ports().management())))
                        .findFirst()
                        .orElseThrow()
                        .getNodeId());
    }

    /** Waits until there is no garbage and no pending repair, and until the drives match the catalogue. */
    private static void awaitAllDone() {
        Waiting.until("all tasks are completed", LEASE.plus(TAKEN_OVER), () -> {
            CountTasksResponse tasks =
                    administration(server -> server.tasks().countTasks(CountTasksRequest.getDefaultInstance()));
            return tasks.getOutbox() == 0
                    && tasks.getCountsList().stream()
                            .noneMatch(count ->
                                    Set.of("reclaim-blob", "repair-blob").contains(EnumWords.of(count.getType())));
        });
        CatalogueVerificationResult found =
                administration(administration -> new CatalogueVerifier(administration, 10, _ -> {}).run());
        assertThat(found.fine()).as("%s", found).isTrue();
    }

    private static <T> T administration(Function<AdminClient, T> question) {
        ServiceKind.Ports gateway = suite.first(ServiceKind.GATEWAY);
        Suite.Keys keys = suite.keys();
        try (GatewayConnection server =
                new GatewayConnection("127.0.0.1", gateway.grpc(), false, keys.id(), keys.secret())) {
            return question.apply(server.administration());
        }
    }

    private static Set<Long> leasedBy(String worker) {
        return tasks("select task_id from task where state = 'RUNNING' and worker = '" + worker + "'");
    }

    private static Set<Long> waiting() {
        return tasks("select task_id from task");
    }

    private static Set<Long> tasks(String question) {
        Set<Long> tasks = new HashSet<>();
        try (Connection connection =
                        suite.postgres().getDatabase("postgres", "anvil_global").getConnection();
                PreparedStatement statement = connection.prepareStatement(question);
                ResultSet rows = statement.executeQuery()) {
            while (rows.next()) {
                tasks.add(rows.getLong(1));
            }
            return tasks;
        } catch (SQLException e) {
            throw new IllegalStateException(question, e);
        }
    }
}
