package dev.anvil.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.model.ShardId;
import dev.anvil.storage.engine.segment.RecordLocation;
import dev.anvil.testkit.Seed;
import dev.anvil.testkit.SeededTest;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class ShardIndexTest {
    @SeededTest
    void behavesLikeAMap(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Shards shards = new Shards(random);
        ShardIndex index = new ShardIndex();
        TreeMap<ShardId, ShardRecordLocations> expected = new TreeMap<>();
        List<ShardId> ids = new ArrayList<>();
        for (int step = 0; step < 60_000; step++) {
            int choice = random.nextInt(10);
            if (choice < 6 || ids.isEmpty()) {
                ShardId id = shards.id();
                ids.add(id);
                ShardRecordLocations records = randomRecords(random);
                index.add(id, records);
                expected.put(id, records);
            } else {
                ShardId id = ids.get(random.nextInt(ids.size()));
                if (choice < 9) {
                    assertThat(index.remove(id).isPresent()).as("seed %s", seed).isEqualTo(expected.remove(id) != null);
                } else if (expected.containsKey(id)) {
                    move(index, expected, id, random);
                }
            }
        }
        assertThat(index.size()).as("seed %s", seed).isEqualTo(expected.size());
        assertThat(index.bytes())
                .isEqualTo(expected.values().stream()
                        .mapToLong(ShardRecordLocations::length)
                        .sum());
        for (ShardId id : ids) {
            ShardRecordLocations found = index.find(id).orElse(null);
            ShardRecordLocations wanted = expected.get(id);
            assertThat(found == null ? null : found.packed())
                    .as("seed %s, shard %s", seed, id)
                    .isEqualTo(wanted == null ? null : wanted.packed());
        }
        assertThat(paged(index)).as("seed %s", seed).isEqualTo(List.copyOf(expected.keySet()));
    }

    @Test
    void limitIsThatOfTheMemoryOrOfTheLargestArray() {
        assertThat(new ShardIndex().maxShards()).isEqualTo(201_326_592);
        assertThat(new ShardIndex(63 << 20).maxShards()).isEqualTo(786_432);
    }

    @Test
    void unitsOfLargeShardsCountAndTheWarningComesFirst() {
        Shards shards = new Shards(Seed.random());
        ShardIndex index = new ShardIndex(1 << 20);
        ShardRecordLocations large = new ShardRecordLocations(1, new long[1_021]);
        while (!index.isAlmostFull()) {
            index.add(shards.id(), large);
        }
        assertThat(index.size()).isEqualTo(102);
        while (index.size() < index.maxShards()) {
            index.add(shards.id(), large);
        }
        assertThat(index.size()).isEqualTo(128);

        index.remove(index.page(null, 1).getFirst().id());
        assertThat(index.size()).isLessThan(index.maxShards());
    }

    /** A scan of millions of shards must not block reads and writes until it ends. */
    @Test
    void indexMayChangeDuringAListing() {
        SplittableRandom random = new SplittableRandom(Seed.value());
        Shards shards = new Shards(random);
        List<ShardId> changing = new ArrayList<>();
        AtomicReference<Runnable> change = new AtomicReference<>(() -> {});
        ShardIndex index = new ShardIndex(
                Long.MAX_VALUE, 256, () -> Objects.requireNonNull(change.get()).run());
        TreeSet<ShardId> kept = new TreeSet<>();
        for (int i = 0; i < 6_000; i++) {
            ShardId id = shards.id();
            index.add(id, randomRecords(random));
            if (i % 2 == 0) {
                kept.add(id);
            } else {
                changing.add(id);
            }
        }
        AtomicInteger pauses = new AtomicInteger();
        change.set(() -> {
            assertThat(Thread.holdsLock(index)).isFalse();
            // New ids are the largest ones, so without a limit the listing would never reach the last.
            if (pauses.incrementAndGet() > 500) {
                return;
            }
            for (int i = 0; i < 20; i++) {
                index.remove(changing.remove(random.nextInt(changing.size())));
                // More are added than removed, so that the table also grows during the listing.
                for (int added = 0; added < random.nextInt(1, 4); added++) {
                    ShardId id = shards.id();
                    index.add(id, randomRecords(random));
                    changing.add(id);
                }
            }
        });
        List<ShardId> listed = paged(index).stream().filter(kept::contains).toList();
        assertThat(listed).isEqualTo(List.copyOf(kept));
        assertThat(pauses).hasPositiveValue();
    }

    private static void move(
            ShardIndex index, TreeMap<ShardId, ShardRecordLocations> expected, ShardId id, SplittableRandom random) {
        ShardRecordLocations old = Objects.requireNonNull(expected.get(id));
        long from = old.packed()[random.nextInt(old.packed().length)];
        long to = randomLocation(random);
        index.move(id, from, to);
        long[] moved = old.packed().clone();
        for (int i = 0; i < moved.length; i++) {
            moved[i] = moved[i] == from ? to : moved[i];
        }
        expected.put(id, new ShardRecordLocations(old.length(), moved));
    }

    private static List<ShardId> paged(ShardIndex index) {
        List<ShardId> all = new ArrayList<>();
        Optional<ShardId> after = Optional.empty();
        while (true) {
            List<SealedShard> page = index.page(after.orElse(null), 997);
            if (page.isEmpty()) {
                return all;
            }
            page.forEach(shard -> all.add(shard.id()));
            after = Optional.of(page.getLast().id());
        }
    }

    static ShardRecordLocations randomRecords(SplittableRandom random) {
        if (random.nextBoolean()) {
            return ShardRecordLocations.ofSingle(random.nextInt(1000), randomLocation(random));
        }
        long[] packed = new long[random.nextInt(1, 6)];
        for (int i = 0; i < packed.length; i++) {
            packed[i] = randomLocation(random);
        }
        return new ShardRecordLocations(random.nextInt(1000), packed);
    }

    private static long randomLocation(SplittableRandom random) {
        return new RecordLocation(
                        random.nextInt(1, RecordLocation.MAX_SEGMENT),
                        random.nextLong(RecordLocation.MAX_OFFSET / 64) * 64,
                        random.nextInt(1, RecordLocation.MAX_SIZE / 64) * 64)
                .pack();
    }
}
