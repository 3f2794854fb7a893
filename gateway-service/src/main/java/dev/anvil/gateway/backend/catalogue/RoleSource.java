package dev.anvil.gateway.backend.catalogue;

import java.util.Optional;

/** Looks up roles. */
public interface RoleSource {
    Optional<Role> find(String roleId);

    Optional<Role> findByArn(String arn);
}
