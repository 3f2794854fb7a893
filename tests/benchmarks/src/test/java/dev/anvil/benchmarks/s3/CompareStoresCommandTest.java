package dev.anvil.benchmarks.s3;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@RunsIn(Level.CI)
class CompareStoresCommandTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Set<String> keys = ConcurrentHashMap.newKeySet();
    private final Set<Integer> keysAtListings = ConcurrentHashMap.newKeySet();
    private volatile Duration putDuration = Duration.ZERO;
    private volatile boolean reclaims;
    private volatile boolean closesConnections;
    private volatile boolean hasForeignLoad;
    private long foreignTicks;
    private HttpServer store;

    @TempDir
    private Path folder;

    @BeforeEach
    void startStore() throws IOException {
        store = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        store.setExecutor(threads);
        store.createContext("/", this::accept);
        store.start();
    }

    @AfterEach
    void stopStore() {
        store.stop(0);
        threads.close();
    }

    private void accept(HttpExchange exchange) throws IOException {
        try (exchange) {
            String method = exchange.getRequestMethod();
            if (method.equals("PUT") && exchange.getRequestURI().getPath().contains("/object-")) {
                LockSupport.parkNanos(putDuration.toNanos());
                keys.add(exchange.getRequestURI().getPath());
            } else if (method.equals("GET")) {
                keysAtListings.add(keys.size());
            } else if (method.equals("DELETE") && reclaims) {
                keys.remove(exchange.getRequestURI().getPath());
            }
            if (closesConnections) {
                exchange.getResponseHeaders().set("Connection", "close");
            }
            if (hasForeignLoad && method.equals("HEAD")) {
                addForeignLoad();
            }
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(200, -1);
        }
    }

    private synchronized void addForeignLoad() throws IOException {
        foreignTicks += 100;
        Files.writeString(folder.resolve("stat"), "cpu  " + foreignTicks + " 0 0 0 0 0 0 0");
    }

    private Path instance(String name) throws IOException {
        Path instance = Files.createDirectory(folder.resolve(name));
        Files.writeString(
                instance.resolve("anvil.env"),
                "ANVIL_S3_ENDPOINT='http://127.0.0.1:" + store.getAddress().getPort()
                        + "'\nAWS_ACCESS_KEY_ID='key'\nAWS_SECRET_ACCESS_KEY='secret'\nAWS_DEFAULT_REGION='here'\n");
        return instance;
    }

    private int compare(String path, Path... instances) {
        return new CommandLine(new CompareStoresCommand(path, "anvil", folder))
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(
                        "--data="
                                + String.join(
                                        ",",
                                        java.util.Arrays.stream(instances)
                                                .map(Path::toString)
                                                .toList()),
                        "--workload=head",
                        "--chart=" + folder.resolve("chart.svg"),
                        "--rounds=1",
                        "--warm-up=1",
                        "--duration=1s");
    }

    @Test
    void printsRatesAndRatiosOfAllStores() throws IOException {
        assertThat(compare("", instance("ours"), instance("another"))).isZero();

        assertThat(out.toString().replaceAll(" +", " ").replace('|', ';'))
                .startsWith("; Requests per second ; ours ; another ; ours / best other ;")
                .containsPattern("; HEAD 4 KiB, 32 clients( ; [0-9.,]+){3} ;")
                .contains("; Milliseconds: p50 / p99 / p99.9 ; ours ; another ;");
        assertThat(folder.resolve("chart.svg")).content().contains(">HEAD 4 KiB, 32 clients<", ">another<");
        assertThat(err.toString())
                .contains("warming up: another, objects of 4 KiB, 32 clients, pass 1")
                .doesNotContain("pass 2");
        assertThat(folder).isDirectoryNotContaining("glob:**/anvil-bench-*");
    }

    @Test
    @RunsIn(Level.LATENCY)
    void aRoundWithForeignLoadIsVoid() throws IOException {
        hasForeignLoad = true;

        compare("", instance("ours"), instance("another"));

        assertThat(out.toString().replaceAll(" +", " ").replace('|', ';'))
                .containsPattern("; HEAD 4 KiB, 32 clients( ; void: [0-9.,]+){2} ; void ;")
                .doesNotContain("Milliseconds");
        assertThat(err.toString()).contains("(void: foreign load took 100 % of the processors)");
    }

    @Test
    void anIdleClientIsServedOnlyIfItsConnectionStaysOpen() throws Exception {
        ClientComparison clients = new ClientComparison(
                List.of(
                        new ClientComparison.Scenario(ClientCrowd.Kind.BURST, 20),
                        new ClientComparison.Scenario(ClientCrowd.Kind.IDLE, 20)),
                Duration.ofMillis(40),
                List.of("keeps", "closes"),
                folder,
                err::write);

        clients.measure("keeps", AnvilProcess.running(instance("keeps")));
        closesConnections = true;
        clients.measure("closes", AnvilProcess.running(instance("closes")));

        assertThat(clients.markdown().replaceAll(" +", " "))
                .contains("| a burst of 20 small GETs | 20 | 20 |", "| 20 idle connections | 20 | 0 |")
                .contains("| beside 20 idle connections: ms, 99th percentile |", "| MiB of memory at most |");
    }

    @Test
    void aStoreWithSlowPutsListsAsManyKeysAsOthers() throws IOException {
        // With 32 clients, at most 1,600 puts fit into the second.
        putDuration = Duration.ofMillis(20);
        int exitCode = new CommandLine(new CompareStoresCommand("", "anvil", folder))
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(
                        "--data=" + instance("ours"),
                        "--workload=put,list",
                        "--rounds=1",
                        "--warm-up=1",
                        "--duration=1s");

        assertThat(exitCode).as(err.toString()).isZero();
        assertThat(keysAtListings).containsExactly(2_000);
    }

    @Test
    void steadyStateShowsDeletedObjectsThatStillTakeSpace() throws Exception {
        ResultTable timeline = steadyState();

        assertThat(timeline.median("after 1 s", "not reclaimed yet"))
                .isEqualTo(timeline.median("after 1 s", "objects deleted"));
    }

    @Test
    void steadyStateKeepsTheNumberOfObjects() throws Exception {
        reclaims = true;

        assertThat(steadyState().rows()).hasSize(10);
        assertThat(keys).hasSize(SteadyLoad.CLIENTS * SteadyLoad.OBJECTS_PER_CLIENT);
    }

    private ResultTable steadyState() throws Exception {
        return new SteadyState(List.of("ours"), Duration.ofSeconds(1), folder, err::write)
                .measure(
                        "ours",
                        AnvilProcess.running(instance("ours")),
                        List.of(folder),
                        () -> 3.0 * SteadyLoad.OBJECT_BYTES * keys.size());
    }

    @Test
    void refusesToKillANodeOfARunningInstance() throws IOException {
        int exitCode = new CommandLine(new CompareStoresCommand("", "anvil", folder))
                .setErr(new PrintWriter(err))
                .execute("--cluster", "--data=" + instance("ours"));

        assertThat(exitCode).isEqualTo(CommandLine.ExitCode.USAGE);
        assertThat(err.toString()).contains("omit --data");
    }

    @Test
    void reportsAStoreThatDoesNotStart() throws IOException {
        Path programs = Files.createDirectory(folder.resolve("bin"));
        Path minio = Files.writeString(programs.resolve("minio"), "#!/bin/sh\necho no such option\nexit 1\n");
        assertThat(minio.toFile().setExecutable(true)).isTrue();

        assertThat(compare(programs + ":/usr/bin:/bin", instance("ours"))).isNotZero();

        assertThat(err.toString()).contains("minio does not start: no such option");
        assertThat(folder).isDirectoryNotContaining("glob:**/anvil-bench-*");
    }
}
