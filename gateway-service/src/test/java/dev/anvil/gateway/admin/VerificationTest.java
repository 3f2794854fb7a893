package dev.anvil.gateway.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.google.protobuf.ByteString;
import dev.anvil.admin.v1.DamagedBlob;
import dev.anvil.admin.v1.MissingShard;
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
import dev.anvil.metadata.v1.NoteBrokenShardsResponse;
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
import dev.anvil.storage.v1.VerifyUnitsRequest;
import dev.anvil.storage.v1.VerifyUnitsResponse;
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
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VerificationTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final int UNIT = 4096;
    private static final int STRIPES = 3 * ContentVerification.UNITS_PER_DRIVE;

    private final List<DriveId> three = List.of(DriveId.create(), DriveId.create(), DriveId.create());
    private final DriveId drive = three.getFirst();
    private final List<BlobLayout> stored = new CopyOnWriteArrayList<>();
    private final Map<ByteString, Set<Integer>> badStripes = new ConcurrentHashMap<>();
    private final Set<ByteString> reported = ConcurrentHashMap.newKeySet();
    private final AtomicInteger readUnits = new AtomicInteger();
    private volatile Runnable duringRead = () -> {};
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
                three.stream().map(id -> new DriveView(id, 100, 0, true, true)).toList(),
                false);
        verification = new Verification(
                channel,
                new StampCache(channel, new ExpectedCatalogue(), () -> Instant.EPOCH),
                () -> ClusterView.of(1, false, List.of(node)),
                _ -> channel,
                () -> NOW);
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
    @CsvSource({"false, false, 1", "true, false, 0", "true, true, 0"})
    void eachSlotOfABlobIsPresentMissingOrUnknown(boolean missing, boolean corrupt, int present) {
        ShardPlacement here = new ShardPlacement(drive, ShardId.create(Instant.now()));
        ShardPlacement away = new ShardPlacement(DriveId.create(), ShardId.create(Instant.now()));
        BlobLayout blob = new BlobLayout(
                BlobId.create(Instant.now()), 1, new RedundancyScheme(1, 2), 65_536, Map.of(0, here, 1, away));
        List<ByteString> ids = List.of(IdBytesConverter.of(here.shard()));
        answer(
                BlobCatalogueGrpc.getListPlacementsMethod(),
                _ -> ListPlacementsResponse.newBuilder()
                        .addBlobs(
                                BlobProtoConverter.message(new BlobPlacement(blob.blob(), 3, blob.shards(), Set.of())))
                        .build());
        answer(
                ShardServiceGrpc.getCheckShardsMethod(),
                _ -> CheckShardsResponse.newBuilder()
                        .addAllMissing(missing ? ids : List.of())
                        .addAllDamaged(corrupt ? ids : List.of())
                        .build());

        VerifyBlobsResponse page = verifyBlobs(new BlobStatus.Live(blob, 0));

        assertThat(page.getDamaged(0).getPresent()).isEqualTo(present);
        assertThat(page.getDamaged(0).getUnknown()).isOne();
        assertThat(page.getDamaged(0).getMissingList()).hasSize(2 - present);
        assertThat(page.getDamaged(0).getMissingList().stream().anyMatch(MissingShard::getDamaged))
                .isEqualTo(corrupt);
        assertThat(page.getSilent(0).getProblem()).isEqualTo("drive " + away.drive() + " belongs to no reachable node");
        assertThat(verifyBlobs(new BlobStatus.Unknown()).getDamagedList())
                .as("a blob that was deleted meanwhile")
                .isEmpty();
    }

    @Test
    void damageThatARestartedDriveHasForgottenIsTakenFromTheCatalogue() {
        BlobLayout blob = store(NOW);
        ShardId reported = blob.shard(1).orElseThrow().shard();
        answer(
                BlobCatalogueGrpc.getListPlacementsMethod(),
                _ -> ListPlacementsResponse.newBuilder()
                        .addBlobs(BlobProtoConverter.message(
                                new BlobPlacement(blob.blob(), 3, blob.shards(), Set.of(reported))))
                        .build());
        answer(ShardServiceGrpc.getCheckShardsMethod(), _ -> CheckShardsResponse.getDefaultInstance());

        VerifyBlobsResponse page = verifyBlobs(new BlobStatus.Live(blob, 0));

        assertThat(page.getDamaged(0).getPresent()).isEqualTo(2);
        assertThat(page.getDamaged(0).getMissingList())
                .singleElement()
                .returns(1, MissingShard::getSlot)
                .returns(true, MissingShard::getDamaged);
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

    @Test
    void contentsAreJudgedByTheWeakestStripeOfAllCalls() {
        BlobLayout intact = store(NOW.minusSeconds(3));
        BlobLayout decodable = store(NOW.minusSeconds(2));
        BlobLayout lost = store(NOW.minusSeconds(1));
        var _ = store(NOW.plusSeconds(3_600));
        damage(decodable, 0, 0);
        damage(decodable, 1, 1);
        damage(decodable, 2, STRIPES - 1);
        damage(lost, 0, 5, STRIPES - 1);
        damage(lost, 2, 5);

        List<VerifyBlobsResponse> pages = verifyContents();

        assertThat(readUnits)
                .as("the units of the blobs that existed at the start")
                .hasValue(3 * 3 * STRIPES);
        assertThat(pages.stream().mapToInt(VerifyBlobsResponse::getBlobs).sum()).isEqualTo(3);
        assertThat(pages.stream().mapToLong(VerifyBlobsResponse::getReadBytes).sum())
                .isEqualTo(3 * intact.length() * 3 / 2);
        assertThat(pages)
                .flatMap(VerifyBlobsResponse::getDamagedList)
                .extracting(DamagedBlob::getBlobId, DamagedBlob::getPresent, DamagedBlob::getMissingCount)
                .containsExactly(
                        tuple(IdBytesConverter.of(decodable.blob()), 2, 3),
                        tuple(IdBytesConverter.of(lost.blob()), 1, 2));
        assertThat(reported).isEqualTo(badStripes.keySet());
    }

    @Test
    void shardsThatAreReplacedDuringTheReadAreNoDamage() {
        BlobLayout old = store(NOW);
        old.shards().keySet().forEach(slot -> damage(old, slot, 0));
        BlobLayout moved = old.withShards(newShards());
        duringRead = () -> stored.set(0, moved);

        assertThat(verifyContents())
                .flatMap(VerifyBlobsResponse::getDamagedList)
                .isEmpty();

        assertThat(readUnits).hasValue(3 * (ContentVerification.UNITS_PER_DRIVE + STRIPES));
        assertThat(reported).isEmpty();
    }

    @Test
    void unitsOnASilentDriveAreUnknown() {
        BlobLayout blob = store(NOW);
        Map<Integer, ShardPlacement> shards = new HashMap<>(blob.shards());
        shards.put(2, new ShardPlacement(DriveId.create(), ShardId.create(NOW)));
        stored.set(0, blob.withShards(shards));
        damage(blob, 0, 7);

        VerifyBlobsResponse last = verifyContents().getLast();

        assertThat(last.getSilentList()).hasSize(1);
        assertThat(last.getDamaged(0).getPresent()).isOne();
        assertThat(last.getDamaged(0).getUnknown()).isOne();
        assertThat(reported).isEqualTo(badStripes.keySet());
    }

    private BlobLayout store(Instant created) {
        stored.add(new BlobLayout(
                BlobId.create(created), 2L * UNIT * STRIPES, new RedundancyScheme(2, 1), UNIT, newShards()));
        return stored.getLast();
    }

    private Map<Integer, ShardPlacement> newShards() {
        return three.stream()
                .collect(Collectors.toMap(three::indexOf, id -> new ShardPlacement(id, ShardId.create(NOW))));
    }

    private void damage(BlobLayout blob, int slot, Integer... stripes) {
        badStripes.put(IdBytesConverter.of(blob.shard(slot).orElseThrow().shard()), Set.of(stripes));
    }

    private List<VerifyBlobsResponse> verifyContents() {
        answer(BlobCatalogueGrpc.getListPlacementsMethod(), request -> {
            ListPlacementsResponse.Builder page = ListPlacementsResponse.newBuilder();
            stored.stream()
                    .map(blob -> BlobProtoConverter.message(new BlobPlacement(blob.blob(), 3, blob.shards(), Set.of())))
                    .filter(blob ->
                            ByteString.unsignedLexicographicalComparator().compare(blob.getBlobId(), request.getAfter())
                                    > 0)
                    .forEach(page::addBlobs);
            return page.build();
        });
        answer(
                BlobCatalogueGrpc.getLookUpBlobsMethod(),
                request -> LookUpBlobsResponse.newBuilder()
                        .addAllBlobs(stored.stream()
                                .filter(blob -> request.getBlobIdsList().contains(IdBytesConverter.of(blob.blob())))
                                .map(blob -> BlobProtoConverter.message(new BlobStatus.Live(blob, 0)))
                                .toList())
                        .build());
        answer(BlobCatalogueGrpc.getNoteBrokenShardsMethod(), request -> {
            reported.addAll(request.getShardIdsList());
            return NoteBrokenShardsResponse.getDefaultInstance();
        });
        answer(ShardServiceGrpc.getVerifyUnitsMethod(), this::verifyUnits);
        List<VerifyBlobsResponse> pages = new ArrayList<>();
        VerifyBlobsResponse page = VerifyBlobsResponse.getDefaultInstance();
        do {
            int before = readUnits.get();
            page = verification.verifyContents(VerifyBlobsRequest.newBuilder()
                    .setAfter(page.getNext())
                    .setPartial(page.getPartial())
                    .setUntilMillis(page.getUntilMillis())
                    .build());
            assertThat(readUnits.get() - before).isLessThanOrEqualTo(3 * ContentVerification.UNITS_PER_DRIVE);
            pages.add(page);
        } while (page.getMore());
        return pages;
    }

    private VerifyUnitsResponse verifyUnits(VerifyUnitsRequest request) {
        duringRead.run();
        VerifyUnitsResponse.Builder response = VerifyUnitsResponse.newBuilder();
        for (VerifyUnitsRequest.Range range : request.getRangesList()) {
            readUnits.addAndGet(range.getStripes());
            IntStream.range(range.getFirstStripe(), range.getFirstStripe() + range.getStripes())
                    .filter(badStripes.getOrDefault(range.getShardId(), Set.of())::contains)
                    .forEach(response.addResultsBuilder()::addBadStripes);
        }
        return response.build();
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
