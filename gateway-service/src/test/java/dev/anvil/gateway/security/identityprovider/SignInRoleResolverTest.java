package dev.anvil.gateway.security.identityprovider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jwt.JWTClaimsSet;
import dev.anvil.model.AdminRole;
import dev.anvil.runtime.setting.InvalidSettingException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

class SignInRoleResolverTest {
    private static final String ADMIN = "arn:aws:iam::123456789012:role/admin";
    private static final String READER = "arn:aws:iam::123456789012:role/reader";
    private static final ECKey KEY = TestIssuer.newKey("any");

    private static SingleSignOnSettings settings(Map<String, Object> variables) {
        StandardEnvironment environment = new StandardEnvironment();
        environment
                .getPropertySources()
                .addFirst(new SystemEnvironmentPropertySource("test-systemEnvironment", variables));
        ConfigurationPropertySources.attach(environment);
        return Binder.get(environment).bindOrCreate("anvil.identity", SingleSignOnSettings.class);
    }

    private static String token(String issuer, String claim, Object value) {
        return TestIssuer.sign(
                new JWTClaimsSet.Builder().issuer(issuer).claim(claim, value).build(), KEY);
    }

    @Test
    void firstMatchingGroupOfTheIssuerDecides() {
        SingleSignOnSettings settings = settings(Map.of(
                "ANVIL_IDENTITY_PROVIDERS_0_ISSUER", "https://one.example",
                "ANVIL_IDENTITY_PROVIDERS_0_CLIENT", "anvil",
                "ANVIL_IDENTITY_PROVIDERS_0_ROLES", "admins=" + ADMIN + ";*=" + READER,
                "ANVIL_IDENTITY_PROVIDERS_1_ISSUER", "https://two.example",
                "ANVIL_IDENTITY_PROVIDERS_1_CLIENT", "anvil",
                "ANVIL_IDENTITY_PROVIDERS_1_CLAIM", "realm_access.roles",
                "ANVIL_IDENTITY_PROVIDERS_1_ROLES", "a=b=" + ADMIN));
        SignInRoleResolver roles = new SignInRoleResolver(settings::providers);

        assertThat(roles.roleFor(token("https://one.example", "groups", List.of("staff", "admins"))))
                .contains(ADMIN);
        assertThat(roles.roleFor(token("https://one.example", "other", "admins")))
                .contains(READER);
        assertThat(roles.roleFor(token("https://two.example", "realm_access", Map.of("roles", List.of("a=b")))))
                .contains(ADMIN);
        assertThat(roles.roleFor(token("https://two.example", "groups", List.of("a=b"))))
                .isEmpty();
        assertThat(roles.roleFor(token("https://three.example", "groups", "admins")))
                .isEmpty();
        assertThat(roles.roleFor("no token")).isEqualTo(Optional.empty());
    }

    /** Tokens for other clients of the issuer count nothing, because these may choose the claims. */
    @Test
    void groupsAdministerTheInstallation() {
        SignInRoleResolver roles = new SignInRoleResolver(settings(Map.of(
                "ANVIL_IDENTITY_PROVIDERS_0_ISSUER", "https://one.example",
                "ANVIL_IDENTITY_PROVIDERS_0_CLIENT", "anvil",
                "ANVIL_IDENTITY_PROVIDERS_0_ADMINS", "operators=super-admin; audit=read-only-viewer"))::providers);
        assertThat(roles.adminRoleOf(identity("https://one.example", "anvil", "staff", "operators")))
                .isEqualTo(AdminRole.SUPER_ADMIN);
        assertThat(roles.adminRoleOf(identity("https://one.example", "anvil", "audit")))
                .isEqualTo(AdminRole.READ_ONLY_VIEWER);
        assertThat(roles.adminRoleOf(identity("https://one.example", "anvil", "staff")))
                .isEqualTo(AdminRole.NONE);
        assertThat(roles.adminRoleOf(identity("https://one.example", "other", "operators")))
                .isEqualTo(AdminRole.NONE);
        assertThat(roles.adminRoleOf(identity("https://two.example", "anvil", "operators")))
                .isEqualTo(AdminRole.NONE);
    }

    private static WebIdentity identity(String issuer, String client, String... groups) {
        return new WebIdentity(
                "arn", issuer, "alice", List.of(client), null, Map.of("groups", List.of(groups)), Map.of(), List.of());
    }

    @ParameterizedTest
    @ValueSource(strings = {"*=super-admin", "operators=admin", "operators", "=super-admin"})
    void administratorsNeedAGroupAndARole(String admins) {
        assertThatThrownBy(() -> GroupMapping.toAdminRoles("VARIABLE", admins, name -> name))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessageContaining("VARIABLE");
    }

    @Test
    void directoryIsConfiguredByVariables() {
        LdapSettings ldap = settings(Map.of(
                        "ANVIL_IDENTITY_LDAP_URL", "ldaps://ldap.example.com",
                        "ANVIL_IDENTITY_LDAP_BIND_DN", "cn=search",
                        "ANVIL_IDENTITY_LDAP_BIND_PASSWORD", "secret",
                        "ANVIL_IDENTITY_LDAP_USER_BASE", "ou=people",
                        "ANVIL_IDENTITY_LDAP_USER_FILTER", "(sAMAccountName={})"))
                .ldap();
        assertThat(ldap.user()).isEqualTo(new LdapSettings.Search("ou=people", "(sAMAccountName={})"));
        assertThat(ldap.group().filter()).isEqualTo("(member={})");
        assertThat(ldap.toString()).doesNotContain("secret");
    }

    @Test
    void invalidEntryNamesTheVariable() {
        assertThatThrownBy(() -> GroupMapping.toRoles("VARIABLE", "admins=admin", name -> name))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessageContaining("VARIABLE");
    }
}
