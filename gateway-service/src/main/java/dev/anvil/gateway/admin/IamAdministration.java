package dev.anvil.gateway.admin;

import dev.anvil.admin.v1.CallIamRequest;
import dev.anvil.admin.v1.CallIamResponse;
import dev.anvil.gateway.backend.catalogue.Tenant;
import dev.anvil.gateway.peer.TenantProtoConverter;
import dev.anvil.gateway.protocol.grpc.ApiCaller;
import dev.anvil.gateway.protocol.iam.AdministratorIamExecutor;
import dev.anvil.gateway.security.auth.Caller;
import java.util.Map;

/** Executes an action of IAM in the account of the tenant that a request names. */
final class IamAdministration {
    /** See {@link AdministratorIamExecutor#execute}. */
    interface Executor {
        String execute(Caller.User administrator, Tenant account, String action, Map<String, String> parameters);
    }

    private final AdminBackendClients backends;
    private final Executor iam;

    IamAdministration(AdminBackendClients backends, Executor iam) {
        this.backends = backends;
        this.iam = iam;
    }

    CallIamResponse call(CallIamRequest request) {
        Tenant account = TenantProtoConverter.tenant(backends.tenant(request.getTenant()));
        String result =
                iam.execute(ApiCaller.current().user(), account, request.getAction(), request.getParametersMap());
        return CallIamResponse.newBuilder().setResult(result).build();
    }
}
