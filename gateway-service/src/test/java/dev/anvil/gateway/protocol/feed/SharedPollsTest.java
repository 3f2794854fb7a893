package dev.anvil.gateway.protocol.feed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.anvil.api.v1.Event;
import dev.anvil.catalogue.feed.FeedCatalogue;
import dev.anvil.catalogue.feed.FeedCursor;
import dev.anvil.catalogue.feed.FeedEvent;
import dev.anvil.catalogue.feed.FeedPage;
import dev.anvil.catalogue.feed.FeedStart;
import dev.anvil.gateway.memory.MemoryGateway;
import dev.anvil.gateway.security.admission.WatcherLimits;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.model.BucketId;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.VersionId;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.memory.MemoryAccount;
import dev.anvil.runtime.memory.MemoryArea;
import dev.anvil.runtime.memory.MemoryBudget;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.support.StaticApplicationContext;

class SharedPollsTest {
    private static final BucketId BUCKET = BucketId.create();
    private static final Caller.User USER = MemoryGateway.user("acme");

    private final ScriptedFeed catalogue = new ScriptedFeed();
    private final MemoryBudget memory = new MemoryBudget(1 << 30, 1 << 30);
    private final MemoryAccount account = memory.openShare("watchers", MemoryArea.HEAP, 1);
    private final SharedPolls polls = new SharedPolls(catalogue, new WatcherLimits(account, 1, 1), memory);
    private final List<Thread> threads = new ArrayList<>();

    @Test
    void tenThousandWatchersCauseOneReadForEachPage() throws Exception {
        List<Future<FeedPage>> watchers =
                IntStream.range(0, 10_000).mapToObj(_ -> watch(0, "")).toList();
        answer(() -> page(0));
        answer(() -> page(0, "a"));

        for (Future<FeedPage> watcher : watchers) {
            assertThat(watcher.get().cursor()).isEqualTo(cursor(0));
        }
        assertThat(polls.read(BUCKET, cursor(0), "", 10)).isEqualTo(page(0, "a"));
        await().until(() -> account.usedBytes() == 0);
        assertThat(catalogue.reads).hasValue(2);
    }

    @Test
    void watcherSleepsThroughTheEventsOfOtherPrefixes() throws Exception {
        Future<FeedPage> watcher = watch(0, "b/");
        answer(() -> page(0, "a/1", "c/1"));
        await().until(() -> catalogue.reads.get() == 2);
        assertThat(polls.read(BUCKET, cursor(2), "", 10)).isEqualTo(page(2));
        assertThat(watch(1, "c/").get().cursor())
                .as("of a watcher behind the poll")
                .isEqualTo(cursor(1));
        answer(() -> page(2, "b/1", "a/2", "b/2"));

        assertThat(watcher.get().cursor()).isEqualTo(cursor(2));
        assertThat(polls.read(BUCKET, cursor(0), "b/", 1))
                .isEqualTo(new FeedPage(page(2, "b/1").events(), cursor(3), true, Instant.EPOCH));
    }

    @Test
    void readerThatHasCaughtUpWithABusyBucketJoinsThePoll() throws Exception {
        answer(() -> page(0, "a"));
        answer(() -> page(1, "b"));

        FeedPage first = polls.read(BUCKET, cursor(0), "", 10);
        FeedPage second = polls.read(BUCKET, first.cursor(), "", 10);

        assertThat(List.of(first, second)).containsExactly(page(0, "a"), page(1));
        assertThat(watch(1, "").get().cursor()).isEqualTo(cursor(1));
        assertThat(polls.read(BUCKET, cursor(1), "", 10)).isEqualTo(page(1, "b"));
        assertThat(catalogue.reads).hasValue(2);
    }

    @Test
    void watchersLearnOfAnOutage() {
        Future<FeedPage> watcher = watch(0, "");
        answer(() -> {
            throw RefusalReason.CATALOGUE_AWAY.failure("no answer");
        });
        assertThatThrownBy(watcher::get).hasMessageContaining("no answer");
    }

    @Test
    void watchersAskTheCatalogueAfterTheSharedCursorHasExpired() throws Exception {
        Supplier<FeedPage> expired = () -> {
            throw RefusalReason.CURSOR_EXPIRED.failure("restored");
        };
        Future<FeedPage> watcher = watch(0, "");
        answer(expired);
        FeedCursor cursor = watcher.get().cursor();
        answer(expired);
        assertThatThrownBy(() -> polls.read(BUCKET, cursor, "", 1)).hasMessageContaining("restored");
    }

    @Test
    void watchersDoNotDelayAStop() {
        Future<FeedPage> watcher = watch(0, "");
        answer(() -> page(0));
        polls.onApplicationEvent(new ContextClosedEvent(new StaticApplicationContext()));
        // After a minute, the failure of the unanswered read would wake it too.
        assertThatThrownBy(() -> watcher.get(40, TimeUnit.SECONDS)).hasMessageContaining("stopping");
    }

    @Test
    void publicApiHasAllTypesAndCauses() {
        assertThat(FeedEvent.Type.values())
                .allMatch(type -> Event.Type.valueOf(type.name()).getNumber() > 0);
        assertThat(FeedEvent.Cause.values())
                .allMatch(cause -> Event.Cause.valueOf(cause.name()).getNumber() > 0);
    }

    private Future<FeedPage> watch(long position, String prefix) {
        var task = new FutureTask<>(() -> polls.await(USER, BUCKET, page(position), prefix, Duration.ofMinutes(2)));
        threads.add(Thread.startVirtualThread(task));
        return task;
    }

    /** Answers a read when all watchers wait. */
    private void answer(Supplier<FeedPage> answer) {
        await().until(() -> threads.stream()
                .allMatch(thread -> !thread.isAlive() || thread.getState() == Thread.State.TIMED_WAITING));
        catalogue.answers.add(answer);
    }

    private static FeedCursor cursor(long position) {
        return new FeedCursor(position, 7);
    }

    private static FeedPage page(long after, String... keys) {
        FeedEvent.Version version = new FeedEvent.Version(VersionId.NULL, 1, "etag");
        List<FeedEvent> events = IntStream.range(0, keys.length)
                .mapToObj(i -> new FeedEvent(
                        cursor(after + i + 1),
                        FeedEvent.Type.PUT,
                        FeedEvent.Cause.REQUEST,
                        new ObjectKey(keys[i]),
                        version,
                        version,
                        Instant.EPOCH,
                        null))
                .toList();
        return new FeedPage(events, cursor(after + keys.length), false, Instant.EPOCH);
    }

    private static final class ScriptedFeed implements FeedCatalogue {
        private final BlockingQueue<Supplier<FeedPage>> answers = new LinkedBlockingQueue<>();
        private final AtomicInteger reads = new AtomicInteger();

        @Override
        public FeedPage read(BucketId bucket, FeedCursor cursor, String prefix, int limit, Duration wait) {
            reads.incrementAndGet();
            try {
                return Objects.requireNonNull(answers.poll(1, TimeUnit.MINUTES), "an unexpected read")
                        .get();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }

        @Override
        public FeedStart open(BucketId bucket, @Nullable Instant since) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Optional<FeedStart> find(BucketId bucket, @Nullable Instant since) {
            throw new UnsupportedOperationException();
        }

        @Override
        public FeedPage readBackwards(BucketId bucket, FeedCursor cursor, String prefix, int limit) {
            throw new UnsupportedOperationException();
        }
    }
}
