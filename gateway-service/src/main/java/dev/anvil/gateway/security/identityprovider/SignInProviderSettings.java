package dev.anvil.gateway.security.identityprovider;

import static dev.anvil.runtime.setting.InvalidSettingException.throwIf;

import dev.anvil.model.AdminRole;
import dev.anvil.runtime.setting.InvalidSettingException;
import java.util.function.UnaryOperator;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * An OpenID Connect provider with which people sign in; the settings {@code ANVIL_IDENTITY_PROVIDERS_0_NAME} and so on.
 *
 * @param name the name for people
 * @param client the client id for the console and {@code anvil login}
 * @param claim the claim with the groups of a person
 * @param roles the roles for these groups, as {@link GroupMapping#toRoles} describes them
 * @param admins the groups that administer the installation, as {@link GroupMapping#toAdminRoles} describes them
 */
public record SignInProviderSettings(
        @DefaultValue("") String name,
        @DefaultValue("") String issuer,
        @DefaultValue("") String client,
        @DefaultValue(SignInProviderSettings.DEFAULT_SCOPES) String scopes,
        @DefaultValue(SignInProviderSettings.DEFAULT_CLAIM) String claim,
        @DefaultValue("") String roles,
        @DefaultValue("") String admins) {
    static final String DEFAULT_SCOPES = "openid profile email";
    static final String DEFAULT_CLAIM = "groups";

    public SignInProviderSettings {
        throwIf(
                !IssuerUrlValidator.isValid(issuer),
                "ANVIL_IDENTITY_PROVIDERS_n_ISSUER",
                issuer,
                "give the URL of the issuer, with https");
        if (client.isBlank()) {
            throw new InvalidSettingException(
                    "ANVIL_IDENTITY_PROVIDERS_n_CLIENT",
                    "not set for " + issuer,
                    "give the id of the client that is registered at the issuer");
        }
        // Invalid mappings are refused now instead of at a sign-in.
        var _ = parseRoles(roles);
        var _ = parseAdmins(admins);
        name = name.isBlank() ? WebIdentity.withoutScheme(issuer) : name;
    }

    GroupMapping<String> rolesByGroup() {
        return parseRoles(roles);
    }

    GroupMapping<AdminRole> adminRolesByGroup() {
        return parseAdmins(admins);
    }

    private static GroupMapping<String> parseRoles(String roles) {
        return GroupMapping.toRoles("ANVIL_IDENTITY_PROVIDERS_n_ROLES", roles, UnaryOperator.identity());
    }

    private static GroupMapping<AdminRole> parseAdmins(String admins) {
        return GroupMapping.toAdminRoles("ANVIL_IDENTITY_PROVIDERS_n_ADMINS", admins, UnaryOperator.identity());
    }
}
