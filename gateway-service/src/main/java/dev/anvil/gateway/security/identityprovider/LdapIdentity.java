package dev.anvil.gateway.security.identityprovider;

import dev.anvil.model.AdminRole;
import java.util.List;

/**
 * A person whose password the directory has confirmed.
 *
 * @param groups the DNs of the person's groups
 * @param roleArn the role for the person's groups
 * @param adminRole what the person may administer in the installation
 */
public record LdapIdentity(String dn, List<String> groups, String roleArn, AdminRole adminRole) {
    public LdapIdentity {
        groups = List.copyOf(groups);
    }
}
