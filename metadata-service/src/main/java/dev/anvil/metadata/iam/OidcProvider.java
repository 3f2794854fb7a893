package dev.anvil.metadata.iam;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.springframework.data.annotation.Id;
import org.springframework.data.relational.core.mapping.Table;

/**
 * An OpenID Connect provider whose tokens an account accepts.
 *
 * @param url the issuer of the tokens
 */
@Table("identity_provider")
public record OidcProvider(
        @Id String arn, UUID tenantId, String url, List<String> clientIds, List<String> thumbprints, Instant created) {
    public OidcProvider {
        clientIds = List.copyOf(clientIds);
        thumbprints = List.copyOf(thumbprints);
    }

    OidcProvider withClientIds(List<String> changed) {
        return new OidcProvider(arn, tenantId, url, changed, thumbprints, created);
    }

    OidcProvider withThumbprints(List<String> changed) {
        return new OidcProvider(arn, tenantId, url, clientIds, changed, created);
    }
}
