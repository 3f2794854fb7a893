package dev.anvil.blob;

import dev.anvil.erasure.ErasureCoder;
import dev.anvil.erasure.SlotSet;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.DriveId;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardPlacement;
import dev.anvil.runtime.background.SingleConsumerQueue;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Copies or reconstructs some shards of a blob, one stripe at a time. */
final class ShardCopy {
    private final BlobIoContext context;
    private final BlobLayout blob;
    private final BiConsumer<DriveId, ShardException> refusals;
    /** The writes that have not failed, each with the queue for the answer to its seal. */
    private final Map<SlotWrite, SingleConsumerQueue<SlotWrite>> writes = new LinkedHashMap<>();

    ShardCopy(BlobIoContext context, BlobLayout blob, BiConsumer<DriveId, ShardException> refusals) {
        this.context = context;
        this.blob = blob;
        this.refusals = refusals;
    }

    BlobLayout write(Set<Integer> lost, Map<Integer, DriveId> targets, Instant now, DamageListener damage) {
        targets.forEach((slot, target) -> {
            SingleConsumerQueue<SlotWrite> answer = new SingleConsumerQueue<>();
            SilenceTimer silenceTimer = new SilenceTimer(silence -> context.isDown(target, silence));
            ShardPlacement shard = new ShardPlacement(target, ShardId.create(now));
            writes.put(new SlotWrite(context, slot, shard, silenceTimer, answer), answer);
        });
        SlotSet slots = slotSet(targets.keySet());
        SlotSet wanted = Collections.disjoint(lost, targets.keySet()) ? slots : SlotSet.NONE;
        try (StripeReader source =
                new StripeReader(context, blob, 0, StripeLayout.of(blob).count(), wanted, slotSet(lost), damage)) {
            forEachWrite(SlotWrite::open);
            copy(source, slots);
            forEachWrite(this::awaitDurable);
        } catch (RuntimeException e) {
            writes.keySet().forEach(SlotWrite::discard);
            throw e;
        }
        context.statistics().add(BlobIoStatistics.Event.REBUILT_SHARD, writes.size());
        return blob.withShards(
                writes.keySet().stream().collect(Collectors.toMap(SlotWrite::index, SlotWrite::placement)));
    }

    private static SlotSet slotSet(Set<Integer> slots) {
        return SlotSet.of(slots.stream().mapToInt(Integer::intValue).toArray());
    }

    private void copy(StripeReader source, SlotSet slots) {
        ErasureCoder coder =
                context.coding().coder(blob.scheme().data(), blob.scheme().parity());
        if (!source.hasNext()) {
            forEachWrite(SlotWrite::seal);
        }
        while (source.hasNext() && !writes.isEmpty()) {
            Stripe stripe = source.next();
            if (!stripe.present().containsAll(slots)) {
                stripe.reconstruct(coder, slots.minus(stripe.present()));
            }
            forEachWrite(write -> write.append(stripe.unit(write.index()), stripe.unitLength(), !source.hasNext()));
        }
    }

    private void forEachWrite(Consumer<SlotWrite> step) {
        for (SlotWrite write : List.copyOf(writes.keySet())) {
            try {
                step.accept(write);
            } catch (ShardException e) {
                writes.remove(write);
                write.discard();
                refusals.accept(write.placement().drive(), e);
            }
        }
    }

    private void awaitDurable(SlotWrite write) {
        long deadline = System.nanoTime() + context.settings().sealTimeout().toNanos();
        try {
            while (Objects.requireNonNull(writes.get(write)).poll(SilenceTimer.INTERVAL.toNanos()) == null) {
                write.waitedForSeal(deadline);
            }
            write.requireSealed();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ShardException(ShardFailure.UNREACHABLE, "interrupted", e);
        }
    }
}
