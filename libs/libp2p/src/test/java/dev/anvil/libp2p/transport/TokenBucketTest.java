package dev.anvil.libp2p.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class TokenBucketTest {
    @Test
    void keepsItsTokensWhenTheClockIsSetBack() {
        long start = Duration.ofHours(2).toNanos();
        long hourEarlier = Duration.ofHours(1).toNanos();
        TokenBucket bucket = new TokenBucket(10, start);

        assertThat(bucket.tryTake(20, hourEarlier)).isTrue();
        assertThat(bucket.tryTake(10, hourEarlier)).isFalse();
        assertThat(bucket.tryTake(10, hourEarlier + Duration.ofSeconds(1).toNanos()))
                .isTrue();
    }
}
