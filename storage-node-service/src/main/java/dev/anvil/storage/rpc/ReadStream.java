package dev.anvil.storage.rpc;

import dev.anvil.storage.engine.StorageFailure;
import io.grpc.stub.ServerCallStreamObserver;

/** Sends units as fast as the reader accepts them. A slow reader costs one unit of memory and no platform thread. */
final class ReadStream implements Runnable {
    private final UnitCursor units;
    private final ServerCallStreamObserver<OutgoingShardUnit> out;
    private boolean finished;

    ReadStream(UnitCursor units, ServerCallStreamObserver<OutgoingShardUnit> out) {
        this.units = units;
        this.out = out;
    }

    /** Called when the reader can accept more, never concurrently. */
    @Override
    public void run() {
        try {
            while (!finished && units.hasNext() && out.isReady() && !out.isCancelled()) {
                send(units.next());
            }
            if (!finished && !units.hasNext()) {
                finished = true;
                out.onCompleted();
            }
        } catch (StorageFailure e) {
            finished = true;
            out.onError(StorageFailureMapping.toStatus(e));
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
}
