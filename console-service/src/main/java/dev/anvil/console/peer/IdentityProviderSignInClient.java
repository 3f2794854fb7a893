package dev.anvil.console.peer;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import dev.anvil.client.CaFile;
import dev.anvil.client.signin.SignInProvider;
import dev.anvil.client.signin.SignInTokens;
import dev.anvil.client.signin.StsClient;
import dev.anvil.client.signin.TemporaryCredentials;
import dev.anvil.console.session.IdentityProviderSignIn;
import dev.anvil.model.CommandFailure;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.springframework.stereotype.Component;

/** Exchanges tokens of identity providers with a gateway, which also chooses the role. */
@Component
final class IdentityProviderSignInClient implements IdentityProviderSignIn, AutoCloseable {
    private static final Duration SESSION_DURATION = Duration.ofHours(1);
    private static final Duration CACHE_LIFETIME = Duration.ofMinutes(1);

    private final StsClient sts;
    private final OidcClientSecretSettings clientSecrets;
    private final LoadingCache<String, SignInOptions> options =
            Caffeine.newBuilder().expireAfterWrite(CACHE_LIFETIME).build(_ -> load());

    /** How people can sign in at the gateways. */
    private record SignInOptions(List<SignInProvider> providers, boolean ldap) {}

    IdentityProviderSignInClient(GatewaySettings settings, OidcClientSecretSettings clientSecrets) {
        this.clientSecrets = clientSecrets;
        this.sts = new StsClient(URI.create(settings.s3Endpoint()).resolve("/"), CaFile.context(null));
    }

    private SignInOptions load() {
        try {
            return new SignInOptions(
                    sts.providers().stream().map(clientSecrets::addTo).toList(), sts.hasLdap());
        } catch (CommandFailure _) {
            return new SignInOptions(List.of(), false);
        }
    }

    @Override
    public List<SignInProvider> providers() {
        return options.get("all").providers();
    }

    @Override
    public boolean hasLdap() {
        return options.get("all").ldap();
    }

    @Override
    public TemporaryCredentials exchange(SignInTokens tokens) {
        return sts.assumeRole(tokens, "", SESSION_DURATION);
    }

    @Override
    public TemporaryCredentials exchange(String name, String password) {
        return sts.assumeRoleWithLdap(name, password, SESSION_DURATION);
    }

    @Override
    public void close() {
        sts.close();
    }
}
