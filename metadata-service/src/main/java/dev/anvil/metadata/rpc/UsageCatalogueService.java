package dev.anvil.metadata.rpc;

import static dev.anvil.metadata.rpc.UnaryCalls.respond;
import static dev.anvil.runtime.failure.RequestArguments.read;

import dev.anvil.admin.v1.GetBucketUsageRequest;
import dev.anvil.admin.v1.GetTenantUsageRequest;
import dev.anvil.admin.v1.Usage;
import dev.anvil.metadata.database.ConditionalOnGlobalDatabase;
import dev.anvil.metadata.tenant.TenantName;
import dev.anvil.metadata.tenant.TenantStore;
import dev.anvil.metadata.usage.BucketUsage;
import dev.anvil.metadata.usage.GlobalUsageReader;
import dev.anvil.metadata.v1.UsageCatalogueGrpc.UsageCatalogueImplBase;
import dev.anvil.model.BucketName;
import dev.anvil.model.TenantId;
import io.grpc.stub.StreamObserver;
import org.springframework.grpc.server.service.GrpcService;

@GrpcService
@ConditionalOnGlobalDatabase
final class UsageCatalogueService extends UsageCatalogueImplBase {
    private final GlobalUsageReader usage;
    private final TenantStore tenants;

    UsageCatalogueService(GlobalUsageReader usage, TenantStore tenants) {
        this.usage = usage;
        this.tenants = tenants;
    }

    @Override
    public void getBucketUsage(GetBucketUsageRequest request, StreamObserver<Usage> observer) {
        respond(observer, () -> toProto(usage.of(read(request.getBucket(), BucketName::new))));
    }

    @Override
    public void getTenantUsage(GetTenantUsageRequest request, StreamObserver<Usage> observer) {
        respond(observer, () -> {
            TenantId tenant = request.hasTenantId()
                    ? read(request.getTenantId(), TenantId::parse)
                    : tenants.get(read(request.getName(), TenantName::new)).id();
            return toProto(usage.of(tenant));
        });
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
