package dev.anvil.gateway.encryption;

import dev.anvil.runtime.credential.LiveSecrets;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(EncryptionSettings.class)
class EncryptionConfiguration {
    @Bean
    InstallationEncryptionKeys installationKeys(EncryptionSettings settings, ObjectProvider<LiveSecrets> secrets) {
        InstallationEncryptionKeys keys = settings.installationKeys();
        secrets.ifAvailable(live -> live.watchEncryptionKeys(keys::set));
        return keys;
    }

    /** Replace this bean to use an external key management service. */
    @Bean
    KeyProvider keyProvider(EncryptionSettings settings, InstallationEncryptionKeys keys) {
        return new LocalKeyProvider(keys, settings.allowedKeyNames());
    }

    @Bean
    ObjectDataKeyFactory dataKeys(
            EncryptionSettings settings, InstallationEncryptionKeys keys, KeyProvider keyProvider) {
        return new ObjectDataKeyFactory(keys, keyProvider, settings.nameByDefault());
    }
}
