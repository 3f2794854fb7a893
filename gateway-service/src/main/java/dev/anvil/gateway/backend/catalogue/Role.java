package dev.anvil.gateway.backend.catalogue;

import dev.anvil.catalogue.attribute.Tag;
import java.time.Duration;
import java.util.List;

/**
 * An IAM role.
 *
 * @param id "AROA" and 17 characters. A role that is deleted and created again has another id
 * @param trustPolicy the JSON policy that defines who may assume the role
 */
public record Role(
        String id,
        String arn,
        String name,
        Tenant tenant,
        String trustPolicy,
        Duration maxSession,
        PrincipalPolicies policies,
        List<Tag> tags) {
    public Role {
        tags = List.copyOf(tags);
    }
}
