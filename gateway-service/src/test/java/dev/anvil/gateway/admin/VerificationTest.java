// SPDX-License-Identifier: Apache-2.0
package dev.anvil.gateway.admin;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.anvil.admin.v1.OrphanedShard;
import dev.anvil.admin.v1.VerifyBlobsRequest;
import dev.anvil.admin.v1.VerifyBlobsResponse;
import dev.anvil.admin.v1.VerifyDriveRequest;
import dev.anvil.admin.v1.VerifyDriveResponse;
import dev.anvil.catalogue.ExpectedCatalogue;
import dev.anvil.catalogue.blob.BlobPlacement;
import dev.anvil.catalogue.blob.BlobStatus;
import dev.anvil.catalogue.peer.BlobProtoConverter;
import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.catalogue.peer.StampCache;
import dev.anvil.metadata.v1.BlobCatalogueGrpc;
import dev.anvil.metadata.v1.ClassifyShardsResponse;
import dev.anvil.metadata.v1.DescribeCatalogueResponse;
import dev.anvil.metadata.v1.ListPlacementsResponse;
import dev.anvil.metadata.v1.LookUpBlobsResponse;
import dev.anvil.model.BlobId;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.model.RedundancyScheme;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardPlacement;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.membership.NodeView;
import dev.anvil.runtime.message.UuidBytes;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.storage.v1.CheckShardsResponse;
import dev.anvil.storage.v1.ListCorruptShardsResponse;
import dev.anvil.storage.v1.ListShardsResponse;
import dev.anvil.storage.v1.ShardEntry;
import dev.anvil.storage.v1.ShardServiceGrpc;
import io.grpc.HandlerRegistry;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerMethodDefinition;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.ServerCalls;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VerificationTest {
    private final DriveId drive = DriveId.create();
    private final Map<String, ServerMethodDefinition<?, ?>> methods = new ConcurrentHashMap<>();
    private final Server server;
    private final ManagedChannel channel;
    private final Verification verification;

    VerificationTest() throws IOException {
        String name = InProcessServerBuilder.generateName();
        server = InProcessServerBuilder.forName(name)
                .fallbackHandlerRegistry(new HandlerRegistry() {
                    @Override
                    public @Nullable ServerMethodDefinition<?, ?> lookupMethod(
                            String method, @Nullable String authority) {
                        return methods.get(method);
                    }
                })
                .build()
                .start();
        channel = InProcessChannelBuilder.forName(name).build();
        NodeView node = new NodeView(
                NodeId.create(),
                NodeRole.STORAGE,
                new HostPort("node", 1),
                "",
                NodeState.UP,
                Instant.EPOCH,
                List.of(new DriveView(drive, 100, 0, true, true)),
                false);
        verification = new Verification(
                channel,
                new StampCache(channel, new ExpectedCatalogue(), () -> Instant.EPOCH),
                () -> ClusterView.of(1, false, List.of(node)),
                _ -> channel);
        answer(
                BlobCatalogueGrpc.getDescribeCatalogueMethod(),
                _ -> DescribeCatalogueResponse.newBuilder()
                        .setCatalogueId(UuidBytes.of(new UUID(1, 1)))
                        .setEpoch(5)
                        .build());
    }

    @AfterEach
    void stop() {
        channel.shutdownNow();
        server.shutdownNow();
    }

    @ParameterizedTest
    @CsvSource({"false, false, 1", "true, false, 0", "false, true, 0"})
    void eachSlotOfABlobIsPresentMissingOrUnknown(boolean missing, boolean corrupt, int present) {
        ShardPlacement here = new ShardPlacement(drive, ShardId.create(Instant.now()));
        ShardPlacement away = new ShardPlacement(DriveId.create(), ShardId.create(Instant.now()));
        BlobLayout blob = new BlobLayout(
                BlobId.create(Instant.now()), 1, new RedundancyScheme(1, 2), 65_536, Map.of(0, here, 1, away));
        List<ByteString> ids = List.of(IdBytesConverter.of(here.shard()));
        answer(
                BlobCatalogueGrpc.getListPlacementsMethod(),
                _ -> ListPlacementsResponse.newBuilder()
                        .addBlobs(BlobProtoConverter.message(new BlobPlacement(blob.blob(), 3, blob.shards())))
                        .build());
        answer(
                ShardServiceGrpc.getCheckShardsMethod(),
                _ -> CheckShardsResponse.newBuilder()
                        .addAllMissing(missing ? ids : List.of())
                        .build());
        answer(
                ShardServiceGrpc.getListCorruptShardsMethod(),
                _ -> ListCorruptShardsResponse.newBuilder()
                        .addAllShardIds(corrupt ? ids : List.of())
                        .build());

        VerifyBlobsResponse page = verifyBlobs(new BlobStatus.Live(blob, 0));

        assertThat(page.getDamaged(0).getPresent()).isEqualTo(present);
        assertThat(page.getDamaged(0).getUnknown()).isOne();
        assertThat(page.getDamaged(0).getMissingList()).hasSize(2 - present);
        assertThat(page.getSilent(0).getProblem()).isEqualTo("drive " + away.drive() + " belongs to no reachable node");
        assertThat(verifyBlobs(new BlobStatus.Unknown()).getDamagedList())
                .as("a blob that was deleted meanwhile")
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"5, false", "6, true"})
    void orphansAreFoundAlsoOnADriveThatIsAheadOfTheCatalogue(long epochOfDrive, boolean wentBack) {
        ByteString orphan = IdBytesConverter.of(ShardId.create(Instant.now()));
        ByteString referenced = IdBytesConverter.of(ShardId.create(Instant.now()));
        answer(
                ShardServiceGrpc.getListCorruptShardsMethod(),
                _ -> ListCorruptShardsResponse.newBuilder()
                        .setEpoch(epochOfDrive)
                        .build());
        answer(ShardServiceGrpc.getListShardsMethod(), request -> {
            assertThat(request.getCatalogue().getCatalogueId())
                    .as("the stamp, which the drive would store")
                    .isEmpty();
            return ListShardsResponse.newBuilder()
                    .addShards(ShardEntry.newBuilder().setShardId(orphan).setLength(7))
                    .addShards(ShardEntry.newBuilder().setShardId(referenced).setLength(8))
                    .build();
        });
        answer(
                BlobCatalogueGrpc.getClassifyShardsMethod(),
                _ -> ClassifyShardsResponse.newBuilder().addUnreferenced(orphan).build());

        VerifyDriveResponse page = verification.verifyDrive(
                VerifyDriveRequest.newBuilder().setDriveId(drive.toString()).build());

        assertThat(page.getOrphanedList()).extracting(OrphanedShard::getLength).containsExactly(7L);
        assertThat(page.getNext()).isEqualTo(referenced);
        assertThat(page.getCatalogueWentBack()).isEqualTo(wentBack);
    }

    private VerifyBlobsResponse verifyBlobs(BlobStatus afterwards) {
        answer(
                BlobCatalogueGrpc.getLookUpBlobsMethod(),
                _ -> LookUpBlobsResponse.newBuilder()
                        .addBlobs(BlobProtoConverter.message(afterwards))
                        .build());
        return verification.verifyBlobs(VerifyBlobsRequest.getDefaultInstance());
    }

    private <Q, A> void answer(MethodDescriptor<Q, A> method, Function<Q, A> response) {
        methods.put(
                method.getFullMethodName(),
                ServerMethodDefinition.create(method, ServerCalls.asyncUnaryCall((request, observer) -> {
                    observer.onNext(response.apply(request));
                    observer.onCompleted();
                })));
    }
}
