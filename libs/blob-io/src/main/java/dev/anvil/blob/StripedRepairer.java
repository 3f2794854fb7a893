package dev.anvil.blob;

import dev.anvil.blob.BlobIoStatistics.Event;
import dev.anvil.erasure.ErasureCoder;
import dev.anvil.erasure.SlotSet;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.DriveId;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardPlacement;
import java.time.InstantSource;

/** Reconstructs a shard from any {@code k} others, or copies it if it only moves, one stripe at a time. */
final class StripedRepairer implements BlobRepairer {
    private final BlobIoContext context;
    private final InstantSource clock;

    StripedRepairer(BlobIoContext context, InstantSource clock) {
        this.context = context;
        this.clock = clock;
    }

    @Override
    public ShardPlacement rebuild(
            BlobLayout blob, int slot, DriveId target, DamageListener damage, Runnable betweenStripes) {
        return write(blob, slot, target, SlotSet.NONE, SlotSet.of(slot), damage, betweenStripes);
    }

    @Override
    public ShardPlacement move(BlobLayout blob, int slot, DriveId target, DamageListener damage) {
        return write(blob, slot, target, SlotSet.of(slot), SlotSet.NONE, damage, () -> {});
    }

    private ShardPlacement write(
            BlobLayout blob,
            int slot,
            DriveId target,
            SlotSet wanted,
            SlotSet excluded,
            DamageListener damage,
            Runnable betweenStripes) {
        if (slot >= blob.scheme().shards()) {
            throw new IllegalArgumentException("blob " + blob.blob() + " of " + blob.scheme() + " has no slot " + slot);
        }
        blob.shards().forEach((otherSlot, shard) -> {
            if ((otherSlot != slot || !wanted.isEmpty()) && shard.drive().equals(target)) {
                throw new IllegalArgumentException(
                        "drive " + target + " holds slot " + otherSlot + " of blob " + blob.blob() + " already");
            }
        });
        ShardPlacement newShard = new ShardPlacement(target, ShardId.create(clock.instant()));
        SingleConsumerQueue<SlotWrite> answers = new SingleConsumerQueue<>();
        Patience patience = new Patience(silence -> context.isDown(target, silence));
        SlotWrite writer = new SlotWrite(context, slot, newShard, patience, answers);
        writer.open();
        boolean durable = false;
        try (StripeReader source =
                new StripeReader(context, blob, 0, StripeLayout.of(blob).count(), wanted, excluded, damage)) {
            copyInto(writer, blob, slot, source, betweenStripes);
            awaitDurable(writer, answers);
            durable = true;
            context.statistics().add(Event.REBUILT_SHARD, 1);
            return newShard;
        } finally {
            if (!durable) {
                writer.discard();
            }
        }
    }

    private void copyInto(SlotWrite writer, BlobLayout blob, int slot, StripeReader source, Runnable betweenStripes) {
        ErasureCoder coder =
                context.coding().coder(blob.scheme().data(), blob.scheme().parity());
        SlotSet lost = SlotSet.of(slot);
        while (source.hasNext()) {
            Stripe stripe = source.next();
            if (!stripe.present().contains(slot)) {
                stripe.reconstruct(coder, lost);
            }
            writer.append(stripe.unit(slot), stripe.unitLength(), !source.hasNext());
            if (!source.hasNext()) {
                return;
            }
            betweenStripes.run();
        }
        writer.seal();
    }

    private void awaitDurable(SlotWrite writer, SingleConsumerQueue<SlotWrite> answers) {
        long deadline = System.nanoTime() + context.settings().sealTimeout().toNanos();
        try {
            while (answers.poll(Patience.INTERVAL.toNanos()) == null) {
                writer.waitedForSeal(deadline);
            }
            writer.requireSealed();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ShardException(ShardFailure.UNREACHABLE, "interrupted", e);
        }
    }
}
