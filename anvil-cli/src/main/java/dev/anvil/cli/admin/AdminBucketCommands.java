package dev.anvil.cli.admin;

import dev.anvil.admin.v1.Bucket;
import dev.anvil.admin.v1.CreateTenantBucketRequest;
import dev.anvil.admin.v1.GetBucketUsageRequest;
import dev.anvil.admin.v1.LookUpBucketRequest;
import dev.anvil.admin.v1.SetBucketPublicAccessRequest;
import dev.anvil.admin.v1.UpdateBucketRequest;
import dev.anvil.admin.v1.Usage;
import dev.anvil.cli.output.ConsentMixin;
import dev.anvil.cli.output.Table;
import dev.anvil.client.Listings;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.HumanReadableBytes;
import dev.anvil.model.HumanReadableText;
import dev.anvil.status.QuotaProtoConverter;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The commands for the buckets of all tenants. */
@Command(name = "buckets", description = "Manage the buckets of all tenants, with quotas and usage.")
final class AdminBucketCommands {
    @Command(name = "create", description = "Create a bucket for a tenant.")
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
                server -> server.buckets()
                        .createBucket(CreateTenantBucketRequest.newBuilder()
                                .setName(bucketName)
                                .setTenant(tenant.name(server))
                                .setRegion(region)
                                .build()),
                bucket -> "bucket " + bucket.getName() + " of tenant " + bucket.getTenantName() + " created");
    }

    @Command(name = "list", description = "List the buckets of all tenants.")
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
        return admin.run(server -> Listings.buckets(server, tenant, prefix), buckets -> {
            Table table = new Table("NAME", "TENANT", "REGION", "QUOTA", "CREATED");
            buckets.forEach(bucket -> table.row(
                    bucket.getName(),
                    bucket.getTenantName(),
                    bucket.getRegion(),
                    QuotaProtoConverter.quota(bucket.getQuota()),
                    Instant.ofEpochMilli(bucket.getCreatedMillis())));
            return buckets.isEmpty() ? "no buckets" : table.render();
        });
    }

    private record BucketWithUsage(Bucket bucket, Usage usage) {}

    @Command(name = "show", description = "Show a bucket with its settings, quota and usage.")
    int show(@Mixin AdminCommandMixin admin, @Mixin NameOption name) {
        String bucketName = name.value();
        return admin.run(
                server -> new BucketWithUsage(
                        server.buckets()
                                .getBucket(LookUpBucketRequest.newBuilder()
                                        .setName(bucketName)
                                        .build()),
                        server.buckets()
                                .getBucketUsage(GetBucketUsageRequest.newBuilder()
                                        .setBucket(bucketName)
                                        .build())),
                AdminBucketCommands::text);
    }

    private static String text(BucketWithUsage details) {
        Bucket bucket = details.bucket();
        Usage usage = details.usage();
        return "bucket    " + bucket.getName()
                + "\ntenant    " + bucket.getTenantName()
                + "\nregion    " + bucket.getRegion()
                + "\nquota     " + QuotaProtoConverter.quota(bucket.getQuota()) + "\nused      "
                + ShowUsageCommand.explain(usage)
                + "\nholds     " + usage.getObjects() + " objects, " + usage.getVersions() + " versions, "
                + new HumanReadableBytes(usage.getBytes()) + ", incomplete uploads of "
                + new HumanReadableBytes(usage.getPendingBytes())
                + "\nhistory   " + new HumanReadableBytes(usage.getHistoryBytes())
                + ", of which snapshots and branches keep " + new HumanReadableBytes(usage.getSnapshotBytes())
                + "\ncreated   " + HumanReadableText.localTime(Instant.ofEpochMilli(bucket.getCreatedMillis()))
                + "\nsettings  "
                + (bucket.getSettingsMap().isEmpty()
                        ? "none"
                        : String.join(", ", new TreeMap<>(bucket.getSettingsMap()).keySet()));
    }

    @Command(name = "update", description = "Change the quota of a bucket.")
    int update(
            @Mixin AdminCommandMixin admin,
            @Mixin NameOption name,
            @Mixin QuotaOptions quota,
            @Mixin ConsentMixin consent) {
        String bucketName = name.value();
        if (!quota.isPresent()) {
            throw new CommandFailure("nothing to change: give --quota-bytes or --quota-objects");
        }
        if (!admin.permits(consent, server -> HistoryLoss.ofBucket(server, bucketName, quota.toUpdate()))) {
            return 0;
        }
        return admin.run(
                server -> server.buckets()
                        .updateBucket(UpdateBucketRequest.newBuilder()
                                .setName(bucketName)
                                .setQuota(quota.toUpdate())
                                .build()),
                bucket -> "bucket " + bucket.getName() + ": quota " + QuotaProtoConverter.quota(bucket.getQuota()));
    }

    @Command(
            name = "set-public",
            description = "Allow everyone to list any tenant's bucket and read its objects, by its bucket policy.")
    int setPublicAccess(
            @Mixin AdminCommandMixin admin,
            @Mixin NameOption name,
            @Option(names = "--off", description = "Remove all statements for everyone from the bucket policy.")
                    boolean off) {
        String bucket = name.value();
        return admin.run(
                server -> {
                    var _ = server.buckets()
                            .setBucketPublicAccess(SetBucketPublicAccessRequest.newBuilder()
                                    .setName(bucket)
                                    .setPublic(!off)
                                    .build());
                    return Map.of("bucket", bucket, "public", !off);
                },
                _ -> "anonymous read access " + (off ? "removed from" : "allowed for") + " bucket " + bucket);
    }

    @Command(
            name = "delete-policy",
            description = "Delete the policy of any tenant's bucket, for example one that locks its users out.")
    int deletePolicy(@Mixin AdminCommandMixin admin, @Mixin NameOption name) {
        String bucket = name.value();
        return admin.run(
                server -> {
                    var _ = server.buckets()
                            .deleteBucketPolicy(LookUpBucketRequest.newBuilder()
                                    .setName(bucket)
                                    .build());
                    return Map.of("bucket", bucket);
                },
                _ -> "deleted the policy of bucket " + bucket);
    }

    @Command(name = "delete", description = "Delete a bucket of any tenant. It must be empty.")
    int delete(@Mixin AdminCommandMixin admin, @Mixin NameOption name) {
        String bucket = name.value();
        return admin.delete(
                bucket,
                server -> server.buckets()
                        .deleteBucket(
                                LookUpBucketRequest.newBuilder().setName(bucket).build()),
                "bucket " + bucket + " deleted");
    }
}
