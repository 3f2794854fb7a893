package dev.anvil.metadata.user;

import dev.anvil.metadata.identity.AuthorizationDetails;
import dev.anvil.metadata.identity.ClientSecret;
import dev.anvil.metadata.identity.RetiringSecret;
import dev.anvil.metadata.tenant.TenantDetails;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The data with which a gateway verifies the signatures of an access key and authorizes its requests.
 *
 * @param userId the id of the user in IAM
 * @param root whether the user is the root user of its account
 * @param policy limits the access key, in addition to the permissions of its user; null for no limit
 */
public record ResolvedCredential(
        User user,
        ClientSecret secret,
        TenantDetails tenant,
        List<RetiringSecret> retiring,
        String userId,
        String arn,
        boolean root,
        AuthorizationDetails authorization,
        @Nullable String policy) {
    public ResolvedCredential {
        retiring = List.copyOf(retiring);
    }
}
