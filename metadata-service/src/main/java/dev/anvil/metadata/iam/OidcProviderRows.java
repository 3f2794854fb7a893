package dev.anvil.metadata.iam;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.data.jdbc.repository.query.Query;
import org.springframework.data.repository.Repository;

public interface OidcProviderRows extends Repository<OidcProvider, String> {
    Optional<OidcProvider> findByArn(String arn);

    @Query("select arn from identity_provider where tenant_id = :tenant order by arn")
    List<String> arns(UUID tenant);
}
