package dev.anvil.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.model.DailyWindow;
import dev.anvil.model.Urgency;
import dev.anvil.storage.engine.segment.Segment;
import dev.anvil.testkit.Seed;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ScrubTest {
    /** With its header, a unit has 4 KiB. */
    private static final int UNIT = 4_032;

    private static final Duration WEEK = Duration.ofDays(7);
    private final DriveOnFakeDisk fixture;

    ScrubTest() throws IOException {
        fixture = new DriveOnFakeDisk(
                new DriveSettings(64 << 10, 0, 32 << 10, 0, 8, Duration.ofMinutes(10), 0.5, Duration.ofSeconds(1)));
    }

    @Test
    void portionsOfAYearLeaveClientsAThirdOfTheRatingOfANasDisk() {
        assertThat(366 * Scrub.DAILY_BYTES).isLessThan(120_000_000_000_000L);
    }

    @Test
    void rotatingDiskRestsAfterItsPortionUntilTheNextWindow() {
        fixture.fill(60, UNIT);
        Scrub scrub = fixture.drive.newScrub(WEEK, 100_000, () -> true);
        fixture.now = DailyWindow.LOCAL.next(fixture.now, WEEK);
        Instant began = fixture.now;
        fixture.disk.onRead(_ -> fixture.now = fixture.now.plusSeconds(600));
        scrub.run();
        assertThat(scrub.verifiedBytes()).isBetween(100_000L, 2L * (64 << 10));
        assertThat(fixture.now.plus(scrub.dueIn())).isEqualTo(began.plus(Duration.ofDays(1)));
        Scrub restarted = fixture.drive.newScrub(WEEK, 100_000, () -> true);
        assertThat(restarted.dueIn()).isEqualTo(scrub.dueIn());
        scrub.run();
        assertThat(scrub.verifiedBytes()).isEqualTo(60 * UNIT);
        assertThat(fixture.now.plus(scrub.dueIn())).isEqualTo(began.plus(WEEK));
    }

    @Test
    void restThatAWrongClockHasSetEndsWithTheNextStart() {
        fixture.fill(60, UNIT);
        fixture.disk.onRead(_ -> fixture.now = fixture.now.plusSeconds(600));
        fixture.drive.newScrub(WEEK, 100_000, () -> true).run();
        fixture.now = fixture.now.minus(WEEK);
        assertThat(fixture.drive.newScrub(WEEK, 100_000, () -> true).dueIn()).isZero();
    }

    @Test
    void fastDiskReadsMoreThanThePortion() {
        fixture.fill(60, UNIT);
        Scrub scrub = fixture.drive.newScrub(WEEK, 100_000, () -> true);
        scrub.run();
        assertThat(scrub.verifiedBytes()).isEqualTo(60 * UNIT);
    }

    @Test
    void damageIsFoundAlthoughThePageCacheHasTheIntactRecord() {
        Shards.Shard shard = fixture.sealed(UNIT);
        fixture.disk.flipBitBelowTheCache(Segment.nameOf(1), 1_000);
        fixture.assertReadable(List.of(shard));
        fixture.drive.scrub();
        assertThat(fixture.drive.corrupt(10)).containsExactly(shard.id());
        assertThatThrownBy(() -> fixture.drive.read(shard.id(), 0, 1, Urgency.REPAIR, ByteBuffer::allocate))
                .isInstanceOf(StorageFailure.ShardCorrupt.class);
    }

    @Test
    void unreadableSectorBelowThePageCacheCostsOnlyItsShard() {
        List<Shards.Shard> shards = fixture.fill(3, UNIT);
        fixture.disk.damageSectorBelowTheCache(Segment.nameOf(1), 6_000);

        fixture.drive.scrub();

        assertThat(fixture.drive.corrupt(10)).containsExactly(shards.get(1).id());
    }

    @Test
    void recordsThatCrossBlocksAreReadOnceAndChargedToTheBudget() throws IOException {
        DriveOnFakeDisk large = new DriveOnFakeDisk(DriveSettings.DEFAULTS);
        large.sealed(700_000, 1 << 20, 700_000);
        List<Long> positions = new ArrayList<>();
        large.disk.onRead(position -> {
            assertThat(large.drive.budget().load().queue()).isOne();
            positions.add(position);
        });
        large.drive.scrub();
        assertThat(positions).containsExactly(0L, 1L << 20, 2L << 20);
        assertThat(large.drive.status().scrubbedBytes()).isEqualTo(1_400_000 + (1 << 20));
        assertThat(large.drive.budget().load().queue()).isZero();
    }

    @Test
    void smallShardsAreReadInBlocks() {
        Shards shards = new Shards(Seed.random());
        for (Shards.Shard shard :
                Stream.generate(() -> shards.shard(1)).limit(2_500).toList().reversed()) {
            var _ = Shards.write(fixture.drive, shard, false);
            fixture.drive.commit();
        }
        List<Long> positions = new ArrayList<>();
        fixture.disk.onRead(positions::add);

        fixture.drive.scrub();

        // The footer of each complete segment takes two reads.
        int footers = fixture.drive.status().segments() - 1;
        assertThat(positions).hasSize(3 * footers + 1);
    }

    @Test
    void progressWithinALongShardIsStoredEveryMinute() {
        fixture.sealed(UNIT, UNIT, UNIT, UNIT);
        Set<Long> stored = new HashSet<>();

        fixture.drive
                .newScrub(WEEK, Scrub.DAILY_BYTES, () -> {
                    stored.add(ScrubProgress.readFrom(fixture.disk).after());
                    fixture.now = fixture.now.plusSeconds(60);
                    return true;
                })
                .run();
        assertThat(stored).hasSize(4);
    }

    @Test
    void scrubContinuesAfterARestartAndLeavesNewSegmentsToTheNext() throws IOException {
        fixture.sealed(UNIT, UNIT, UNIT, UNIT);
        stopAfter(fixture.drive, UNIT);
        fixture.restart();
        fixture.sealed(UNIT, UNIT);
        Scrub scrub = fixture.drive.newScrub(WEEK, Scrub.DAILY_BYTES, () -> true);

        scrub.run();
        assertThat(scrub.verifiedBytes()).isEqualTo(3 * UNIT);
        scrub.run();
        assertThat(scrub.verifiedBytes()).isEqualTo((3 + 6) * UNIT);
    }

    static void stopAfter(Drive drive, long bytes) {
        List<Scrub> scrub = new ArrayList<>();
        scrub.add(drive.newScrub(WEEK, Scrub.DAILY_BYTES, () -> scrub.getFirst().verifiedBytes() < bytes));
        scrub.getFirst().run();
    }
}
