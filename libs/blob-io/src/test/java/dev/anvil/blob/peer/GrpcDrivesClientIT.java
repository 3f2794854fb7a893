package dev.anvil.blob.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.anvil.blob.BlobIo;
import dev.anvil.blob.BlobIoSettings;
import dev.anvil.blob.BlobSink;
import dev.anvil.blob.BufferPool;
import dev.anvil.blob.ShardDamage;
import dev.anvil.blob.ShardDeletionReason;
import dev.anvil.blob.ShardException;
import dev.anvil.blob.ShardFailure;
import dev.anvil.blob.SilenceTimer;
import dev.anvil.blob.SingleShard;
import dev.anvil.blob.TooFewDrivesException;
import dev.anvil.blob.TooFewShardsException;
import dev.anvil.erasure.CodingKernelType;
import dev.anvil.erasure.ErasureCoding;
import dev.anvil.model.BlobId;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.ByteRange;
import dev.anvil.model.CatalogueStamp;
import dev.anvil.model.DriveId;
import dev.anvil.model.RedundancyScheme;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardPlacement;
import dev.anvil.runtime.channel.InProcessServers;
import dev.anvil.runtime.channel.ServiceChannelFactory;
import dev.anvil.runtime.credential.ClusterSecret;
import dev.anvil.runtime.credential.ServiceCredential;
import dev.anvil.runtime.memory.MemoryArea;
import dev.anvil.runtime.memory.MemoryBudget;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import io.grpc.Context;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
@RunsIn(Level.CI)
final class GrpcDrivesClientIT {
    private static final RedundancyScheme FOUR_TWO = new RedundancyScheme(4, 2);
    private static final int MEBIBYTE = 1 << 20;
    private static final CatalogueStamp STAMP = new CatalogueStamp(UUID.randomUUID(), 1);

    private final List<DriveId> ids = new ArrayList<>();
    private final Map<DriveId, MemoryNode> nodes = new ConcurrentHashMap<>();
    private final Map<DriveId, HostPort> addresses = new ConcurrentHashMap<>();
    private final Set<DriveId> suspects = ConcurrentHashMap.newKeySet();
    private final BufferPool buffers = new BufferPool(32L << 20);
    private final ServiceChannelFactory channels = new ServiceChannelFactory(
            new ServiceCredential(ClusterSecret.of("a secret for this test only"), InstantSource.system()),
            new InProcessServers(),
            Optional.empty());

    /** These nodes accept no sockets, so every test also shows that gRPC takes over. */
    private final ShardSockets sockets = new ShardSockets(
            channels, new MemoryBudget(1 << 30, 1 << 30).open("sockets", MemoryArea.DIRECT, 32 << 20), true);

    private final GrpcDrivesClient drives = new GrpcDrivesClient(
            channels,
            new DriveAddresses() {
                @Override
                public Optional<HostPort> addressOf(DriveId drive) {
                    return Optional.ofNullable(addresses.get(drive));
                }

                @Override
                public boolean isSuspect(DriveId drive) {
                    return suspects.contains(drive);
                }
            },
            BlobIoSettings.DEFAULT,
            buffers,
            sockets,
            () -> Optional.of(STAMP));
    private final BlobIo io = io(BlobIoSettings.DEFAULT);
    private final List<ShardDamage> damages = new ArrayList<>();

    @BeforeEach
    void startNodes() throws IOException {
        for (int i = 0; i < 6; i++) {
            DriveId id = DriveId.create();
            MemoryNode node = new MemoryNode();
            ids.add(id);
            nodes.put(id, node);
            addresses.put(id, node.address());
        }
    }

    @AfterEach
    void stop() {
        drives.close();
        sockets.close();
        nodes.values().forEach(MemoryNode::close);
    }

