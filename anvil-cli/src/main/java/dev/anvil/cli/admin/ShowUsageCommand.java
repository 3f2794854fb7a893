package dev.anvil.cli.admin;

import dev.anvil.cli.output.HumanReadableBytes;
import dev.anvil.cli.output.Table;
import dev.anvil.client.AdminServiceClient;
import dev.anvil.client.BucketDetail;
import dev.anvil.client.UsageInfo;
import dev.anvil.model.Quota;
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

    private record Line(String name, UsageInfo usage, Quota quota) {}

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
                    line.usage().objects(),
                    line.usage().versions(),
                    new HumanReadableBytes(line.usage().bytes()),
                    new HumanReadableBytes(line.usage().pendingBytes()),
                    new HumanReadableBytes(line.usage().snapshotBytes()),
                    new HumanReadableBytes(line.usage().metadataBytes()),
                    new HumanReadableBytes(line.usage().bytesForQuota()),
                    new HumanReadableBytes(
                            line.usage().historyBytes() - line.usage().snapshotBytes()),
                    line.quota()));
            return table.render();
        });
    }

    /** Returns what counts towards a quota, with its parts. */
    static String explain(UsageInfo usage) {
        return new HumanReadableBytes(usage.bytesForQuota()) + ": versions " + new HumanReadableBytes(usage.bytes())
                + ", uploads " + new HumanReadableBytes(usage.pendingBytes())
                + ", snapshots and branches " + new HumanReadableBytes(usage.snapshotBytes())
                + ", metadata " + new HumanReadableBytes(usage.metadataBytes());
    }

    private List<Line> lines(AdminServiceClient server) {
        if (bucket != null) {
            BucketDetail detail = server.bucket(bucket);
            return List.of(new Line(detail.name(), server.bucketUsage(detail.name()), detail.quota()));
        }
        if (tenant != null) {
            Line total = new Line(
                    "(all, with deleted buckets)",
                    server.tenantUsage(tenant),
                    server.tenant(tenant).quota());
            Stream<Line> buckets = server.buckets(tenant, "").stream()
                    .map(detail -> new Line(detail.name(), server.bucketUsage(detail.name()), detail.quota()));
            return Stream.concat(buckets, Stream.of(total)).toList();
        }
        return server.tenants().stream()
                .map(owner -> new Line(owner.name(), server.tenantUsage(owner.name()), owner.quota()))
                .toList();
    }
}
