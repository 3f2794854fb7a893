package dev.anvil.metadata.secret;

import dev.anvil.metadata.database.ConditionalOnGlobalDatabase;
import dev.anvil.runtime.credential.LiveSecrets;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
@ConditionalOnGlobalDatabase
@EnableConfigurationProperties(SecretSettings.class)
class SecretConfiguration {
    /** Verifies the key before the bean is available to others. */
    @Bean
    SecretEncryptor secretEncryptor(
            SecretSettings settings, ObjectProvider<LiveSecrets> secrets, EncryptionKeyCheck check) {
        SecretEncryptor encryptor = settings.encryptor();
        secrets.ifAvailable(live -> live.watchEncryptionKeys(encryptor::set));
        check.verify(encryptor);
        return encryptor;
    }
}
