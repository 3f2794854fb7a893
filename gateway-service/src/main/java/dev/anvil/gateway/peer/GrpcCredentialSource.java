package dev.anvil.gateway.peer;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.anvil.admin.v1.User;
import dev.anvil.catalogue.peer.CatalogueCallExecutor;
import dev.anvil.gateway.backend.catalogue.Credential;
import dev.anvil.gateway.backend.catalogue.CredentialSource;
import dev.anvil.gateway.backend.catalogue.IamUser;
import dev.anvil.gateway.backend.catalogue.Tenant;
import dev.anvil.gateway.backend.sharedcache.SharedCache;
import dev.anvil.metadata.v1.LookUpCredentialRequest;
import dev.anvil.metadata.v1.UserCatalogueGrpc;
import dev.anvil.metadata.v1.UserCatalogueGrpc.UserCatalogueBlockingStub;
import dev.anvil.model.AdminRole;
import dev.anvil.model.ShortPolicy;
import dev.anvil.model.UserId;
import dev.anvil.runtime.failure.ServiceFailure;
import io.grpc.Channel;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Looks up credentials through the metadata service. */
@Component
final class GrpcCredentialSource implements CredentialSource {
    private final UserCatalogueBlockingStub stub;
    private final SharedCache sharedCache;

    GrpcCredentialSource(Channel channel, @Nullable SharedCache sharedCache) {
        this.sharedCache = Objects.requireNonNullElse(sharedCache, SharedCache.NONE);
        this.stub = UserCatalogueGrpc.newBlockingStub(channel);
    }

    @Override
    public Optional<Credential> find(String clientId) {
        LookUpCredentialRequest request =
                LookUpCredentialRequest.newBuilder().setClientId(clientId).build();
        try {
            Credential credential = credential(dev.anvil.metadata.v1.Credential.parseFrom(sharedCache.find(
                    SharedCache.Kind.CREDENTIAL, clientId, () -> lookUp(request).toByteArray())));
            return Optional.of(
                    sharedCache.mayBeOutdated(credential.tenant().id()) ? credential(lookUp(request)) : credential);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("invalid credential in the response of the metadata service", e);
        } catch (ServiceFailure e) {
            if (e.kind() == ServiceFailure.Kind.NOT_FOUND) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private dev.anvil.metadata.v1.Credential lookUp(LookUpCredentialRequest request) {
        return CatalogueCallExecutor.callWithRetries(() -> stub.lookUpCredential(request));
    }

    private static Credential credential(dev.anvil.metadata.v1.Credential message) {
        User user = message.getUser();
        Tenant tenant = TenantProtoConverter.tenant(message.getTenant());
        return new Credential(
                UserId.parse(user.getUserId()),
                user.getName(),
                user.getClientId(),
                message.getClientSecret(),
                tenant,
                user.getPoliciesList().stream()
                        .map(policy -> new ShortPolicy(policy.getAction(), policy.getResource()))
                        .toList(),
                role(user.getAdminRole()),
                user.getEnabled(),
                user.getExpiresMillis() == 0 ? null : Instant.ofEpochMilli(user.getExpiresMillis()),
                message.getRetiringList().stream()
                        .map(secret -> new Credential.RetiringSecret(
                                secret.getClientSecret(), Instant.ofEpochMilli(secret.getRetiresMillis())))
                        .toList(),
                new IamUser(
                        message.getUserId(),
                        message.getArn(),
                        message.getRoot(),
                        PolicyProtoConverter.documents(message.getPolicies()),
                        PolicyProtoConverter.tags(message.getTagsList())),
                message.getKeyPolicy().isEmpty() ? null : message.getKeyPolicy());
    }

    private static AdminRole role(dev.anvil.admin.v1.AdminRole message) {
        return switch (message) {
            case ADMIN_ROLE_SUPER_ADMIN -> AdminRole.SUPER_ADMIN;
            case ADMIN_ROLE_READ_ONLY_VIEWER -> AdminRole.READ_ONLY_VIEWER;
            // A role that this version does not know grants nothing.
            case ADMIN_ROLE_NONE, ADMIN_ROLE_UNSPECIFIED, UNRECOGNIZED -> AdminRole.NONE;
        };
    }
}
