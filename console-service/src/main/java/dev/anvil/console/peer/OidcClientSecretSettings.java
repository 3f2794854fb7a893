package dev.anvil.console.peer;

import dev.anvil.client.signin.SignInProvider;
import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The secrets of clients that are registered at identity providers. Set as ANVIL_IDENTITY_PROVIDERS_0_ISSUER and
 * ANVIL_IDENTITY_PROVIDERS_0_SECRET. Gateways do not send them, because anyone can list their providers.
 */
@ConfigurationProperties("anvil.identity")
record OidcClientSecretSettings(@DefaultValue List<Client> providers) {
    record Client(
            @DefaultValue("") String issuer,
            @DefaultValue("") String secret) {
        @Override
        public String toString() {
            return issuer;
        }
    }

    SignInProvider addTo(SignInProvider provider) {
        return providers.stream()
                .filter(client -> client.issuer().equals(provider.issuer()))
                .findFirst()
                .map(client -> provider.withClientSecret(client.secret()))
                .orElse(provider);
    }
}
