package dev.anvil.metadata.iam;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.data.repository.Repository;

public interface OidcProviderRows extends Repository<OidcProvider, String> {
    Optional<OidcProvider> findByArn(String arn);

    List<OidcProvider> findByTenantIdOrderByArn(UUID tenantId);
}
