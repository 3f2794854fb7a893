package dev.anvil.blob;

import dev.anvil.model.DriveId;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardPlacement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The differences between the placements of the catalogue and the drives. The audit of the workers has them repaired,
 * and a verification only shows them.
 *
 * @param missing the shards that a drive lacks, only for drives that lack any
 * @param silent the drives that did not answer, so that nothing is known about their shards
 */
public record PlacementComparison(Map<DriveId, Set<ShardId>> missing, Map<DriveId, ShardException> silent) {
    /** @param findMissing is called once for each drive, and behaves like {@link ShardInspector#missing} */
    public static PlacementComparison of(
            Stream<ShardPlacement> placements, BiFunction<DriveId, List<ShardId>, Set<ShardId>> findMissing) {
        Map<DriveId, List<ShardId>> byDrive = placements.collect(Collectors.groupingBy(
                ShardPlacement::drive, Collectors.mapping(ShardPlacement::shard, Collectors.toList())));
        Map<DriveId, Set<ShardId>> missing = new HashMap<>();
        Map<DriveId, ShardException> silent = new HashMap<>();
        byDrive.forEach((drive, shards) -> {
            try {
                missing.put(drive, findMissing.apply(drive, shards));
            } catch (ShardException e) {
                silent.put(drive, e);
            }
        });
        missing.values().removeIf(Set::isEmpty);
        return new PlacementComparison(missing, silent);
    }

    public boolean isMissing(ShardPlacement shard) {
        return missing.getOrDefault(shard.drive(), Set.of()).contains(shard.shard());
    }
}
