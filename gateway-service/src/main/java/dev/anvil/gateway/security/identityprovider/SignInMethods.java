package dev.anvil.gateway.security.identityprovider;

import dev.anvil.gateway.backend.outbound.LocalAddressFilter;
import dev.anvil.gateway.backend.setting.StoredSetting;
import dev.anvil.gateway.backend.setting.StoredSettingCache;
import dev.anvil.gateway.backend.setting.StoredSettingSchema;
import dev.anvil.runtime.setting.InvalidSettingException;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The providers and the directory with which people sign in at present. Variables take precedence over stored settings
 * for the same issuer, and for the directory.
 */
public final class SignInMethods {
    static final StoredSettingSchema<SignInProviderSettings> OPENID = new StoredSettingSchema<>(
            "openid",
            true,
            "ANVIL_IDENTITY_PROVIDERS_n_",
            List.of("issuer", "client", "name", "scopes", "claim", "roles", "admins"),
            Set.of(),
            SignInMethods::provider);

    private final SingleSignOnSettings variables;
    private final LdapDirectory directoryOfVariables;
    private final StoredSettingSchema<LdapDirectory> ldapType;
    private final Supplier<List<SignInProviderSettings>> storedProviders;
    private final Supplier<List<LdapDirectory>> storedDirectory;

    /** @param directories creates a directory without connecting to it */
    SignInMethods(
            SingleSignOnSettings variables,
            StoredSettingCache stored,
            Function<LdapSettings, LdapDirectory> directories) {
        this.variables = variables;
        this.directoryOfVariables = directories.apply(variables.ldap());
        this.ldapType = new StoredSettingSchema<>(
                "ldap",
                false,
                "ANVIL_IDENTITY_LDAP_",
                List.of(
                        "url",
                        "bind-dn",
                        "bind-password",
                        "user-base",
                        "user-filter",
                        "group-base",
                        "group-filter",
                        "roles",
                        "admins"),
                Set.of("bind-password"),
                setting -> directories.apply(ldap(setting)));
        this.storedProviders = stored.of(OPENID);
        this.storedDirectory = stored.of(ldapType);
    }

    private static SignInProviderSettings provider(StoredSetting setting) {
        return new SignInProviderSettings(
                setting.fields().getOrDefault("name", setting.id()),
                setting.field("issuer"),
                setting.field("client"),
                setting.fields().getOrDefault("scopes", SignInProviderSettings.DEFAULT_SCOPES),
                setting.fields().getOrDefault("claim", SignInProviderSettings.DEFAULT_CLAIM),
                setting.field("roles"),
                setting.field("admins"));
    }

    private static LdapSettings ldap(StoredSetting setting) {
        if (setting.field("url").isBlank()) {
            throw new InvalidSettingException(
                    "url", "not set", "give ldaps://HOST:PORT, or ldap://HOST:PORT for StartTLS");
        }
        return new LdapSettings(
                setting.field("url"),
                new LdapSettings.Bind(setting.field("bind-dn"), setting.field("bind-password")),
                new LdapSettings.Search(setting.field("user-base"), setting.field("user-filter")),
                new LdapSettings.Search(setting.field("group-base"), setting.field("group-filter")),
                setting.field("roles"),
                setting.field("admins"));
    }

    StoredSettingSchema<?> ldapType() {
        return ldapType;
    }

    /** Returns one provider for each issuer. */
    public List<SignInProviderSettings> providers() {
        Map<String, SignInProviderSettings> byIssuer = new LinkedHashMap<>();
        Stream.concat(variables.providers().stream(), storedProviders.get().stream())
                .forEach(provider -> byIssuer.putIfAbsent(provider.issuer(), provider));
        return List.copyOf(byIssuer.values());
    }

    /**
     * Returns the providers to which consoles may connect. Without TLS, a name that was set through the API could lead
     * them to a local address later. The gateway would refuse the tokens of such a provider anyway.
     */
    public List<SignInProviderSettings> offered(LocalAddressFilter addresses) {
        return providers().stream()
                .filter(provider -> provider.issuer().startsWith("https:")
                        || variables
                                .plaintextHosts()
                                .contains(URI.create(provider.issuer()).getHost())
                        || mayBeLocal(provider.issuer(), addresses))
                .toList();
    }

    /** A provider may be on this machine if it is in the variables, or if it is stored and has an allowed host. */
    boolean mayBeLocal(String issuer, LocalAddressFilter addresses) {
        return providers().stream()
                .filter(provider -> provider.issuer().equals(issuer))
                .anyMatch(provider -> variables.providers().contains(provider)
                        || addresses.isAllowed(URI.create(issuer).getHost()));
    }

    /** Without settings, the directory refuses all sign-ins. */
    public LdapDirectory directory() {
        return variables.ldap().isEnabled()
                ? directoryOfVariables
                : storedDirectory.get().stream().findFirst().orElse(directoryOfVariables);
    }
}
