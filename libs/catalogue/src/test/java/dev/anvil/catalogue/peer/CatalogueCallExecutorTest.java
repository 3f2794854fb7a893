package dev.anvil.catalogue.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.runtime.failure.ServiceFailure;
import io.grpc.Status;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class CatalogueCallExecutorTest {
    private final RetryBudget budget = new RetryBudget();
    private final AtomicInteger made = new AtomicInteger();

    @Test
    void repeatsAllCallsThatAFailoverHasInterrupted() throws InterruptedException {
        int calls = 500;
        Phaser newPrimary = new Phaser(calls);
        Callable<Integer> call = () -> {
            AtomicInteger attempts = new AtomicInteger();
            try {
                return budget.call(() -> {
                    if (attempts.incrementAndGet() == 1) {
                        throw Status.UNAVAILABLE.asRuntimeException();
                    }
                    return newPrimary.arriveAndAwaitAdvance();
                });
            } finally {
                newPrimary.forceTermination();
            }
        };

        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            assertThat(threads.invokeAll(Collections.nCopies(calls, call)))
                    .extracting(Future::state)
                    .containsOnly(Future.State.SUCCESS);
        }
    }

    @Test
    void repeatsAnOccasionalFailure() {
        assertThat(CatalogueCallExecutor.callWithRetries(this::failingOnce, budget))
                .isEqualTo("answer");
        assertThat(made).hasValue(2);
    }

    @Test
    void limitsRetriesDuringAnOutage() {
        int calls = 10_000;
        for (int i = 0; i < calls; i++) {
            assertThatThrownBy(() -> CatalogueCallExecutor.callWithRetries(() -> failing(Status.UNAVAILABLE), budget))
                    .isInstanceOf(ServiceFailure.class);
        }
        assertThat(made.get() - calls).isEqualTo(100);
    }

    @Test
    void successfulCallsIncreaseTheRetryBudget() {
        while (retriesOfFailingCall() > 0) {
            // Until nothing is left.
        }
        for (int i = 0; i < 10; i++) {
            assertThat(retriesOfFailingCall()).isZero();
            budget.call(() -> "answer");
        }
        assertThat(retriesOfFailingCall()).isOne();
        assertThat(retriesOfFailingCall()).isZero();
    }

    private int retriesOfFailingCall() {
        made.set(0);
        assertThatThrownBy(() -> budget.call(() -> failing(Status.UNAVAILABLE))).hasMessage("UNAVAILABLE");
        return made.get() - 1;
    }

    @Test
    void doesNotRepeatAfterADeadline() {
        assertThatThrownBy(() -> CatalogueCallExecutor.callWithRetries(() -> failing(Status.DEADLINE_EXCEEDED), budget))
                .isInstanceOf(ServiceFailure.class);
        assertThat(made).hasValue(1);
    }

    @Test
    void commitRefusedAtTheFirstAttemptIsRefused() {
        assertThatThrownBy(() -> CatalogueCallExecutor.commit(() -> failing(Status.FAILED_PRECONDITION), budget))
                .isInstanceOfSatisfying(
                        ServiceFailure.class,
                        refusal -> assertThat(refusal.kind()).isEqualTo(ServiceFailure.Kind.PRECONDITION));
    }

    @Test
    void commitRefusedAfterAnAttemptWithoutAnswerHasAnUnknownOutcome() {
        assertThatThrownBy(() -> CatalogueCallExecutor.commit(
                        () -> made.getAndIncrement() == 0 ? fail(Status.UNAVAILABLE) : fail(Status.FAILED_PRECONDITION),
                        budget))
                .isInstanceOfSatisfying(
                        ServiceFailure.class,
                        refusal -> assertThat(refusal.kind()).isEqualTo(ServiceFailure.Kind.UNAVAILABLE));
        assertThat(made).hasValue(2);
    }

    private String failingOnce() {
        return made.getAndIncrement() == 0 ? fail(Status.UNAVAILABLE) : "answer";
    }

    private String failing(Status status) {
        made.incrementAndGet();
        return fail(status);
    }

    private static String fail(Status status) {
        throw status.asRuntimeException();
    }
}
