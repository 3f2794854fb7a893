package dev.anvil.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.model.ShardId;
import dev.anvil.testkit.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ShardListingTest {
    @Test
    void listsEveryRemainingShardWithABoundedNumberOfScans() {
        AtomicInteger scanSteps = new AtomicInteger();
        ShardIndex index = new ShardIndex(Integer.MAX_VALUE, 256, scanSteps::incrementAndGet);
        SplittableRandom random = new SplittableRandom(Seed.value());
        List<ShardId> shards = new ArrayList<>();
        for (long number = 0; number < 3_000; number++) {
            shards.add(new ShardId(new UUID((number << 16) | 0x7000, Long.MIN_VALUE | number)));
            index.add(shards.getLast(), ShardIndexTest.randomRecords(random));
        }
        ShardListing listing = new ShardListing(index);
        List<SealedShard> page = listing.page(null, 2);
        int stepsPerScan = scanSteps.get();
        var _ = index.remove(shards.remove(3));

        List<SealedShard> listed = new ArrayList<>();
        while (!page.isEmpty()) {
            listed.addAll(page);
            page = listing.page(page.getLast().id(), 2);
        }

        assertThat(listed.stream().map(SealedShard::id).toList()).isEqualTo(shards);
        assertThat(scanSteps.get() / stepsPerScan).isLessThan(2 * ShardListing.MAX_SCANS);
    }
}
