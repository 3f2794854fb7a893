package dev.anvil.gateway.admin;

import dev.anvil.admin.v1.Tenant;
import dev.anvil.gateway.backend.catalogue.IdentityCatalogue;
import dev.anvil.gateway.backend.catalogue.IdentityCatalogue.Action;
import dev.anvil.gateway.backend.catalogue.IdentityCatalogue.Result;
import dev.anvil.gateway.protocol.grpc.ApiCaller;
import dev.anvil.model.TenantId;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import java.util.Map;
import org.springframework.stereotype.Component;

/** Executes actions of IAM in the account of any tenant. The caller must be an administrator of the installation. */
@Component
final class TenantIamClient {
    private final IdentityCatalogue catalogue;

    TenantIamClient(IdentityCatalogue catalogue) {
        this.catalogue = catalogue;
    }

    /** Returns the result as XML. */
    String execute(Tenant account, String action, Map<String, String> parameters) {
        Result result = catalogue.execute(new Action(
                TenantId.parse(account.getTenantId()),
                action,
                parameters,
                ApiCaller.current().user().userId(),
                ApiCaller.current().description()));
        return switch (result.error()) {
            case null -> result.xml();
            case NO_SUCH_ENTITY -> throw RefusalReason.NOT_FOUND.failure(result.errorMessage());
            case ENTITY_ALREADY_EXISTS -> throw RefusalReason.ALREADY_EXISTS.failure(result.errorMessage());
            default -> throw ServiceFailure.invalid(result.errorMessage());
        };
    }
}
