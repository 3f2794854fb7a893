package dev.anvil.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.Seed;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScrubTest {
    /** With its header, a unit has 4 KiB. */
    private static final int UNIT = 4_032;

    private static final ScrubSettings ONE_UNIT_A_SECOND = new ScrubSettings(4_096, Duration.ofHours(1));

    private final DriveOnFakeDisk fixture;

    ScrubTest() throws IOException {
        fixture = new DriveOnFakeDisk(new DriveSettings(
                64 << 10, 0, 32 << 10, 0, 8, Duration.ofMinutes(10), 0.5, 1L << 40, Duration.ofSeconds(1)));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 20, 40})
    void defaultRateCoversADriveInTwoWeeks(long terabytes) {
        long bytes = terabytes * 1_000_000_000_000L;
        Duration pass = Duration.ofSeconds(bytes / ScrubSettings.DEFAULTS.bytesPerSecondFor(bytes));
        assertThat(pass.plus(ScrubSettings.DEFAULTS.every())).isLessThan(Duration.ofDays(14));
        assertThat(ONE_UNIT_A_SECOND.bytesPerSecondFor(bytes)).isEqualTo(4_096);
    }

    @ParameterizedTest
    @CsvSource({"0, 4", "200, 4", "500, 8"})
    void scrubKeepsItsRateUnlessThatTakesMoreThanAQuarterOfTheTime(long millisPerRead, long seconds) {
        fixture.sealed(UNIT, UNIT, UNIT, UNIT);
        Scrub scrub = fixture.drive.newScrub(ONE_UNIT_A_SECOND);
        fixture.disk.onRead(_ -> fixture.now = fixture.now.plusMillis(millisPerRead));
        Instant began = fixture.now;

        scrub.run(pause -> {
            fixture.now = fixture.now.plus(pause);
            return true;
        });

        assertThat(scrub.finished()).isEqualTo(began.plusSeconds(seconds));
    }

    @Test
    void smallShardsAreReadInTheOrderOfTheFiles() {
        Shards shards = new Shards(Seed.random());
        for (Shards.Shard shard :
                Stream.generate(() -> shards.shard(1)).limit(2_500).toList().reversed()) {
            var _ = Shards.write(fixture.drive, shard, false);
            fixture.drive.commit();
        }
        List<Long> positions = new ArrayList<>();
        fixture.disk.onRead(positions::add);

        fixture.drive.scrub();

        // The footer of each complete segment takes two reads, and a seek before and after the second.
        int footers = fixture.drive.status().segments() - 1;
        assertThat(positions).hasSize(2_500 + 2 * footers);
        assertThat(IntStream.range(1, positions.size()).filter(i -> positions.get(i) < positions.get(i - 1)))
                .hasSize(2 * footers + 1);
    }

    @Test
    void progressWithinALongShardIsStoredEveryMinute() {
        fixture.sealed(UNIT, UNIT, UNIT, UNIT);
        Set<Long> stored = new HashSet<>();

        fixture.drive.newScrub(ONE_UNIT_A_SECOND).run(_ -> {
            stored.add(ScrubProgress.readFrom(fixture.disk).after());
            fixture.now = fixture.now.plusSeconds(60);
            return true;
        });

        assertThat(stored).hasSize(4);
    }

    @Test
    void scrubContinuesAfterARestartAndLeavesNewSegmentsToTheNext() throws IOException {
        fixture.sealed(UNIT, UNIT, UNIT, UNIT);
        fixture.drive.newScrub(ONE_UNIT_A_SECOND).run(_ -> false);
        fixture.restart();
        fixture.sealed(UNIT, UNIT);
        Scrub scrub = fixture.drive.newScrub(ONE_UNIT_A_SECOND);

        scrub.run(_ -> true);
        assertThat(scrub.verifiedBytes()).isEqualTo(3 * UNIT);
        scrub.run(_ -> true);
        assertThat(scrub.verifiedBytes()).isEqualTo((3 + 6) * UNIT);
    }
}
