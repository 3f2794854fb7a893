package dev.anvil.gc.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.catalogue.blob.BlobStatus;
import dev.anvil.gc.blob.FakeCatalogue;
import dev.anvil.gc.move.FakeShardWrites;
import dev.anvil.gc.move.MoveResult;
import dev.anvil.metadata.v1.BlobCatalogueGrpc;
import dev.anvil.metadata.v1.SwapShardRequest;
import dev.anvil.metadata.v1.SwapShardResponse;
import dev.anvil.model.DriveId;
import dev.anvil.model.RedundancyScheme;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardPlacement;
import dev.anvil.placement.Relocation;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Moves with a metadata service of a release that has SwapShard, but not ReplaceShards. */
class GrpcBlobCatalogueTest {
    private static final RedundancyScheme ONE_COPY = RedundancyScheme.copies(1);

    private final List<SwapShardRequest> swaps = new CopyOnWriteArrayList<>();
    private final String name = InProcessServerBuilder.generateName();
    private final ManagedChannel channel = InProcessChannelBuilder.forName(name).build();
    private final Server server;
    private final FakeShardWrites writes = new FakeShardWrites();
    private final BlobStatus.Live blob = new BlobStatus.Live(
            FakeCatalogue.layout(
                    ONE_COPY, Map.of(0, new ShardPlacement(DriveId.create(), ShardId.create(Instant.EPOCH)))),
            7);

    GrpcBlobCatalogueTest() throws IOException {
        server = InProcessServerBuilder.forName(name)
                .addService(new BlobCatalogueGrpc.BlobCatalogueImplBase() {
                    @Override
                    public void swapShard(SwapShardRequest request, StreamObserver<SwapShardResponse> answers) {
                        swaps.add(request);
                        answers.onNext(
                                SwapShardResponse.newBuilder().setSwapped(true).build());
                        answers.onCompleted();
                    }
                })
                .build()
                .start();
    }

    @AfterEach
    void stop() {
        channel.shutdownNow();
        server.shutdownNow();
    }

    @Test
    void singleShardIsSwapped() {
        assertThat(move(new Relocation(ONE_COPY, Map.of(0, DriveId.create())))).isInstanceOf(MoveResult.Moved.class);

        assertThat(swaps).extracting(SwapShardRequest::getPlacementVersion).containsExactly(7);
        assertThat(writes.discarded).isEmpty();
    }

    @Test
    void otherSchemeIsNeverSwapped() {
        Relocation wider = new Relocation(RedundancyScheme.copies(2), Map.of(0, DriveId.create(), 1, DriveId.create()));

        assertThat(move(wider)).isInstanceOf(MoveResult.Failed.class);

        assertThat(swaps).isEmpty();
        assertThat(writes.discarded).hasSize(2);
    }

    private MoveResult move(Relocation relocation) {
        return writes.mover(new GrpcBlobCatalogue(channel)).move(blob, relocation, false);
    }
}
