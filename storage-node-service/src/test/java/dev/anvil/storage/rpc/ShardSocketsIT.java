package dev.anvil.storage.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.anvil.blob.BlobIoSettings;
import dev.anvil.blob.BufferPool;
import dev.anvil.blob.FetchedUnit;
import dev.anvil.blob.ShardException;
import dev.anvil.blob.ShardFailure;
import dev.anvil.blob.ShardRead;
import dev.anvil.blob.ShardUnitRange;
import dev.anvil.blob.ShardWriter;
import dev.anvil.blob.SilenceTimer;
import dev.anvil.blob.peer.GrpcDrivesClient;
import dev.anvil.blob.peer.ShardSockets;
import dev.anvil.model.CatalogueStamp;
import dev.anvil.model.DriveId;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardPlacement;
import dev.anvil.runtime.channel.ServiceChannelFactory;
import dev.anvil.runtime.credential.ClusterSecret;
import dev.anvil.runtime.credential.ServiceCredential;
import dev.anvil.runtime.memory.MemoryAccount;
import dev.anvil.runtime.memory.MemoryArea;
import dev.anvil.runtime.memory.MemoryBudget;
import dev.anvil.runtime.socket.ClusterSocket;
import dev.anvil.runtime.tls.ClusterTls;
import dev.anvil.storage.rpc.FaultyRelay.Fault;
import dev.anvil.storage.v1.ReadShardRequest;
import dev.anvil.storage.v1.SocketRequest;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Seed;
import dev.anvil.testkit.Tool;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The client of the gateway and a real storage node, with a network between them that fails. */
@RunsIn(Level.CI)
@Timeout(120)
@ParameterizedClass(name = "TLS: {0}")
@ValueSource(booleans = {false, true})
@SuppressWarnings("NullAway.Init") // The fields are set before each test.
class ShardSocketsIT {
    private static final int UNIT = 256 << 10;
    private static final int UNITS = 40;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @Parameter
    boolean tls;

    @TempDir
    Path folder;

    private final byte[] content = new byte[UNITS * UNIT];
    private final MeterRegistry meters = new SimpleMeterRegistry();
    private final MemoryAccount memory = new MemoryBudget(1 << 30, 1 << 30).open("sockets", MemoryArea.DIRECT, 8 << 20);
    private volatile CatalogueStamp stamp = new CatalogueStamp(UUID.randomUUID(), 1);
    private RunningNode node;
    private FaultyRelay network;
    private ServiceChannelFactory channels;
    private ShardSockets sockets;
    private GrpcDrivesClient drives;
    private DriveId drive;

    @BeforeEach
    void start() throws IOException {
        Seed.random().nextBytes(content);
        node = RunningNode.start(folder.resolve("drives"), 1, tls ? certificate(folder) : new String[0]);
        network = new FaultyRelay(node.port());
        channels = node.bean(ServiceChannelFactory.class);
        drive = DriveId.parse(node.drives().getFirst().getDriveId());
        connect(true);
    }

    private void connect(boolean withSockets) {
        sockets = new ShardSockets(channels, memory, withSockets);
        meters.clear();
        sockets.bindTo(meters);
        drives = new GrpcDrivesClient(
                channels,
                _ -> Optional.of(network.address()),
                BlobIoSettings.DEFAULT,
                new BufferPool(8 << 20, sockets.buffers()),
                sockets,
                () -> Optional.of(stamp));
    }

    private static String[] certificate(Path folder) {
        String request = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=node"
                + " -keyout key.pem -out node.pem -addext subjectAltName=DNS:" + ClusterTls.NAME;
        new Tool(folder, Map.of()).run(request.split(" ", -1)).succeeded();
        return new String[] {
            "--ANVIL_CLUSTER_TLS_CERTIFICATE=" + folder.resolve("node.pem"),
            "--ANVIL_CLUSTER_TLS_CA=" + folder.resolve("node.pem"),
            "--ANVIL_CLUSTER_TLS_KEY=" + folder.resolve("key.pem")
        };
    }

    @AfterEach
    void stop() throws IOException {
        disconnect();
        network.close();
        node.close();
    }

