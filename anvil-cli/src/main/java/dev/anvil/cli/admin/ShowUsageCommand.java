package dev.anvil.cli.admin;

import dev.anvil.admin.v1.Bucket;
import dev.anvil.admin.v1.GetBucketUsageRequest;
import dev.anvil.admin.v1.GetTenantRequest;
import dev.anvil.admin.v1.GetTenantUsageRequest;
import dev.anvil.admin.v1.LookUpBucketRequest;
import dev.anvil.admin.v1.Tenant;
import dev.anvil.admin.v1.Usage;
import dev.anvil.cli.output.StatusLine;
import dev.anvil.cli.output.Table;
import dev.anvil.client.AdminClient;
import dev.anvil.client.Listings;
import dev.anvil.model.HumanReadableBytes;
import dev.anvil.model.Quota;
import dev.anvil.status.QuotaProtoConverter;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "usage",
        description = "Show the storage used by tenants, or by the buckets of a tenant.",
        mixinStandardHelpOptions = true)
final class ShowUsageCommand implements Callable<Integer> {
    @Mixin
    private final AdminCommandMixin admin = new AdminCommandMixin();

    @Option(names = "--tenant", paramLabel = "TENANT", description = "Show each bucket of this tenant, and its total.")
    private @Nullable String tenant;

    @Option(names = "--bucket", paramLabel = "BUCKET", description = "Show only this bucket.")
    private @Nullable String bucket;

    private record Line(String name, Usage usage, Quota quota) {}

    @Override
    public Integer call() {
        return admin.run(this::lines, lines -> {
            Table table = new Table(
                    "NAME",
                    "OBJECTS",
                    "VERSIONS",
                    "SIZE",
                    "UPLOADS",
                    "SNAPSHOTS",
                    "METADATA",
                    "USED",
                    "OTHER HISTORY",
                    "QUOTA");
            lines.forEach(line -> table.row(
                    line.name(),
                    line.usage().getObjects(),
                    line.usage().getVersions(),
                    new HumanReadableBytes(line.usage().getBytes()),
                    new HumanReadableBytes(line.usage().getPendingBytes()),
                    new HumanReadableBytes(line.usage().getSnapshotBytes()),
                    new HumanReadableBytes(line.usage().getMetadataBytes()),
                    new HumanReadableBytes(QuotaProtoConverter.usedBytes(line.usage())),
                    new HumanReadableBytes(
                            line.usage().getHistoryBytes() - line.usage().getSnapshotBytes()),
                    line.quota()));
            return table.render();
        });
    }

    /** Returns what counts towards a quota, with its parts. */
    static String explain(Usage usage) {
        return new HumanReadableBytes(QuotaProtoConverter.usedBytes(usage)) + ": versions "
                + new HumanReadableBytes(usage.getBytes())
                + ", uploads " + new HumanReadableBytes(usage.getPendingBytes())
                + ", snapshots and branches " + new HumanReadableBytes(usage.getSnapshotBytes())
                + ", metadata " + new HumanReadableBytes(usage.getMetadataBytes());
    }

    private List<Line> lines(AdminClient server) {
        if (bucket != null) {
            var request = LookUpBucketRequest.newBuilder().setName(bucket);
            return List.of(line(server, server.buckets().getBucket(request.build())));
        }
        if (tenant != null) {
            var request = GetTenantRequest.newBuilder().setName(tenant);
            Line total = line(server, server.tenants().getTenant(request.build()), "(all, with deleted buckets)");
            try (StatusLine status = new StatusLine()) {
                Stream<Line> buckets = Listings.buckets(server, tenant, "").stream()
                        .map(each -> {
                            status.show("reading the usage of " + each.getName());
                            return line(server, each);
                        });
                return Stream.concat(buckets, Stream.of(total)).toList();
            }
        }
        return Listings.tenants(server).stream()
                .map(each -> line(server, each, each.getName()))
                .toList();
    }

    private static Line line(AdminClient server, Bucket bucket) {
        var request = GetBucketUsageRequest.newBuilder().setBucket(bucket.getName());
        return new Line(
                bucket.getName(),
                server.buckets().getBucketUsage(request.build()),
                QuotaProtoConverter.quota(bucket.getQuota()));
    }

    private static Line line(AdminClient server, Tenant tenant, String label) {
        var request = GetTenantUsageRequest.newBuilder().setName(tenant.getName());
        return new Line(
                label, server.tenants().getTenantUsage(request.build()), QuotaProtoConverter.quota(tenant.getQuota()));
    }
}
