package dev.anvil.blob;

import dev.anvil.erasure.SlotSet;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.ShardPlacement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/** The shards from which a read can choose: healthy ones first, then the nearest, and data before parity. */
final class SourceCandidates {
    private final List<ShardSource> preferred = new ArrayList<>();
    /** Shards on drives that are down, suspect or slow. They are used if the others are not sufficient. */
    private final List<ShardSource> fallbacks = new ArrayList<>();

    private final List<ShardSource> all = new ArrayList<>();
    private final DrivesClient drives;

    SourceCandidates(BlobIoContext context, BlobLayout blob, SlotSet lost, Consumer<ShardSource.Arrival> arrivals) {
        this.drives = context.drives();
        List<ShardSource> lastResorts = new ArrayList<>();
        for (int slot = 0; slot < blob.scheme().shards(); slot++) {
            ShardPlacement shard = blob.shards().get(slot);
            if (shard != null && lost.contains(slot)) {
                lastResorts.add(new ShardSource(context, slot, shard, arrivals));
            } else if (shard != null) {
                boolean isPreferred = context.drives().isLikelyReachable(shard.drive())
                        && !context.drives().isSuspect(shard.drive())
                        && !context.drives().isSlow(shard.drive())
                        && context.slowDrives().mayBePreferred(shard.drive());
                (isPreferred ? preferred : fallbacks).add(new ShardSource(context, slot, shard, arrivals));
            }
        }
        all.addAll(preferred);
        all.addAll(fallbacks);
        all.addAll(lastResorts);
    }

    List<ShardSource> all() {
        return all;
    }

    /** Returns the preferred sources at these positions. */
    List<ShardSource> preferred(SlotSet slots) {
        return preferred.stream()
                .filter(source -> slots.contains(source.slot()))
                .toList();
    }

    /** Returns the sources that can be activated: unused ones first, then retired, then failed ones. */
    List<ShardSource> reserves() {
        List<ShardSource> reserves = new ArrayList<>();
        preferred.stream().filter(ShardSource::isUnused).forEach(reserves::add);
        reserves.sort(
                Comparator.comparing(source -> drives.distanceTo(source.shard().drive())));
        all.stream().skip(preferred.size()).filter(ShardSource::isUnused).forEach(reserves::add);
        all.stream().filter(ShardSource::isRetired).forEach(reserves::add);
        all.stream().filter(ShardSource::isRetryable).forEach(reserves::add);
        return reserves;
    }

    /** Returns why the failed sources cannot contribute to the current stripe. */
    List<ShardDamage> failures() {
        return all.stream().flatMap(source -> source.failure().stream()).toList();
    }

    SlotSet active() {
        SlotSet active = SlotSet.NONE;
        for (ShardSource source : all) {
            active = source.isActive() ? active.with(source.slot()) : active;
        }
        return active;
    }

    /** Returns the positions whose unit of the stripe has arrived. */
    SlotSet received(int stripe) {
        SlotSet received = SlotSet.NONE;
        for (ShardSource source : all) {
            received = source.isActive() && source.has(stripe) ? received.with(source.slot()) : received;
        }
        return received;
    }

    /** Returns the active sources whose unit of the stripe has not arrived. */
    List<ShardSource> awaited(int stripe) {
        return all.stream()
                .filter(source -> source.isActive() && !source.has(stripe))
                .toList();
    }
}
