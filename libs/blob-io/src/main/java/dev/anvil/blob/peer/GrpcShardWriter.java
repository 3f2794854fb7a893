package dev.anvil.blob.peer;

import dev.anvil.blob.ShardException;
import dev.anvil.blob.ShardFailure;
import dev.anvil.blob.ShardWriter;
import dev.anvil.blob.SilenceTimer;
import dev.anvil.model.FailureMessage;
import dev.anvil.model.ShardId;
import dev.anvil.runtime.message.UuidBytes;
import dev.anvil.storage.v1.Abort;
import dev.anvil.storage.v1.Seal;
import dev.anvil.storage.v1.Unit;
import dev.anvil.storage.v1.WriteFrame;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** Writes one shard on the stream of its drive. The first unit opens the shard. */
final class GrpcShardWriter implements ShardWriter {
    private final DriveWriteStream stream;
    private final ShardId shard;
    private final Duration timeout;
    private final SilenceTimer silenceTimer;
    private final CompletableFuture<Void> result;
    private int units;
    private long length;
    private boolean sealing;

    GrpcShardWriter(DriveWriteStream stream, ShardId shard, Duration timeout, SilenceTimer silenceTimer) {
        this.stream = stream;
        this.shard = shard;
        this.timeout = timeout;
        this.silenceTimer = silenceTimer;
        this.result = stream.register(shard);
    }

    @Override
    public void append(byte[] array, int offset, int count) {
        requireOpen();
        stream.send(frame().setUnit(unit(array, offset, count)), timeout, silenceTimer);
    }

    @Override
    public CompletableFuture<Void> appendAndSeal(byte[] array, int offset, int count) {
        requireOpen();
        return seal(frame().setUnit(unit(array, offset, count)));
    }

    @Override
    public CompletableFuture<Void> seal() {
        requireOpen();
        return seal(frame());
    }

    private CompletableFuture<Void> seal(WriteFrame.Builder last) {
        stream.send(last.setSeal(Seal.newBuilder().setUnits(units).setLength(length)), timeout, silenceTimer);
        sealing = true;
        return result;
    }

    private WriteFrame.Builder frame() {
        return WriteFrame.newBuilder().setShardId(UuidBytes.of(shard.value()));
    }

    private Unit.Builder unit(byte[] array, int offset, int count) {
        CRC32C crc = new CRC32C();
        crc.update(array, offset, count);
        length += count;
        return Unit.newBuilder()
                .setStripe(units++)
                .setCrc32C((int) crc.getValue())
                .setData(stream.content(array, offset, count));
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
                stream.send(frame().setAbort(Abort.getDefaultInstance()), timeout, SilenceTimer.unlimited());
            } catch (ShardException _) {
                return;
            }
        });
    }
}
