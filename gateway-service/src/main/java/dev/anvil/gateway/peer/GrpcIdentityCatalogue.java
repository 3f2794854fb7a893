package dev.anvil.gateway.peer;

import dev.anvil.catalogue.peer.CatalogueCallExecutor;
import dev.anvil.gateway.backend.catalogue.IdentityCatalogue;
import dev.anvil.gateway.backend.catalogue.Role;
import dev.anvil.gateway.backend.catalogue.RoleSource;
import dev.anvil.metadata.v1.IamRequest;
import dev.anvil.metadata.v1.IamResponse;
import dev.anvil.metadata.v1.IdentityCatalogueGrpc;
import dev.anvil.metadata.v1.IdentityCatalogueGrpc.IdentityCatalogueBlockingStub;
import dev.anvil.metadata.v1.LookUpIdentityRequest;
import dev.anvil.metadata.v1.LookUpPolicyRequest;
import dev.anvil.metadata.v1.LookUpRoleRequest;
import dev.anvil.metadata.v1.PolicyReferencesRequest;
import dev.anvil.model.IamErrorCode;
import dev.anvil.model.TenantId;
import io.grpc.Channel;
import java.time.Duration;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Executes actions of IAM in the metadata service, and looks up identities and roles. */
@Component
final class GrpcIdentityCatalogue implements IdentityCatalogue, RoleSource {
    private final IdentityCatalogueBlockingStub stub;

    GrpcIdentityCatalogue(Channel channel) {
        this.stub = IdentityCatalogueGrpc.newBlockingStub(channel);
    }

    @Override
    public Result execute(Action action) {
        IamRequest request = IamRequest.newBuilder()
                .setTenantId(action.account().toString())
                .setAction(action.name())
                .putAllParameters(action.parameters())
                .setUserId(action.userId())
                .setCaller(action.caller())
                .build();
        IamResponse response = CatalogueCallExecutor.callOnce(() -> stub.callIam(request));
        return new Result(
                response.getResult(),
                response.getErrorCode().isEmpty() ? null : IamErrorCode.of(response.getErrorCode()),
                response.getErrorMessage());
    }

    @Override
    public Optional<Identity> find(TenantId account, Kind kind, String name) {
        LookUpIdentityRequest.Builder request =
                LookUpIdentityRequest.newBuilder().setTenantId(account.toString());
        switch (kind) {
            case USER -> request.setUserName(name);
            case GROUP -> request.setGroupName(name);
            case ROLE -> request.setRoleName(name);
        }
        return CatalogueCallExecutor.find(() -> stub.lookUpIdentity(request.build()))
                .map(identity -> new Identity(
                        identity.getArn(),
                        PolicyProtoConverter.documents(identity.getPolicies()),
                        PolicyProtoConverter.tags(identity.getTagsList()),
                        identity.getBoundaryArn()));
    }

    @Override
    public boolean isReferencedByPolicies(TenantId account, String name) {
        PolicyReferencesRequest request = PolicyReferencesRequest.newBuilder()
                .setTenantId(account.toString())
                .setName(name)
                .build();
        return CatalogueCallExecutor.callWithRetries(() -> stub.checkPolicyReferences(request))
                .getReferenced();
    }

    @Override
    public Optional<String> policy(TenantId account, String arn, String version) {
        return CatalogueCallExecutor.find(() -> stub.lookUpPolicy(LookUpPolicyRequest.newBuilder()
                        .setTenantId(account.toString())
                        .setArn(arn)
                        .setVersion(version)
                        .build()))
                .map(dev.anvil.metadata.v1.PolicyDocument::getDocument);
    }

    @Override
    public Optional<Role> find(String roleId) {
        return find(LookUpRoleRequest.newBuilder().setRoleId(roleId).build());
    }

    @Override
    public Optional<Role> findByArn(String arn) {
        return find(LookUpRoleRequest.newBuilder().setArn(arn).build());
    }

    private Optional<Role> find(LookUpRoleRequest request) {
        return CatalogueCallExecutor.find(() -> stub.lookUpRole(request)).map(GrpcIdentityCatalogue::role);
    }

    private static Role role(dev.anvil.metadata.v1.Role message) {
        return new Role(
                message.getRoleId(),
                message.getArn(),
                message.getName(),
                TenantProtoConverter.tenant(message.getTenant()),
                message.getTrustPolicy(),
                Duration.ofSeconds(message.getMaxSessionSeconds()),
                PolicyProtoConverter.documents(message.getPolicies()),
                PolicyProtoConverter.tags(message.getTagsList()));
    }
}
