package dev.anvil.erasure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

final class SlotSetTest {
    @Test
    void holdsAllPositionsOfTheLargestStripe() {
        assertThat(SlotSet.first(32).size()).isEqualTo(32);
        assertThat(SlotSet.first(32).positions()).startsWith(0, 1).endsWith(30, 31);
        assertThat(SlotSet.of(31, 3).positions()).containsExactly(3, 31);
        assertThat(SlotSet.first(6).minus(SlotSet.of(1)).containsAll(SlotSet.of(0, 5)))
                .isTrue();
    }

    @Test
    void refusesPositionsBeyondIt() {
        assertThatThrownBy(() -> SlotSet.of(32)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> SlotSet.of(-1)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> SlotSet.first(33)).isInstanceOf(IllegalArgumentException.class);
    }
}
