package dev.anvil.storage.rpc;

import dev.anvil.storage.engine.StorageFailure;
import dev.anvil.storage.v1.ShardUnit;
import io.grpc.stub.ServerCallStreamObserver;

/** Sends units as fast as the reader accepts them. A slow reader costs one unit of memory and no platform thread. */
final class ReadStream implements Runnable {
    private final UnitCursor units;
    private final ServerCallStreamObserver<ShardUnit> out;
    private boolean finished;

    ReadStream(UnitCursor units, ServerCallStreamObserver<ShardUnit> out) {
        this.units = units;
        this.out = out;
    }

    /** Called when the reader can accept more, never concurrently. */
    @Override
    public void run() {
        try {
            while (!finished && units.hasNext() && out.isReady() && !out.isCancelled()) {
                try (UnitCursor.ReadUnit read = units.next()) {
                    out.onNext(read.message());
                }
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
}
