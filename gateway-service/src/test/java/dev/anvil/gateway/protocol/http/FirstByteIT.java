package dev.anvil.gateway.protocol.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.gateway.backend.catalogue.Credential;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The time to first byte does not include the time that a slow client needs for the download. */
@RunsIn(Level.CI)
class FirstByteIT {
    private static final String KEY = "ANVILFIRSTBYTEACCESS";
    private static final String SECRET = "secretsecretsecretsecretsecretsecret0000";
    /** More than the socket buffers of both sides. */
    private static final int LARGE = 16 << 20;

    @Test
    void timeToFirstByteExcludesTheClientsReadTime() throws Exception {
        try (TestGateway gateway = TestGateway.start();
                RawClient client = new RawClient(gateway.s3Port())) {
            Credential user = gateway.store().addUser(KEY, SECRET, "*|*");
            gateway.store().addBucket("photos", user.tenant().id());
            client.send(RawClient.signed(
                    "PUT", "127.0.0.1", "/photos/large", KEY, SECRET, "Content-Length: " + LARGE + "\r\n"));
            client.send(new byte[LARGE]);
            assertThat(client.receive(false).status()).isEqualTo(200);

            client.send(RawClient.signed("GET", "127.0.0.1", "/photos/large", KEY, SECRET, ""));
            await().until(client::hasInput);
            // Simulates a slow client.
            TimeUnit.SECONDS.sleep(2);
            assertThat(client.receive(false).body()).hasSize(LARGE);

            // The server answers the next request on the connection after it has completed the previous one.
            assertThat(client.exchange(RawClient.signed("HEAD", "127.0.0.1", "/photos/large", KEY, SECRET, ""))
                            .status())
                    .isEqualTo(200);

            MeterRegistry meters = gateway.meters();
            double total = meters.get("anvil.s3.requests")
                    .tag("operation", "GetObject")
                    .timer()
                    .max(TimeUnit.SECONDS);
            assertThat(meters.get("anvil.s3.first.byte")
                            .tag("operation", "GetObject")
                            .timer()
                            .max(TimeUnit.SECONDS))
                    .isPositive()
                    .isLessThan(total - 1.9);
            assertThat(meters.find("anvil.s3.first.byte")
                            .tag("operation", "PutObject")
                            .timer())
                    .isNull();
        }
    }
}
