package dev.anvil.blob;

import dev.anvil.erasure.ErasureCoder;
import dev.anvil.erasure.UnitBuffer;
import dev.anvil.model.BlobId;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.ByteRange;
import dev.anvil.model.DriveId;
import dev.anvil.model.RedundancyScheme;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardPlacement;
import dev.anvil.runtime.background.SingleConsumerQueue;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * One attempt to write a blob to given drives. Not thread-safe. The writing thread waits for the slowest drive, which
 * limits the speed at which the body is read. After the failure of a shard, the others continue as long as the blob
 * can be read from them.
 *
 * <p>The constructor opens one {@link SlotWrite} for each drive. {@link #writeStripes} encodes and sends the content,
 * and {@link #finish} seals the shards and waits until each is durable or has failed. The caller then takes the shards
 * with {@link #keep}, or else {@link #close} deletes them.
 *
 * <p>A failed slot is removed for good, and its shard is deleted. While a drive is silent, its {@link SilenceTimer}
 * asks at intervals whether to give up. The {@link Supervisor} decides that, and also whether the remaining shards are
 * enough or the blob needs another attempt.
 */
final class BlobWrite implements AutoCloseable {
    /** Decides about the drives that fail or are silent. */
    interface Supervisor {
        /**
         * Returns whether to continue without a drive that is not known to be down.
         *
         * @param holders the drives whose shards have not failed
         * @param neededHolders how many of them must remain, because the content is nowhere else
         */
        boolean givesUp(DriveId drive, Duration silence, List<DriveId> holders, int neededHolders);

        /** A drive is silent if it has reported no error, and the write has given up on it. */
        void onFailure(DriveId drive, ShardException failure, boolean silent);

        RuntimeException tooFewDrives(WritePlan achieved);
    }

    private final BlobIoContext context;
    private final BlobId blob;
    private final RedundancyScheme scheme;
    private final boolean repeatable;
    private final Supervisor supervisor;
    private final ErasureCoder coder;

    /** The shards that have not failed. */
    private final List<SlotWrite> slots = new ArrayList<>();

    private final SingleConsumerQueue<SlotWrite> answers = new SingleConsumerQueue<>();
    private final int unitBytes;

    private long length;
    private int sealed;
    private boolean sent;
    private boolean kept;

    /**
     * Opens the shards.
     *
     * @param attempt gives the shards new ids, so that they cannot collide with what an earlier attempt has left
     * @param repeatable whether the caller has the content without reading it from the shards of this attempt
     */
    BlobWrite(
            BlobIoContext context,
            BlobId blob,
            WritePlan plan,
            int unitBytes,
            int attempt,
            boolean repeatable,
            Supervisor supervisor) {
        this.context = context;
        this.blob = blob;
        this.scheme = plan.scheme();
        this.unitBytes = unitBytes;
        this.repeatable = repeatable;
        this.supervisor = supervisor;
        this.coder = context.coding().coder(scheme.data(), scheme.parity());
        for (DriveId drive : plan.drives()) {
            int index = slots.size();
            ShardId shard = ShardId.of(blob, attempt * RedundancyScheme.MAX_SHARDS + index);
            SilenceTimer silenceTimer = new SilenceTimer(silence -> givesUp(drive, silence));
            slots.add(new SlotWrite(context, index, new ShardPlacement(drive, shard), silenceTimer, answers));
        }
        forEachSlot(SlotWrite::open);
    }

    /** Sends the whole stripes among these bytes, and moves the rest to the front. Returns the length of the rest. */
    int writeStripes(byte[] data, int count) {
        int offset = sendWholeStripes(data, count);
        if (!isReadable()) {
            throw supervisor.tooFewDrives(remaining());
        }
        System.arraycopy(data, offset, data, 0, count - offset);
        return count - offset;
    }

    /** Sends the last bytes without changing them, and waits until each shard is durable or has failed. */
    void finish(byte[] data, int count) {
        int offset = sendWholeStripes(data, count);
        if (offset > 0 && count + scheme.data() > data.length && offset < count) {
            // The array was made for a wider stripe, and has no room for the padding of this one.
            sendStripe(Arrays.copyOfRange(data, offset, count + scheme.data()), 0, count - offset, true);
        } else if (offset < count) {
            // A short stripe is sealed in the same message.
            sendStripe(data, offset, count - offset, true);
        } else {
            forEachSlot(SlotWrite::seal);
        }
        sent = true;
        try {
            awaitSeals();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new TooFewDrivesException(blob, scheme, sealed, "interrupted", false);
        }
    }

    /** Writes the content of a stored blob and finishes, with one stripe in memory. */
    void copy(BlobLayout source, BlobReader reader, DamageListener damage) {
        copy(sink -> reader.read(source, ByteRange.whole(source.length()), sink, damage));
    }

    void copy(BlobRewriter.Content content) {
        byte[] data = context.buffers().acquire(stripeBytes());
        try {
            ByteBuffer stripe = ByteBuffer.wrap(data, 0, stripeBytes());
            content.writeTo(bytes -> append(bytes, stripe, data));
            finish(data, stripe.position());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            context.buffers().release(data);
        }
    }

    private void append(ByteBuffer bytes, ByteBuffer stripe, byte[] data) {
        while (bytes.hasRemaining()) {
            int count = Math.min(bytes.remaining(), stripe.remaining());
            stripe.put(bytes.slice(bytes.position(), count));
            bytes.position(bytes.position() + count);
            if (!stripe.hasRemaining()) {
                stripe.position(writeStripes(data, stripe.position()));
            }
        }
    }

    private int stripeBytes() {
        return scheme.data() * unitBytes;
    }

    private int sendWholeStripes(byte[] data, int count) {
        int offset = 0;
        for (; count - offset >= stripeBytes(); offset += stripeBytes()) {
            sendStripe(data, offset, stripeBytes(), false);
        }
        return offset;
    }

    private void sendStripe(byte[] data, int offset, int bytes, boolean last) {
        length += bytes;
        int unitLength = StripeLayout.unitLength(bytes, scheme.data());
        Arrays.fill(data, offset + bytes, offset + unitLength * scheme.data(), (byte) 0);
        // With copies, the parity units are the data itself.
        byte[] parity = scheme.isCopies() ? new byte[0] : context.buffers().acquire(scheme.parity() * unitBytes);
        UnitBuffer[] stripe = encode(data, offset, unitLength, parity);
        forEachSlot(slot -> slot.append(stripe[slot.index()], unitLength, last));
        context.buffers().release(parity);
    }

    private UnitBuffer[] encode(byte[] data, int offset, int unitLength, byte[] parity) {
        UnitBuffer[] stripe = new UnitBuffer[scheme.shards()];
        for (int slot = 0; slot < stripe.length; slot++) {
            if (slot < scheme.data()) {
                stripe[slot] = new UnitBuffer(data, offset + slot * unitLength);
            } else {
                stripe[slot] =
                        scheme.isCopies() ? stripe[0] : new UnitBuffer(parity, (slot - scheme.data()) * unitLength);
            }
        }
        if (!scheme.isCopies()) {
            coder.encode(
                    Arrays.copyOfRange(stripe, 0, scheme.data()),
                    Arrays.copyOfRange(stripe, scheme.data(), stripe.length),
                    unitLength);
        }
        return stripe;
    }

    private void awaitSeals() throws InterruptedException {
        long deadline = System.nanoTime() + context.settings().sealTimeout().toNanos();
        while (sealed < slots.size() && isReadable()) {
            SlotWrite answered = answers.poll(SilenceTimer.INTERVAL.toNanos());
            if (answered == null) {
                forEachSlot(slot -> slot.waitedForSeal(deadline));
            } else if (slots.contains(answered) && succeeds(answered, SlotWrite::requireSealed)) {
                sealed++;
                // Each answer restarts the timers of all slots, because a drive is late only in comparison with the
                // others.
                slots.forEach(slot -> slot.silenceTimer().restart());
            }
        }
    }

    private boolean givesUp(DriveId drive, Duration silence) {
        if (context.isDown(drive, silence)) {
            return true;
        }
        // The write does not give up on a drive while most drives are silent. All of them may be overloaded, and
        // another attempt would make that worse.
        boolean mostAreSilent = sent && sealed < scheme.data() && 2 * sealed < slots.size();
        int neededHolders = repeatable || length == 0 ? 0 : scheme.data();
        return !mostAreSilent && supervisor.givesUp(drive, silence, remaining().drives(), neededHolders);
    }

    private void forEachSlot(Consumer<SlotWrite> step) {
        int next = 0;
        while (next < slots.size() && isReadable()) {
            next += succeeds(slots.get(next), step) ? 1 : 0;
        }
    }

    /** Removes the slot if the step fails. */
    private boolean succeeds(SlotWrite slot, Consumer<SlotWrite> step) {
        try {
            step.accept(slot);
            return true;
        } catch (ShardException e) {
            slots.remove(slot);
            slot.discard();
            CompletableFuture<?> overdue = slot.silenceTimer().overdueAnswer();
            if (overdue != null) {
                context.hangingDrives().add(slot.placement().drive(), overdue);
            }
            supervisor.onFailure(slot.placement().drive(), e, overdue != null);
            return false;
        }
    }

    private boolean isReadable() {
        return slots.size() >= scheme.data();
    }

    /** Returns the plan without the drives whose shards have failed. */
    WritePlan remaining() {
        List<DriveId> drives = new ArrayList<>(slots.size());
        slots.forEach(slot -> drives.add(slot.placement().drive()));
        return new WritePlan(scheme, drives);
    }

    /** Hands the sealed shards of a finished write to the caller. Throws if the blob cannot be read from them. */
    BlobLayout keep() {
        if (!isReadable()) {
            throw supervisor.tooFewDrives(remaining());
        }
        if (sealed != slots.size()) {
            throw new IllegalStateException("the write of blob " + blob + " is not finished");
        }
        Map<Integer, ShardPlacement> shards = new HashMap<>();
        slots.forEach(slot -> shards.put(slot.index(), slot.placement()));
        kept = true;
        return new BlobLayout(blob, length, scheme, unitBytes, shards);
    }

    /** Deletes the shards unless they were kept. */
    @Override
    public void close() {
        if (!kept) {
            slots.forEach(SlotWrite::discard);
        }
    }
}