    private void disconnect() {
        drives.close();
        sockets.close();
    }

    @Test
    void longShardsOfAnyLengthUseOneSocket() throws Exception {
        openSocket();
        double byGrpc = transfers("grpc");
        int opened = network.sockets();

        for (int length : new int[] {64 << 10, UNIT - 1, UNIT, UNIT + 1, 8 * UNIT, 9 * UNIT - 5, content.length}) {
            ShardPlacement shard = write(length);
            awaitIdleSocket(shard);
            assertThat(Arrays.mismatch(read(shard, 0, Math.ceilDiv(length, UNIT)), content))
                    .isEqualTo(length == content.length ? -1 : length);
        }

        assertThat(transfers("socket")).isGreaterThanOrEqualTo(14);
        // The sender of a seal may return its socket a moment after the answer.
        assertThat(transfers("grpc") - byGrpc).isLessThanOrEqualTo(network.sockets() - opened);
        assertThat(network.sockets() - opened).isLessThan(3);
    }

    @Test
    void shortShardsAndTheSettingUseGrpc() throws Exception {
        assertThat(read(write(4096), 0, 1, 4096)).hasSize(4096);
        disconnect();
        connect(false);
        assertThat(read(write(content.length), 0, UNITS)).isEqualTo(content);

        assertThat(network.sockets()).isZero();
    }

    @ParameterizedTest
    @EnumSource(names = {"REFUSE", "CUT_ALL"})
    void blockedSocketsFailNoTransferAndAreReported(Fault fault) throws Exception {
        network.set(fault);
        ShardPlacement shard = write(content.length);

        await().until(() -> Arrays.equals(read(shard, 0, UNITS), content) && blockedNodes() == 1);
        assertThat(transfers("socket")).isZero();

        network.set(Fault.NONE);
        awaitIdleSocket(shard);
        assertThat(blockedNodes()).isZero();
    }

    @Test
    void refusalsKeepTheirReasonAndTheSocket() throws Exception {
        ShardPlacement stored = openSocket();
        int opened = network.sockets();

        assertFails(() -> read(new ShardPlacement(drive, newShard()), 0, UNITS), ShardFailure.SHARD_UNKNOWN);
        assertFails(() -> read(new ShardPlacement(DriveId.create(), stored.shard()), 0, 1), ShardFailure.DRIVE_UNKNOWN);
        stamp = new CatalogueStamp(UUID.randomUUID(), 1);
        assertFails(() -> read(stored, 0, 1), ShardFailure.DRIVE_FOREIGN);
        assertFails(() -> write(content.length), ShardFailure.DRIVE_FOREIGN);

        assertThat(network.sockets()).isEqualTo(opened);
    }

    @Test
    void abortedWriteLeavesNoShard() throws Exception {
        ShardPlacement stored = openSocket();
        ShardId shard = newShard();
        ShardWriter writer = drives.write(drive, shard, TIMEOUT, SilenceTimer.unlimited());
        writer.append(content, 0, UNIT);
        writer.abort();

        awaitIdleSocket(stored);
        assertFails(() -> read(new ShardPlacement(drive, shard), 0, 1), ShardFailure.SHARD_UNKNOWN);
        assertThat(node.drives().getFirst().getSealedShards()).isOne();
    }

    /** Each read gets its own units, although the sockets of the others still carry theirs. */
    @Test
    void cancelledReadsDoNotDisturbOthers() throws Exception {
        ShardPlacement shard = openSocket();
        Random random = Seed.random();

        for (int i = 0; i < 100; i++) {
            ShardRead cancelled = drives.read(new ShardUnitRange(shard, 0, 1 + random.nextInt(12), UNIT), new Units());
            cancelled.request(random.nextInt(3));
            cancelled.cancel();
            int first = random.nextInt(UNITS - 2);
            assertThat(read(shard, first, 2)).isEqualTo(Arrays.copyOfRange(content, first * UNIT, (first + 2) * UNIT));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"CORRUPT", "CUT"})
    void damageOnTheWayNeverYieldsWrongBytes(Fault fault) throws Exception {
        ShardPlacement shard = openSocket();

        network.set(fault);
        if (fault == Fault.CORRUPT && !tls) {
            assertFails(() -> read(shard, 0, UNITS), ShardFailure.CORRUPT);
        } else {
            assertThat(read(shard, 0, UNITS)).isEqualTo(content);
        }
        awaitIdleSocket(shard);
        network.set(fault);
        assertFails(() -> write(content.length), ShardFailure.CORRUPT, ShardFailure.UNREACHABLE);

        assertThat(read(shard, 0, UNITS)).isEqualTo(content);
        assertThat(node.drives().getFirst().getSealedShards()).isOne();
    }

