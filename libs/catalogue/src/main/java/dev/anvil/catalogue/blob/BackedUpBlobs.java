package dev.anvil.catalogue.blob;

import dev.anvil.model.BlobId;
import dev.anvil.model.ByteRange;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The content of blobs in backups, for reads and repairs that find too few shards. */
@FunctionalInterface
public interface BackedUpBlobs {
    /** The most bytes of a call. A range must not cross a multiple of this number either. */
    int MAX_BYTES = 4 << 20;

    BackedUpBlobs NONE = _ -> Map.of();

    /** A range of a blob that is not empty. */
    record BlobRange(BlobId blob, ByteRange range) {
        public BlobRange {
            if (range.isEmpty() || range.offset() / MAX_BYTES != (range.end() - 1) / MAX_BYTES) {
                throw new IllegalArgumentException(range + " is empty, or crosses a multiple of " + MAX_BYTES);
            }
        }
    }

    /**
     * Returns the verified bytes of those ranges that a backup has.
     *
     * @throws dev.anvil.runtime.failure.ServiceFailure if the place of the backup cannot be read now
     */
    Map<BlobRange, ByteBuffer> read(List<BlobRange> ranges);

    /** Returns the bytes from the offset on, up to the end or to the next multiple of {@code step}, a power of two. */
    default Optional<ByteBuffer> read(BlobId blob, long offset, long end, int step) {
        BlobRange range = new BlobRange(blob, new ByteRange(offset, Math.min(end - offset, step - offset % step)));
        return Optional.ofNullable(read(List.of(range)).get(range));
    }
}
