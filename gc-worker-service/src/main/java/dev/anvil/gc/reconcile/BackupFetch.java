package dev.anvil.gc.reconcile;

import dev.anvil.blob.BlobRewriter;
import dev.anvil.catalogue.blob.BackedUpBlobs;
import dev.anvil.catalogue.blob.BackedUpBlobs.BlobRange;
import dev.anvil.catalogue.blob.BlobStatus;
import dev.anvil.gc.lease.TaskBatchHandler;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.ByteRange;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.util.function.SingletonSupplier;

/**
 * Gives the repairs of one batch their content from the backups. Small blobs that have no shards, as after a start from
 * a backup, are fetched with one call, because they are neighbours in a pack too. Thread-safe.
 */
final class BackupFetch {
    private static final int SMALL_BYTES = BackedUpBlobs.MAX_BYTES / TaskBatchHandler.MAX_TASKS;

    private final BackedUpBlobs backups;
    private final List<BlobRange> small;
    private final Supplier<Map<BlobRange, ByteBuffer>> smallContents;

    /** No backup has an intact copy of a part of the blob. */
    static final class NotInBackupException extends RuntimeException {
        private static final long serialVersionUID = 1;

        NotInBackupException(BlobLayout blob) {
            super("blob " + blob.blob() + " has too few shards, and no backup has an intact copy of it");
        }
    }

    BackupFetch(BackedUpBlobs backups, Collection<BlobStatus> batch) {
        this.backups = backups;
        this.small = batch.stream()
                .flatMap(status -> status instanceof BlobStatus.Live live ? Stream.of(live.layout()) : Stream.empty())
                .filter(blob -> blob.shards().isEmpty() && blob.length() > 0 && blob.length() <= SMALL_BYTES)
                .map(blob -> new BlobRange(blob.blob(), ByteRange.whole(blob.length())))
                .toList();
        this.smallContents = SingletonSupplier.of(() -> backups.read(small));
    }

    /** Fetches the first bytes at once, so that no shard is begun for a blob that no backup has. */
    BlobRewriter.Content contentOf(BlobLayout blob) {
        if (blob.length() == 0) {
            return _ -> {};
        }
        ByteBuffer first = fetch(blob, 0);
        return sink -> {
            sink.write(first.duplicate());
            for (long offset = first.remaining(); offset < blob.length(); offset += BackedUpBlobs.MAX_BYTES) {
                sink.write(fetch(blob, offset));
            }
        };
    }

    private ByteBuffer fetch(BlobLayout blob, long offset) {
        Optional<BlobRange> whole =
                small.stream().filter(range -> range.blob().equals(blob.blob())).findAny();
        return (whole.isPresent()
                        ? Optional.ofNullable(smallContents.get().get(whole.get()))
                        : backups.read(blob.blob(), offset, blob.length(), BackedUpBlobs.MAX_BYTES))
                .orElseThrow(() -> new NotInBackupException(blob));
    }
}
