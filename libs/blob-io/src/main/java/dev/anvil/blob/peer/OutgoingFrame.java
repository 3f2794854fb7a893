package dev.anvil.blob.peer;

import dev.anvil.model.CatalogueStamp;
import dev.anvil.model.ShardId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A {@code WriteFrame} to be sent.
 *
 * @param opening present in the first frame of a stream
 */
record OutgoingFrame(
        @Nullable Opening opening, ShardId shard, @Nullable OutgoingUnit unit, End end) {
    OutgoingFrame with(Opening first) {
        return new OutgoingFrame(first, shard, unit, end);
    }

    /** The drive that the stream is for, and the catalogue that the shards belong to. */
    record Opening(String drive, Optional<CatalogueStamp> catalogue) {}

    /** A unit in an array that must not change until the frame is sent. */
    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
    record OutgoingUnit(int stripe, int crc32c, byte[] array, int offset, int length) {}

    sealed interface End {
        /** More units follow. */
        record None() implements End {}

        record Seal(int units, long length) implements End {}

        record Abort() implements End {}
    }
}
