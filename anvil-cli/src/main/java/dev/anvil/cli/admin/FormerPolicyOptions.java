package dev.anvil.cli.admin;

import dev.anvil.admin.v1.AdminServiceGrpc.AdminServiceBlockingStub;
import dev.anvil.admin.v1.PolicyRequest;
import dev.anvil.client.ShortPolicies;
import dev.anvil.model.ShortPolicy;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that select the user of a policy. */
final class FormerPolicyOptions {
    @Mixin
    private final TenantOption tenant = new TenantOption();

    @Option(names = "--app", paramLabel = "APP", required = true, description = "The app's name.")
    private String user = "";

    @Option(
            names = "--action",
            paramLabel = "ACTION",
            required = true,
            description = "bucket:create, bucket:read, bucket:write, bucket:delete, bucket:list, bucket:snapshot,"
                    + " bucket:branch, bucket:merge, bucket:manage-history, bucket:purge, object:read, object:write,"
                    + " object:delete, object:list, object:read-history, object:restore, object:*, policy:grant or *")
    private String action = "";

    @Option(
            names = "--resource",
            paramLabel = "RESOURCE",
            required = true,
            description = "A bucket, 'bucket/*', 'bucket/prefix/*' or '*'. Mind the quotes: shells expand *.")
    private String resource = "";

    TenantOption tenant() {
        return tenant;
    }

    String user() {
        return user;
    }

    ShortPolicy policy() {
        return new ShortPolicy(action, resource);
    }

    PolicyRequest request(AdminServiceBlockingStub server) {
        return PolicyRequest.newBuilder()
                .setTenant(tenant.name(server))
                .setUser(user)
                .setPolicy(ShortPolicies.message(policy()))
                .build();
    }
}