    @Test
    void readOnASilentSocketContinuesByGrpc() throws Exception {
        ShardPlacement shard = openSocket();
        network.set(Fault.HANG);

        assertThat(read(shard, 0, UNITS)).isEqualTo(content);
    }

    @Test
    void writerGivesUpOnAHungNodeAfterAWindowOfUnits() throws Exception {
        disconnect();
        sockets = new ShardSockets(channels, memory, true);
        meters.clear();
        sockets.bindTo(meters);
        BlobIoSettings usual = BlobIoSettings.DEFAULT;
        BlobIoSettings impatient = new BlobIoSettings(
                usual.unitBytes(),
                usual.smallBytes(),
                usual.hangTimeout(),
                Duration.ofSeconds(3),
                usual.sealTimeout(),
                usual.suspectTimeout(),
                usual.readTimeout(),
                usual.downTimeout(),
                usual.minHedge(),
                usual.maxHedge(),
                usual.readAheadUnits());
        drives = new GrpcDrivesClient(
                channels,
                _ -> Optional.of(network.address()),
                impatient,
                new BufferPool(0),
                sockets,
                () -> Optional.of(stamp));
        var _ = openSocket();
        network.set(Fault.HANG);
        ShardWriter writer = drives.write(drive, newShard(), TIMEOUT, SilenceTimer.unlimited());
        AtomicInteger accepted = new AtomicInteger();

        assertThatThrownBy(() -> {
                    for (; accepted.get() < UNITS; accepted.incrementAndGet()) {
                        writer.append(content, 0, UNIT);
                    }
                })
                .hasMessageContaining("accepted no data");
        assertThat(accepted).hasValueLessThanOrEqualTo(9);
    }

    @Test
    void stoppingNodeCompletesAShardThatHasBegun() throws Exception {
        var _ = openSocket();
        ShardWriter writer = drives.write(drive, newShard(), TIMEOUT, SilenceTimer.unlimited());
        for (int i = 0; i < 10; i++) {
            writer.append(content, 0, UNIT);
        }
        int port = node.port();

        CompletableFuture<Void> stopped = CompletableFuture.runAsync(node::stop, Thread::startVirtualThread);
        await().untilAsserted(() ->
                assertThatIOException().isThrownBy(() -> new Socket(InetAddress.getLoopbackAddress(), port).close()));

        assertThat(writer.appendAndSeal(content, 0, UNIT)).succeedsWithin(TIMEOUT);
        assertThat(stopped).succeedsWithin(TIMEOUT);
    }

    @Test
    void clientsWithoutTheSecretOrTheCertificateGetNothing() throws Exception {
        ShardPlacement shard = openSocket();
        Optional<ClusterTls> own = tls ? Optional.of(node.bean(ClusterTls.class)) : Optional.empty();
        ServiceCredential valid = node.bean(ServiceCredential.class);
        ServiceCredential other =
                new ServiceCredential(ClusterSecret.of("another secret of a test"), InstantSource.system());
        Path foreign = Files.createDirectory(folder.resolve("foreign"));
        var _ = certificate(foreign);
        Optional<ClusterTls> stranger = ClusterTls.of(Map.of(
                "ANVIL_CLUSTER_TLS_CERTIFICATE", foreign.resolve("node.pem").toString(),
                "ANVIL_CLUSTER_TLS_KEY", foreign.resolve("key.pem").toString(),
                "ANVIL_CLUSTER_TLS_CA",
                        (tls ? folder : foreign).resolve("node.pem").toString()));

        assertThatIOException()
                .isThrownBy(() -> ClusterSocket.connect(network.address(), own, other, sockets.buffers()));
        assertThatIOException()
                .isThrownBy(() -> ClusterSocket.connect(network.address(), stranger, valid, sockets.buffers()));
        if (tls) {
            assertThatIOException()
                    .isThrownBy(
                            () -> ClusterSocket.connect(network.address(), Optional.empty(), valid, sockets.buffers()));
        }
        try (ClusterSocket socket = channels.openSocket(network.address(), sockets.buffers())) {
            socket.send(SocketRequest.newBuilder()
                    .setProof(other.currentProof())
                    .setRead(ReadShardRequest.newBuilder()
                            .setDriveId(drive.toString())
                            .setShardId(IdProtoConverter.bytes(shard.shard())))
                    .build()
                    .toByteArray());
            assertThatThrownBy(() -> socket.receive(UNIT)).isInstanceOf(EOFException.class);
        }
    }

