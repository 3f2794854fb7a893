package dev.anvil.runtime.setting;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnknownSettingTest {
    @ParameterizedTest
    @CsvSource({
        "ANVIL_TRUSTED_PROXY, ANVIL_TRUSTED_PROXIES",
        "ANVIL_PROXIES, ANVIL_TRUSTED_PROXIES",
        "ANVIL_LOGLEVEL, ANVIL_LOG_LEVEL",
        "ANVIL_REGION, REGION",
        "ANVIL_STORGE_PORT, ANVIL_STORAGE_PORT",
        "ANVIL_EVENTS_WEBHOOK_12_URL, ANVIL_EVENTS_WEBHOOKS_12_URL",
        "ANVIL_FAVOURITE_COLOUR, ''"
    })
    void misspeltNameIsReportedWithTheNearestRightOne(String typed, String meant) {
        assertThat(UnknownSetting.among(Map.of(typed, "1")))
                .map(unknown -> unknown.nearest().orElse(""))
                .containsExactly(meant);
    }

    @ParameterizedTest
    @CsvSource({
        "ANVIL_SERVICE_HOST, 10.0.0.1",
        "ANVIL_PORT, tcp://10.0.0.1:9000",
        "ANVIL_GATEWAY_SERVICE_PORT, 9000",
        "ANVIL_GATEWAY_SERVICE_PORT_S3, 9000",
        "ANVIL_GATEWAY_PORT, tcp://10.0.0.1:9000",
        "ANVIL_GATEWAY_PORT_9000_TCP_ADDR, 10.0.0.1",
        "ANVIL_MEMBERSHIP_PORT_7443_UDP, udp://10.0.0.1:7443",
        "ANVIL_S3_ENDPOINT, http://127.0.0.1:9000",
        "ANVIL_IDENTITY_PROVIDERS_3_ISSUER, https://example.com",
        "PATH, /bin"
    })
    void variablesOfKubernetesAndOfClientsAreNoMistakes(String name, String value) {
        assertThat(UnknownSetting.among(Map.of(name, value))).isEmpty();
    }
}
