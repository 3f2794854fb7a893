package dev.anvil.blob.peer;

import dev.anvil.blob.Patience;
import dev.anvil.blob.ShardException;
import dev.anvil.blob.ShardFailure;
import dev.anvil.blob.ShardWriter;
import dev.anvil.blob.peer.OutgoingFrame.End;
import dev.anvil.blob.peer.OutgoingFrame.OutgoingUnit;
import dev.anvil.model.FailureMessage;
import dev.anvil.model.ShardId;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** Writes one shard on the stream of its drive. The first unit opens the shard. */
final class GrpcShardWriter implements ShardWriter {
    private final DriveWriteStream stream;
    private final ShardId shard;
    private final Duration timeout;
    private final Patience patience;
    private final CompletableFuture<Void> result;
    private int units;
    private long length;
    private boolean sealing;

    GrpcShardWriter(DriveWriteStream stream, ShardId shard, Duration timeout, Patience patience) {
        this.stream = stream;
        this.shard = shard;
        this.timeout = timeout;
        this.patience = patience;
        this.result = stream.register(shard);
    }

    @Override
    public void append(byte[] array, int offset, int count) {
        requireOpen();
        stream.send(new OutgoingFrame(null, shard, unit(array, offset, count), new End.None()), timeout, patience);
    }

    @Override
    public CompletableFuture<Void> appendAndSeal(byte[] array, int offset, int count) {
        requireOpen();
        OutgoingUnit last = unit(array, offset, count);
        stream.send(new OutgoingFrame(null, shard, last, new End.Seal(units, length)), timeout, patience);
        sealing = true;
        return result;
    }

    @Override
    public CompletableFuture<Void> seal() {
        requireOpen();
        stream.send(new OutgoingFrame(null, shard, null, new End.Seal(units, length)), timeout, patience);
        sealing = true;
        return result;
    }

    private OutgoingUnit unit(byte[] array, int offset, int count) {
        CRC32C crc = new CRC32C();
        crc.update(array, offset, count);
        length += count;
        return new OutgoingUnit(units++, (int) crc.getValue(), array, offset, count);
    }

    private void requireOpen() {
        @Nullable Throwable failure = result.isCompletedExceptionally() ? result.exceptionNow() : null;
        switch (failure) {
            case null -> {}
            case ShardException shardException -> throw shardException;
            default -> throw new ShardException(ShardFailure.UNREACHABLE, FailureMessage.of(failure), failure);
        }
    }

    @Override
    public void abort() {
        if (sealing && !result.isDone()) {
            // The seal was sent. The thread that waits for the response deletes the shard if necessary.
            return;
        }
        stream.unregister(shard);
        if (units == 0 || sealing || stream.isClosed()) {
            return;
        }
        // Sent asynchronously, because another shard may be using the stream. If the message is lost, the drive drops
        // the shard after its timeout.
        Thread.startVirtualThread(() -> {
            try {
                stream.send(new OutgoingFrame(null, shard, null, new End.Abort()), timeout, Patience.unlimited());
            } catch (ShardException _) {
                return;
            }
        });
    }
}
