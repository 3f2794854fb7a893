package dev.anvil.standalone.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.model.CommandFailure;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JoinTokenTest {
    private static final byte[] CODE = "0123456789abcdef".getBytes();

    @ParameterizedTest
    @ValueSource(strings = {"203.0.113.1", "2001:db8::1", "node-1.example"})
    void tokenContainsTheAddressAndTheCode(String host) {
        JoinToken parsed = JoinToken.parse(new JoinToken(host, 50_051, 9_000, 7_443, CODE).text());
        assertThat(parsed.host()).isEqualTo(host);
        assertThat(parsed.apiPort()).isEqualTo(50_051);
        assertThat(parsed.s3Port()).isEqualTo(9_000);
        assertThat(parsed.clusterPort()).isEqualTo(7_443);
        assertThat(parsed.code()).isEqualTo(CODE);
    }

    @Test
    void incompleteTokenIsRefused() {
        String text = new JoinToken("203.0.113.1", 50_051, 9_000, 7_443, CODE).text();
        for (String wrong : new String[] {"", "anvil-", text.substring(1), text.substring(0, text.length() - 4)}) {
            assertThatThrownBy(() -> JoinToken.parse(wrong))
                    .as(wrong)
                    .isInstanceOf(CommandFailure.class)
                    .hasMessageContaining("anvil admin nodes invite");
        }
    }
}