    @Test
    void blobsOfAllSizesAreReadBackUnchanged() throws IOException {
        for (int length : new int[] {
            0, 1, 64 << 10, (64 << 10) + 1, MEBIBYTE - 1, MEBIBYTE, MEBIBYTE + 1, 5 * MEBIBYTE + 3, 33 * MEBIBYTE
        }) {
            byte[] body = bytes(length);
            BlobLayout blob = write(body);
            assertThat(blob.missingSlots()).isEmpty();
            assertThat(read(blob, ByteRange.whole(length))).isEqualTo(body);
            if (length > 100) {
                assertThat(read(blob, new ByteRange(length / 2, length / 3)))
                        .isEqualTo(Arrays.copyOfRange(body, length / 2, length / 2 + length / 3));
            }
        }
        assertThat(damages).isEmpty();
    }

    @Test
    void concurrentBlobsShareTheStreamsOfTheirDrives() throws Exception {
        try (ExecutorService writers = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<?>> done = new ArrayList<>();
            for (int i = 0; i < 40; i++) {
                int length = i * 77_777;
                done.add(writers.submit(() -> {
                    byte[] body = bytes(length);
                    BlobLayout blob = write(body);
                    assertThat(read(blob, ByteRange.whole(length))).isEqualTo(body);
                    return null;
                }));
            }
            for (Future<?> one : done) {
                one.get();
            }
        }
        assertThat(openShards()).isZero();
    }

    @Test
    void endOfTheCallThatOpenedAStreamDoesNotDisturbOtherWrites() throws Exception {
        Context.CancellableContext call = Context.ROOT.withCancellation();
        call.call(() -> write(bytes(MEBIBYTE)));
        byte[] begin = bytes(9 * MEBIBYTE);
        byte[] end = bytes(9 * MEBIBYTE);
        InputStream cancellation = new InputStream() {
            @Override
            public int read() {
                call.cancel(null);
                return -1;
            }
        };
        BlobLayout blob = io.writer()
                .write(
                        BlobId.create(Instant.now()),
                        FOUR_TWO,
                        ids,
                        new SequenceInputStream(Collections.enumeration(List.of(
                                new ByteArrayInputStream(begin), cancellation, new ByteArrayInputStream(end)))));
        assertThat(blob.missingSlots()).isEmpty();
        assertThat(read(blob, ByteRange.whole(18 * MEBIBYTE))).startsWith(begin).endsWith(end);
    }

    @Test
    void flippedBitNeverReachesTheClient() throws IOException {
        byte[] body = bytes(9 * MEBIBYTE);
        BlobLayout blob = write(body);
        node(1).flipsBits = true;
        assertThat(read(blob, ByteRange.whole(body.length))).isEqualTo(body);
        assertThat(damages).extracting(ShardDamage::failure).containsExactly(ShardFailure.CORRUPT);
        node(2).flipsBits = true;
        node(3).flipsBits = true;
        assertThatThrownBy(() -> read(blob, ByteRange.whole(body.length))).isInstanceOf(TooFewShardsException.class);
    }

    @Test
    void deletedShardIsReportedAsUnknown() throws IOException {
        byte[] body = bytes(3 * MEBIBYTE);
        BlobLayout blob = write(body);
        node(0).sealed.clear();
        assertThat(read(blob, ByteRange.whole(body.length))).isEqualTo(body);
        assertThat(damages).extracting(ShardDamage::failure).containsExactly(ShardFailure.SHARD_UNKNOWN);
    }

    @Test
    void blobIsWrittenAgainWithoutAFullDrive() throws IOException {
        node(2).full = true;
        byte[] body = bytes(5 * MEBIBYTE);
        BlobLayout blob = write(body);
        assertIsCompleteOnFourDrives(blob);
        assertThat(read(blob, ByteRange.whole(body.length))).isEqualTo(body);
        node(2).full = false;
        assertThat(write(body).shards()).hasSize(6);
    }

