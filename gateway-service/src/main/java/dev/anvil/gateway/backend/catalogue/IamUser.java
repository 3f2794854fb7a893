package dev.anvil.gateway.backend.catalogue;

import dev.anvil.catalogue.attribute.Tag;
import java.util.List;

/**
 * The IAM user that represents an app.
 *
 * @param userId "AIDA" and 17 characters
 * @param root whether this is the root user of its account, which policies do not limit
 */
public record IamUser(String userId, String arn, boolean root, PrincipalPolicies policies, List<Tag> tags) {
    public IamUser {
        tags = List.copyOf(tags);
    }
}
