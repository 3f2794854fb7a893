package dev.anvil.console.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TerminalOidcSignInTest {
    private static final Credentials FIRST = Credentials.of("AKIA", "secret");

    private Instant now = Instant.EPOCH;
    private final OneTimeSignInLink.Link link = OneTimeSignInLink.Link.create(FIRST, new Random(1), now);
    private final OneTimeSignInLink links = new OneTimeSignInLink(Optional.of(link), () -> now);

    private static String key(String path) {
        return path.substring(path.indexOf('=') + 1);
    }

    @Test
    void linkIsValidOnce() {
        String key = key(link.path());
        assertThat(links.redeem("other")).isEmpty();
        assertThat(links.redeem(key)).contains(FIRST);
        assertThat(links.redeem(key)).isEmpty();
    }

    @Test
    void linkExpires() {
        String key = key(link.path());
        now = now.plusSeconds(15 * 60);
        assertThat(links.redeem(key)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "/buckets/a?prefix=b%2F, /buckets/a?prefix=b%2F",
        "//evil.example, /",
        "/\\evil.example, /",
        "https://evil.example, /",
        "'', /",
    })
    void redirectsOnlyToPagesOfTheConsole(String to, String path) {
        assertThat(SignInController.localPath(to)).isEqualTo(path);
    }
}
