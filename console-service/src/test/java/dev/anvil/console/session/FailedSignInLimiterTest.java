package dev.anvil.console.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.runtime.memory.MemoryAccount;
import dev.anvil.runtime.memory.MemoryArea;
import dev.anvil.runtime.memory.MemoryBudget;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FailedSignInLimiterTest {
    private static final String ATTACKER = "192.0.2.1";
    private static final String OTHER = "198.51.100.7";

    private final MemoryAccount memory = new MemoryBudget(1 << 30, 0).open("failures", MemoryArea.HEAP, 1 << 20);
    private long nanos;
    private final FailedSignInLimiter limiter = new FailedSignInLimiter(memory, () -> nanos);

    private void fail(String address, String name, int times) {
        for (int i = 0; i < times; i++) {
            try (FailedSignInLimiter.Attempt attempt = limiter.begin(address, name)) {
                attempt.fail();
            }
        }
    }

    private boolean admits(String address, String name) {
        try (FailedSignInLimiter.Attempt attempt = limiter.begin(address, name)) {
            return attempt.isAdmitted();
        }
    }

    @Test
    void attemptsCountWhileTheyRun() {
        List<FailedSignInLimiter.Attempt> running = Stream.generate(() -> limiter.begin(ATTACKER, "carla"))
                .limit(FailedSignInLimiter.PER_ADDRESS_AND_MINUTE)
                .toList();
        assertThat(running).allMatch(FailedSignInLimiter.Attempt::isAdmitted);
        assertThat(admits(ATTACKER, "carla")).isFalse();
        assertThat(admits(OTHER, "carla")).isTrue();
        running.getFirst().close();
        assertThat(admits(ATTACKER, "carla")).isTrue();
    }

    @Test
    void anAddressIsRefusedForAMinute() {
        fail(ATTACKER, "AKIA1", FailedSignInLimiter.PER_ADDRESS_AND_MINUTE - 1);
        assertThat(admits(ATTACKER, "AKIA1")).isTrue();
        fail(ATTACKER, "AKIA1", 1);
        assertThat(admits(ATTACKER, "AKIA1")).isFalse();
        assertThat(admits(ATTACKER, "AKIA2")).isFalse();
        nanos += Duration.ofSeconds(61).toNanos();
        assertThat(admits(ATTACKER, "AKIA1")).isTrue();
    }

    @Test
    void manyAddressesCannotGuessOneSecret() {
        for (int address = 0; address < FailedSignInLimiter.PER_NAME_AND_MINUTE; address++) {
            fail("203.0.113." + address, "AKIA1", 1);
        }
        assertThat(admits("203.0.113.1", "AKIA1")).isFalse();
        assertThat(admits("203.0.113.1", "AKIA2")).isTrue();
    }

    @Test
    void anAddressWithoutFailuresIsNeverRefused() {
        for (int address = 0; address < 20_000; address++) {
            fail("10.0." + address / 256 + "." + address % 256, "AKIA1", 1);
        }
        fail(ATTACKER, "AKIA1", 1_000);
        assertThat(admits(OTHER, "AKIA1")).isTrue();
    }

    @Test
    void allAddressesOfAnIpv6NetworkCountTogether() {
        for (int i = 0; i < FailedSignInLimiter.PER_ADDRESS_AND_MINUTE; i++) {
            fail("2001:db8:1:2::" + Integer.toHexString(i), "AKIA" + i, 1);
        }
        assertThat(admits("2001:db8:1:2:ffff::1", "AKIA")).isFalse();
        assertThat(admits("2001:db8:1:3::1", "AKIA")).isTrue();
    }

    @Test
    void theMemoryIsLimited() {
        for (int i = 0; i < 20_000; i++) {
            fail("10.1." + i / 256 + "." + i % 256, "x".repeat(1_000) + i, 1);
        }
        assertThat(memory.usedBytes()).isPositive().isLessThan(2L << 20);
    }
}
