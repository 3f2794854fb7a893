package dev.anvil.gateway.protocol.http;

import dev.anvil.gateway.backend.catalogue.Credential;
import dev.anvil.gateway.backend.catalogue.PrincipalPolicies;
import dev.anvil.gateway.backend.catalogue.Role;
import dev.anvil.gateway.backend.catalogue.RoleSource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Roles in memory. */
final class MemoryRoles implements RoleSource {
    private final Map<String, Role> roles = new ConcurrentHashMap<>();

    /** Adds a role that the user can assume. */
    void add(String name, Credential user, String statement) {
        add(
                name,
                user,
                "{'Effect':'Allow','Action':'sts:AssumeRole','Principal':{'AWS':'"
                        + user.tenant().name() + "'}}",
                statement);
    }

    /** Adds a role with this statement in its trust policy. */
    void add(String name, Credential user, String trust, String statement) {
        List<PrincipalPolicies.Named> policies = statement.isEmpty()
                ? List.of()
                : List.of(new PrincipalPolicies.Named("own", json("{'Statement':" + statement + "}")));
        roles.put(
                name,
                new Role(
                        "AROA" + name,
                        "arn:aws:iam::" + user.tenant().accountId() + ":role/" + name,
                        name,
                        user.tenant(),
                        json("{'Statement':" + trust + "}"),
                        Duration.ofHours(1),
                        new PrincipalPolicies(policies, null),
                        List.of()));
    }

    void remove(String name) {
        roles.remove(name);
    }

    @Override
    public Optional<Role> find(String roleId) {
        return roles.values().stream().filter(role -> role.id().equals(roleId)).findFirst();
    }

    @Override
    public Optional<Role> findByArn(String arn) {
        return roles.values().stream().filter(role -> role.arn().equals(arn)).findFirst();
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }
}
