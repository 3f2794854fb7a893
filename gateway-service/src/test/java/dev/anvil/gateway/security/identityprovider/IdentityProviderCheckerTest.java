package dev.anvil.gateway.security.identityprovider;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.benmanes.caffeine.cache.Ticker;
import dev.anvil.gateway.backend.catalogue.PrincipalPolicies;
import dev.anvil.gateway.backend.catalogue.Role;
import dev.anvil.gateway.backend.catalogue.RoleSource;
import dev.anvil.gateway.backend.catalogue.Tenant;
import dev.anvil.gateway.memory.MemoryGateway;
import dev.anvil.gateway.memory.MemoryMetadata;
import dev.anvil.runtime.tls.TrustedAuthorities;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class IdentityProviderCheckerTest {
    private static final Tenant ACCOUNT = MemoryGateway.user("acme").tenant();
    private static final String ROLE = "arn:aws:iam::" + ACCOUNT.accountId() + ":role/admin";

    private final TrustedAuthorities authorities = new TrustedAuthorities("ANVIL_IDENTITY_CA", "");
    private final IdentityProviderHttpClient http = new IdentityProviderHttpClient(
            authorities, Set.of("127.0.0.1"), _ -> false, SystemDefaultDnsResolver.INSTANCE);
    private final Map<String, AccountOidcProvider> accounts = new HashMap<>();
    private TestIssuer issuer;
    private String arn;

    @BeforeEach
    void start() throws IOException {
        issuer = new TestIssuer();
        arn = "arn:aws:iam::" + ACCOUNT.accountId() + ":oidc-provider/" + WebIdentity.withoutScheme(issuer.url());
    }

    @AfterEach
    void stop() throws IOException {
        issuer.close();
        http.close();
    }

    private IdentityProviderChecker check(String roles) {
        SignInProviderSettings provider = new SignInProviderSettings(
                "Example", issuer.url(), "anvil", "openid", "groups", roles, "operators=super-admin");
        LdapSettings.Search anything = new LdapSettings.Search("", "");
        LdapSettings none = new LdapSettings("", new LdapSettings.Bind("", ""), anything, anything, "", "");
        SingleSignOnSettings settings = new SingleSignOnSettings("", Set.of(), false, List.of(provider), none);
        return new IdentityProviderChecker(
                settings,
                new SignInMethods(
                        settings,
                        MemoryMetadata.settings(List::of, () -> 0),
                        ldap -> new LdapDirectory(
                                ldap,
                                authorities,
                                Set.of(),
                                SystemDefaultDnsResolver.INSTANCE,
                                new PasswordAttemptLimit(Ticker.systemTicker()))),
                http,
                name -> Optional.ofNullable(accounts.get(name)),
                new OneRole());
    }

    @Test
    void namesWhatIsMissingForSignIns() {
        IdentityProviderChecker check = check("staff=" + ROLE);
        assertThat(check.checkSignInProviders())
                .singleElement()
                .satisfies(report -> assertThat(report.problems())
                        .containsExactly(
                                "account " + ACCOUNT.accountId() + " has no OpenID Connect provider for this issuer"));
        accounts.put(arn, new AccountOidcProvider(arn, issuer.url(), List.of("other")));
        assertThat(check.checkSignInProviders().getFirst().problems())
                .containsExactly(
                        "the provider of account " + ACCOUNT.accountId() + " does not have the client id anvil");
        accounts.put(arn, new AccountOidcProvider(arn, issuer.url(), List.of("anvil")));
        assertThat(check.checkSignInProviders())
                .containsExactly(new IdentityProviderStatus(
                        "Example",
                        issuer.url(),
                        List.of("anvil"),
                        List.of("staff=" + ROLE, "operators=super-admin"),
                        List.of()));
        assertThat(check("staff=" + ROLE + "s")
                        .checkSignInProviders()
                        .getFirst()
                        .problems())
                .containsExactly(ROLE + "s does not exist");
    }

    @Test
    void providersOfAnAccountMustPublishTheirKeys() {
        accounts.put(arn, new AccountOidcProvider(arn, issuer.url(), List.of("anvil")));
        assertThat(check("").checkAccountProviders(List.of(arn, "deleted")))
                .containsExactly(new IdentityProviderStatus(arn, issuer.url(), List.of("anvil"), List.of(), List.of()));
        issuer.status = 500;
        assertThat(check("").checkAccountProviders(List.of(arn)).getFirst().problems())
                .singleElement()
                .asString()
                .startsWith("its keys cannot be read")
                .contains("status 500");
    }

    private static final class OneRole implements RoleSource {
        @Override
        public Optional<Role> find(String roleId) {
            return Optional.empty();
        }

        @Override
        public Optional<Role> findByArn(String arn) {
            return arn.equals(ROLE)
                    ? Optional.of(new Role(
                            "AROA", ROLE, "admin", ACCOUNT, "", Duration.ofHours(1), PrincipalPolicies.NONE, List.of()))
                    : Optional.empty();
        }
    }
}
