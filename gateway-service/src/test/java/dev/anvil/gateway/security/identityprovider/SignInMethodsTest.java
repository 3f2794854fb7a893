package dev.anvil.gateway.security.identityprovider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.benmanes.caffeine.cache.Ticker;
import dev.anvil.gateway.backend.outbound.LocalAddressFilter;
import dev.anvil.gateway.backend.setting.StoredSetting;
import dev.anvil.gateway.backend.setting.StoredSettingSchema;
import dev.anvil.gateway.memory.MemoryMetadata;
import dev.anvil.runtime.tls.TrustedAuthorities;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SignInMethodsTest {
    private static final String ISSUER = "https://one.example";

    private static SignInMethods methods(String ldapUrl, StoredSetting... stored) {
        LdapSettings.Search anything = new LdapSettings.Search("", "");
        SingleSignOnSettings variables = new SingleSignOnSettings(
                "",
                Set.of(),
                false,
                List.of(new SignInProviderSettings("Variables", ISSUER, "anvil", "openid", "groups", "", "")),
                new LdapSettings(ldapUrl, new LdapSettings.Bind("uid={}", ""), anything, anything, "", ""));
        return new SignInMethods(
                variables,
                MemoryMetadata.settings(() -> List.of(stored), Ticker.systemTicker()),
                ldap -> new LdapDirectory(
                        ldap,
                        new TrustedAuthorities("CA", ""),
                        Set.of(),
                        SystemDefaultDnsResolver.INSTANCE,
                        new PasswordAttemptLimit(Ticker.systemTicker())));
    }

    private static StoredSetting setting(String name, String fields) {
        Map<String, String> values = new HashMap<>();
        for (String field : fields.split(" ", -1)) {
            String[] parts = field.split("=", 2);
            values.put(parts[0], parts[1]);
        }
        return new StoredSetting(name, values);
    }

    @Test
    void storedProviderWithoutTlsIsNotOfferedToConsoles() {
        SignInMethods methods = methods("", setting("openid/plain", "issuer=http://two.example client=anvil"));
        assertThat(methods.offered(LocalAddressFilter.allowing(Set.of(), SystemDefaultDnsResolver.INSTANCE)))
                .map(SignInProviderSettings::name)
                .containsExactly("Variables");
    }

    @Test
    void storedProviderCannotReplaceOneOfTheVariables() {
        SignInMethods methods = methods(
                "",
                setting("openid/same", "issuer=" + ISSUER + " client=anvil admins=staff=super-admin"),
                setting("openid/other", "issuer=https://two.example client=anvil"));
        assertThat(methods.providers()).map(SignInProviderSettings::name).containsExactly("Variables", "other");
        LocalAddressFilter none = LocalAddressFilter.allowing(Set.of(), SystemDefaultDnsResolver.INSTANCE);
        LocalAddressFilter some =
                LocalAddressFilter.allowing(Set.of("two.example", "three.example"), SystemDefaultDnsResolver.INSTANCE);
        assertThat(methods.mayBeLocal(ISSUER, none)).isTrue();
        assertThat(methods.mayBeLocal("https://two.example", none)).isFalse();
        assertThat(methods.mayBeLocal("https://two.example", some)).isTrue();
        assertThat(methods.mayBeLocal("https://three.example", some))
                .as("a provider of a tenant")
                .isFalse();
    }

    @Test
    void storedDirectoryIsUsedIfTheVariablesHaveNone() {
        StoredSetting stored = setting("ldap", "url=ldaps://stored.example bind-dn=uid={}");
        assertThat(methods("").directory().settings().isEnabled()).isFalse();
        assertThat(methods("", stored).directory().settings().url()).isEqualTo("ldaps://stored.example");
        assertThat(methods("ldaps://variables.example", stored)
                        .directory()
                        .settings()
                        .url())
                .isEqualTo("ldaps://variables.example");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            openid     | client=anvil                                                | give openid/NAME
            openid/a   | issuer=https://a.example                                    | client is not set
            openid/a   | issuer=https://a.example client=anvil secret=x              | has no field 'secret'
            openid/a   | issuer=https://a.example client=anvil admins=*=super-admin  | admins is '*=super-admin'
            ldap/a     | url=ldaps://a.example                                       | give ldap
            ldap       | bind-dn=uid={}                                              | url is not set
            ldap       | url=ldaps://a.example bind-dn=cn=search                     | set it and bind-password
            ldap       | url=ldaps://a.example bind-dn=uid={} roles=staff            | roles is 'staff'
            """)
    void invalidSettingIsRefusedWithTheNameOfTheField(String name, String fields, String message) {
        StoredSettingSchema<?> schema = name.startsWith("ldap") ? methods("").ldapType() : SignInMethods.OPENID;
        assertThatThrownBy(() -> schema.parse(setting(name, fields)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }
}
