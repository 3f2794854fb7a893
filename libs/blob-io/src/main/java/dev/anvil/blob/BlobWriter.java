package dev.anvil.blob;

import dev.anvil.blob.BlobIoStatistics.Event;
import dev.anvil.model.BlobId;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.DriveId;
import dev.anvil.model.RedundancyScheme;
import dev.anvil.model.ShardPlacement;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashSet;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes new blobs to drives, stripe by stripe. {@link InProgressBlobWrite} encodes and sends the stripes. Thread-safe.
 */
public final class BlobWriter {
    private static final Logger LOG = LoggerFactory.getLogger(BlobWriter.class);

    /** The first shard number of a second attempt, above all numbers that the first may have used. */
    private static final int SECOND_ATTEMPT = RetryableShardWrite.MAX_ATTEMPTS;

    private final BlobIoComponents context;

    BlobWriter(BlobIoComponents context) {
        this.context = context;
    }

    /**
     * Reads the body to its end and writes it as a blob. On return, at least the scheme's write quorum of shards is
     * durable; slots missing from the layout need a repair. After an exception, at most unreferenced shards remain,
     * which the sweep deletes.
     *
     * <p>A body up to the threshold for small objects is replicated instead of erasure-coded; the layout contains the
     * scheme that was used.
     *
     * @param blob a new id that is used for this call only, because the shard ids are derived from it
     * @param drives distinct drives, best first: the first ones receive the shards, the others replace drives that fail
     * before they have accepted data. There may be fewer than the scheme has shards, as long as they form a write
     * quorum
     * @throws IOException from reading the body; the blob is abandoned
     * @throws TooFewDrivesException if fewer drives than the write quorum accepted their shards
     */
    public BlobLayout write(BlobId blob, RedundancyScheme scheme, List<DriveId> drives, InputStream body)
            throws IOException {
        int reachable = (int)
                drives.stream().filter(context.drives()::isLikelyReachable).count();
        // Drives that have just become unreachable are tried if necessary, but do not count when the scheme is chosen.
        RedundancyScheme usableScheme =
                reachable < scheme.writeQuorum() ? scheme.forAvailableDrives(reachable) : scheme;
        return write(blob, usableScheme, drives, body, 0);
    }

    private BlobLayout write(BlobId blob, RedundancyScheme scheme, List<DriveId> drives, InputStream body, int attempt)
            throws IOException {
        if (new HashSet<>(drives).size() != drives.size()) {
            throw new IllegalArgumentException("duplicate drive for blob " + blob + ": " + drives);
        }
        int stripeBytes = scheme.data() * context.settings().unitBytes();
        // A small body does not get the memory for a stripe.
        int firstBytes = Math.min(context.settings().smallBytes() + 1, stripeBytes);
        byte[] data = context.buffers().acquire(firstBytes);
        try {
            int count = body.readNBytes(data, 0, firstBytes);
            if (count == firstBytes && count < stripeBytes) {
                byte[] first = data;
                data = context.buffers().acquire(stripeBytes);
                System.arraycopy(first, 0, data, 0, count);
                context.buffers().release(first);
                count += body.readNBytes(data, count, stripeBytes - count);
            }
            // If so, the array contains the whole body, and the write can be repeated.
            boolean repeatable = attempt == 0 && count < stripeBytes;
            int length = count;
            RedundancyScheme chosen = count <= context.settings().smallBytes() ? scheme.asCopies() : scheme;
            InProgressBlobWrite write = new InProgressBlobWrite(context, blob, chosen, drives, attempt);
            try (write) {
                // A short stripe is the last one and is sealed in the same message.
                write.writeStripe(data, count, count < stripeBytes);
                while (count == stripeBytes) {
                    count = body.readNBytes(data, 0, stripeBytes);
                    write.writeStripe(data, count, count < stripeBytes);
                }
                return write.finish(repeatable);
            } catch (TooFewDrivesException e) {
                List<DriveId> remainingDrives = write.drivesWithoutFailure();
                RedundancyScheme smallerScheme = scheme.forAvailableDrives(remainingDrives.size());
                if (!repeatable || smallerScheme.equals(scheme)) {
                    throw e;
                }
                context.statistics().add(Event.NARROW_WRITE, 1);
                LOG.info(
                        "Blob written with a smaller scheme: {}, {} instead of {}: {}",
                        blob,
                        smallerScheme,
                        scheme,
                        e.getMessage());
                InputStream sameBody = new ByteArrayInputStream(data, 0, length);
                return write(blob, smallerScheme, remainingDrives, sameBody, SECOND_ATTEMPT);
            }
        } finally {
            context.buffers().release(data);
        }
    }

    /**
     * Deletes what {@link #write} wrote, as far as the drives respond. Only allowed for a blob whose commit was never
     * sent or was definitely rejected (docs/PROTOCOL.md, rules SILENT and REFUSED).
     */
    public void discard(BlobLayout blob) {
        for (ShardPlacement shard : blob.shards().values()) {
            Thread.startVirtualThread(() -> discard(blob, shard));
        }
    }

    private void discard(BlobLayout blob, ShardPlacement shard) {
        try {
            context.drives()
                    .delete(
                            shard.drive(),
                            List.of(shard.shard()),
                            ShardDeletionReason.ABANDONED_WRITE,
                            context.settings().sealTimeout());
        } catch (ShardException e) {
            LOG.info(
                    "Cannot delete shard {} of the discarded blob {}; the sweep will delete it: {}",
                    shard,
                    blob.blob(),
                    e.getMessage());
        }
    }
}
