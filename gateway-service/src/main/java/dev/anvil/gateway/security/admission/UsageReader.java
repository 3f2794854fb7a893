package dev.anvil.gateway.security.admission;

import static dev.anvil.catalogue.peer.CatalogueCallExecutor.callWithRetries;

import dev.anvil.admin.v1.GetBucketUsageRequest;
import dev.anvil.admin.v1.GetTenantUsageRequest;
import dev.anvil.admin.v1.Usage;
import dev.anvil.metadata.v1.UsageCatalogueGrpc;
import dev.anvil.metadata.v1.UsageCatalogueGrpc.UsageCatalogueBlockingStub;
import dev.anvil.model.BucketName;
import dev.anvil.model.TenantId;
import io.grpc.Channel;
import org.springframework.stereotype.Component;

/** Reads the usage from the metadata service. */
@Component
public final class UsageReader {
    private final UsageCatalogueBlockingStub stub;

    public UsageReader(Channel channel) {
        this.stub = UsageCatalogueGrpc.newBlockingStub(channel);
    }

    public Usage ofBucket(BucketName bucket) {
        GetBucketUsageRequest request =
                GetBucketUsageRequest.newBuilder().setBucket(bucket.value()).build();
        return callWithRetries(() -> stub.getBucketUsage(request));
    }

    public Usage ofTenant(TenantId tenant) {
        GetTenantUsageRequest request = GetTenantUsageRequest.newBuilder()
                .setTenantId(tenant.toString())
                .build();
        return callWithRetries(() -> stub.getTenantUsage(request));
    }

    /** Returns the size of all versions, and of the parts of incomplete uploads. */
    public static long storedBytes(Usage usage) {
        return usage.getBytes() + usage.getPendingBytes();
    }
}
