package dev.anvil.standalone.https;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.runtime.tls.TrustedAuthorities;
import dev.anvil.standalone.node.AcmeAccountKey;
import dev.anvil.testkit.FreePorts;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.Pebble;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Seed;
import dev.anvil.testkit.Tool;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@RunsIn(Level.CI)
class AcmeIT {
    private static final String LOOPBACK = "127.0.0.1";
    private static final String SECRET = "ab".repeat(32);

    private Instant now = Instant.now();

    @Test
    void nodeObtainsAndRenewsItsCertificateWhileTheDomainLeadsToAnotherNode(@TempDir Path folder) throws Exception {
        Assumptions.assumeTrue(Tool.isInstalled("pebble"), "pebble is not installed");
        HostPort otherNode = new HostPort(LOOPBACK, FreePorts.one());
        try (Pebble pebble =
                Pebble.start(folder, List.of(), LOOPBACK, new InetSocketAddress(LOOPBACK, otherNode.port()))) {
            AcmeSettings settings = new AcmeSettings(
                    List.of("s3.example.com", "console.example.com"),
                    pebble.directory(),
                    new TrustedAuthorities(
                            "ANVIL_ACME_CA", pebble.serverCertificate().toString()),
                    new HostPort(LOOPBACK, FreePorts.one()));
            ServedCertificate served = ServedCertificate.in(new DataFolder(folder));
            now = now.plus(Duration.ofHours(1));
            try (CertificateRenewer unreachable = renewer(settings, served)) {
                unreachable.start(_ -> {});
                await().until(() -> unreachable.failure().isPresent());
                assertThat(unreachable.failure().orElseThrow()).contains("port 80 of", "connection refused");
                assertThat(served.isPresent()).as("a self-signed certificate").isTrue();
                assertThat(served.from(settings)).isEmpty();
            }

            AcmeClient other = new AcmeClient(settings, new AcmeAccountKey(() -> SECRET));
            try (ChallengeServer _ = new ChallengeServer(otherNode, other::keyAuthorization)) {
                ServerCertificate first = afterRestart(settings, served);
                assertThat(first.chain().getFirst().getSubjectAlternativeNames())
                        .hasSize(2);
                Duration quarter = Duration.between(first.start(), first.end()).dividedBy(4);

                now = first.start().plus(quarter.multipliedBy(2));
                assertThat(afterRestart(settings, served)).isEqualTo(first);

                now = now.plus(quarter);
                assertThat(afterRestart(settings, served).chain()).isNotEqualTo(first.chain());
            }

            pebble.authority().kill();
            Optional<ServerCertificate> last = served.from(settings);
            CertificateRenewer failing = renewer(settings, served);
            Duration firstPause = failing.run();
            assertThat(failing.run()).isGreaterThan(firstPause);
            assertThat(failing.failure().orElseThrow())
                    .contains(pebble.directory().toString());
            assertThat(served.from(settings)).isEqualTo(last);
        }
    }

    private ServerCertificate afterRestart(AcmeSettings settings, ServedCertificate served) throws Exception {
        CertificateRenewer renewer = renewer(settings, served);
        renewer.run();
        assertThat(renewer.failure()).isEmpty();
        return served.from(settings).orElseThrow();
    }

    private CertificateRenewer renewer(AcmeSettings settings, ServedCertificate served) {
        return new CertificateRenewer(settings, served, new AcmeAccountKey(() -> SECRET), () -> now, Seed.random());
    }
}
