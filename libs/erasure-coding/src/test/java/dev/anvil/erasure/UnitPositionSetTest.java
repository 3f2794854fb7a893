package dev.anvil.erasure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

final class UnitPositionSetTest {
    @Test
    void holdsAllPositionsOfTheLargestStripe() {
        assertThat(UnitPositionSet.first(32).size()).isEqualTo(32);
        assertThat(UnitPositionSet.first(32).positions()).startsWith(0, 1).endsWith(30, 31);
        assertThat(UnitPositionSet.of(31, 3).positions()).containsExactly(3, 31);
        assertThat(UnitPositionSet.first(6).minus(UnitPositionSet.of(1)).containsAll(UnitPositionSet.of(0, 5)))
                .isTrue();
    }

    @Test
    void refusesPositionsBeyondIt() {
        assertThatThrownBy(() -> UnitPositionSet.of(32)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> UnitPositionSet.of(-1)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> UnitPositionSet.first(33)).isInstanceOf(IllegalArgumentException.class);
    }
}
