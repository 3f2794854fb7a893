package dev.anvil.catalogue.peer;

import io.github.resilience4j.retry.Retry;
import io.github.resilience4j.retry.RetryConfig;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Limits failed retries to a tenth of the successful calls (see <a
 * href="https://sre.google/sre-book/handling-overload/">Handling Overload</a>). Occasional failures are retried, while
 * an overloaded or unavailable catalogue receives hardly more requests than usual. Other retries are free, because a
 * failover interrupts all running calls at once.
 */
final class RetryBudget {
    private static final int MAX_TENTHS = 1_000;
    private static final int TENTHS_PER_RETRY = 10;

    private final AtomicInteger tenths = new AtomicInteger(MAX_TENTHS);

    /** A replica may be restarting; the channel then uses another one. After a deadline, no time is left for that. */
    private final Retry retry = Retry.of(
            "catalogue",
            RetryConfig.custom()
                    .maxAttempts(3)
                    .waitDuration(Duration.ZERO)
                    .retryOnException(failure -> failure instanceof StatusRuntimeException e
                            && e.getStatus().getCode() == Status.Code.UNAVAILABLE
                            && tenths.get() >= TENTHS_PER_RETRY)
                    .build());

    <T> T call(Supplier<T> call) {
        AtomicBoolean attempted = new AtomicBoolean();
        T response = retry.executeSupplier(() -> attempted.getAndSet(true) ? repeat(call) : call.get());
        // Read before write: the budget is usually full, and then the shared counter is not modified.
        if (tenths.get() < MAX_TENTHS) {
            tenths.updateAndGet(balance -> Math.min(MAX_TENTHS, balance + 1));
        }
        return response;
    }

    private <T> T repeat(Supplier<T> call) {
        try {
            return call.get();
        } catch (StatusRuntimeException e) {
            Status.Code code = e.getStatus().getCode();
            if (code == Status.Code.UNAVAILABLE || code == Status.Code.DEADLINE_EXCEEDED) {
                tenths.updateAndGet(balance -> Math.max(0, balance - TENTHS_PER_RETRY));
            }
            throw e;
        }
    }
}
