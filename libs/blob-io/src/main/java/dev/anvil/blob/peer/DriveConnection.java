package dev.anvil.blob.peer;

import dev.anvil.blob.Patience;
import dev.anvil.blob.ShardDeletionReason;
import dev.anvil.blob.ShardException;
import dev.anvil.blob.ShardFailure;
import dev.anvil.blob.ShardRead;
import dev.anvil.blob.ShardUnitRange;
import dev.anvil.model.CatalogueStamp;
import dev.anvil.model.DriveId;
import dev.anvil.model.ShardId;
import dev.anvil.model.Urgency;
import dev.anvil.runtime.channel.UrgencyHeader;
import dev.anvil.runtime.message.UuidBytes;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.storage.v1.DeleteShardsRequest;
import dev.anvil.storage.v1.DescribeDrivesRequest;
import dev.anvil.storage.v1.ShardServiceGrpc;
import io.grpc.CallOptions;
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

/** The connection to one drive: a write stream, which is reopened after a failure, and reads. */
final class DriveConnection {
    /** The protocol's limit for one call. */
    private static final int MAX_DELETES = 1000;

    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);
    private static final long RECONNECT_NANOS = Duration.ofMillis(500).toNanos();

    private final DriveId drive;
    private final HostPort address;
    private final ManagedChannel channel;
    private final Channel calls;
    private final DriveMethodDescriptors methods;
    private final Supplier<Optional<CatalogueStamp>> catalogue;
    private final DriveCircuitBreaker circuitBreaker;
    private final ReentrantLock lock = new ReentrantLock();
    private @Nullable DriveWriteStream stream;
    private volatile long reconnectedNanos = System.nanoTime() - RECONNECT_NANOS;

    DriveConnection(
            DriveId drive,
            HostPort address,
            ManagedChannel channel,
            Urgency urgency,
            DriveMethodDescriptors methods,
            Supplier<Optional<CatalogueStamp>> catalogue) {
        this.drive = drive;
        this.address = address;
        this.channel = channel;
        this.calls = UrgencyHeader.attach(urgency, channel);
        this.methods = methods;
        this.catalogue = catalogue;
        this.circuitBreaker = new DriveCircuitBreaker(drive, address);
    }

    HostPort address() {
        return address;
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
            var _ = ShardServiceGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(PROBE_TIMEOUT)
                    .describeDrives(DescribeDrivesRequest.getDefaultInstance());
            return false;
        } catch (StatusRuntimeException e) {
            Status.Code code = e.getStatus().getCode();
            return !channel.isShutdown() && (code == Status.Code.DEADLINE_EXCEEDED || code == Status.Code.UNAVAILABLE);
        }
    }

    void resetFailures() {
        circuitBreaker.resetFailures();
    }

    /** The write stream, ready to accept a unit. */
    DriveWriteStream writeStream(Duration timeout, Patience patience) {
        DriveWriteStream current = openStream();
        current.awaitReady(timeout, patience);
        return current;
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
                current = new DriveWriteStream(drive, stamp, circuitBreaker, methods.local(), System::nanoTime);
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
            newStream.start(calls.newCall(methods.writeShards(), DriveWriteStream.OPTIONS));
        } finally {
            Context.ROOT.detach(previous);
        }
    }

    ShardRead read(ShardUnitRange range, ShardRead.Listener listener) {
        resetBackoff();
        GrpcShardRead read = new GrpcShardRead(drive, range, catalogue.get(), listener, circuitBreaker);
        read.start(calls.newCall(methods.readShard(), CallOptions.DEFAULT));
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
