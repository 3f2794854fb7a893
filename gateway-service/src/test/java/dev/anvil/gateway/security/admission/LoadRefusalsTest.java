package dev.anvil.gateway.security.admission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.gateway.memory.MemoryGateway;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.model.finding.Finding;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class LoadRefusalsTest {
    private Instant now = Instant.parse("2027-01-01T00:00:00Z");
    private final LoadRefusals refusals = new LoadRefusals(() -> now);

    @Test
    void aWarningNamesTheLargestSenderForFiveMinutes() {
        Caller signer = MemoryGateway.user("acme");
        for (int i = 1; i < LoadRefusals.MIN_REFUSALS; i++) {
            refusals.add(signer, true, "2001:db8::" + i);
        }
        assertThat(refusals.findings()).isEmpty();
        now = now.plus(Duration.ofMinutes(4));
        refusals.add(signer, false, "192.0.2.1");

        assertThat(refusals.findings()).singleElement().satisfies(finding -> {
            assertThat(finding.severity()).isEqualTo(Finding.Severity.WARN);
            assertThat(finding.text())
                    .startsWith("100 requests")
                    .contains("links or forms of acme/acme-app at 2001:0db8:0000:0000::/64: 99 requests");
        });
        now = now.plus(Duration.ofMinutes(1));
        assertThat(refusals.findings()).isEmpty();
    }

    @Test
    void sendersBeyondTheLimitCountOnlyForTheTotal() {
        for (int i = 0; i < LoadRefusals.MAX_SENDERS; i++) {
            refusals.add(null, false, "10.0." + i / 256 + "." + i % 256);
        }
        refusals.add(null, false, "10.0.0.7");
        for (int i = 0; i < 3; i++) {
            refusals.add(null, false, "192.0.2.1");
        }

        assertThat(refusals.findings().getFirst().text())
                .startsWith("1,004 requests")
                .contains("anonymous clients at 10.0.0.7: 2 requests");
    }
}
