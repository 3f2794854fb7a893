package dev.anvil.gateway.protocol.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.gateway.backend.catalogue.Credential;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.TimingSensitive;
import dev.anvil.testkit.TooSlow;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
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
    @TimingSensitive("The gateway must begin its response within the pause of the client.")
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
            // Simulates a slow client.
            TimeUnit.SECONDS.sleep(2);
            assertThat(client.receive(false).body()).hasSize(LARGE);

            // The server answers the next request on the connection after it has completed the previous one.
            assertThat(client.exchange(RawClient.signed("HEAD", "127.0.0.1", "/photos/large", KEY, SECRET, ""))
                            .status())
                    .isEqualTo(200);

            MeterRegistry meters = gateway.meters();
            assertThat(meters.get("anvil.s3.requests")
                            .tag("operation", "GetObject")
                            .timer()
                            .max(TimeUnit.SECONDS))
                    .isGreaterThan(1.9);
            Duration firstByte = Duration.ofNanos((long) meters.get("anvil.s3.first.byte")
                    .tag("operation", "GetObject")
                    .timer()
                    .max(TimeUnit.NANOSECONDS));
            assertThat(firstByte).isPositive();
            TooSlow.assertAtMost("The first byte", firstByte, Duration.ofSeconds(1));
            assertThat(meters.find("anvil.s3.first.byte")
                            .tag("operation", "PutObject")
                            .timer())
                    .isNull();
        }
    }
}
