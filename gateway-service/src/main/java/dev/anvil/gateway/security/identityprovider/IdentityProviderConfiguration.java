package dev.anvil.gateway.security.identityprovider;

import com.github.benmanes.caffeine.cache.Ticker;
import dev.anvil.gateway.backend.outbound.LocalAddressFilter;
import dev.anvil.gateway.backend.setting.StoredSettingCache;
import dev.anvil.gateway.backend.setting.StoredSettingSchema;
import dev.anvil.runtime.tls.TrustedAuthorities;
import java.time.Duration;
import java.time.InstantSource;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(SingleSignOnSettings.class)
class IdentityProviderConfiguration {
    private static final Duration MIN_KEY_REFRESH_INTERVAL = Duration.ofSeconds(30);

    @Bean
    TrustedAuthorities trustedAuthorities(SingleSignOnSettings settings) {
        return new TrustedAuthorities("ANVIL_IDENTITY_CA", settings.ca());
    }

    @Bean
    IdentityProviderHttpClient providerDocuments(
            SingleSignOnSettings settings,
            TrustedAuthorities authorities,
            SignInMethods methods,
            LocalAddressFilter addresses) {
        return new IdentityProviderHttpClient(
                authorities,
                settings.plaintextHosts(),
                issuer -> methods.mayBeLocal(issuer, addresses),
                SystemDefaultDnsResolver.INSTANCE);
    }

    @Bean
    WebIdentityVerifier webIdentityVerifier(
            AccountOidcProviderSource providers,
            IdentityProviderHttpClient http,
            SingleSignOnSettings settings,
            InstantSource clock) {
        return new WebIdentityVerifier(
                providers, new TokenSignatureVerifier(http, MIN_KEY_REFRESH_INTERVAL), settings.anyAudience(), clock);
    }

    @Bean
    SignInRoleResolver signInRoleResolver(SignInMethods methods) {
        return new SignInRoleResolver(methods::providers);
    }

    @Bean
    SignInMethods signInMethods(
            SingleSignOnSettings settings,
            StoredSettingCache stored,
            TrustedAuthorities authorities,
            LocalAddressFilter addresses) {
        // A change of the settings does not allow further attempts.
        PasswordAttemptLimit attempts = new PasswordAttemptLimit(Ticker.systemTicker());
        return new SignInMethods(
                settings,
                stored,
                ldap -> new LdapDirectory(
                        ldap,
                        authorities,
                        settings.plaintextHosts(),
                        ldap.equals(settings.ldap()) ? SystemDefaultDnsResolver.INSTANCE : addresses,
                        attempts));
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
