package dev.anvil.gateway.identityprovider;

import com.github.benmanes.caffeine.cache.Ticker;
import dev.anvil.gateway.setting.StoredSettingCache;
import dev.anvil.gateway.setting.StoredSettingSchema;
import dev.anvil.runtime.tls.TrustedAuthorities;
import java.time.Duration;
import java.time.InstantSource;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(IdentitySettings.class)
class IdentityProviderConfiguration {
    private static final Duration MIN_KEY_REFRESH_INTERVAL = Duration.ofSeconds(30);

    @Bean
    TrustedAuthorities trustedAuthorities(IdentitySettings settings) {
        return new TrustedAuthorities("ANVIL_IDENTITY_CA", settings.ca());
    }

    @Bean
    IdentityProviderHttpClient providerDocuments(
            IdentitySettings settings, TrustedAuthorities authorities, SignInMethods methods) {
        return new IdentityProviderHttpClient(
                authorities, settings.plaintextHosts(), methods::hasIssuer, SystemDefaultDnsResolver.INSTANCE);
    }

    @Bean
    WebIdentityVerifier webIdentityVerifier(
            AccountOidcProviderSource providers,
            IdentityProviderHttpClient documents,
            IdentitySettings settings,
            InstantSource clock) {
        return new WebIdentityVerifier(
                providers,
                new TokenSignatureVerifier(documents, MIN_KEY_REFRESH_INTERVAL),
                settings.anyAudience(),
                clock);
    }

    @Bean
    SignInRoleResolver signInRoleResolver(SignInMethods methods) {
        return new SignInRoleResolver(methods::providers);
    }

    @Bean
    SignInMethods signInMethods(IdentitySettings settings, StoredSettingCache stored, TrustedAuthorities authorities) {
        // A change of the settings does not allow further attempts.
        PasswordAttemptLimit attempts = new PasswordAttemptLimit(Ticker.systemTicker());
        return new SignInMethods(
                settings, stored, ldap -> new LdapDirectory(ldap, authorities, settings.plaintextHosts(), attempts));
    }

    @Bean
    StoredSettingSchema<?> openIdSettingType() {
        return SignInMethods.OPENID;
    }

    @Bean
    StoredSettingSchema<?> ldapSettingType(SignInMethods methods) {
        return methods.ldapType();
    }
}
