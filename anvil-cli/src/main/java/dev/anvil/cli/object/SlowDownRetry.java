package dev.anvil.cli.object;

import dev.anvil.client.RefusalReasonTrailer;
import io.github.resilience4j.core.IntervalFunction;
import io.github.resilience4j.retry.Retry;
import io.github.resilience4j.retry.RetryConfig;
import io.grpc.StatusRuntimeException;
import java.time.Duration;

/** Repeats calls for half a minute while the server asks to slow down, because parallel transfers reach rate limits. */
final class SlowDownRetry {
    private static final Retry WHILE_THROTTLED = Retry.of(
            "slow-down",
            RetryConfig.custom()
                    .maxAttempts(9)
                    .intervalFunction(IntervalFunction.ofExponentialBackoff(Duration.ofMillis(125), 2))
                    .retryOnException(failure -> failure instanceof StatusRuntimeException e && isThrottled(e))
                    .build());

    private SlowDownRetry() {}

    interface Call<T, X extends Exception> {
        T run() throws X, InterruptedException;
    }

    static <T, X extends Exception> T call(Call<T, X> call) throws X, InterruptedException {
        return call(WHILE_THROTTLED, call);
    }

    @SuppressWarnings("unchecked") // Resilience4j declares Exception, but throws only what the call has thrown.
    static <T, X extends Exception> T call(Retry retry, Call<T, X> call) throws X, InterruptedException {
        try {
            return retry.executeCallable(call::run);
        } catch (Exception e) {
            throw (X) e;
        }
    }

    static boolean isThrottled(StatusRuntimeException failure) {
        return RefusalReasonTrailer.reasonOf(failure).equals("SLOW_DOWN");
    }
}
