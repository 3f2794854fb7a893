package dev.anvil.gateway.admin;

import dev.anvil.admin.v1.GetCallerResponse;
import dev.anvil.admin.v1.GetUserRequest;
import dev.anvil.admin.v1.PolicyRequest;
import dev.anvil.admin.v1.TestPolicyResponse;
import dev.anvil.admin.v1.User;
import dev.anvil.gateway.protocol.grpc.ApiCaller;
import dev.anvil.model.AdminRole;
import org.springframework.stereotype.Component;

/** Tells administrators what they and other users may do. */
@Component
final class UserAdministration {
    private final AdminBackendClients backends;
    private final PolicyExplainer policyExplainer;
    private final InvitationAdministration invitations;

    UserAdministration(
            AdminBackendClients backends, PolicyExplainer policyExplainer, InvitationAdministration invitations) {
        this.backends = backends;
        this.policyExplainer = policyExplainer;
        this.invitations = invitations;
    }

    GetCallerResponse caller() {
        ApiCaller caller = ApiCaller.current();
        return GetCallerResponse.newBuilder()
                .setCanInviteNodes(invitations.isEnabled() && caller.adminRole() == AdminRole.SUPER_ADMIN)
                .setTenant(caller.user().tenant().name())
                .setArn(caller.user().arn())
                .setAdminRole(
                        switch (caller.adminRole()) {
                            case NONE -> dev.anvil.admin.v1.AdminRole.ADMIN_ROLE_NONE;
                            case READ_ONLY_VIEWER -> dev.anvil.admin.v1.AdminRole.ADMIN_ROLE_READ_ONLY_VIEWER;
                            case SUPER_ADMIN -> dev.anvil.admin.v1.AdminRole.ADMIN_ROLE_SUPER_ADMIN;
                        })
                .build();
    }

    TestPolicyResponse testPolicy(PolicyRequest request) {
        User user = backends.users()
                .getUser(GetUserRequest.newBuilder()
                        .setTenant(request.getTenant())
                        .setName(request.getUser())
                        .build());
        return policyExplainer.test(user, request.getPolicy());
    }
}
