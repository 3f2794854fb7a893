package dev.anvil.gateway.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.metadata.v1.CreateStagingBucketRequest;
import dev.anvil.metadata.v1.HistoryCatalogueGrpc;
import dev.anvil.metadata.v1.StagingBucket;
import dev.anvil.model.BucketId;
import dev.anvil.runtime.failure.ServiceFailure;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import org.junit.jupiter.api.Test;

final class GrpcStagingBucketCatalogueTest {
    /** Every deletion fails. */
    private static final class Catalogue extends HistoryCatalogueGrpc.HistoryCatalogueImplBase {
        private int renewals;

        @Override
        public void createStagingBucket(CreateStagingBucketRequest request, StreamObserver<StagingBucket> observer) {
            observer.onNext(StagingBucket.newBuilder()
                    .setBucketId(request.getTargetBucketId())
                    .build());
            observer.onCompleted();
        }

        @Override
        public void renewStagingBucket(StagingBucket request, StreamObserver<StagingBucket> observer) {
            renewals++;
            observer.onNext(request);
            observer.onCompleted();
        }
    }

    @Test
    void theLeaseEndsWithTheExtractionAlsoIfTheDeletionFails() throws IOException {
        Catalogue catalogue = new Catalogue();
        String name = InProcessServerBuilder.generateName();
        Server server = InProcessServerBuilder.forName(name)
                .directExecutor()
                .addService(catalogue)
                .build()
                .start();
        ManagedChannel channel =
                InProcessChannelBuilder.forName(name).directExecutor().build();
        try {
            GrpcStagingBucketCatalogue buckets = new GrpcStagingBucketCatalogue(channel);
            BucketId staging = buckets.create(BucketId.create());
            buckets.renewLeases();
            assertThat(catalogue.renewals).isOne();

            assertThatThrownBy(() -> buckets.delete(staging)).isInstanceOf(ServiceFailure.class);
            buckets.renewLeases();

            assertThat(catalogue.renewals).isOne();
        } finally {
            channel.shutdownNow();
            server.shutdownNow();
        }
    }
}
