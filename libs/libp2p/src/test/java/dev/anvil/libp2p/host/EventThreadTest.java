package dev.anvil.libp2p.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class EventThreadTest {
    @Test
    void timerContinuesAfterAFailureWhichTheNextCheckReturns() throws InterruptedException {
        CountDownLatch rounds = new CountDownLatch(3);
        try (EventThread thread = new EventThread("test")) {
            thread.every(Duration.ofMillis(10), () -> {
                rounds.countDown();
                if (rounds.getCount() == 2) {
                    throw new IllegalStateException("injected");
                }
            });

            assertThat(rounds.await(20, TimeUnit.SECONDS)).isTrue();
            assertThat(thread.check().orElseThrow()).hasMessage("injected");
            assertThat(thread.check()).isEmpty();
        }
    }
}
