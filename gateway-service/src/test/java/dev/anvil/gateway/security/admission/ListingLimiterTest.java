package dev.anvil.gateway.security.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.anvil.model.UserId;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ListingLimiterTest {
    private static final UserId USER = UserId.create();
    private static final Duration LONG = Duration.ofMinutes(1);

    @Test
    void hundredsOfListingsOfOneUserWaitWhileThoseOfOthersRun() throws InterruptedException {
        ListingLimiter limiter = ListingLimiter.forProcessors(2, LONG);
        AtomicInteger started = new AtomicInteger();
        CompletableFuture<Boolean> database = new CompletableFuture<>();
        Runnable listing = () -> limiter.run(ClientIdentity.of(USER), () -> {
            started.incrementAndGet();
            return database.join();
        });
        List<Thread> flood = Stream.generate(() -> Thread.startVirtualThread(listing))
                .limit(300)
                .toList();
        await().until(() ->
                started.get() >= 4 && flood.stream().noneMatch(thread -> thread.getState() == Thread.State.RUNNABLE));

        assertThat(limiter.run(ClientIdentity.of(UserId.create()), started::get))
                .isEqualTo(4);
        assertThat(limiter.run(ClientIdentity.presignedBy(USER), started::get)).isEqualTo(4);

        database.complete(true);
        for (Thread thread : flood) {
            assertThat(thread.join(LONG)).isTrue();
        }
        assertThat(started).hasValue(300);
    }

    @Test
    void aListingThatFailsReleasesItsPermit() {
        ListingLimiter limiter = new ListingLimiter(1, Duration.ZERO);
        assertThatThrownBy(() -> limiter.run(ClientIdentity.ANONYMOUS, () -> {
                    throw new IOException("lost");
                }))
                .hasMessage("lost");

        assertThat(limiter.run(ClientIdentity.ANONYMOUS, () -> "page")).isEqualTo("page");
    }
}