    @Test
    void transfersBeyondTheMemoryOfTheSocketsUseGrpc() throws Exception {
        ShardPlacement shard = openSocket();
        List<ShardRead> stalled = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            stalled.add(drives.read(new ShardUnitRange(shard, 0, UNITS, UNIT), new Units()));
        }

        assertThat(read(shard, 0, UNITS)).isEqualTo(content);
        assertThat(network.sockets()).isLessThanOrEqualTo(memory.maxItems(768 << 10));
        stalled.forEach(ShardRead::cancel);
    }

    /** Returns a shard with the whole content. */
    private ShardPlacement openSocket() throws Exception {
        ShardPlacement shard = write(content.length);
        awaitIdleSocket(shard);
        return shard;
    }

    private void awaitIdleSocket(ShardPlacement shard) {
        await().until(() -> {
            double before = transfers("socket");
            return read(shard, 0, 1).length > 0 && transfers("socket") > before;
        });
    }

    private double transfers(String way) {
        return meters.get("anvil.shard.transfers")
                .tag("way", way)
                .functionCounter()
                .count();
    }

    private double blockedNodes() {
        return meters.get("anvil.shard.sockets.blocked").gauge().value();
    }

    private static ShardId newShard() {
        return ShardId.create(Instant.now());
    }

    private ShardPlacement write(int length) throws Exception {
        ShardId shard = newShard();
        ShardWriter writer = drives.write(drive, shard, TIMEOUT, SilenceTimer.unlimited());
        try {
            int offset = 0;
            for (; length - offset > UNIT; offset += UNIT) {
                writer.append(content, offset, UNIT);
            }
            writer.appendAndSeal(content, offset, length - offset).get();
        } finally {
            writer.abort();
        }
        return new ShardPlacement(drive, shard);
    }

    private byte[] read(ShardPlacement shard, int first, int count) throws Exception {
        return read(shard, first, count, UNIT);
    }

    private byte[] read(ShardPlacement shard, int first, int count, int unitBytes) throws Exception {
        Units units = new Units();
        ShardRead read = drives.read(new ShardUnitRange(shard, first, count, unitBytes), units);
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (int i = 0; i < count; i++) {
            read.request(1);
            all.writeBytes(units.arrived.take().get());
        }
        return all.toByteArray();
    }

    private static void assertFails(Callable<?> transfer, ShardFailure... expected) {
        assertThatThrownBy(transfer::call)
                .satisfies(thrown -> assertThat(thrown instanceof ExecutionException ? thrown.getCause() : thrown)
                        .isInstanceOfSatisfying(
                                ShardException.class,
                                failure -> assertThat(failure.failure())
                                        .as("%s", failure)
                                        .isIn((Object[]) expected)));
    }

    private static final class Units implements ShardRead.Listener {
        private final BlockingQueue<CompletableFuture<byte[]>> arrived = new LinkedBlockingQueue<>();

        @Override
        public void onUnit(FetchedUnit unit) {
            byte[] bytes = new byte[unit.length()];
            unit.bytes().view().get(bytes);
            unit.bytes().release();
            arrived.add(CompletableFuture.completedFuture(bytes));
        }

        @Override
        public void onFailure(ShardException failure) {
            arrived.add(CompletableFuture.failedFuture(failure));
        }
    }
}
