package dev.anvil.cli.admin;

import dev.anvil.admin.v1.DeleteReplicationTargetRequest;
import dev.anvil.admin.v1.TenantReplicationTarget;
import dev.anvil.cli.output.Table;
import dev.anvil.client.Listings;
import dev.anvil.client.Replications;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands for the targets that tenants can choose. */
@Command(
        name = "targets",
        description = "Offer buckets of other stores to a tenant, for PutBucketReplication and OpenTofu.")
final class ReplicationTargetCommands {
    @Command(
            name = "create",
            description = "Define a target, or give it another access key.",
            footer = {
                "",
                "Example:",
                "  anvil admin replications targets create photos-b \\",
                "    --to https://s3.example.com/photos --access-key ID",
                "",
                "The command asks for the secret key, or reads it from " + OtherStoreOptions.SECRET + "."
            })
    int create(
            @Mixin AdminCommandMixin admin,
            @Parameters(paramLabel = "NAME", description = "The name of the target, in the form of a bucket name.")
                    String name,
            @Mixin TenantOption tenant,
            @Mixin OtherStoreOptions store,
            @Option(names = "--object-lock", description = "The target is for buckets with object lock.")
                    boolean objectLock) {
        String secretKey = OtherStoreOptions.readSecret();
        return admin.run(
                server -> server.replication()
                        .putReplicationTarget(TenantReplicationTarget.newBuilder()
                                .setTenant(tenant.name(server))
                                .setName(name)
                                .setTarget(
                                        Replications.target(name, store.url, store.region, store.accessKey, secretKey))
                                .setObjectLock(objectLock)
                                .build()),
                target -> "tenant " + target.getTenant() + " can replicate to " + Replications.url(target.getTarget())
                        + " with the destination " + Replications.arn(target));
    }

    @Command(name = "list", description = "List the targets of all tenants.")
    int list(@Mixin AdminCommandMixin admin) {
        return admin.run(Listings::replicationTargets, targets -> {
            Table table = new Table("NAME", "TENANT", "URL", "DESTINATION IN RULES");
            targets.forEach(target -> table.row(
                    target.getName(),
                    target.getTenant(),
                    Replications.url(target.getTarget()),
                    Replications.arn(target)));
            return targets.isEmpty() ? "no target is defined" : table.render();
        });
    }

    @Command(name = "delete", description = "Delete a target that no bucket uses. Existing copies remain.")
    int delete(
            @Mixin AdminCommandMixin admin,
            @Parameters(paramLabel = "NAME", description = "The name of the target, in the form of a bucket name.")
                    String name,
            @Mixin TenantOption tenant) {
        return admin.delete(
                name,
                server -> server.replication()
                        .deleteReplicationTarget(DeleteReplicationTargetRequest.newBuilder()
                                .setTenant(tenant.name(server))
                                .setName(name)
                                .build()),
                "deleted target " + name);
    }
}