    @Test
    void restartedNodeIsUsedAgain() throws IOException {
        byte[] body = bytes(2 * MEBIBYTE);
        write(body);
        int port = node(4).address().port();
        node(4).close();
        for (int i = 0; i < 5; i++) {
            BlobLayout blob = write(body);
            assertIsCompleteOnFourDrives(blob);
            assertThat(read(blob, ByteRange.whole(body.length))).isEqualTo(body);
        }
        nodes.put(ids.get(4), new MemoryNode(port));
        await().until(() -> {
            try {
                BlobLayout blob = write(bytes(300_000));
                io.writer().discard(blob);
                return blob.shards().size() == 6;
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        });
    }

    /**
     * All drives were slow at the same time, for example because of a busy disk below them or a network interruption.
     */
    @Test
    void drivesAreUsedAgainAfterAShortPauseOfAll() throws Exception {
        CountDownLatch gate = new CountDownLatch(1);
        nodes.values().forEach(node -> node.gate = gate);
        byte[] unit = new byte[BlobIoSettings.DEFAULT.unitBytes()];
        for (DriveId drive : ids) {
            // Fills the buffers between client and drive, until a write blocks and its stream is abandoned.
            assertThatThrownBy(() -> {
                        for (int i = 0; i < 1_000; i++) {
                            drives.write(
                                            drive,
                                            ShardId.create(Instant.now()),
                                            Duration.ofMillis(100),
                                            SilenceTimer.unlimited())
                                    .append(unit, 0, unit.length);
                        }
                    })
                    .hasMessageContaining("accepted no data");
        }
        gate.countDown();
        assertThat(write(bytes(MEBIBYTE)).missingSlots()).isEmpty();
        await().until(() -> write(bytes(MEBIBYTE)).shards().size() == 6);
    }

    @Test
    void concurrentWritesGiveUpOnAFrozenNodeAndReturnToIt() throws Exception {
        CountDownLatch gate = new CountDownLatch(1);
        node(2).gate = gate;
        suspects.add(ids.get(2));
        byte[] body = bytes(16 * MEBIBYTE);
        Callable<BlobLayout> put = () -> write(body);
        try (ExecutorService writers = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<BlobLayout> written : writers.invokeAll(List.of(put, put, put))) {
                assertIsCompleteOnFourDrives(written.get());
                assertThat(read(written.get(), ByteRange.whole(body.length))).isEqualTo(body);
            }
        }
        gate.countDown();
        await().until(() -> write(bytes(300_000)).shards().size() == 6);
    }

    @Test
    void silentCallIsCancelledIfItsDriveIsNotUp() {
        DriveAddresses nothingIsUp = _ -> Optional.empty();
        CompletableFuture<Void> call = new CompletableFuture<>();

        assertThatThrownBy(() -> nothingIsUp.awaitWhileUp(ids.getFirst(), call)).hasMessageContaining("UNAVAILABLE");
        assertThat(call).isCancelled();
    }

    @Test
    void movedDriveIsFoundAtItsNewNode() throws IOException {
        write(bytes(MEBIBYTE));
        MemoryNode newHome = new MemoryNode();
        node(0).close();
        nodes.put(ids.getFirst(), newHome);
        addresses.put(ids.getFirst(), newHome.address());
        assertThat(write(bytes(MEBIBYTE)).missingSlots()).isEmpty();
        assertThat(newHome.sealed).hasSize(1);
    }

    @Test
    void nodeThatDiesDuringAWriteCostsNoRedundancy() throws IOException {
        byte[] body = bytes(8 * MEBIBYTE);
        InputStream dying = new ByteArrayInputStream(body) {
            @Override
            public synchronized int read(byte[] target, int offset, int length) {
                if (available() < 4 * MEBIBYTE) {
                    node(3).close();
                }
                return super.read(target, offset, length);
            }
        };
        BlobLayout blob = io.writer().write(BlobId.create(Instant.now()), FOUR_TWO, ids, dying);
        assertIsCompleteOnFourDrives(blob);
        assertThat(read(blob, ByteRange.whole(body.length))).isEqualTo(body);
    }

