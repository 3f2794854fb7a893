package dev.anvil.standalone.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.standalone.setting.UpOptions;
import dev.anvil.standalone.setting.UpSettings;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AotContextsTest {
    private static boolean agree(Map<String, String> environment, Properties properties) {
        return AotContexts.agreeWith(UpSettings.read(new UpOptions(), environment), environment, properties);
    }

    @ParameterizedTest
    @CsvSource({
        "PATH, /usr/bin",
        "MANAGEMENT_BIND_ADDR, 127.0.0.1:0",
        "ANVIL_MAX_REQUESTS, 100",
        "ANVIL_TRACING_ENDPOINT, ''",
        "ANVIL_ROLES, 'gateway,metadata,storage,membership,worker'"
    })
    void agreeWithSettingsThatOnlyChangeValues(String variable, String value) {
        assertThat(agree(Map.of(variable, value), new Properties())).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "ANVIL_ROLES, membership",
        "ANVIL_ADMIN_API, false",
        "ANVIL_ADMINAPI, false",
        "anvil.admin-api, false",
        "ANVIL_TRACING_ENDPOINT, http://127.0.0.1:4318",
        "ANVIL_SHARED_CACHE_URL, redis://127.0.0.1",
        "ANVIL_CLUSTER_TLS_CA, ca.pem",
        "SPRING_SSL_BUNDLE_PEM_X_KEYSTORE_CERTIFICATE, x.pem",
        "MANAGEMENT_ENDPOINTS_WEB_EXPOSURE_INCLUDE, health"
    })
    void disagreeWithSettingsThatChangeBeans(String variable, String value) {
        assertThat(agree(Map.of(variable, value), new Properties())).isFalse();
    }

    @Test
    void disagreeWithSystemPropertiesThatChangeBeans() {
        Properties properties = new Properties();
        properties.setProperty("java.io.tmpdir", "/tmp");
        assertThat(agree(Map.of(), properties)).isTrue();
        properties.setProperty("management.endpoints.web.exposure.include", "health");
        assertThat(agree(Map.of(), properties)).isFalse();
    }
}
