package dev.anvil.blob;

import dev.anvil.model.DriveId;
import dev.anvil.model.ShardId;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Gatherers;

/** Lists the contents of drives. */
@FunctionalInterface
public interface DriveContentsClient {
    /**
     * Returns a page of sealed shards ordered by id.
     *
     * @throws ShardException if the drive does not answer
     */
    Page list(DriveId drive, Optional<ShardId> after, int limit);

    /** A page of shards with their lengths, and whether more follow. */
    record Page(SequencedMap<ShardId, Long> lengths, boolean more) {
        /** The most shards that the catalogue checks in one call. */
        private static final int SHARDS_PER_CALL = 1_000;

        private static final int CONCURRENT_CALLS = 4;

        public Page {
            if (more && lengths.isEmpty()) {
                throw new IllegalArgumentException("only the last page can be empty");
            }
        }

        public SequencedSet<ShardId> shards() {
            return lengths.sequencedKeySet();
        }

        /** Returns this page of a listing that ends before the shards of that time. */
        public Page before(Instant time) {
            SequencedMap<ShardId, Long> earlier = new LinkedHashMap<>(lengths);
            boolean ended =
                    earlier.keySet().removeIf(shard -> !shard.createdAt().isBefore(time));
            return new Page(earlier, more && !ended);
        }

        /** Returns the shard after which the next page begins. */
        public Optional<ShardId> last() {
            return lengths.isEmpty() ? Optional.empty() : Optional.of(shards().getLast());
        }

        /**
         * Compares the page with the catalogue, and returns the shards that it does not need, in their order.
         *
         * @param catalogue chooses them from a range of the page. A verification asks for all unreferenced shards, and
         *     a sweep only for those that it may delete
         */
        public List<ShardId> unneeded(Function<List<ShardId>, Set<ShardId>> catalogue) {
            return shards().stream()
                    .gather(Gatherers.windowFixed(SHARDS_PER_CALL))
                    .gather(Gatherers.mapConcurrent(
                            CONCURRENT_CALLS,
                            range -> range.stream()
                                    .filter(catalogue.apply(range)::contains)
                                    .toList()))
                    .flatMap(List::stream)
                    .toList();
        }
    }
}
