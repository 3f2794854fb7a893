package dev.anvil.blob.peer;

import dev.anvil.blob.FetchedUnit;
import dev.anvil.blob.PooledBytes;
import dev.anvil.blob.ShardRead;
import dev.anvil.blob.ShardUnitRange;
import dev.anvil.model.CatalogueStamp;
import dev.anvil.model.Urgency;
import dev.anvil.runtime.channel.LocalShards;
import io.grpc.StatusException;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;

/** Reads from a drive of this process. It has a thread of its own, so that the reader can give up on a hanging disk. */
final class LocalShardRead implements ShardRead {
    private static final ThreadFactory THREADS =
            Thread.ofVirtual().name("local-shard-read").factory();

    private final ShardUnitRange range;
    private final Listener listener;
    private final Semaphore wanted = new Semaphore(0);
    private volatile boolean cancelled;

    LocalShardRead(ShardUnitRange range, Listener listener) {
        this.range = range;
        this.listener = listener;
    }

    void start(LocalShards node, Optional<CatalogueStamp> catalogue, Urgency urgency) {
        var request = new LocalShards.Request(range.shard(), range.firstStripe(), range.stripes(), catalogue, urgency);
        THREADS.newThread(() -> read(node, request)).start();
    }

    private void read(LocalShards node, LocalShards.Request request) {
        try {
            LocalShards.Units units = node.read(request);
            for (int left = range.stripes(); left > 0 && awaitDemand(); left--) {
                LocalShards.Unit unit = units.next();
                if (cancelled) {
                    unit.release().run();
                } else {
                    listener.onUnit(new FetchedUnit(unit.stripe(), PooledBytes.of(unit.bytes(), unit.release())));
                }
            }
        } catch (StatusException e) {
            listener.onFailure(ShardExceptions.of(range.shard().drive(), e.getStatus(), e.getTrailers()));
        }
    }

    /** Returns false if the read was cancelled. */
    private boolean awaitDemand() {
        wanted.acquireUninterruptibly();
        return !cancelled;
    }

    @Override
    public void request(int units) {
        wanted.release(units);
    }

    /** Does not interrupt the thread, because that would close the drive's file. */
    @Override
    public void cancel() {
        cancelled = true;
        wanted.release();
    }
}
