package dev.anvil.gateway.admin;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.benmanes.caffeine.cache.Ticker;
import dev.anvil.admin.v1.Setting;
import dev.anvil.gateway.backend.outbound.LocalAddressFilter;
import dev.anvil.gateway.backend.setting.StoredSetting;
import dev.anvil.gateway.backend.setting.StoredSettingSchema;
import dev.anvil.gateway.memory.MemoryMetadata;
import dev.anvil.gateway.protocol.grpc.MemoryApi;
import dev.anvil.model.AdminRole;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class SettingAdministrationTest {
    @AutoClose
    private final MemoryApi api = new MemoryApi();

    private final SettingAdministration administration = new SettingAdministration(
            MemoryAdministration.backends(api.channel),
            List.of(new StoredSettingSchema<>(
                    "webhook", true, "", List.of("url", "token"), Set.of("token"), StoredSetting::id)),
            MemoryMetadata.settings(List::of, Ticker.systemTicker()),
            LocalAddressFilter.allowing(Set.of(), SystemDefaultDnsResolver.INSTANCE));

    @Test
    void viewersSeeOnlyTheHostOfAWebhook() {
        String url = "https://user:password@example.com:8443/hooks/secret?key=secret";
        Setting setting = Setting.newBuilder()
                .setName("webhook/shop")
                .putAllFields(Map.of("url", url, "token", "secret"))
                .build();

        assertThat(administration
                        .withoutSecrets(setting, AdminRole.READ_ONLY_VIEWER)
                        .getFieldsMap())
                .isEqualTo(Map.of("url", "https://example.com:8443", "token", "(hidden)"));
        assertThat(administration.withoutSecrets(setting, AdminRole.SUPER_ADMIN).getFieldsMap())
                .isEqualTo(Map.of("url", url, "token", "(hidden)"));
    }
}
