package dev.anvil.blob.peer;

import dev.anvil.blob.BufferPool;
import dev.anvil.blob.FetchedUnit;
import dev.anvil.blob.ShardException;
import dev.anvil.blob.ShardFailure;
import dev.anvil.blob.ShardRead;
import dev.anvil.blob.ShardUnitRange;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.CatalogueStamp;
import dev.anvil.model.DriveId;
import dev.anvil.runtime.message.UuidBytes;
import dev.anvil.storage.v1.ReadShardRequest;
import dev.anvil.storage.v1.ShardUnit;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A call that streams units as they are requested. */
final class GrpcShardRead extends ClientCall.Listener<ShardUnit> implements ShardRead {
    /** A parsed message can need many times its size, so none may be much larger than a unit. */
    static final CallOptions OPTIONS = CallOptions.DEFAULT.withMaxInboundMessageSize(BlobLayout.MAX_UNIT_BYTES + 1024);

    private final DriveId drive;
    private final ShardUnitRange range;
    private final Optional<CatalogueStamp> catalogue;
    private final Listener listener;
    private final BufferPool buffers;
    private final DriveCircuitBreaker circuitBreaker;
    private @Nullable ClientCall<ReadShardRequest, ShardUnit> call;
    private int nextStripe;
    private boolean finished;

    /** Whether the drive has started to respond. If the connection breaks later, the next one may still work. */
    private boolean reached;

    /** Whether all units have arrived, so that the call ends by itself. Volatile, because any thread may cancel. */
    private volatile boolean complete;

    GrpcShardRead(
            DriveId drive,
            ShardUnitRange range,
            Optional<CatalogueStamp> catalogue,
            Listener listener,
            BufferPool buffers,
            DriveCircuitBreaker circuitBreaker) {
        this.drive = drive;
        this.range = range;
        this.catalogue = catalogue;
        this.listener = listener;
        this.buffers = buffers;
        this.circuitBreaker = circuitBreaker;
        this.nextStripe = range.firstStripe();
    }

    void start(ClientCall<ReadShardRequest, ShardUnit> newCall) {
        call = newCall;
        newCall.start(this, new Metadata());
        newCall.sendMessage(request(range, catalogue));
        newCall.halfClose();
    }

    static ReadShardRequest request(ShardUnitRange range, Optional<CatalogueStamp> catalogue) {
        return ReadShardRequest.newBuilder()
                .setDriveId(range.shard().drive().toString())
                .setShardId(UuidBytes.of(range.shard().shard().value()))
                .setFirstStripe(range.firstStripe())
                .setStripes(range.stripes())
                .setCatalogue(StampProtoConverter.message(catalogue))
                .build();
    }

    @Override
    public void request(int units) {
        call().request(units);
    }

    @Override
    public void cancel() {
        if (!complete) {
            call().cancel("no longer needed", null);
        }
    }

    @Override
    public void onHeaders(Metadata headers) {
        reached = true;
    }

    @Override
    public void onMessage(ShardUnit unit) {
        if (finished) {
            return;
        }
        FetchedUnit fetched;
        try {
            fetched = ReceivedUnits.copy(unit, range, nextStripe, buffers);
        } catch (ShardException defect) {
            abort(defect);
            return;
        }
        nextStripe++;
        finished = nextStripe == range.firstStripe() + range.stripes();
        complete = finished;
        listener.onUnit(fetched);
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
        if (status.getCode() == Status.Code.UNAVAILABLE && !reached) {
            circuitBreaker.onUnreachable(ShardExceptions.of(drive, status, trailers));
        } else if (status.isOk()) {
            circuitBreaker.onReached();
        }
        if (!finished) {
            finished = true;
            listener.onFailure(
                    status.isOk()
                            ? new ShardException(
                                    ShardFailure.CORRUPT,
                                    "shard " + range.shard() + " ends before stripe " + nextStripe)
                            : ShardExceptions.of(drive, status, trailers));
        }
    }

    /**
     * Cancels a running call. A call that is closed must not be cancelled, because another thread may still be sending
     * its request.
     */
    private void abort(ShardException failure) {
        finished = true;
        cancel();
        listener.onFailure(failure);
    }

    private ClientCall<ReadShardRequest, ShardUnit> call() {
        return Objects.requireNonNull(call, "the read was not started");
    }
}
