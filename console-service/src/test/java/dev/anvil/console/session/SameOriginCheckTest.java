package dev.anvil.console.session;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SameOriginCheckTest {
    @ParameterizedTest
    @CsvSource({
        "same-origin,, true",
        "same-origin, http://evil.example, true",
        // Another port of this machine, for example an HTML file that S3 serves.
        "same-site, http://console:9001, false",
        "cross-site,, false",
        "none,, false",
        // Browsers omit Sec-Fetch-Site on pages that are not loaded by https.
        ", http://console:9001, true",
        ", https://CONSOLE:9001, true",
        ", http://console:9000, false",
        ", http://evil.example, false",
        ", null, false",
        ",, false",
    })
    void acceptsRequestsFromPagesOfTheConsoleOnly(@Nullable String site, @Nullable String origin, boolean own) {
        assertThat(SameOriginCheck.isOwn(site, origin, "console:9001")).isEqualTo(own);
    }
}
