package dev.anvil.gateway.operation.encryption;

import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.credential.LiveSecrets;
import dev.anvil.runtime.vault.VaultSettings;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(EncryptionSettings.class)
class EncryptionConfiguration {
    @Bean
    InstallationKeys installationKeys(EncryptionSettings settings, ObjectProvider<LiveSecrets> secrets) {
        InstallationKeys keys = settings.installationKeys();
        secrets.ifAvailable(live -> live.watchEncryptionKeys(keys::set));
        return keys;
    }

    @Bean
    VaultKeyProvider keyProvider(EncryptionSettings settings, InstallationKeys keys, Environment environment) {
        return new VaultKeyProvider(
                new LocalKeyProvider(keys, settings.allowedKeyNames()),
                VaultSettings.read(name -> environment.getProperty(name, "")));
    }

    @Bean
    BackgroundTask vaultChecks(VaultKeyProvider provider) {
        return new BackgroundTask("vault", provider::check);
    }

    @Bean
    DataKeyFactory dataKeys(EncryptionSettings settings, InstallationKeys keys, KeyProvider keyProvider) {
        return new DataKeyFactory(keys, keyProvider, settings.nameByDefault());
    }
}
