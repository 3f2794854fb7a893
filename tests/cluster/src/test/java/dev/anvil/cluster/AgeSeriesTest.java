package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AgeSeriesTest {
    private static final AgeSeries.Rule STEADY = new AgeSeries.Steady(2);

    @Test
    void leakFollowsTheAge() {
        assertThat(verdict(STEADY, _ -> 1, age -> 1_000 + age)).get().asString().contains("heap follows the age");
    }

    @Test
    void growingDataExcusesOnlyItsOwnShare() {
        assertThat(verdict(STEADY, age -> 100 + age, age -> 9 * (100 + age))).isEmpty();
        assertThat(verdict(STEADY, age -> 100 + age, age -> 9 * (100 + age) + age))
                .isPresent();
    }

    @Test
    void constantValueIsFineWhileTheDataShrinks() {
        assertThat(verdict(STEADY, age -> 20 - age, _ -> 100)).isEmpty();
    }

    @Test
    void fillingCacheAndSpikesAreNoLeaks() {
        assertThat(verdict(STEADY, _ -> 1, age -> 50 * Math.min(age, 5))).isEmpty();
        assertThat(verdict(STEADY, _ -> 1, age -> age % 4 == 0 ? 100 * age : 10))
                .isEmpty();
    }

    @Test
    void poolThatIsSeldomEmptyDoesNotHideALeak() {
        assertThat(verdict(STEADY, _ -> 1, age -> age % 4 == 0 ? age : 100)).isPresent();
    }

    @Test
    void cappedValueMayGrowUpToItsLimit() {
        assertThat(verdict(new AgeSeries.Capped(120), _ -> 1, age -> 10 * age)).isEmpty();
        assertThat(verdict(new AgeSeries.Capped(119), _ -> 1, age -> 10 * age)).isPresent();
    }

    @Test
    void missingMeasurementsDoNotPass() {
        assertThatThrownBy(() -> new AgeSeries("heap", STEADY, List.of()).violation(0, 5))
                .hasMessageContaining("only 0 measurements");
    }

    private static Optional<String> verdict(AgeSeries.Rule rule, IntUnaryOperator live, IntUnaryOperator value) {
        List<AgeSeries.Point> points = IntStream.rangeClosed(1, 20)
                .mapToObj(age -> new AgeSeries.Point(age, live.applyAsInt(age), value.applyAsInt(age)))
                .toList();
        return new AgeSeries("heap", rule, points).violation(0, 12);
    }
}
