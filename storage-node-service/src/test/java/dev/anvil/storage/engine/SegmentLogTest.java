package dev.anvil.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.storage.engine.segment.RecordLocation;
import dev.anvil.storage.engine.segment.Segment;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SegmentLogTest {
    /** The numbers pass the end of the keys, so that those of the old segments are next, or gain a digit. */
    @ParameterizedTest
    @ValueSource(ints = {RecordLocation.MAX_SEGMENT, 99_999_999, 999_999_999, Segment.MAX_NUMBER - 20})
    void driveWorksAfterItHasCreatedManySegments(int nextNumber) throws IOException {
        DriveOnFakeDisk on = new DriveOnFakeDisk(
                new DriveSettings(64 << 10, 0, 32 << 10, 0, 8, Duration.ofMinutes(10), 0.5, Duration.ofSeconds(1)));
        List<Shards.Shard> kept = new ArrayList<>();
        List<Shards.Shard> deleted = new ArrayList<>();
        for (int i = 0; i < 60; i++) {
            if (i == 20) {
                StoredNumber.newest(on.disk, on.disk.list()).advanceTo(nextNumber - 1);
                on.restart();
            }
            (i % 3 == 0 ? kept : deleted).add(on.sealed(4_000, 4_000));
        }
        assertThat(on.disk.list()).anyMatch(name -> Segment.numberOf(name) > nextNumber);
        on.delete(deleted);
        on.drive.wipe();

        do {
            on.assertReadable(kept);
            on.restart();
            assertThat(deleted).noneMatch(shard -> on.drive.contains(shard.id()));
        } while (on.drive.maintain());

        on.drive.scrub();
        assertThat(on.drive.status().scrubbedBytes()).isEqualTo(kept.size() * 8_000L);
    }
}
