package dev.anvil.blob;

import dev.anvil.model.BlobId;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.ByteRange;
import dev.anvil.model.DriveId;
import dev.anvil.model.RedundancyScheme;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;

/** Passes the bytes of a blob from a reader to a write, with one stripe in memory. */
final class StripedRewriter implements BlobRewriter {
    private final BlobReader reader;
    private final BlobWriter writer;
    private final BlobIoComponents context;
    private final InstantSource clock;

    StripedRewriter(BlobReader reader, BlobWriter writer, BlobIoComponents context, InstantSource clock) {
        this.reader = reader;
        this.writer = writer;
        this.context = context;
        this.clock = clock;
    }

    @Override
    public BlobLayout rewrite(BlobLayout blob, RedundancyScheme scheme, List<DriveId> drives, DamageListener damage) {
        if (drives.size() != scheme.shards() || Set.copyOf(drives).size() != drives.size()) {
            throw new IllegalArgumentException(scheme + " needs " + scheme.shards() + " different drives: " + drives);
        }
        BlobLayout written = write(blob, scheme, drives, damage);
        // A quorum is enough for a new blob, but here it would replace a complete one.
        if (!written.missingSlots().isEmpty()) {
            discard(written);
            throw new ShardException(
                    ShardFailure.UNREACHABLE, "no shards were written for the slots " + written.missingSlots());
        }
        return new BlobLayout(blob.blob(), written.length(), scheme, written.unitBytes(), written.shards());
    }

    private BlobLayout write(BlobLayout blob, RedundancyScheme scheme, List<DriveId> drives, DamageListener damage) {
        int stripeBytes = scheme.data() * context.settings().unitBytes();
        byte[] data = context.buffers().acquire(stripeBytes);
        // Ids that are derived from the id of the blob would be as old as the blob, which rule C refuses.
        try (InProgressBlobWrite write =
                new InProgressBlobWrite(context, BlobId.create(clock.instant()), scheme, drives, 0)) {
            ByteBuffer stripe = ByteBuffer.wrap(data, 0, stripeBytes);
            reader.read(blob, ByteRange.whole(blob.length()), bytes -> append(bytes, stripe, data, write), damage);
            write.writeStripe(data, stripe.position(), true);
            return write.finish(false);
        } catch (TooFewDrivesException e) {
            throw new ShardException(ShardFailure.UNREACHABLE, String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            context.buffers().release(data);
        }
    }

    private static void append(ByteBuffer bytes, ByteBuffer stripe, byte[] data, InProgressBlobWrite write) {
        while (bytes.hasRemaining()) {
            int count = Math.min(bytes.remaining(), stripe.remaining());
            stripe.put(bytes.slice(bytes.position(), count));
            bytes.position(bytes.position() + count);
            if (!stripe.hasRemaining()) {
                write.writeStripe(data, stripe.position(), false);
                stripe.rewind();
            }
        }
    }

    @Override
    public void discard(BlobLayout newShards) {
        writer.discard(newShards);
    }
}
