package dev.anvil.metadata.invalidation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.metadata.invalidation.CacheInvalidation.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class InvalidationQueueTest {
    private final AtomicInteger signals = new AtomicInteger();
    private final InvalidationQueue watch = new InvalidationQueue(signals::incrementAndGet);

    @Test
    void startsWithAChangeOfEverythingAndContinuesInOrder() {
        watch.add(new CacheInvalidation(Kind.BUCKET, "a"));
        watch.add(new CacheInvalidation(Kind.CREDENTIAL, "B"));
        assertThat(taken())
                .containsExactly(
                        CacheInvalidation.EVERYTHING,
                        new CacheInvalidation(Kind.BUCKET, "a"),
                        new CacheInvalidation(Kind.CREDENTIAL, "B"));
        assertThat(signals).hasValue(2);
    }

    @Test
    void slowWatcherIsToldThatEverythingChanged() {
        taken();
        for (int i = 0; i <= InvalidationQueue.MAX_PENDING; i++) {
            watch.add(new CacheInvalidation(Kind.BUCKET, "bucket-" + i));
        }
        assertThat(taken()).containsExactly(CacheInvalidation.EVERYTHING);
        watch.add(new CacheInvalidation(Kind.BUCKET, "after"));
        assertThat(taken()).containsExactly(new CacheInvalidation(Kind.BUCKET, "after"));
    }

    @Test
    void omitsConsecutiveDuplicates() {
        taken();
        watch.add(new CacheInvalidation(Kind.BUCKET, "a"));
        watch.add(new CacheInvalidation(Kind.BUCKET, "a"));
        assertThat(taken()).containsExactly(new CacheInvalidation(Kind.BUCKET, "a"));
    }

    @Test
    void changesAreReadBackFromTheirText() {
        for (CacheInvalidation invalidation : List.of(
                new CacheInvalidation(Kind.BUCKET, "a.b-c"),
                new CacheInvalidation(Kind.CREDENTIAL, "AK ID"),
                new CacheInvalidation(Kind.IDENTITIES, "an id"),
                CacheInvalidation.EVERYTHING)) {
            assertThat(CacheInvalidation.decode(invalidation.encode())).isEqualTo(invalidation);
        }
        assertThat(CacheInvalidation.decode("something newer")).isEqualTo(CacheInvalidation.EVERYTHING);
    }

    private List<CacheInvalidation> taken() {
        List<CacheInvalidation> taken = new ArrayList<>();
        for (Optional<CacheInvalidation> next = watch.next(); next.isPresent(); next = watch.next()) {
            taken.add(next.get());
        }
        return taken;
    }
}
