package dev.anvil.storage.drive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.storage.engine.DriveSettings;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

class OpenFileLimitTest {
    private static final long SEGMENT = 64L << 20;

    @Test
    void halfOfTheLimitIsForSegments() {
        assertThat(OpenFileLimit.isTooLow(65_536, 32_768)).isFalse();
        assertThat(OpenFileLimit.isTooLow(65_536, 32_769)).isTrue();
    }

    @Test
    void sixDrivesOfTwentyTerabytesFitTheLimitOfTheService() {
        long drive = 20_000_000_000_000L;

        assertThat(OpenFileLimit.isTooLow(1 << 20, 6 * drive / OpenFileLimit.segmentBytesFor(drive)))
                .isFalse();
        assertThat(OpenFileLimit.segmentBytesFor(drive / 10)).isEqualTo(SEGMENT);
    }

    @Test
    void largerSegmentsFitIntoThePartOfTheReserveThatCompactionUses() {
        StorageSettings settings = new Binder(
                        new MapConfigurationPropertySource(Map.of("storage.drives-root", "drives")))
                .bindOrCreate("storage", StorageSettings.class);

        for (long terabytes = 1; terabytes <= 32; terabytes *= 2) {
            DriveSettings engine = settings.engine(terabytes << 40);
            assertThat(engine.segmentBytes()).isLessThan(engine.reserveBytes() * 3 / 4);
        }
    }

    @Test
    void processHasALimit() {
        assertThat(OpenFileLimit.ofProcess()).isPositive();
    }
}
