package dev.anvil.gateway.protocol.feed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.anvil.api.v1.EventPage;
import dev.anvil.catalogue.feed.FeedCursor;
import dev.anvil.gateway.memory.MemoryGateway;
import dev.anvil.gateway.security.admission.ClientMemory;
import dev.anvil.gateway.security.admission.WatcherLimits;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.metadata.v1.FeedCatalogueGrpc;
import dev.anvil.model.BucketId;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.memory.MemoryBudget;
import dev.anvil.testkit.FakeChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.support.StaticApplicationContext;

class SharedPollsTest {
    private static final BucketId BUCKET = BucketId.create();
    private static final Caller.User USER = MemoryGateway.user("acme");

    private final ScriptedFeed catalogue = new ScriptedFeed();
    private final MemoryBudget memory = new MemoryBudget(1 << 30, 1 << 30);
    private final ClientMemory account = new ClientMemory(8 << 20, 0, 0);
    private final SharedPolls polls = new SharedPolls(
            new FakeChannel().on(FeedCatalogueGrpc.getReadFeedMethod(), _ -> catalogue.read()),
            new WatcherLimits(account, 1, 1),
            memory);
    private final List<Thread> threads = new ArrayList<>();

    @Test
    void tenThousandWatchersCauseOneReadForEachPage() throws Exception {
        List<Future<EventPage>> watchers =
                IntStream.range(0, 10_000).mapToObj(_ -> watch(0, "")).toList();
        answer(() -> page(0));
        answer(() -> page(0, "a"));

        for (Future<EventPage> watcher : watchers) {
            assertThat(watcher.get().getCursor()).isEqualTo(cursor(0));
        }
        assertThat(polls.read(BUCKET, cursor(0), "", 10)).isEqualTo(page(0, "a"));
        await().until(() -> account.usedBytes() == 0);
        assertThat(catalogue.reads).hasValue(2);
    }

    @Test
    void watcherSleepsThroughTheEventsOfOtherPrefixes() throws Exception {
        Future<EventPage> watcher = watch(0, "b/");
        answer(() -> page(0, "a/1", "c/1"));
        await().until(() -> catalogue.reads.get() == 2);
        assertThat(polls.read(BUCKET, cursor(2), "", 10)).isEqualTo(page(2));
        assertThat(watch(1, "c/").get().getCursor())
                .as("of a watcher behind the poll")
                .isEqualTo(cursor(1));
        answer(() -> page(2, "b/1", "a/2", "b/2"));

        assertThat(watcher.get().getCursor()).isEqualTo(cursor(2));
        assertThat(polls.read(BUCKET, cursor(0), "b/", 1))
                .isEqualTo(page(2, "b/1").toBuilder().setMore(true).build());
    }

    @Test
    void readerThatHasCaughtUpWithABusyBucketJoinsThePoll() throws Exception {
        answer(() -> page(0, "a"));
        answer(() -> page(1, "b"));

        EventPage first = polls.read(BUCKET, cursor(0), "", 10);
        EventPage second = polls.read(BUCKET, first.getCursor(), "", 10);

        assertThat(List.of(first, second)).containsExactly(page(0, "a"), page(1));
        assertThat(watch(1, "").get().getCursor()).isEqualTo(cursor(1));
        assertThat(polls.read(BUCKET, cursor(1), "", 10)).isEqualTo(page(1, "b"));
        assertThat(catalogue.reads).hasValue(2);
    }

    @Test
    void watchersLearnOfAnOutage() {
        Future<EventPage> watcher = watch(0, "");
        answer(() -> {
            throw RefusalReason.CATALOGUE_AWAY.failure("no answer");
        });
        assertThatThrownBy(watcher::get).hasMessageContaining("no answer");
    }

    @Test
    void watchersAskTheCatalogueAfterTheSharedCursorHasExpired() throws Exception {
        Supplier<EventPage> expired = () -> {
            throw RefusalReason.CURSOR_EXPIRED.failure("restored");
        };
        Future<EventPage> watcher = watch(0, "");
        answer(expired);
        String cursor = watcher.get().getCursor();
        answer(expired);
        assertThatThrownBy(() -> polls.read(BUCKET, cursor, "", 1)).hasMessageContaining("restored");
    }

    @Test
    void watchersDoNotDelayAStop() {
        Future<EventPage> watcher = watch(0, "");
        answer(() -> page(0));
        polls.onApplicationEvent(new ContextClosedEvent(new StaticApplicationContext()));
        // After a minute, the failure of the unanswered read would wake it too.
        assertThatThrownBy(() -> watcher.get(40, TimeUnit.SECONDS)).hasMessageContaining("stopping");
    }

    private Future<EventPage> watch(long position, String prefix) {
        var task = new FutureTask<>(() -> polls.await(USER, BUCKET, page(position), prefix, Duration.ofMinutes(2)));
        threads.add(Thread.startVirtualThread(task));
        return task;
    }

    /** Answers a read when all watchers wait. */
    private void answer(Supplier<EventPage> answer) {
        await().until(() -> threads.stream()
                .allMatch(thread -> !thread.isAlive() || thread.getState() == Thread.State.TIMED_WAITING));
        catalogue.answers.add(answer);
    }

    private static String cursor(long position) {
        return new FeedCursor(position, 7).toString();
    }

    private static EventPage page(long after, String... keys) {
        EventPage.Builder page = EventPage.newBuilder().setCursor(cursor(after + keys.length));
        for (int i = 0; i < keys.length; i++) {
            page.addEventsBuilder().setCursor(cursor(after + i + 1)).setKey(keys[i]);
        }
        return page.build();
    }

    private static final class ScriptedFeed {
        private final BlockingQueue<Supplier<EventPage>> answers = new LinkedBlockingQueue<>();
        private final AtomicInteger reads = new AtomicInteger();

        EventPage read() {
            reads.incrementAndGet();
            try {
                return Objects.requireNonNull(answers.poll(1, TimeUnit.MINUTES), "an unexpected read")
                        .get();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
