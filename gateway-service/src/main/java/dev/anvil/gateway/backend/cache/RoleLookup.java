package dev.anvil.gateway.backend.cache;

import dev.anvil.gateway.backend.catalogue.Role;
import java.util.Optional;

/** Looks up roles by id. The result may be a few seconds old. */
@FunctionalInterface
public interface RoleLookup {
    Optional<Role> find(String roleId);
}
