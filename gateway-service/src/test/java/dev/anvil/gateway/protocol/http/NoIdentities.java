package dev.anvil.gateway.protocol.http;

import dev.anvil.gateway.backend.catalogue.IdentityCatalogue;
import dev.anvil.model.IamErrorCode;
import dev.anvil.model.TenantId;
import java.util.Optional;

/** A catalogue without users, groups, roles and managed policies. */
public class NoIdentities implements IdentityCatalogue {
    @Override
    public Result execute(Action action) {
        return new Result("", IamErrorCode.NO_SUCH_ENTITY, "");
    }

    @Override
    public Optional<Identity> find(TenantId account, Kind kind, String name) {
        return Optional.empty();
    }

    @Override
    public boolean isReferencedByPolicies(TenantId account, String name) {
        return false;
    }

    @Override
    public Optional<String> policy(TenantId account, String arn, String version) {
        return Optional.empty();
    }
}
