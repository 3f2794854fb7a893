package dev.anvil.gateway.protocol.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.gateway.backend.catalogue.Credential;
import dev.anvil.testkit.Latency;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.EOFException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Anonymous clients that send single bytes slowly do not block other clients. */
@RunsIn(Level.CI)
class SlowClientsIT {
    private static final String KEY = "ANVILSLOWACCESSKEY00";
    private static final String SECRET = "secretsecretsecretsecretsecretsecret0000";
    private static final int CONNECTIONS = 48;
    private static final int REQUESTS = 8;
    private static final long LIMIT_NANOS = TimeUnit.SECONDS.toNanos(15);

    private static final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private static TestGateway gateway;

    @BeforeAll
    static void start() {
        gateway = TestGateway.start(
                "--anvil.client-silence=5s",
                "--anvil.max-connections=" + CONNECTIONS,
                "--anvil.max-requests=" + REQUESTS);
        Credential user = gateway.store().addUser(KEY, SECRET, "*|*");
        gateway.store().addBucket("photos", user.tenant().id());
    }

    @AfterAll
    static void stop() {
        clock.shutdownNow();
        gateway.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void endlessRequestHeadIsAborted(boolean commonPort) throws IOException {
        try (RawClient client = new RawClient(commonPort ? gateway.apiPort() : gateway.s3Port())) {
            client.send("GET /photos/a HTTP/1.1\r\nHost: ");
            assertConnectionIsClosedWhileSending(client);
        }
    }

    @Test
    void bodyBelowTheMinimumRateIsAborted() throws IOException {
        try (RawClient client = new RawClient(gateway.s3Port())) {
            client.send(signed("PUT", "Content-Length: 1000000\r\n"));
            assertConnectionIsClosedWhileSending(client);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @RunsIn({Level.CI, Level.LATENCY})
    void incompleteRequestHeadsDoNotBlockOthers(boolean commonPort) throws IOException {
        int port = commonPort ? gateway.apiPort() : gateway.s3Port();
        List<RawClient> slow = new ArrayList<>();
        try {
            for (int i = 0; i < 3 * CONNECTIONS; i++) {
                slow.add(new RawClient(port));
                slow.getLast().send("GET /photos/a HTTP/1.1\r\nHost: ");
            }
            assertServes(port);
        } finally {
            closeAll(slow);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @RunsIn({Level.CI, Level.LATENCY})
    void unreadResponsesDoNotBlockOthers(boolean commonPort) throws IOException {
        int port = commonPort ? gateway.apiPort() : gateway.s3Port();
        try (RawClient client = new RawClient(port)) {
            String body = "x".repeat(250_000);
            assertThat(client.exchange(signed("PUT", "Content-Length: " + body.length() + "\r\n") + body)
                            .status())
                    .isEqualTo(200);
        }
        List<RawClient> slow = new ArrayList<>();
        try {
            for (int i = 0; i < 3 * CONNECTIONS; i++) {
                slow.add(RawClient.withSmallBuffer(port));
                // More responses than the system buffers.
                slow.getLast().send(signed("GET", "").repeat(20));
            }
            assertServes(port);
        } finally {
            closeAll(slow);
        }
    }

    /** The object is larger than what the system buffers, so the gateway has to wait for the client. */
    @Test
    void largeObjectReachesASlowClientUnchanged() throws IOException {
        String body = new Random(1)
                .ints(8 << 20, 'a', 'z')
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
        try (RawClient client = new RawClient(gateway.s3Port())) {
            assertThat(client.exchange(signed("PUT", "Content-Length: " + body.length() + "\r\n") + body)
                            .status())
                    .isEqualTo(200);
        }
        try (RawClient client = RawClient.withSmallBuffer(gateway.s3Port())) {
            assertThat(client.exchange(signed("GET", "")).body().equals(body)).isTrue();
        }
    }

    @Test
    @RunsIn({Level.CI, Level.LATENCY})
    void slowFormUploadsDoNotBlockOthers() throws IOException {
        List<RawClient> slow = new ArrayList<>();
        try {
            for (int i = 0; i < 2 * REQUESTS; i++) {
                slow.add(new RawClient(gateway.s3Port()));
                slow.getLast()
                        .send("POST /photos HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Length: 1000000\r\n"
                                + "Content-Type: multipart/form-data; boundary=x\r\n\r\n--x\r\n");
            }
            assertServes(gateway.s3Port());
            assertThat(slow.stream().filter(SlowClientsIT::isToldToSlowDown).limit(REQUESTS))
                    .hasSize(REQUESTS);
        } finally {
            closeAll(slow);
        }
    }

    private static boolean isToldToSlowDown(RawClient client) {
        try {
            return client.receive(false).status() == 503;
        } catch (IOException _) {
            // Requests are admitted in any order. Nobody displaces the last ones, which time out instead.
            return false;
        }
    }

    /** Signed transfers may pause for five seconds before they make room. */
    private static void assertServes(int port) {
        long began = System.nanoTime();
        assertThat(statusOf(port, "GET /ready HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n"))
                .isEqualTo(200);
        assertThat(statusOf(port, signed("PUT", "Content-Length: 2\r\n") + "ok"))
                .isEqualTo(200);
        Latency.assertAtMost(
                "Serving another client", Duration.ofNanos(System.nanoTime() - began), Duration.ofSeconds(10));
    }

    /**
     * Like all clients, tries again if the gateway closes the connection before the request arrives. This happens if a
     * slow client that connected earlier is accepted at that moment and needs the place of an idle connection.
     */
    private static int statusOf(int port, String request) {
        return await().ignoreException(EOFException.class)
                .until(
                        () -> {
                            try (RawClient client = new RawClient(port)) {
                                return client.exchange(request).status();
                            }
                        },
                        _ -> true);
    }

    private static void assertConnectionIsClosedWhileSending(RawClient client) throws IOException {
        long began = System.nanoTime();
        var trickle = clock.scheduleWithFixedDelay(() -> sendOne(client), 200, 200, TimeUnit.MILLISECONDS);
        boolean ended = false;
        while (!ended) {
            ended = client.isEnded();
        }
        trickle.cancel(false);
        assertThat(System.nanoTime() - began).isLessThan(LIMIT_NANOS);
    }

    private static void sendOne(RawClient client) {
        try {
            client.send("x");
        } catch (IOException e) {
            // The gateway has closed the connection, as expected.
            throw new IllegalStateException(e);
        }
    }

    private static void closeAll(List<RawClient> clients) throws IOException {
        for (RawClient client : clients) {
            client.close();
        }
    }

    private static String signed(String method, String headers) {
        return RawClient.signed(method, "127.0.0.1", "/photos/slow", KEY, SECRET, headers);
    }
}
