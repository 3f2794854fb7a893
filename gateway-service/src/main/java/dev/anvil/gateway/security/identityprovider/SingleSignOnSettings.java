package dev.anvil.gateway.security.identityprovider;

import java.util.List;
import java.util.Set;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings for single sign-on.
 *
 * @param ca a PEM file with authorities to trust in addition to those of Java; set as {@code ANVIL_IDENTITY_CA}
 * @param plaintextHosts hosts that may be reached without TLS; set as {@code ANVIL_IDENTITY_PLAINTEXT_HOSTS}
 * @param anyAudience whether providers without client ids accept tokens for any audience, as in Ceph; set as
 * {@code ANVIL_IDENTITY_ANY_AUDIENCE}
 * @param providers the providers with which people sign in; set as {@code ANVIL_IDENTITY_PROVIDERS_0_ISSUER} and so on
 */
@ConfigurationProperties("anvil.identity")
record SingleSignOnSettings(
        @DefaultValue("") String ca,
        @DefaultValue Set<String> plaintextHosts,
        @DefaultValue("false") boolean anyAudience,
        @DefaultValue List<SignInProviderSettings> providers,
        @DefaultValue LdapSettings ldap) {
    SingleSignOnSettings {
        plaintextHosts = Set.copyOf(plaintextHosts);
        providers = List.copyOf(providers);
    }
}
