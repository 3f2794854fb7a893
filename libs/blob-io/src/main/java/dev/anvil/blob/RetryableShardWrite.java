package dev.anvil.blob;

import dev.anvil.erasure.UnitBuffer;
import dev.anvil.model.BlobId;
import dev.anvil.model.DriveId;
import dev.anvil.model.RedundancyScheme;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardPlacement;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * Writes one slot of a blob. Its states are idle, open, sealing, sealed and failed; a failed slot can be opened again
 * on another drive.
 */
final class RetryableShardWrite {
    private enum State {
        IDLE,
        OPEN,
        SEALING,
        SEALED,
        FAILED
    }

    /** A blob has a limited number of shard ids, and this many consecutive failures have a common cause. */
    static final int MAX_ATTEMPTS = 16;

    private final BlobIoComponents context;
    private final BlobId blob;
    private final int index;
    private final int maxAttempt;
    private final SingleConsumerQueue<RetryableShardWrite> settled;

    private int attempts;
    private State state = State.IDLE;
    private @Nullable ShardPlacement placement;
    private @Nullable ShardWriter writer;
    private @Nullable CompletableFuture<Void> sealing;

    RetryableShardWrite(
            BlobIoComponents context,
            BlobId blob,
            int index,
            int firstAttempt,
            SingleConsumerQueue<RetryableShardWrite> settled) {
        this.context = context;
        this.blob = blob;
        this.index = index;
        this.attempts = firstAttempt;
        this.maxAttempt = firstAttempt + MAX_ATTEMPTS;
        this.settled = settled;
    }

    int index() {
        return index;
    }

    boolean mayTryAgain() {
        return attempts < maxAttempt;
    }

    boolean isOpen() {
        return state == State.OPEN;
    }

    boolean isSealing() {
        return state == State.SEALING;
    }

    boolean isSealed() {
        return state == State.SEALED;
    }

    boolean isAlive() {
        return switch (state) {
            case OPEN, SEALING, SEALED -> true;
            case IDLE, FAILED -> false;
        };
    }

    ShardPlacement placement() {
        return Objects.requireNonNull(placement, "the slot has no drive yet");
    }

    String driveName() {
        ShardPlacement current = placement;
        return current == null ? "none" : current.drive().toString();
    }

    /** Each attempt uses a new shard id, so it cannot collide with what an earlier attempt left on a drive. */
    void open(DriveId drive) {
        ShardPlacement newPlacement =
                new ShardPlacement(drive, ShardId.of(blob, attempts * RedundancyScheme.MAX_SHARDS + index));
        attempts++;
        placement = newPlacement;
        sealing = null;
        writer = context.drives()
                .write(drive, newPlacement.shard(), context.settings().openTimeout());
        state = State.OPEN;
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
        state = State.SEALING;
        sealing = future;
        future.whenComplete((_, _) -> settled.add(this));
    }

    /**
     * Processes the response to the seal after the slot was taken from the queue. Returns the failure, if there was
     * one.
     */
    Optional<ShardException> settle() {
        CompletableFuture<Void> future = sealing;
        if (state != State.SEALING || future == null || !future.isDone()) {
            // The response belongs to an earlier attempt.
            return Optional.empty();
        }
        try {
            future.join();
            state = State.SEALED;
            return Optional.empty();
        } catch (CompletionException e) {
            return Optional.of(
                    e.getCause() instanceof ShardException failure
                            ? failure
                            : new ShardException(ShardFailure.UNREACHABLE, String.valueOf(e.getCause()), e));
        }
    }

    /** Discards the open shard. */
    void fail() {
        ShardWriter opened = writer;
        if (opened != null) {
            opened.abort();
        }
        writer = null;
        state = State.FAILED;
    }

    /**
     * Discards the shard unless it is sealed. If it becomes durable anyway, it is deleted, because nothing will
     * reference it.
     */
    void close(boolean discard) {
        ShardWriter opened = writer;
        CompletableFuture<Void> future = sealing;
        if (opened == null) {
            return;
        }
        if (state != State.SEALED) {
            opened.abort();
        }
        if (future != null && (state == State.SEALING || discard)) {
            ShardPlacement unwanted = placement();
            future.thenRun(() -> Thread.startVirtualThread(() -> delete(unwanted)));
        }
    }

    private void delete(ShardPlacement durable) {
        try {
            context.drives()
                    .delete(
                            durable.drive(),
                            List.of(durable.shard()),
                            ShardDeletionReason.ABANDONED_WRITE,
                            context.settings().sealTimeout());
        } catch (ShardException _) {
            // Nothing references the shard, so the sweep deletes it.
            return;
        }
    }

    private ShardWriter writer() {
        return Objects.requireNonNull(writer, "the slot is not open");
    }
}
