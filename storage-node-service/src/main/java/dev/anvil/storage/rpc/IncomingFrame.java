package dev.anvil.storage.rpc;

import dev.anvil.model.CatalogueStamp;
import dev.anvil.model.ShardId;
import dev.anvil.storage.engine.UnitData;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A frame of a write stream. Its unit is still in the buffers of the socket. The receiver must close the frame and must
 * not access the unit afterwards.
 *
 * @param driveId empty in all frames of a stream except for the first
 * @param catalogue sent together with the drive id, if the sender knows it
 * @param owner of the unit's buffers
 */
record IncomingFrame(
        String driveId,
        Optional<CatalogueStamp> catalogue,
        ShardId shard,
        Optional<UnitData> unit,
        End end,
        @Nullable InputStream owner)
        implements AutoCloseable {
    /** What follows the unit: nothing, a seal, or an abort. */
    sealed interface End {
        record None() implements End {}

        record Seal(int units, long length) implements End {}

        record Abort() implements End {}
    }

    @Override
    public void close() {
        if (owner != null) {
            try {
                owner.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
