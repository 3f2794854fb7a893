package dev.anvil.gateway.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.admin.v1.Bucket;
import dev.anvil.catalogue.bucket.BucketSetting;
import dev.anvil.gateway.backend.sharedcache.SharedCache;
import dev.anvil.metadata.v1.BucketCatalogueGrpc;
import dev.anvil.metadata.v1.PutBucketSettingRequest;
import dev.anvil.model.BucketName;
import dev.anvil.model.TenantId;
import dev.anvil.runtime.credential.AuditActorContext;
import dev.anvil.runtime.failure.ServiceFailure;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

final class GrpcBucketCatalogueTest {
    /** If it was sent again, it could overwrite a later one. */
    @Test
    void settingIsSentOnceWithItsCaller() throws IOException {
        List<String> callers = new CopyOnWriteArrayList<>();
        String name = InProcessServerBuilder.generateName();
        Server server = InProcessServerBuilder.forName(name)
                .addService(new BucketCatalogueGrpc.BucketCatalogueImplBase() {
                    @Override
                    public void putBucketSetting(PutBucketSettingRequest request, StreamObserver<Bucket> observer) {
                        callers.add(AuditActorContext.current());
                        observer.onError(Status.UNAVAILABLE.asException());
                    }
                })
                .intercept(AuditActorContext.serverInterceptor())
                .build()
                .start();
        ManagedChannel channel = InProcessChannelBuilder.forName(name).build();
        try {
            GrpcBucketCatalogue catalogue = new GrpcBucketCatalogue(channel, SharedCache.NONE);
            assertThatThrownBy(() -> catalogue.putSetting(
                            new BucketName("bucket"),
                            new TenantId(new UUID(0, 1)),
                            BucketSetting.VERSIONING,
                            "Suspended",
                            "eve"))
                    .isInstanceOf(ServiceFailure.class);
            assertThat(callers).containsExactly("eve");
        } finally {
            channel.shutdownNow();
            server.shutdownNow();
        }
    }
}
