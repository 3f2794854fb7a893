package dev.anvil.blob;

import dev.anvil.erasure.UnitBuffer;
import dev.anvil.model.ShardPlacement;
import dev.anvil.runtime.background.SingleConsumerQueue;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** Writes the shard of one slot of a blob. Each step throws a {@link ShardException} if the shard has failed. */
final class SlotWrite {
    private final BlobIoContext context;
    private final int index;
    private final ShardPlacement placement;
    private final SilenceTimer silenceTimer;
    private final SingleConsumerQueue<SlotWrite> answers;

    private @Nullable ShardWriter writer;
    private @Nullable CompletableFuture<Void> sealing;

    /** @param answers receives this slot when the drive has answered its seal */
    SlotWrite(
            BlobIoContext context,
            int index,
            ShardPlacement placement,
            SilenceTimer silenceTimer,
            SingleConsumerQueue<SlotWrite> answers) {
        this.context = context;
        this.index = index;
        this.placement = placement;
        this.silenceTimer = silenceTimer;
        this.answers = answers;
    }

    int index() {
        return index;
    }

    ShardPlacement placement() {
        return placement;
    }

    SilenceTimer silenceTimer() {
        return silenceTimer;
    }

    void open() {
        writer = context.drives()
                .write(placement.drive(), placement.shard(), context.settings().writeTimeout(), silenceTimer);
    }

    void append(UnitBuffer unit, int length, boolean last) {
        if (last) {
            startSealing(writer().appendAndSeal(unit.array(), unit.offset(), length));
        } else {
            writer().append(unit.array(), unit.offset(), length);
        }
    }

    void seal() {
        startSealing(writer().seal());
    }

    private void startSealing(CompletableFuture<Void> future) {
        sealing = future;
        var _ = future.whenComplete((_, _) -> answers.add(this));
    }

    /** Called after each {@link SilenceTimer#INTERVAL} without an answer. */
    void waitedForSeal(long deadline) {
        if (!sealing().isDone() && System.nanoTime() - deadline >= 0) {
            throw new ShardException(
                    ShardFailure.UNREACHABLE,
                    "not durable within " + context.settings().sealTimeout());
        }
        silenceTimer.waitedFor(sealing());
    }

    /** Called after the drive has answered. */
    void requireSealed() {
        try {
            sealing().join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof ShardException failure
                    ? failure
                    : new ShardException(ShardFailure.UNREACHABLE, String.valueOf(e.getCause()), e);
        }
    }

    /** If the shard is durable, or becomes so later, it is deleted, because nothing will reference it. */
    void discard() {
        if (writer != null) {
            writer.abort();
        }
        if (sealing != null) {
            var _ = sealing.thenRun(() -> BlobWriter.discard(context, placement));
        }
    }

    private CompletableFuture<Void> sealing() {
        return Objects.requireNonNull(sealing, "the seal was not sent");
    }

    private ShardWriter writer() {
        return Objects.requireNonNull(writer, "the slot is not open");
    }
}
