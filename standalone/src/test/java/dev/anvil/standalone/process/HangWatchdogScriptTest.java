package dev.anvil.standalone.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.runtime.setting.HostPort;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests the script with another process instead of the instance. This test answers for it. */
@Timeout(180)
@Execution(ExecutionMode.CONCURRENT)
@RunsIn(Level.CI)
class HangWatchdogScriptTest {
    private static final String HEALTHY = "HTTP/1.1 200 \r\n\r\n";
    private static final String NOT_READY = "HTTP/1.1 503 \r\n\r\n";

    /** More requests than the script needs to decide that the instance hangs. */
    private static final int MANY = 6;

    /** On an overloaded machine, the script waits for 20 requests of two seconds. */
    private static final int KILL_LIMIT_SECONDS = 90;

    @TempDir
    private Path dumps;

    private final AtomicInteger requests = new AtomicInteger();
    private final AtomicInteger connections = new AtomicInteger();
    private volatile String response = HEALTHY;
    private ServerSocket server;
    /** Accepts connections only if the test does. */
    private ServerSocket other;

    private Process instance;
    private Process script;

    @BeforeEach
    void start() throws IOException {
        server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        other = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Thread.ofPlatform().daemon().start(() -> serve(server));
        // It computes from the first line of its input until the second.
        instance = new ProcessBuilder("nice", "-n19", "bash", "-c", "read; until read -t 0; do :; done; exec sleep 600")
                .start();
        HostPort address = new HostPort("127.0.0.1", server.getLocalPort());
        HostPort otherAddress = new HostPort("127.0.0.1", other.getLocalPort());
        script = new ProcessBuilder(HangWatchdogScript.command(instance.pid(), address, otherAddress, dumps, false))
                .redirectErrorStream(true)
                .start();
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
        other.close();
        instance.destroyForcibly();
        script.destroyForcibly();
    }

    private void serve(ServerSocket port) {
        try {
            while (true) {
                Socket client = port.accept();
                connections.incrementAndGet();
                Thread.ofPlatform().daemon().start(() -> answer(port, client));
            }
        } catch (IOException _) {
            // The test has ended.
        }
    }

    /** An empty response means that the connection remains open without one. A closed port ends its connections. */
    private void answer(ServerSocket port, Socket client) {
        try (client) {
            BufferedReader in =
                    new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.US_ASCII));
            for (String line = in.readLine(); line != null && !port.isClosed(); line = in.readLine()) {
                if (line.isEmpty()) {
                    String text = port == server ? response : HEALTHY;
                    client.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
                    requests.incrementAndGet();
                }
            }
        } catch (IOException _) {
            // The script has closed the connection.
        }
    }

    private void awaitRequests(int more) {
        int target = requests.get() + more;
        while (requests.get() < target) {
            assertThat(script.isAlive()).isTrue();
            LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
        }
    }

    @Test
    void killsAnInstanceThatDoesNotAnswerAnyMore() throws Exception {
        // The third request is the first one on the connection that the script keeps.
        awaitRequests(3);
        response = "";
        assertThat(instance.waitFor(KILL_LIMIT_SECONDS, TimeUnit.SECONDS)).isTrue();
        assertThat(instance.exitValue()).isEqualTo(137);
        assertThat(new String(script.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .contains("process " + instance.pid(), "has not answered");
    }

    @Test
    void instanceThatAnswersAtAnotherPortContinues() throws Exception {
        awaitRequests(1);
        Thread.ofPlatform().daemon().start(() -> serve(other));
        // The port accepts no connection any more, as if clients occupied all of them.
        server.close();
        awaitRequests(MANY);
        assertThat(instance.isAlive()).isTrue();
    }

    @Test
    void instanceThatIsNotReadyContinuesAndIsAskedOnOneConnection() {
        awaitRequests(1);
        response = NOT_READY;
        awaitRequests(MANY);
        assertThat(instance.isAlive()).isTrue();
        assertThat(connections)
                .as("two single requests, and the connection for all others")
                .hasValue(3);
    }

    /** Ctrl-Z in a terminal does the same. */
    @Test
    void stoppedInstanceCanBeContinued() throws Exception {
        awaitRequests(1);
        signal("STOP");
        response = "";
        awaitRequests(MANY);
        assertThat(instance.isAlive()).isTrue();
        signal("CONT");
        assertThat(instance.waitFor(KILL_LIMIT_SECONDS, TimeUnit.SECONDS))
                .as("killed, because it runs and does not answer")
                .isTrue();
    }

    private void signal(String name) throws IOException, InterruptedException {
        assertThat(new ProcessBuilder("kill", "-" + name, String.valueOf(instance.pid()))
                        .start()
                        .waitFor())
                .isZero();
    }

    @Test
    void busyInstanceContinues() throws Exception {
        awaitRequests(1);
        instance.outputWriter().append('\n').flush();
        response = "";

        awaitRequests(MANY);
        assertThat(instance.isAlive()).isTrue();

        instance.outputWriter().append('\n').flush();
        assertThat(instance.waitFor(KILL_LIMIT_SECONDS, TimeUnit.SECONDS))
                .as("killed, because it neither works nor answers")
                .isTrue();
    }

    @Test
    void instanceMayWriteAHeapDump() throws Exception {
        awaitRequests(1);
        response = "";
        for (int i = 0; i < MANY; i++) {
            Files.write(dumps.resolve("part-" + i), new byte[100_000]);
            awaitRequests(1);
        }
        assertThat(instance.isAlive()).isTrue();
        assertThat(instance.waitFor(KILL_LIMIT_SECONDS, TimeUnit.SECONDS))
                .as("killed after the dump")
                .isTrue();
    }

    @Test
    void endsWithTheProcessThatStartedIt() throws Exception {
        awaitRequests(1);
        script.getOutputStream().close();
        assertThat(script.waitFor(30, TimeUnit.SECONDS)).isTrue();
        assertThat(instance.isAlive()).isTrue();
    }
}
