package dev.anvil.storage.drive;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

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
    void processHasALimit() {
        assertThat(OpenFileLimit.ofProcess()).isPositive();
    }
}
