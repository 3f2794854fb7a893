package dev.anvil.blob;

import dev.anvil.blob.BlobIoStatistics.Event;
import dev.anvil.model.BlobId;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.DriveId;
import dev.anvil.model.RedundancyScheme;
import dev.anvil.model.ShardPlacement;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes new blobs to drives, stripe by stripe. {@link BlobWrite} encodes and sends the stripes. Thread-safe.
 */
public final class BlobWriter {
    private static final Logger LOG = LoggerFactory.getLogger(BlobWriter.class);

    /** The client waits while a blob is copied, and would run into its timeout with a much larger one. */
    private static final int MAX_UNITS_TO_COPY = 1024;

    /** Each copy needs the buffers of a read in addition to those of its request. */
    private static final int MAX_CONCURRENT_COPIES = 4;

    private final BlobIoContext context;
    private final BlobReader reader;
    private final Semaphore copies = new Semaphore(MAX_CONCURRENT_COPIES, true);

    BlobWriter(BlobIoContext context, BlobReader reader) {
        this.context = context;
        this.reader = reader;
    }

    /**
     * Reads the body to its end and writes it as a blob. On return, its durable shards are as safe as the working
     * drives permit (docs/PROTOCOL.md, rule SEALED); slots missing from the layout need a repair. After an exception,
     * at most unreferenced shards remain, which the sweep deletes.
     *
     * <p>A short body gets fewer data shards, or is replicated; the layout contains the scheme that was used.
     *
     * @param blob a new id that is used for this call only, because the shard ids are derived from it
     * @param drives distinct drives, best first; {@link WritePlan} chooses among them, and may narrow the scheme
     * @param minNodes the write fails unless this many nodes have shards
     * @param maxStripeBytes limits the memory while the write waits for the body, at the price of smaller units; more
     *     than the threshold for small objects
     * @throws IOException from reading the body; the blob is abandoned
     * @throws TooFewDrivesException if fewer drives than the write quorum accepted their shards
     */
    public BlobLayout write(
            BlobId blob,
            RedundancyScheme scheme,
            List<DriveId> drives,
            int minNodes,
            int maxStripeBytes,
            InputStream body)
            throws IOException {
        if (new HashSet<>(drives).size() != drives.size()) {
            throw new IllegalArgumentException("duplicate drive for blob " + blob + ": " + drives);
        }
        int unitBytes = Math.min(context.settings().unitBytes(), maxStripeBytes / scheme.data() / 1024 * 1024);
        int stripeBytes = scheme.data() * unitBytes;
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
            int maxLength = count < stripeBytes ? count : Integer.MAX_VALUE;
            WriteAttempts attempts = new WriteAttempts(context, blob, scheme, drives, minNodes, maxLength);
            BlobLayout written = count < stripeBytes
                    ? writeFromMemory(attempts, unitBytes, data, count)
                    : strengthen(attempts, writeFromStream(attempts, unitBytes, data, stripeBytes, body));
            context.statistics()
                    .add(
                            Event.MISSING_SHARD,
                            written.scheme().shards() - written.shards().size());
            return written;
        } finally {
            context.buffers().release(data);
        }
    }

    /** Writes a blob whose shards may all lie on one node. */
    public BlobLayout write(BlobId blob, RedundancyScheme scheme, List<DriveId> drives, InputStream body)
            throws IOException {
        return write(blob, scheme, drives, 1, Integer.MAX_VALUE, body);
    }

    private static BlobLayout writeFromMemory(WriteAttempts attempts, int unitBytes, byte[] data, int count) {
        while (true) {
            try (BlobWrite write = attempts.begin(true, unitBytes)) {
                write.finish(data, count);
                WritePlan achieved = write.remaining();
                if (!attempts.shouldRepeat(achieved)) {
                    attempts.requireSufficient(achieved);
                    return write.keep();
                }
            }
        }
    }

    /** The array is filled with the beginning of the body. The result can be read, but may have no spare shard. */
    private static BlobLayout writeFromStream(
            WriteAttempts attempts, int unitBytes, byte[] data, int capacity, InputStream body) throws IOException {
        try (BlobWrite write = attempts.begin(false, unitBytes)) {
            int count = capacity;
            while (count == capacity) {
                int rest = write.writeStripes(data, count);
                count = rest + body.readNBytes(data, rest, capacity - rest);
            }
            write.finish(data, count);
            return write.keep();
        }
    }

    /** Writes the blob again from its sealed shards, if it has lost others and the working drives can do better. */
    private BlobLayout strengthen(WriteAttempts attempts, BlobLayout written) {
        // A drive that has failed is one of the losses that the scheme provides for. One that has refused is not.
        boolean tolerable = attempts.isSufficient(planOf(written))
                && !attempts.wasRefused()
                && !attempts.needlesslyDependsOnANode(planOf(written));
        if (tolerable
                && written.length()
                        > (long) MAX_UNITS_TO_COPY * context.settings().unitBytes()) {
            return written;
        }
        attempts.renewDeadline();
        BlobLayout best = written;
        try {
            while (attempts.shouldRepeat(planOf(best))) {
                if (awaitTurnToCopy(
                        tolerable
                                ? context.settings().hangTimeout()
                                : context.settings().sealTimeout())) {
                    try {
                        best = copyIfBetter(attempts, best);
                    } finally {
                        copies.release();
                    }
                } else if (tolerable) {
                    return best;
                } else {
                    throw attempts.tooFewDrives(planOf(best));
                }
            }
            attempts.requireSufficient(planOf(best));
            return best;
        } catch (RuntimeException e) {
            discard(best);
            throw e;
        }
    }

    /** Returns the better one of the source and its copy, and deletes the other. */
    private BlobLayout copyIfBetter(WriteAttempts attempts, BlobLayout source) {
        try (BlobWrite write = attempts.begin(true, context.settings().unitBytes())) {
            // The catalogue does not know these shards, so their damage cannot be reported.
            write.copy(source, reader, _ -> {});
            if (!attempts.isBetter(write.remaining(), planOf(source))) {
                return source;
            }
            BlobLayout copy = write.keep();
            discard(source);
            return copy;
        } catch (TooFewShardsException e) {
            throw new TooFewDrivesException(source.blob(), source.scheme(), 0, String.valueOf(e.getMessage()), false);
        }
    }

    private boolean awaitTurnToCopy(Duration timeout) {
        try {
            return copies.tryAcquire(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static WritePlan planOf(BlobLayout layout) {
        List<DriveId> drives = new ArrayList<>();
        layout.shards().values().forEach(shard -> drives.add(shard.drive()));
        return new WritePlan(layout.scheme(), drives);
    }

    /**
     * Deletes what {@link #write} wrote, as far as the drives respond. Only allowed for a blob whose commit was never
     * sent or was definitely rejected (docs/PROTOCOL.md, rules SILENT and REFUSED).
     */
    public void discard(BlobLayout blob) {
        for (ShardPlacement shard : blob.shards().values()) {
            discard(context, shard);
        }
    }

    /** Deletes a shard in the background. Nothing may refer to it. */
    static void discard(BlobIoContext context, ShardPlacement shard) {
        Thread.startVirtualThread(() -> {
            try {
                context.drives()
                        .delete(
                                shard.drive(),
                                List.of(shard.shard()),
                                ShardDeletionReason.ABANDONED_WRITE,
                                context.settings().sealTimeout());
            } catch (ShardException e) {
                LOG.info("Cannot delete the discarded shard {}; the sweep will delete it: {}", shard, e.getMessage());
            }
        });
    }
}
