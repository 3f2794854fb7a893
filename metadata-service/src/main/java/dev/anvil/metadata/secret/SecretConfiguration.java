package dev.anvil.metadata.secret;

import dev.anvil.metadata.database.ConditionalOnRegionalDatabase;
import dev.anvil.metadata.database.Regional;
import dev.anvil.metadata.database.StartupQuery;
import dev.anvil.runtime.credential.LiveSecrets;
import java.time.InstantSource;
import java.util.Optional;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.simple.JdbcClient;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(SecretSettings.class)
class SecretConfiguration {
    /** Verifies the key before the bean is available to others. */
    @Bean
    SecretEncryptor secretEncryptor(
            SecretSettings settings,
            ObjectProvider<LiveSecrets> secrets,
            Optional<EncryptionKeyCheck> check,
            InstantSource clock) {
        SecretEncryptor encryptor = settings.encryptor();
        secrets.ifAvailable(live -> live.watchEncryptionKeys(encryptor::set));
        check.ifPresent(global -> StartupQuery.run(clock, () -> global.verify(encryptor)));
        return encryptor;
    }

    @Bean
    @ConditionalOnRegionalDatabase
    DigestKey digestKey(@Regional JdbcClient jdbc, SecretEncryptor encryptor) {
        return new DigestKey(jdbc, encryptor);
    }

    @Bean
    @ConditionalOnRegionalDatabase
    DigestCipher digestCipher(DigestKey key, InstantSource clock) {
        return StartupQuery.get(clock, key::openCipher);
    }
}
