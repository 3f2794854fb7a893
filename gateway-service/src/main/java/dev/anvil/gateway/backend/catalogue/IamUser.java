package dev.anvil.gateway.backend.catalogue;

import dev.anvil.catalogue.attribute.Tag;
import java.util.List;

/**
 * What IAM knows about a user.
 *
 * @param userId "AIDA" and 17 characters
 * @param root whether this is the root user of its account, which policies do not limit
 */
public record IamUser(String userId, String arn, boolean root, PrincipalPolicies policies, List<Tag> tags) {
    public IamUser {
        tags = List.copyOf(tags);
    }
}
