package dev.anvil.metadata.rpc;

import dev.anvil.metadata.user.CreatedUser;
import dev.anvil.metadata.user.ResolvedCredential;
import dev.anvil.metadata.user.ShortPolicyValidator;
import dev.anvil.metadata.user.User;
import dev.anvil.metadata.v1.RetiringSecret;
import dev.anvil.model.AdminRole;
import dev.anvil.model.ShortPolicy;
import dev.anvil.runtime.failure.ServiceFailure;
import java.util.Objects;

/** Converts users, secrets and policies between the domain and protobuf. */
final class UserProtoConverter {
    private UserProtoConverter() {}

    static dev.anvil.admin.v1.User toProto(User user) {
        return dev.anvil.admin.v1.User.newBuilder()
                .setUserId(user.id().toString())
                .setTenantName(user.tenantName().value())
                .setName(user.name().value())
                .setClientId(user.clientId().value())
                .addAllPolicies(user.policies().stream()
                        .map(UserProtoConverter::toProto)
                        .toList())
                .setAdminRole(toProto(user.adminRole()))
                .setCreatedMillis(user.created().toEpochMilli())
                .setEnabled(user.enabled())
                .setExpiresMillis(user.expires() == null ? 0 : user.expires().toEpochMilli())
                .setRetiringSecrets(user.retiringSecrets())
                .build();
    }

    static dev.anvil.admin.v1.UserWithSecret toProto(CreatedUser user) {
        return dev.anvil.admin.v1.UserWithSecret.newBuilder()
                .setUser(toProto(user.user()))
                .setClientSecret(user.secret().value())
                .build();
    }

    static dev.anvil.metadata.v1.Credential toProto(ResolvedCredential credential) {
        return dev.anvil.metadata.v1.Credential.newBuilder()
                .setUser(toProto(credential.user()))
                .setClientSecret(credential.secret().value())
                .setTenant(TenantCatalogueService.toProto(credential.tenant()))
                .addAllRetiring(credential.retiring().stream()
                        .map(retiring -> RetiringSecret.newBuilder()
                                .setClientSecret(retiring.secret().value())
                                .setRetiresMillis(retiring.retires().toEpochMilli())
                                .build())
                        .toList())
                .setUserId(credential.userId())
                .setArn(credential.arn())
                .setRoot(credential.root())
                .setPolicies(IdentityProtoConverter.policies(credential.authorization()))
                .addAllTags(IdentityProtoConverter.tags(credential.authorization()))
                .setKeyPolicy(Objects.requireNonNullElse(credential.policy(), ""))
                .build();
    }

    static ShortPolicy policy(dev.anvil.admin.v1.Policy policy) {
        return ShortPolicyValidator.requireValid(new ShortPolicy(policy.getAction(), policy.getResource()));
    }

    static AdminRole adminRole(dev.anvil.admin.v1.AdminRole role) {
        return switch (role) {
            case ADMIN_ROLE_UNSPECIFIED, ADMIN_ROLE_NONE -> AdminRole.NONE;
            case ADMIN_ROLE_READ_ONLY_VIEWER -> AdminRole.READ_ONLY_VIEWER;
            case ADMIN_ROLE_SUPER_ADMIN -> AdminRole.SUPER_ADMIN;
            case UNRECOGNIZED ->
                throw ServiceFailure.invalid("an admin role that this version of Anvil does not support");
        };
    }

    private static dev.anvil.admin.v1.AdminRole toProto(AdminRole role) {
        return switch (role) {
            case NONE -> dev.anvil.admin.v1.AdminRole.ADMIN_ROLE_NONE;
            case READ_ONLY_VIEWER -> dev.anvil.admin.v1.AdminRole.ADMIN_ROLE_READ_ONLY_VIEWER;
            case SUPER_ADMIN -> dev.anvil.admin.v1.AdminRole.ADMIN_ROLE_SUPER_ADMIN;
        };
    }

    static dev.anvil.admin.v1.Policy toProto(ShortPolicy policy) {
        return dev.anvil.admin.v1.Policy.newBuilder()
                .setAction(policy.action())
                .setResource(policy.resource())
                .build();
    }
}
