package dev.anvil.blob.peer;

import dev.anvil.blob.BlobIoSettings;
import dev.anvil.blob.BufferPool;
import dev.anvil.blob.ShardDeletionReason;
import dev.anvil.blob.ShardException;
import dev.anvil.blob.ShardFailure;
import dev.anvil.blob.ShardRead;
import dev.anvil.blob.ShardUnitRange;
import dev.anvil.blob.ShardWriter;
import dev.anvil.blob.SilenceTimer;
import dev.anvil.model.CatalogueStamp;
import dev.anvil.model.DriveId;
import dev.anvil.model.ShardId;
import dev.anvil.model.Urgency;
import dev.anvil.runtime.channel.LocalShards;
import dev.anvil.runtime.channel.ServiceChannelFactory;
import dev.anvil.runtime.channel.UrgencyHeader;
import dev.anvil.runtime.message.UuidBytes;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.runtime.trace.RequestTracer;
import dev.anvil.storage.v1.DeleteShardsRequest;
import dev.anvil.storage.v1.DescribeDrivesRequest;
import dev.anvil.storage.v1.ShardServiceGrpc;
import dev.anvil.storage.v1.ShardUnit;
import dev.anvil.storage.v1.SmallReadLimit;
import dev.anvil.storage.v1.WriteFrame;
import io.grpc.Channel;
import io.grpc.ConnectivityState;
import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The connection to one drive: a write stream, which is reopened after a failure, and the ways to read it. */
final class DriveConnection {
    /** The protocol's limit for one call. */
    private static final int MAX_DELETES = 1000;

    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);
    private static final long RECONNECT_NANOS = Duration.ofMillis(500).toNanos();

    /** A read of this many units gains more from a socket than it loses by waiting for a new one. */
    private static final int UNITS_WORTH_WAITING = 16;

    private final DriveId drive;
    private final HostPort address;
    private final ManagedChannel channel;
    private final Channel calls;
    private final Urgency urgency;
    private final boolean local;
    private final Supplier<Optional<LocalShards>> localShards;
    private final SmallReads smallReads;
    private final ShardSockets sockets;
    private final BufferPool buffers;
    private final Supplier<Optional<CatalogueStamp>> catalogue;
    private final DriveCircuitBreaker circuitBreaker;
    private final ReentrantLock lock = new ReentrantLock();
    private @Nullable DriveWriteStream stream;
    private volatile long reconnectedNanos = System.nanoTime() - RECONNECT_NANOS;

    DriveConnection(
            DriveId drive,
            HostPort address,
            ServiceChannelFactory channels,
            Urgency urgency,
            ShardSockets sockets,
            BufferPool buffers,
            Supplier<Optional<CatalogueStamp>> catalogue) {
        this.drive = drive;
        this.address = address;
        this.channel = channels.openForData(address);
        this.calls = UrgencyHeader.attach(urgency, channel);
        this.urgency = urgency;
        this.local = channels.isLocal(address);
        this.localShards = channels.localShards(address);
        this.smallReads = new SmallReads(channel, System::nanoTime);
        this.sockets = sockets;
        this.buffers = buffers;
        this.catalogue = catalogue;
        this.circuitBreaker = new DriveCircuitBreaker(drive, address);
    }

    HostPort address() {
        return address;
    }

    boolean isLocal() {
        return local;
    }

    boolean isLikelyReachable() {
        return circuitBreaker.isLikelyReachable();
    }

    boolean cannotConnect() {
        return channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE;
    }

    /** Makes a call that waits for no disk. A node that is starting counts as silent. */
    boolean isNodeSilent() {
        try {
            var _ = node().describeDrives(DescribeDrivesRequest.getDefaultInstance());
            return false;
        } catch (StatusRuntimeException e) {
            Status.Code code = e.getStatus().getCode();
            return !channel.isShutdown() && (code == Status.Code.DEADLINE_EXCEEDED || code == Status.Code.UNAVAILABLE);
        }
    }

    /** Connects now, and forgets the failures from before the node's start. Returns whether the node has answered. */
    boolean reconnect() {
        resetBackoff();
        boolean answered = !isNodeSilent();
        if (answered) {
            resetFailures();
        }
        return answered;
    }

    ShardServiceGrpc.ShardServiceBlockingStub node() {
        return ShardServiceGrpc.newBlockingStub(channel).withDeadlineAfter(PROBE_TIMEOUT);
    }

    void resetFailures() {
        circuitBreaker.resetFailures();
    }

    /**
     * The write stream must be ready even if the shard will not use it, so that a write learns of an unreachable drive
     * before it has consumed its content.
     */
    ShardWriter write(ShardId shard, Duration openTimeout, Duration timeout, SilenceTimer silenceTimer) {
        DriveWriteStream current = openStream();
        current.awaitReady(openTimeout, silenceTimer);
        Optional<CatalogueStamp> stamp = catalogue.get();
        return new RoutingShardWriter((unitBytes, unitsFollow) -> socketFor(unitBytes, unitsFollow)
                .map(socket -> write(socket, shard, stamp, timeout, silenceTimer))
                .orElseGet(() -> new GrpcShardWriter(current, shard, timeout, silenceTimer)));
    }

    private ShardWriter write(
            ShardSocket socket,
            ShardId shard,
            Optional<CatalogueStamp> stamp,
            Duration timeout,
            SilenceTimer silenceTimer) {
        SocketShardWriter writer = new SocketShardWriter(socket, drive, buffers, timeout, silenceTimer, failure -> {
            if (failure.failure() == ShardFailure.DRIVE_FAILED) {
                circuitBreaker.onWriteRefused();
            }
        });
        writer.start(
                WriteFrame.newBuilder()
                        .setDriveId(drive.toString())
                        .setShardId(UuidBytes.of(shard.value()))
                        .setCatalogue(StampProtoConverter.message(stamp))
                        .build(),
                urgency);
        return writer;
    }

    private Optional<ShardSocket> socketFor(int unitBytes, boolean worthWaiting) {
        return isLocal() || unitBytes < ShardSockets.MIN_SHARD_BYTES
                ? Optional.empty()
                : sockets.take(address, worthWaiting, () -> !isNodeSilent());
    }

    private DriveWriteStream openStream() {
        Optional<CatalogueStamp> stamp = catalogue.get();
        lock.lock();
        try {
            DriveWriteStream current = stream;
            if (current != null) {
                current.closeUnlessFor(stamp);
            }
            if (current == null || current.isClosed()) {
                circuitBreaker.requirePermission();
                resetBackoff();
                current = new DriveWriteStream(drive, stamp, circuitBreaker, local, System::nanoTime);
                start(current);
                stream = current;
            }
            return current;
        } finally {
            lock.unlock();
        }
    }

    /** gRPC would otherwise cancel the stream, which all writes share, at the end of the call that opens it. */
    private void start(DriveWriteStream newStream) {
        Context previous = Context.ROOT.attach();
        try {
            newStream.start(calls.newCall(ShardServiceGrpc.getWriteShardsMethod(), DriveWriteStream.OPTIONS));
        } finally {
            Context.ROOT.detach(previous);
        }
    }

    /** Chooses the cheapest way. Only a call of its own carries a trace to the node. */
    ShardRead read(ShardUnitRange range, ShardRead.Listener listener) {
        resetBackoff();
        Optional<CatalogueStamp> stamp = catalogue.get();
        if (RequestTracer.isTracing()) {
            return readByGrpc(range, stamp, listener);
        }
        Optional<LocalShards> ownNode = localShards.get();
        if (ownNode.isPresent()) {
            LocalShardRead read = new LocalShardRead(range, listener);
            read.start(ownNode.get(), stamp, urgency);
            return read;
        }
        if (urgency == Urgency.CLIENT && isOneSmallUnit(range)) {
            Supplier<ShardRead> ordinaryCall = () -> readByGrpc(range, stamp, listener);
            return smallReads
                    .tryRead(GrpcShardRead.request(range, stamp), unit -> deliver(unit, range, listener), ordinaryCall)
                    .orElseGet(ordinaryCall);
        }
        Optional<ShardSocket> socket = socketFor(range.unitBytes(), range.stripes() >= UNITS_WORTH_WAITING);
        if (socket.isPresent()) {
            // A node delays background reads on purpose.
            Duration silence = urgency == Urgency.CLIENT
                    ? BlobIoSettings.DEFAULT.hangTimeout()
                    : BlobIoSettings.DEFAULT.readTimeout();
            SocketShardRead read = new SocketShardRead(
                    socket.get(), range, listener, buffers, silence, rest -> readByGrpc(rest, stamp, listener));
            read.start(GrpcShardRead.request(range, stamp), urgency);
            return read;
        }
        return readByGrpc(range, stamp, listener);
    }

    private static boolean isOneSmallUnit(ShardUnitRange range) {
        return range.stripes() == 1
                && range.unitBytes() > 0
                && range.unitBytes() < SmallReadLimit.SMALL_READ_LIMIT_BYTES_VALUE;
    }

    private void deliver(ShardUnit onlyUnit, ShardUnitRange range, ShardRead.Listener listener) {
        circuitBreaker.onReached();
        try {
            listener.onUnit(ReceivedUnits.copy(onlyUnit, range, range.firstStripe(), buffers));
        } catch (ShardException defect) {
            listener.onFailure(defect);
        }
    }

    private ShardRead readByGrpc(ShardUnitRange range, Optional<CatalogueStamp> stamp, ShardRead.Listener listener) {
        GrpcShardRead read = new GrpcShardRead(drive, range, stamp, listener, buffers, circuitBreaker);
        read.start(calls.newCall(ShardServiceGrpc.getReadShardMethod(), GrpcShardRead.OPTIONS));
        return read;
    }

    void delete(List<ShardId> shards, ShardDeletionReason reason, Duration timeout, DriveAddresses addresses) {
        resetBackoff();
        try {
            for (int from = 0; from < shards.size(); from += MAX_DELETES) {
                DeleteShardsRequest.Builder request = DeleteShardsRequest.newBuilder()
                        .setDriveId(drive.toString())
                        .setReason(message(reason))
                        .setCatalogue(StampProtoConverter.message(catalogue.get()));
                for (ShardId shard : shards.subList(from, Math.min(shards.size(), from + MAX_DELETES))) {
                    request.addShardIds(UuidBytes.of(shard.value()));
                }
                var _ = addresses.awaitWhileUp(
                        drive,
                        ShardServiceGrpc.newFutureStub(calls)
                                .withDeadlineAfter(timeout.toNanos(), TimeUnit.NANOSECONDS)
                                .deleteShards(request.build()));
            }
        } catch (StatusRuntimeException e) {
            ShardException failure = ShardExceptions.of(drive, e.getStatus(), e.getTrailers());
            if (failure.failure() == ShardFailure.UNREACHABLE) {
                circuitBreaker.onUnreachable(failure);
            }
            throw failure;
        }
    }

    private static dev.anvil.storage.v1.DeletionReason message(ShardDeletionReason reason) {
        return switch (reason) {
            case RECLAIM -> dev.anvil.storage.v1.DeletionReason.DELETION_REASON_RECLAIM;
            case SWEEP -> dev.anvil.storage.v1.DeletionReason.DELETION_REASON_SWEEP;
            case ABANDONED_WRITE -> dev.anvil.storage.v1.DeletionReason.DELETION_REASON_ABANDONED_WRITE;
        };
    }

    /** gRPC's backoff between connection attempts grows to minutes, which is too long for a node that has returned. */
    private void resetBackoff() {
        long now = System.nanoTime();
        if (now - reconnectedNanos > RECONNECT_NANOS && cannotConnect()) {
            reconnectedNanos = now;
            channel.resetConnectBackoff();
        }
    }

    void close() {
        channel.shutdownNow();
    }
}
