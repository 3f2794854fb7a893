package dev.anvil.gateway.protocol.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.runtime.setting.InvalidSettingException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HttpSettingsTest {
    @ParameterizedTest
    @CsvSource({"localhost, s3-website.localhost", "s3.example.com, sites.example.com", "'', example.com"})
    void acceptsADomainForWebsites(String s3Domain, String websiteDomain) {
        assertThat(settings(s3Domain, websiteDomain).websiteDomain()).isEqualTo(websiteDomain);
    }

    @ParameterizedTest
    @CsvSource({"example.com, Example.com", "s3.example.com, example.com"})
    void refusesADomainForWebsitesThatContainsThatOfS3(String s3Domain, String websiteDomain) {
        assertThatThrownBy(() -> settings(s3Domain, websiteDomain))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessageContaining("ANVIL_WEBSITE_DOMAIN");
    }

    private static HttpSettings settings(String s3Domain, String websiteDomain) {
        return new HttpSettings(
                "", "", "", s3Domain, websiteDomain, "", 0, 0, 0, Duration.ofSeconds(60), 1000, true, List.of());
    }
}
