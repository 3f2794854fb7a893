package dev.anvil.blob;

import dev.anvil.erasure.UnitPositionSet;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.ShardPlacement;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The shards from which a read can choose: those on healthy drives first, and data before parity. */
final class ShardReadCandidates {
    private final List<ShardReadState> preferred = new ArrayList<>();
    /** Shards on drives that are down, suspect or slow. They are used if the others are not sufficient. */
    private final List<ShardReadState> fallbacks = new ArrayList<>();

    private final List<ShardReadState> all = new ArrayList<>();

    ShardReadCandidates(
            BlobIoComponents context,
            BlobLayout blob,
            UnitPositionSet excluded,
            Consumer<ShardReadState.Arrival> arrivals) {
        for (int slot = 0; slot < blob.scheme().shards(); slot++) {
            ShardPlacement shard = blob.shards().get(slot);
            if (shard != null && !excluded.contains(slot)) {
                boolean isPreferred = context.drives().isLikelyReachable(shard.drive())
                        && !context.drives().isSuspect(shard.drive())
                        && context.slowDrives().mayBePreferred(shard.drive());
                (isPreferred ? preferred : fallbacks).add(new ShardReadState(context, slot, shard, arrivals));
            }
        }
        all.addAll(preferred);
        all.addAll(fallbacks);
    }

    List<ShardReadState> all() {
        return all;
    }

    /** Returns the preferred sources at these positions. */
    List<ShardReadState> preferred(UnitPositionSet slots) {
        return preferred.stream()
                .filter(source -> slots.contains(source.slot()))
                .toList();
    }

    /** Returns the sources that can be activated: unused ones first, then retired, then failed ones. */
    List<ShardReadState> reserves() {
        List<ShardReadState> reserves = new ArrayList<>();
        all.stream().filter(ShardReadState::isUnused).forEach(reserves::add);
        all.stream().filter(ShardReadState::isRetired).forEach(reserves::add);
        all.stream().filter(ShardReadState::isRetryable).forEach(reserves::add);
        return reserves;
    }

    UnitPositionSet active() {
        UnitPositionSet active = UnitPositionSet.NONE;
        for (ShardReadState source : all) {
            active = source.isActive() ? active.with(source.slot()) : active;
        }
        return active;
    }

    /** Returns the positions whose unit of the stripe has arrived. */
    UnitPositionSet received(int stripe) {
        UnitPositionSet received = UnitPositionSet.NONE;
        for (ShardReadState source : all) {
            received = source.isActive() && source.has(stripe) ? received.with(source.slot()) : received;
        }
        return received;
    }

    /** Returns the active sources whose unit of the stripe has not arrived. */
    List<ShardReadState> awaited(int stripe) {
        return all.stream()
                .filter(source -> source.isActive() && !source.has(stripe))
                .toList();
    }
}
