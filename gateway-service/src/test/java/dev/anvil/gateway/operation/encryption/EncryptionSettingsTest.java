package dev.anvil.gateway.operation.encryption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.catalogue.attribute.KmsKeyReference;
import dev.anvil.model.TenantId;
import dev.anvil.runtime.setting.InvalidSettingException;
import org.junit.jupiter.api.Test;

final class EncryptionSettingsTest {
    private static final String KEY = "0f".repeat(32);

    @Test
    void acceptsAnyKeyNameByDefault() {
        EncryptionSettings settings = new EncryptionSettings(KEY, "", "", "aws/s3");
        assertThat(has(settings, "anything")).isTrue();
        assertThat(settings.nameByDefault()).contains("aws/s3");
    }

    @Test
    void acceptsOnlyListedKeyNames() {
        EncryptionSettings settings = new EncryptionSettings(KEY, "", " a, b ,", "c");
        assertThat(has(settings, "a")).isTrue();
        assertThat(has(settings, "b")).isTrue();
        assertThat(has(settings, "c")).isTrue();
        assertThat(has(settings, "d")).isFalse();
        assertThat(new EncryptionSettings(KEY, "", "a", " ").nameByDefault()).isEmpty();
    }

    @Test
    void refusesInvalidKeyNames() {
        assertThatThrownBy(() -> new EncryptionSettings(KEY, "", "a,b c", "aws/s3"))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessageContaining("ANVIL_KMS_KEYS");
        assertThatThrownBy(() -> new EncryptionSettings(KEY, "", "", "no key"))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessageContaining("ANVIL_KMS_DEFAULT_KEY");
    }

    private static boolean has(EncryptionSettings settings, String name) {
        return new LocalKeyProvider(settings.installationKeys(), settings.allowedKeyNames())
                .has(new KmsKeyReference(TenantId.create(), name));
    }
}
