package dev.anvil.storage.rpc;

import dev.anvil.model.DriveId;
import dev.anvil.model.ShardId;
import dev.anvil.model.Urgency;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.storage.drive.LocalDrives;
import dev.anvil.storage.engine.Drive;
import dev.anvil.storage.engine.StorageFailure;
import dev.anvil.storage.engine.UnitData;
import dev.anvil.storage.engine.disk.DiskBudget;
import dev.anvil.storage.v1.Seal;
import dev.anvil.storage.v1.WriteAnswer;
import dev.anvil.storage.v1.WriteFrame;
import io.grpc.stub.StreamObserver;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Handles one write stream. The next frame is requested only after the previous one has been written to the file, so
 * gRPC's flow control slows down the senders of a slow drive and nothing is queued here. (Senders in the same process
 * queue a few frames in the transport.) Responses are sent from the
 * thread that syncs the drive. When the node stops, shards that have begun are completed, new ones are rejected, and
 * then the stream ends.
 */
final class WriteStream implements StreamObserver<WriteFrame> {
    /** Limits the memory for failed shards whose senders never acknowledge the failure. */
    private static final int MAX_FAILED = 10_000;

    private final LocalDrives drives;
    private final WriteResponseSender responses;
    private final Urgency urgency;
    private final boolean verified;
    private @Nullable DriveId drive;

    /**
     * Shards that have begun and not ended. Guarded by this, like {@link #stopping}, because a shutdown comes from
     * another thread.
     */
    private final Set<ShardId> open = new HashSet<>();

    private boolean stopping;

    /** Failed shards whose sender may not know yet. Further frames for them are ignored. */
    private final Set<ShardId> failed = new LinkedHashSet<>();

    private boolean closed;

    /** @param verified whether the sender has computed the checksums on the same memory that the drive gets */
    WriteStream(LocalDrives drives, StreamObserver<WriteAnswer> out, Urgency urgency, boolean verified) {
        this.verified = verified;
        this.urgency = urgency;
        this.drives = drives;
        this.responses = new WriteResponseSender(out);
    }

    /** Ends the stream when the node stops. Otherwise clients would keep using it. */
    synchronized void stop() {
        stopping = true;
        completeIfStopped();
    }

    @Override
    public void onNext(WriteFrame frame) {
        onNext(frame, frame.getUnit().getData().asReadOnlyByteBuffer());
    }

    /** @param content the data of the frame's unit, which is not used after this call */
    void onNext(WriteFrame frame, ByteBuffer content) {
        try {
            if (!closed) {
                handle(driveOf(frame), frame, unitOf(frame, content));
            }
        } catch (RuntimeException e) {
            // This failure concerns the whole stream: a foreign or unknown drive, or a violation of the protocol.
            dropOpenShards();
            responses.fail(StorageFailureMapping.toStatus(e));
        }
    }

    @Override
    public void onError(Throwable cancelled) {
        dropOpenShards();
    }

    /** The client has cancelled the call, so no response is sent. */
    void cancelled() {
        responses.abandon();
    }

    @Override
    public void onCompleted() {
        dropOpenShards();
        responses.completeAfterPendingResponses();
    }

    private Optional<UnitData> unitOf(WriteFrame frame, ByteBuffer content) {
        if (!frame.hasUnit()) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    new UnitData(frame.getUnit().getStripe(), frame.getUnit().getCrc32C(), verified, content));
        } catch (IllegalArgumentException e) {
            throw ServiceFailure.invalid("invalid frame: " + e.getMessage());
        }
    }

    private Drive driveOf(WriteFrame frame) {
        DriveId id = drive == null ? IdProtoConverter.drive(frame.getDriveId()) : drive;
        // Looked up for every frame, because reopening a failed drive creates a new object.
        Drive found = drives.find(id).orElseThrow(() -> StorageFailureMapping.unknownDrive(id));
        if (drive == null) {
            IdProtoConverter.stamp(frame.getCatalogue()).ifPresent(found::claimFor);
            drive = id;
        }
        return found;
    }

    private void handle(Drive target, WriteFrame frame, Optional<UnitData> unit) {
        ShardId shard = IdProtoConverter.shard(frame.getShardId());
        boolean ends = frame.hasSeal() || frame.hasAbort();
        if (failed.contains(shard)) {
            if (ends) {
                failed.remove(shard);
            }
            return;
        }
        if (!begin(shard)) {
            if (!ends) {
                rememberFailed(shard);
            }
            responses.sendRejection(shard);
            return;
        }
        try {
            write(target, shard, unit, frame);
            if (ends) {
                finish(shard);
            }
        } catch (StorageFailure e) {
            if (!ends) {
                rememberFailed(shard);
            }
            responses.sendFailure(shard, e);
            finish(shard);
        }
    }

    /** Returns whether frames of this shard are accepted. */
    private synchronized boolean begin(ShardId shard) {
        return open.contains(shard) || !stopping && open.add(shard);
    }

    /** Called after the response was sent or prepared, because this may end the stream. */
    private synchronized void finish(ShardId shard) {
        open.remove(shard);
        completeIfStopped();
    }

    private void completeIfStopped() {
        if (stopping && open.isEmpty()) {
            responses.completeAfterPendingResponses();
        }
    }

    private void rememberFailed(ShardId shard) {
        if (failed.size() == MAX_FAILED) {
            failed.remove(failed.iterator().next());
        }
        failed.add(shard);
    }

    private void write(Drive target, ShardId shard, Optional<UnitData> unit, WriteFrame frame) {
        DiskBudget.Use use = target.budget().use(urgency);
        CompletableFuture<Void> done = CompletableFuture.completedFuture(null);
        try {
            switch (frame.getEndCase()) {
                case END_NOT_SET -> {
                    target.append(shard, requireUnit(unit));
                    done = target.runsWritten();
                }
                case ABORT -> target.abort(shard);
                case SEAL -> {
                    done = sealed(target, shard, unit, frame.getSeal());
                    responses.sendWhenSealed(shard, done);
                }
            }
        } finally {
            var _ = done.whenComplete((_, _) -> use.close());
        }
    }

    private static CompletableFuture<Void> sealed(Drive target, ShardId shard, Optional<UnitData> unit, Seal seal) {
        if (unit.isEmpty()) {
            return target.seal(shard, seal.getUnits(), seal.getLength());
        }
        if (seal.getUnits() != unit.get().stripe() + 1) {
            target.append(shard, unit.get());
            return target.seal(shard, seal.getUnits(), seal.getLength());
        }
        return target.appendLast(shard, unit.get(), seal.getLength());
    }

    private static UnitData requireUnit(Optional<UnitData> unit) {
        return unit.orElseThrow(() -> ServiceFailure.invalid("a frame must contain a unit or the end"));
    }

    private synchronized void dropOpenShards() {
        closed = true;
        if (drive != null) {
            drives.find(drive).ifPresent(target -> open.forEach(target::abort));
        }
        open.clear();
    }
}
