package dev.anvil.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PointInTimeTest {
    @ParameterizedTest
    @CsvSource({
        "2026-12-25T19:00:00+01:00, 20261225t180000z",
        "2026-12-25T18:00:00.1234567Z, 20261225t180000123456z",
        "2026-12-25T18:00:00.05Z, 20261225t18000005z",
        "before-upgrade-2, before-upgrade-2"
    })
    void theTextFitsIntoABucketNameAndIsParsedAgain(String given, String text) {
        PointInTime point = PointInTime.parse(given);

        assertThat(point).hasToString(text).isEqualTo(PointInTime.parse(text));
        assertThat(point.nameOf(new BucketName("photos"))).contains(new BucketName("photos--at-" + text));
    }

    @Test
    void aLongBucketNameLeavesNoRoom() {
        assertThat(new PointInTime.Time(Instant.EPOCH).nameOf(new BucketName("a".repeat(50))))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "Daily", "-a", "a-", "a--at-b", "a.b", "2026", "20261325t180000z", "0001-01-01T00:00:00Z"})
    void otherTextsAreRefused(String text) {
        assertThatIllegalArgumentException().isThrownBy(() -> PointInTime.parse(text));
    }
}
