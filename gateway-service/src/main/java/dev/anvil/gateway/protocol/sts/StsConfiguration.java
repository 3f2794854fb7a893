package dev.anvil.gateway.protocol.sts;

import dev.anvil.gateway.backend.cache.CredentialLookup;
import dev.anvil.gateway.backend.cache.RoleLookup;
import dev.anvil.gateway.security.auth.AccessKeyResolver;
import dev.anvil.gateway.security.auth.SessionTokenCodec;
import dev.anvil.runtime.credential.LiveSecrets;
import dev.anvil.runtime.memory.MemoryArea;
import dev.anvil.runtime.memory.MemoryBudget;
import java.time.InstantSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(SessionTokenSecretSettings.class)
class StsConfiguration {
    @Bean
    SessionTokenCodec sessionTokens(
            SessionTokenSecretSettings settings,
            ObjectProvider<LiveSecrets> secrets,
            InstantSource clock,
            MemoryBudget memory) {
        return new SessionTokenCodec(
                LiveSecrets.keys(secrets, LiveSecrets::tokens, secret -> secret, settings.secrets()),
                clock,
                memory.openShare("sessions", MemoryArea.HEAP, 2));
    }

    @Bean
    AccessKeyResolver accessKeys(CredentialLookup credentials, RoleLookup roles, SessionTokenCodec tokens) {
        return new AccessKeyResolver(credentials, roles, tokens);
    }
}