    @Test
    void writeWithTooFewNodesFailsAndLeavesNoShards() {
        IntStream.range(0, 5).forEach(index -> node(index).close());
        assertThatThrownBy(() -> write(bytes(3 * MEBIBYTE)))
                .isInstanceOf(TooFewDrivesException.class)
                .hasMessageContaining(ids.getFirst().toString());
        await().until(() -> openShards() == 0 && nodes.values().stream().allMatch(node -> node.sealed.isEmpty()));
    }

    @Test
    void disconnectedClientLeavesNoShards() {
        InputStream broken = new ByteArrayInputStream(bytes(4 * MEBIBYTE)) {
            @Override
            public synchronized int read(byte[] target, int offset, int length) {
                if (available() < MEBIBYTE) {
                    throw new IllegalStateException("the client disconnected");
                }
                return super.read(target, offset, length);
            }
        };
        assertThatThrownBy(() -> io.writer().write(BlobId.create(Instant.now()), FOUR_TWO, ids, broken))
                .hasMessage("the client disconnected");
        await().until(() -> openShards() == 0);
        assertThat(nodes.values()).allMatch(node -> node.sealed.isEmpty());
    }

    @Test
    void rebuildsAndDeletesShards() throws IOException {
        byte[] body = bytes(3 * MEBIBYTE + 5);
        BlobLayout blob = write(body);
        DriveId target = DriveId.create();
        try (MemoryNode seventh = new MemoryNode()) {
            addresses.put(target, seventh.address());
            ShardPlacement fresh = new SingleShard(io).rebuild(blob, 5, target, damages::add);
            assertThat(seventh.sealed).hasSize(1);
            drives.delete(target, List.of(fresh.shard()), ShardDeletionReason.ABANDONED_WRITE, Duration.ofSeconds(5));
            assertThat(seventh.sealed).isEmpty();
        }
        assertThatThrownBy(() -> drives.delete(
                        DriveId.create(),
                        List.of(ShardId.create(Instant.now())),
                        ShardDeletionReason.ABANDONED_WRITE,
                        Duration.ofSeconds(1)))
                .isInstanceOf(ShardException.class);
    }

    @Test
    void drivesThatAreDownAreUsedLast() {
        DriveAddresses withoutTheFirst = new DriveAddresses() {
            @Override
            public Optional<HostPort> addressOf(DriveId drive) {
                return Optional.ofNullable(addresses.get(drive));
            }

            @Override
            public boolean isUp(DriveId drive) {
                return !drive.equals(ids.getFirst());
            }
        };
        try (GrpcDrivesClient seen = new GrpcDrivesClient(
                channels, withoutTheFirst, BlobIoSettings.DEFAULT, buffers, sockets, () -> Optional.of(STAMP))) {
            assertThat(ids).filteredOn(seen::isLikelyReachable).containsExactlyElementsOf(ids.subList(1, 6));
        }
    }

    private MemoryNode node(int index) {
        return Objects.requireNonNull(nodes.get(ids.get(index)));
    }

    private int openShards() {
        return nodes.values().stream().mapToInt(node -> node.open.size()).sum();
    }

    private BlobIo io(BlobIoSettings settings) {
        return new BlobIo(
                drives, ErasureCoding.choose(CodingKernelType.AUTO), settings, buffers, InstantSource.system());
    }

    private static void assertIsCompleteOnFourDrives(BlobLayout blob) {
        assertThat(blob.scheme()).hasToString("2+2");
        assertThat(blob.missingSlots()).isEmpty();
    }

    private BlobLayout write(byte[] body) throws IOException {
        return io.writer().write(BlobId.create(Instant.now()), FOUR_TWO, ids, new ByteArrayInputStream(body));
    }

    private byte[] read(BlobLayout blob, ByteRange range) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        io.reader().read(blob, range, BlobSink.to(out), damages::add);
        return out.toByteArray();
    }

    private static byte[] bytes(int length) {
        byte[] bytes = new byte[length];
        new Random(length).nextBytes(bytes);
        return bytes;
    }
}
