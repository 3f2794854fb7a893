package dev.anvil.gateway.protocol.minio;

import dev.anvil.admin.v1.Usage;
import dev.anvil.gateway.backend.catalogue.BucketCatalogue;
import dev.anvil.gateway.backend.catalogue.BucketPage;
import dev.anvil.gateway.security.admission.UsageReader;
import dev.anvil.model.RedundancyScheme;
import dev.anvil.model.RegionName;
import dev.anvil.model.TenantId;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeView;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.springframework.stereotype.Component;

/** The answer to {@code mc admin info}: the storage nodes with their drives, and what the caller's account stores. */
@Component
final class AdminInfoOperation {
    private static final int BUCKETS_PER_PAGE = 1_000;

    /** The usage of each bucket takes a call to the catalogue. */
    private static final int MAX_BUCKETS_WITH_USAGE = 250;

    record Count(long count) {}

    record Size(long size) {}

    /** @param totalDrivesPerSet the number of shards of an object */
    record Backend(
            String backendType,
            int onlineDisks,
            int offlineDisks,
            int standardSCParity,
            List<Integer> totalSets,
            List<Integer> totalDrivesPerSet) {}

    record Drive(
            String endpoint,
            String uuid,
            String state,
            long totalspace,
            long usedspace,
            long availspace,
            int pool_index,
            int set_index,
            int disk_index) {}

    record Server(String state, String endpoint, long uptime, String version, List<Drive> drives) {}

    record InstallationInfo(
            String mode,
            String region,
            Count buckets,
            Count objects,
            Size usage,
            Backend backend,
            List<Server> servers) {}

    /** The catalogue counts versions, so the number of objects includes former ones. */
    record BucketUsageInfo(long size, long objectsCount, long versionsCount) {}

    record DataUsageInfo(
            Instant lastUpdate,
            long objectsCount,
            long objectsTotalSize,
            long bucketsCount,
            Map<String, BucketUsageInfo> bucketsUsageInfo) {}

    private final Supplier<ClusterView> cluster;
    private final BucketCatalogue buckets;
    private final UsageReader usage;
    private final RegionName region;

    AdminInfoOperation(Supplier<ClusterView> cluster, BucketCatalogue buckets, UsageReader usage, RegionName region) {
        this.cluster = cluster;
        this.buckets = buckets;
        this.usage = usage;
        this.region = region;
    }

    InstallationInfo describe(MinioAdminCall call) {
        List<NodeView> nodes = cluster.get().nodes(NodeRole.STORAGE);
        int driveCount = nodes.stream().mapToInt(node -> node.drives().size()).sum();
        RedundancyScheme scheme = RedundancyScheme.forDrives(Math.max(1, driveCount));
        int shards = scheme.data() + scheme.parity();
        List<Server> servers = new ArrayList<>();
        int online = 0;
        int index = 0;
        for (NodeView node : nodes) {
            List<Drive> drives = new ArrayList<>();
            for (DriveView drive : node.drives()) {
                boolean available = drive.readable() && node.state().mayAnswer();
                online += available ? 1 : 0;
                drives.add(drive(node, drive, available, index, shards));
                index++;
            }
            servers.add(new Server(
                    node.state().mayAnswer() ? "online" : "offline",
                    node.address().toString(),
                    Duration.between(node.since(), call.received()).toSeconds(),
                    version(),
                    drives));
        }
        TenantId account = call.caller().tenant().id();
        Usage stored = usage.ofTenant(account);
        return new InstallationInfo(
                "online",
                region.value(),
                new Count(countBuckets(account)),
                new Count(stored.getObjects()),
                new Size(UsageReader.storedBytes(stored)),
                new Backend(
                        "Erasure",
                        online,
                        driveCount - online,
                        scheme.parity(),
                        List.of(Math.ceilDiv(driveCount, shards)),
                        List.of(shards)),
                servers);
    }

    /** {@code mc stat} shows a bucket as empty without this. */
    DataUsageInfo describeUsage(MinioAdminCall call) {
        TenantId account = call.caller().tenant().id();
        BucketPage page = buckets.list(account, "", "", MAX_BUCKETS_WITH_USAGE);
        if (page.more()) {
            throw MinioAdminException.notImplemented("The account has more than " + MAX_BUCKETS_WITH_USAGE
                    + " buckets. Use `anvil admin buckets show`.");
        }
        Map<String, BucketUsageInfo> byBucket = new TreeMap<>();
        page.buckets().forEach(bucket -> {
            Usage stored = usage.ofBucket(bucket.name());
            byBucket.put(
                    bucket.name().value(),
                    new BucketUsageInfo(UsageReader.storedBytes(stored), stored.getObjects(), stored.getObjects()));
        });
        Usage total = usage.ofTenant(account);
        return new DataUsageInfo(
                call.received(), total.getObjects(), UsageReader.storedBytes(total), byBucket.size(), byBucket);
    }

    private static Drive drive(NodeView node, DriveView drive, boolean available, int index, int shards) {
        return new Drive(
                node.address() + "/" + drive.id(),
                drive.id().toString(),
                available ? "ok" : "offline",
                drive.capacityBytes(),
                drive.usedBytes(),
                Math.max(0, drive.capacityBytes() - drive.usedBytes()),
                0,
                index / shards,
                index % shards);
    }

    private long countBuckets(TenantId account) {
        long count = 0;
        String after = "";
        BucketPage page;
        do {
            page = buckets.list(account, "", after, BUCKETS_PER_PAGE);
            count += page.buckets().size();
            after = page.buckets().isEmpty()
                    ? ""
                    : page.buckets().getLast().name().value();
        } while (page.more());
        return count;
    }

    private static String version() {
        return Optional.ofNullable(AdminInfoOperation.class.getPackage().getImplementationVersion())
                .orElse("DEVELOPMENT");
    }
}
