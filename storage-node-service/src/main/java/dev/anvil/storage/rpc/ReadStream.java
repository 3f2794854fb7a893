package dev.anvil.storage.rpc;

import dev.anvil.model.ShardId;
import dev.anvil.model.Urgency;
import dev.anvil.runtime.channel.UrgencyHeader;
import dev.anvil.runtime.failure.GrpcStatusConverter;
import dev.anvil.storage.engine.Drive;
import dev.anvil.storage.engine.StorageFailure;
import io.grpc.stub.ServerCallStreamObserver;

/** Sends units as fast as the reader accepts them. A slow reader costs one unit of memory and no platform thread. */
final class ReadStream implements Runnable {
    private final Drive drive;
    private final ShardId shard;
    private final ServerCallStreamObserver<OutgoingShardUnit> out;
    private final ReadBufferPool buffers;
    private final Urgency urgency = UrgencyHeader.current();
    private int next;
    private final int end;
    private boolean finished;

    ReadStream(
            Drive drive,
            ShardId shard,
            int first,
            int end,
            ServerCallStreamObserver<OutgoingShardUnit> out,
            ReadBufferPool buffers) {
        this.drive = drive;
        this.shard = shard;
        this.next = first;
        this.end = end;
        this.out = out;
        this.buffers = buffers;
    }

    /** Called when the reader can accept more, never concurrently. */
    @Override
    public void run() {
        try {
            while (!finished && next < end && out.isReady() && !out.isCancelled()) {
                send(unit(next));
                next++;
            }
            if (!finished && next == end) {
                finished = true;
                out.onCompleted();
            }
        } catch (StorageFailure e) {
            finished = true;
            out.onError(GrpcStatusConverter.toStatus(StorageFailureMapping.status(e)));
        }
    }

    private void send(OutgoingShardUnit unit) {
        try {
            out.onNext(unit);
        } catch (RuntimeException e) {
            unit.pooledBuffer().close();
            throw e;
        }
    }

    private OutgoingShardUnit unit(int stripe) {
        ReadBufferPool.PooledBuffer pooledBuffer = buffers.newBuffer();
        try (var _ = drive.budget().use(urgency)) {
            return new OutgoingShardUnit(drive.read(shard, stripe, end, urgency, pooledBuffer), pooledBuffer);
        } catch (RuntimeException e) {
            pooledBuffer.close();
            throw e;
        }
    }
}
