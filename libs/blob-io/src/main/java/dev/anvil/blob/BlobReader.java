package dev.anvil.blob;

import dev.anvil.blob.BlobIoStatistics.Event;
import dev.anvil.erasure.SlotSet;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.ByteRange;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Reads blobs, even if some of their shards are missing. {@link StripeReader} provides the stripes. Thread-safe. */
public final class BlobReader {
    private final BlobIoContext context;
    private final ReadBalancer balancer;

    BlobReader(BlobIoContext context) {
        this.context = context;
        this.balancer = new ReadBalancer(context.drives());
    }

    /**
     * Sends the bytes of the range to the sink, in order.
     *
     * @param damage is notified when a shard could not be used, also repeatedly for the same shard
     * @throws IOException thrown by the sink
     * @throws TooFewShardsException if a stripe has fewer readable units than data units. The sink may have
     * received a part of the range; the caller must then close the client's connection, so that the client does not
     * mistake the part for the whole
     */
    public void read(BlobLayout blob, ByteRange range, BlobSink sink, DamageListener damage) throws IOException {
        if (range.end() > blob.length()) {
            throw new IllegalArgumentException(
                    range + " reaches beyond blob " + blob.blob() + " of " + blob.length() + " bytes");
        }
        if (range.isEmpty()) {
            return;
        }
        StripeLayout stripes = StripeLayout.of(blob);
        int first = stripes.stripeAt(range.offset());
        int last = stripes.stripeAt(range.end() - 1);
        SlotSet wanted = wanted(blob, stripes, range, first, last);
        try (ReadBalancer.Selection selection = balancer.select(blob, range, wanted);
                StripeReader source =
                        new StripeReader(context, blob, first, last + 1, selection.slots(), SlotSet.NONE, damage)) {
            boolean degraded = false;
            while (source.hasNext()) {
                Stripe stripe = source.next();
                if (!degraded && !stripe.present().containsAll(selection.slots())) {
                    degraded = true;
                    context.statistics().add(Event.DEGRADED_READ, 1);
                }
                if (blob.scheme().isCopies()) {
                    sendCopy(stripe, stripes, range, sink);
                } else {
                    reconstruct(blob, stripe, wanted);
                    send(stripe, stripes, range, sink);
                }
            }
        }
    }

    /** Reads the first units one at a time and without reading ahead, for a sink that is likely to end the read. */
    public void read(BlobLayout blob, ByteRange range, int singleUnits, BlobSink sink, DamageListener damage)
            throws IOException {
        StripeLayout stripes = StripeLayout.of(blob);
        long from = range.offset();
        for (int i = 0; i < singleUnits && from < range.end(); i++) {
            int stripe = stripes.stripeAt(from);
            int unitLength = stripes.unitLength(stripe);
            long length = Math.min(range.end() - from, unitLength - (from - stripes.startOf(stripe)) % unitLength);
            read(blob, new ByteRange(from, length), sink, damage);
            from += length;
        }
        read(blob, new ByteRange(from, range.end() - from), sink, damage);
    }

    /** Returns all data positions, or only those that the range needs if it lies within one stripe. */
    private static SlotSet wanted(BlobLayout blob, StripeLayout stripes, ByteRange range, int first, int last) {
        if (blob.scheme().isCopies()) {
            // With copies any shard will do. The choice depends on the blob, which distributes reads over the drives.
            return SlotSet.of(
                    Math.floorMod(blob.blob().hashCode(), blob.scheme().shards()));
        }
        if (first != last) {
            return SlotSet.first(blob.scheme().data());
        }
        int unitLength = stripes.unitLength(first);
        int from = (int) (range.offset() - stripes.startOf(first)) / unitLength;
        int to = (int) (range.end() - 1 - stripes.startOf(first)) / unitLength;
        return SlotSet.first(to + 1).minus(SlotSet.first(from));
    }

    private void reconstruct(BlobLayout blob, Stripe stripe, SlotSet wanted) {
        SlotSet missing = wanted.minus(stripe.present());
        if (!missing.isEmpty()) {
            stripe.reconstruct(
                    context.coding().coder(blob.scheme().data(), blob.scheme().parity()), missing);
        }
    }

    private static void send(Stripe stripe, StripeLayout stripes, ByteRange range, BlobSink sink) throws IOException {
        long start = stripes.startOf(stripe.number());
        long end = start + stripes.bytesIn(stripe.number());
        List<ByteBuffer> units = new ArrayList<>(stripes.dataUnits());
        for (int slot = 0; slot < stripes.dataUnits(); slot++) {
            long unitStart = start + (long) slot * stripe.unitLength();
            long from = Math.max(unitStart, range.offset());
            long to = Math.min(Math.min(unitStart + stripe.unitLength(), end), range.end());
            if (from < to) {
                units.add(stripe.bytes(slot).slice((int) (from - unitStart), (int) (to - from)));
            }
        }
        sink.write(units.toArray(ByteBuffer[]::new));
    }

    private static void sendCopy(Stripe stripe, StripeLayout stripes, ByteRange range, BlobSink sink)
            throws IOException {
        long start = stripes.startOf(stripe.number());
        long from = Math.max(start, range.offset());
        long to = Math.min(start + stripe.unitLength(), range.end());
        ByteBuffer copy = stripe.bytes(stripe.present().positions()[0]);
        sink.write(copy.slice((int) (from - start), (int) (to - from)));
    }
}
