package dev.anvil.gateway.peer;

import dev.anvil.catalogue.peer.CatalogueCallExecutor;
import dev.anvil.gateway.catalogue.Role;
import dev.anvil.gateway.catalogue.RoleSource;
import dev.anvil.metadata.v1.IdentityCatalogueGrpc;
import dev.anvil.metadata.v1.IdentityCatalogueGrpc.IdentityCatalogueBlockingStub;
import dev.anvil.metadata.v1.LookUpRoleRequest;
import io.grpc.Channel;
import java.time.Duration;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Looks up roles through the metadata service. */
@Component
final class GrpcRoleSource implements RoleSource {
    private final IdentityCatalogueBlockingStub stub;

    GrpcRoleSource(Channel channel) {
        this.stub = IdentityCatalogueGrpc.newBlockingStub(channel);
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
        return CatalogueCallExecutor.find(() -> stub.lookUpRole(request)).map(GrpcRoleSource::role);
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
