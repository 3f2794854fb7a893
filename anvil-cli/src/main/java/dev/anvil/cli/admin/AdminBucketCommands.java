package dev.anvil.cli.admin;

import dev.anvil.cli.output.HumanReadableBytes;
import dev.anvil.cli.output.Table;
import dev.anvil.client.BucketDetail;
import dev.anvil.client.ClientFailure;
import dev.anvil.client.UsageInfo;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The commands for the buckets of all tenants. */
@Command(
        name = "buckets",
        aliases = "bucket",
        description = "Manage the buckets of all tenants, with quotas and usage.",
        mixinStandardHelpOptions = true)
final class AdminBucketCommands {
    @Command(name = "create", description = "Create a bucket for a tenant.", mixinStandardHelpOptions = true)
    int create(
            @Mixin AdminCommandMixin admin,
            @Mixin NameOption name,
            @Mixin TenantOption tenant,
            @Option(
                            names = "--region",
                            paramLabel = "REGION",
                            defaultValue = "",
                            description = "The region that stores the objects.")
                    String region) {
        String bucketName = name.value();
        return admin.run(
                server -> server.createBucket(bucketName, tenant.name(server), region),
                bucket -> "bucket " + bucket.name() + " of tenant " + bucket.tenant() + " created");
    }

    @Command(
            name = "list",
            aliases = "ls",
            description = "List the buckets of all tenants.",
            mixinStandardHelpOptions = true)
    int list(
            @Mixin AdminCommandMixin admin,
            @Option(
                            names = "--tenant",
                            paramLabel = "TENANT",
                            defaultValue = "",
                            description = "List only the buckets of this tenant.")
                    String tenant,
            @Option(
                            names = "--prefix",
                            paramLabel = "PREFIX",
                            defaultValue = "",
                            description = "List only names with this prefix.")
                    String prefix) {
        return admin.run(server -> server.buckets(tenant, prefix), buckets -> {
            Table table = new Table("NAME", "TENANT", "REGION", "QUOTA", "CREATED");
            buckets.forEach(bucket ->
                    table.row(bucket.name(), bucket.tenant(), bucket.region(), bucket.quota(), bucket.created()));
            return buckets.isEmpty() ? "no buckets" : table.render();
        });
    }

    private record BucketWithUsage(BucketDetail bucket, UsageInfo usage) {}

    @Command(
            name = "show",
            description = "Show a bucket with its settings, quota and usage.",
            mixinStandardHelpOptions = true)
    int show(@Mixin AdminCommandMixin admin, @Mixin NameOption name) {
        String bucketName = name.value();
        return admin.run(
                server -> new BucketWithUsage(server.bucket(bucketName), server.bucketUsage(bucketName)),
                AdminBucketCommands::text);
    }

    private static String text(BucketWithUsage details) {
        BucketDetail bucket = details.bucket();
        UsageInfo usage = details.usage();
        return "bucket    " + bucket.name()
                + "\ntenant    " + bucket.tenant()
                + "\nregion    " + bucket.region()
                + "\nquota     " + bucket.quota() + "\nused      " + ShowUsageCommand.explain(usage)
                + "\nholds     " + usage.objects() + " objects, " + usage.versions() + " versions, "
                + new HumanReadableBytes(usage.bytes()) + ", incomplete uploads of "
                + new HumanReadableBytes(usage.pendingBytes())
                + "\nhistory   " + new HumanReadableBytes(usage.historyBytes())
                + ", of which snapshots and branches keep " + new HumanReadableBytes(usage.snapshotBytes())
                + "\ncreated   " + bucket.created()
                + "\nsettings  "
                + (bucket.settings().isEmpty()
                        ? "none"
                        : String.join(", ", bucket.settings().keySet()));
    }

    @Command(name = "update", description = "Change the quota of a bucket.", mixinStandardHelpOptions = true)
    int update(@Mixin AdminCommandMixin admin, @Mixin NameOption name, @Mixin QuotaOptions quota) {
        String bucketName = name.value();
        if (!quota.isPresent()) {
            throw new ClientFailure("nothing to change: give --quota-bytes or --quota-objects");
        }
        return admin.run(
                server -> server.updateBucket(bucketName, quota.toUpdate()),
                bucket -> "bucket " + bucket.name() + ": quota " + bucket.quota());
    }

    @Command(
            name = "set-public-access",
            description = "Allow everyone to list any tenant's bucket and read its objects, by its bucket policy.",
            mixinStandardHelpOptions = true)
    int setPublicAccess(
            @Mixin AdminCommandMixin admin,
            @Mixin NameOption name,
            @Option(names = "--off", description = "Remove all statements for everyone from the bucket policy.")
                    boolean off) {
        String bucket = name.value();
        return admin.run(
                server -> {
                    server.setPublicAccess(bucket, !off);
                    return Map.of("bucket", bucket, "public", !off);
                },
                _ -> "anonymous read access " + (off ? "removed from" : "allowed for") + " bucket " + bucket);
    }

    @Command(
            name = "delete-policy",
            description = "Delete the policy of any tenant's bucket, for example one that locks its users out.",
            mixinStandardHelpOptions = true)
    int deletePolicy(@Mixin AdminCommandMixin admin, @Mixin NameOption name) {
        String bucket = name.value();
        return admin.run(
                server -> {
                    server.deleteBucketPolicy(bucket);
                    return Map.of("bucket", bucket);
                },
                _ -> "deleted the policy of bucket " + bucket);
    }

    @Command(
            name = "delete",
            description = "Delete a bucket of any tenant. It must be empty.",
            mixinStandardHelpOptions = true)
    int delete(@Mixin AdminCommandMixin admin, @Mixin NameOption name) {
        String bucket = name.value();
        return admin.delete(bucket, server -> server.deleteBucket(bucket), "bucket " + bucket + " deleted");
    }
}
