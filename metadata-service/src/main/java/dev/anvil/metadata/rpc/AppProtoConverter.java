package dev.anvil.metadata.rpc;

import dev.anvil.metadata.app.App;
import dev.anvil.metadata.app.AppPolicyValidator;
import dev.anvil.metadata.app.AppWithSecret;
import dev.anvil.metadata.app.ResolvedCredential;
import dev.anvil.metadata.v1.RetiringSecret;
import dev.anvil.model.AdminRole;
import dev.anvil.model.AppPolicy;
import dev.anvil.runtime.failure.ServiceFailure;
import java.util.Objects;

/** Converts apps, secrets and policies between the domain and protobuf. */
final class AppProtoConverter {
    private AppProtoConverter() {}

    static dev.anvil.admin.v1.App toProto(App app) {
        return dev.anvil.admin.v1.App.newBuilder()
                .setAppId(app.id().toString())
                .setTenantName(app.tenantName().value())
                .setName(app.name().value())
                .setClientId(app.clientId().value())
                .addAllPolicies(
                        app.policies().stream().map(AppProtoConverter::toProto).toList())
                .setAdminRole(toProto(app.adminRole()))
                .setCreatedMillis(app.created().toEpochMilli())
                .setEnabled(app.enabled())
                .setExpiresMillis(app.expires() == null ? 0 : app.expires().toEpochMilli())
                .setRetiringSecrets(app.retiringSecrets())
                .build();
    }

    static dev.anvil.admin.v1.AppWithSecret toProto(AppWithSecret app) {
        return dev.anvil.admin.v1.AppWithSecret.newBuilder()
                .setApp(toProto(app.app()))
                .setClientSecret(app.secret().value())
                .build();
    }

    static dev.anvil.metadata.v1.Credential toProto(ResolvedCredential credential) {
        return dev.anvil.metadata.v1.Credential.newBuilder()
                .setApp(toProto(credential.app()))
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

    static AppPolicy policy(dev.anvil.admin.v1.Policy policy) {
        return AppPolicyValidator.requireValid(new AppPolicy(policy.getAction(), policy.getResource()));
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

    static dev.anvil.admin.v1.Policy toProto(AppPolicy policy) {
        return dev.anvil.admin.v1.Policy.newBuilder()
                .setAction(policy.action())
                .setResource(policy.resource())
                .build();
    }
}
