package dev.anvil.blob;

import dev.anvil.blob.BlobIoStatistics.Event;
import dev.anvil.erasure.ErasureCoder;
import dev.anvil.erasure.UnitBuffer;
import dev.anvil.erasure.UnitPositionSet;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.DriveId;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardPlacement;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Reconstructs a shard from any {@code k} others, or copies it if it only moves, one stripe at a time. */
final class StripedRepairer implements BlobRepairer {
    private final BlobIoComponents context;
    private final InstantSource clock;

    StripedRepairer(BlobIoComponents context, InstantSource clock) {
        this.context = context;
        this.clock = clock;
    }

    @Override
    public ShardPlacement rebuild(
            BlobLayout blob, int slot, DriveId target, DamageListener damage, Runnable betweenStripes) {
        return write(blob, slot, target, UnitPositionSet.NONE, UnitPositionSet.of(slot), damage, betweenStripes);
    }

    @Override
    public ShardPlacement move(BlobLayout blob, int slot, DriveId target, DamageListener damage) {
        return write(blob, slot, target, UnitPositionSet.of(slot), UnitPositionSet.NONE, damage, () -> {});
    }

    private ShardPlacement write(
            BlobLayout blob,
            int slot,
            DriveId target,
            UnitPositionSet wanted,
            UnitPositionSet excluded,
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
        ShardWriter writer = context.drives()
                .write(target, newShard.shard(), context.settings().openTimeout());
        boolean durable = false;
        try (StripeReader source =
                new StripeReader(context, blob, 0, StripeLayout.of(blob).count(), wanted, excluded, damage)) {
            awaitDurable(copyInto(writer, blob, slot, source, betweenStripes));
            durable = true;
            context.statistics().add(Event.REBUILT_SHARD, 1);
            return newShard;
        } finally {
            if (!durable) {
                writer.abort();
            }
        }
    }

    private CompletableFuture<Void> copyInto(
            ShardWriter writer, BlobLayout blob, int slot, StripeReader source, Runnable betweenStripes) {
        ErasureCoder coder =
                context.coding().coder(blob.scheme().data(), blob.scheme().parity());
        UnitPositionSet lost = UnitPositionSet.of(slot);
        while (source.hasNext()) {
            Stripe stripe = source.next();
            if (!stripe.present().contains(slot)) {
                stripe.reconstruct(coder, lost);
            }
            UnitBuffer unit = stripe.unit(slot);
            if (!source.hasNext()) {
                return writer.appendAndSeal(unit.array(), unit.offset(), stripe.unitLength());
            }
            writer.append(unit.array(), unit.offset(), stripe.unitLength());
            betweenStripes.run();
        }
        return writer.seal();
    }

    private void awaitDurable(CompletableFuture<Void> sealing) {
        try {
            sealing.get(context.settings().sealTimeout().toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof ShardException failure) {
                throw failure;
            }
            throw new ShardException(ShardFailure.UNREACHABLE, "the seal failed", e);
        } catch (TimeoutException e) {
            throw new ShardException(
                    ShardFailure.UNREACHABLE,
                    "not durable within " + context.settings().sealTimeout(),
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ShardException(ShardFailure.UNREACHABLE, "interrupted", e);
        }
    }
}
