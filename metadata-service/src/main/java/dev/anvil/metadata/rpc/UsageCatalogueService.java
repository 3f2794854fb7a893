package dev.anvil.metadata.rpc;

import static dev.anvil.runtime.failure.IllegalArgumentExceptionTranslator.read;

import dev.anvil.admin.v1.GetBucketUsageRequest;
import dev.anvil.admin.v1.GetTenantUsageRequest;
import dev.anvil.admin.v1.Usage;
import dev.anvil.metadata.database.GlobalComponent;
import dev.anvil.metadata.tenant.TenantName;
import dev.anvil.metadata.tenant.TenantStore;
import dev.anvil.metadata.usage.BucketUsage;
import dev.anvil.metadata.usage.GlobalUsageReader;
import dev.anvil.metadata.v1.UsageCatalogueGrpc;
import dev.anvil.model.BucketName;
import dev.anvil.model.TenantId;

@GlobalComponent
final class UsageCatalogueService extends UnaryGrpcService {
    private final GlobalUsageReader usage;
    private final TenantStore tenants;

    UsageCatalogueService(GlobalUsageReader usage, TenantStore tenants) {
        super(UsageCatalogueGrpc.getServiceDescriptor());
        this.usage = usage;
        this.tenants = tenants;
    }

    Usage getBucketUsage(GetBucketUsageRequest request) {
        return toProto(usage.of(read(request.getBucket(), BucketName::new)));
    }

    Usage getTenantUsage(GetTenantUsageRequest request) {
        TenantId tenant = request.hasTenantId()
                ? read(request.getTenantId(), TenantId::parse)
                : tenants.get(read(request.getName(), TenantName::new)).id();
        return toProto(usage.of(tenant));
    }

    private static Usage toProto(BucketUsage usage) {
        return Usage.newBuilder()
                .setObjects(usage.objects())
                .setVersions(usage.versions())
                .setBytes(usage.bytes())
                .setPendingBytes(usage.pendingBytes())
                .setHistoryBytes(usage.historyBytes())
                .setSnapshotBytes(usage.snapshotBytes())
                .setMetadataBytes(usage.metadataBytes())
                .build();
    }
}
