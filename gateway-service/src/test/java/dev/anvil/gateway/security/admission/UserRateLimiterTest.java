package dev.anvil.gateway.security.admission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.model.UserId;
import java.time.Duration;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class UserRateLimiterTest {
    private final UserId user = new UserId(UUID.randomUUID());
    private long now = Long.MAX_VALUE - Duration.ofSeconds(1).toNanos();

    @Test
    void allowsABurstOfTwoSeconds() {
        UserRateLimiter limiter = new UserRateLimiter(10, () -> now);
        assertThat(admitted(limiter, 100)).isEqualTo(20);
        // The value of nanoTime overflows in between, which is allowed.
        now += Duration.ofMillis(2_500).toNanos();
        assertThat(admitted(limiter, 100)).isEqualTo(20);
        now += Duration.ofMillis(250).toNanos();
        assertThat(admitted(limiter, 100)).isEqualTo(2);
        now += Duration.ofMillis(50).toNanos();
        assertThat(admitted(limiter, 100)).isEqualTo(1);
        now += Duration.ofHours(1).toNanos();
        assertThat(admitted(limiter, 100))
                .as("a longer pause does not increase the burst")
                .isEqualTo(20);
    }

    @Test
    void limitsEachUserSeparately() {
        UserRateLimiter limiter = new UserRateLimiter(1, () -> now);
        assertThat(admitted(limiter, 10)).isEqualTo(2);
        assertThat(limiter.admits(new UserId(UUID.randomUUID()))).isTrue();
    }

    @Test
    void isDisabledByDefault() {
        assertThat(admitted(new UserRateLimiter(0, System::nanoTime), 10_000)).isEqualTo(10_000);
    }

    private int admitted(UserRateLimiter limiter, int requests) {
        return (int)
                IntStream.range(0, requests).filter(_ -> limiter.admits(user)).count();
    }
}
