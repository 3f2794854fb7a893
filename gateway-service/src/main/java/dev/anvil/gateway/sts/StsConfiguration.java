package dev.anvil.gateway.sts;

import dev.anvil.gateway.auth.AccessKeyResolver;
import dev.anvil.gateway.auth.SessionTokens;
import dev.anvil.gateway.cache.CredentialDirectory;
import dev.anvil.gateway.cache.RoleDirectory;
import dev.anvil.runtime.memory.MemoryArea;
import dev.anvil.runtime.memory.MemoryBudget;
import java.time.InstantSource;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(SessionTokenSecretSettings.class)
class StsConfiguration {
    @Bean
    SessionTokens sessionTokens(SessionTokenSecretSettings settings, InstantSource clock, MemoryBudget memory) {
        return new SessionTokens(settings.secrets(), clock, memory.openShare("sessions", MemoryArea.HEAP, 3));
    }

    @Bean
    AccessKeyResolver accessKeys(CredentialDirectory credentials, RoleDirectory roles, SessionTokens tokens) {
        return new AccessKeyResolver(credentials, roles, tokens);
    }
}
