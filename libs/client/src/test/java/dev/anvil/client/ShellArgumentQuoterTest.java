package dev.anvil.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.io.OutputStream;
import org.junit.jupiter.api.Test;

@RunsIn(Level.CI)
class ShellArgumentQuoterTest {
    private static final String HOSTILE =
            "a'; id; '$(id)`id`\\';id;#\u001b[201~\u0015id\r\n\u007f\u009b\u202e\u00e4 !!1";

    @Test
    void shellReadsTheOriginalText() throws IOException {
        Process shell = new ProcessBuilder("bash").redirectErrorStream(true).start();
        try (OutputStream input = shell.getOutputStream()) {
            input.write(("printf '[%s]' " + ShellArgumentQuoter.of(HOSTILE) + " " + ShellArgumentQuoter.of(""))
                    .getBytes(UTF_8));
        }
        assertThat(new String(shell.getInputStream().readAllBytes(), UTF_8)).isEqualTo("[" + HOSTILE + "][]");
    }

    @Test
    void pastedCommandContainsNoKeystrokes() {
        assertThat(ShellArgumentQuoter.of(HOSTILE)).doesNotContainPattern("[\\p{Cc}\\p{Cf}]");
    }

    @Test
    void backslashIsOutsideOfTheQuotes() {
        assertThat(ShellArgumentQuoter.of("a\\b")).isEqualTo("'a'\\\\'b'");
    }
}
