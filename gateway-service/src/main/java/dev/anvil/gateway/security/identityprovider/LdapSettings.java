package dev.anvil.gateway.security.identityprovider;

import static dev.anvil.runtime.setting.InvalidSettingException.throwIf;

import dev.anvil.runtime.setting.InvalidSettingException;
import dev.anvil.runtime.setting.UrlValidator;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The directory with which people sign in; the settings {@code ANVIL_IDENTITY_LDAP_URL},
 * {@code ANVIL_IDENTITY_LDAP_USER_BASE} and so on.
 *
 * @param url {@code ldaps://HOST:PORT}, or {@code ldap://HOST:PORT} for StartTLS; blank if there is no directory
 * @param user how people are found, by default with {@code (uid={})}
 * @param group how the groups of a person are found, by default with {@code (member={})}; without a base they are in
 * the attribute {@code memberOf} of the person
 * @param roles the roles for the DNs of groups, as {@link GroupMapping#toRoles} describes them
 * @param admins the DNs of groups that administer the installation, as {@link GroupMapping#toAdminRoles} describes them
 */
public record LdapSettings(
        @DefaultValue("") String url,
        @DefaultValue Bind bind,
        @DefaultValue Search user,
        @DefaultValue Search group,
        @DefaultValue("") String roles,
        @DefaultValue("") String admins) {
    static final String PLACEHOLDER = "{}";

    /** @param dn the service account that searches for people, or a template for the DNs of people */
    record Bind(
            @DefaultValue("") String dn, @DefaultValue("") String password) {
        /** Returns whether people's DNs follow from their names, so that no service account is needed. */
        boolean isDirect() {
            return dn.contains(PLACEHOLDER);
        }

        /** Does not contain the password. */
        @Override
        public String toString() {
            return dn;
        }
    }

    /** @param filter a filter in which {@code {}} stands for the name or DN of the person */
    record Search(
            @DefaultValue("") String base, @DefaultValue("") String filter) {
        private Search withDefaultFilter(String defaultFilter) {
            return filter.isBlank() ? new Search(base, defaultFilter) : this;
        }
    }

    public LdapSettings {
        user = user.withDefaultFilter("(uid={})");
        group = group.withDefaultFilter("(member={})");
        if (!url.isBlank()) {
            throwIf(
                    !UrlValidator.isValid(url, "ldap", "ldaps"),
                    "ANVIL_IDENTITY_LDAP_URL",
                    url,
                    "give ldaps://HOST:PORT, or ldap://HOST:PORT for StartTLS");
            if (bind.dn().isBlank()) {
                throw new InvalidSettingException(
                        "ANVIL_IDENTITY_LDAP_BIND_DN",
                        "not set",
                        "give the DN of an account that may search for people, or a template such as"
                                + " uid={},ou=people,dc=example,dc=com");
            }
            if (!bind.isDirect() && (user.base().isBlank() || bind.password().isEmpty())) {
                throw new InvalidSettingException(
                        "ANVIL_IDENTITY_LDAP_USER_BASE",
                        "'" + user.base() + "'",
                        "set it and ANVIL_IDENTITY_LDAP_BIND_PASSWORD, because ANVIL_IDENTITY_LDAP_BIND_DN has no {}");
            }
        }
    }

    public boolean isEnabled() {
        return !url.isBlank();
    }
}
