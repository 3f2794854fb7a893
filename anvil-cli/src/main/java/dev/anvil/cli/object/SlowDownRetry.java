package dev.anvil.cli.object;

import dev.anvil.client.RefusalReasonTrailer;
import io.grpc.StatusRuntimeException;

/** Repeats calls for half a minute while the server asks to slow down, because parallel transfers reach rate limits. */
final class SlowDownRetry {
    private static final long FIRST_PAUSE_MILLIS = 125;
    private static final int MAX_ATTEMPTS = 9;

    private SlowDownRetry() {}

    interface Call<T, X extends Exception> {
        T run() throws X, InterruptedException;
    }

    static <T, X extends Exception> T call(Call<T, X> call) throws X, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try {
                return call.run();
            } catch (StatusRuntimeException e) {
                if (attempt == MAX_ATTEMPTS || !isThrottled(e)) {
                    throw e;
                }
                Thread.sleep(FIRST_PAUSE_MILLIS << (attempt - 1));
            }
        }
    }

    static boolean isThrottled(StatusRuntimeException failure) {
        return RefusalReasonTrailer.reasonOf(failure).equals("SLOW_DOWN");
    }
}
