package dev.anvil.gateway.protocol.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.gateway.backend.catalogue.Credential;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Connections on which the client sends nothing are closed after a time limit. */
@RunsIn(Level.CI)
class SilentClientsIT {
    private static final String KEY = "ANVILSILENTACCESSKEY";
    private static final String SECRET = "secretsecretsecretsecretsecretsecret0000";
    /** The gateway's time limit is one second, but it is checked at coarse intervals. */
    private static final long LIMIT_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static TestGateway gateway;

    @BeforeAll
    static void start() {
        gateway = TestGateway.start("--anvil.client-silence=1s");
        Credential user = gateway.store().addUser(KEY, SECRET, "*|*");
        gateway.store().addBucket("photos", user.tenant().id());
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void incompleteRequestHeadTimesOut(boolean commonPort) throws IOException {
        try (RawClient client = new RawClient(commonPort ? gateway.apiPort() : gateway.s3Port())) {
            client.send("GET /photos/a HTTP/1.1\r\nHost: ");
            endsInTime(client);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void silentConnectionTimesOut(boolean commonPort) throws IOException {
        try (RawClient client = new RawClient(commonPort ? gateway.apiPort() : gateway.s3Port())) {
            endsInTime(client);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void stalledBodyTimesOutAndIsNotStored(boolean commonPort) throws IOException {
        try (RawClient client = new RawClient(commonPort ? gateway.apiPort() : gateway.s3Port())) {
            client.send(signed("PUT", "Content-Length: 10\r\n") + "01234");
            endsInTime(client);
        }
        try (RawClient client = new RawClient(gateway.s3Port())) {
            assertThat(client.exchange(signed("GET", "")).status()).isEqualTo(404);
        }
    }

    private static String signed(String method, String headers) {
        return RawClient.signed(method, "127.0.0.1", "/photos/half", KEY, SECRET, headers);
    }

    /** The server closes the connection, with or without a response. */
    private static void endsInTime(RawClient client) throws IOException {
        long began = System.nanoTime();
        boolean ended = false;
        while (!ended) {
            ended = client.isEnded();
        }
        assertThat(System.nanoTime() - began).isLessThan(LIMIT_NANOS);
    }
}
