package dev.anvil.catalogue.peer;

import dev.anvil.runtime.failure.GrpcStatusConverter;
import dev.anvil.runtime.failure.ServiceFailure;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.AbstractStub;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Executes calls of the generated stubs, and converts the status of a failed one to the {@code ServiceFailure} that it
 * contains. Unless a call states how long the service waits, it has the channel's deadline of ten seconds.
 */
public final class CatalogueCallExecutor {
    /** Shared by the process, because all calls go to the same catalogue. */
    private static final RetryBudget BUDGET = new RetryBudget();

    /** The time that a call may take in addition to its wait. */
    private static final Duration GRACE = Duration.ofSeconds(10);

    private CatalogueCallExecutor() {}

    /**
     * Executes a call that is not idempotent, without repetition: if there was no response, it may have been executed,
     * and another client may have changed the result since.
     */
    public static <T> T callOnce(Supplier<T> call) {
        try {
            return call.get();
        } catch (StatusRuntimeException e) {
            throw GrpcStatusConverter.fromStatus(e);
        }
    }

    /**
     * Executes a call that waits for something before it responds, such as a request for work.
     *
     * @param wait how long the service waits
     */
    public static <S extends AbstractStub<S>, T> T callOnce(S stub, Duration wait, Function<S, T> call) {
        return callOnce(() -> call.apply(stub.withDeadlineAfter(wait.plus(GRACE).toMillis(), TimeUnit.MILLISECONDS)));
    }

    /** Executes an idempotent call, with repetitions. */
    public static <T> T callWithRetries(Supplier<T> call) {
        return callWithRetries(call, BUDGET);
    }

    /**
     * Executes the commit of new shards. If it is refused, the caller may delete them. A refusal after an earlier
     * attempt without a response is thrown as UNAVAILABLE, because that attempt may have been executed, or may still
     * be.
     */
    static <T> T commit(Supplier<T> call) {
        return commit(call, BUDGET);
    }

    static <T> T commit(Supplier<T> call, RetryBudget budget) {
        AtomicInteger attempts = new AtomicInteger();
        try {
            return callWithRetries(
                    () -> {
                        attempts.incrementAndGet();
                        return call.get();
                    },
                    budget);
        } catch (ServiceFailure failure) {
            throw attempts.get() == 1 || failure.kind() == ServiceFailure.Kind.UNAVAILABLE
                    ? failure
                    : ServiceFailure.unavailable(
                            "a repeated commit was rejected; whether the first attempt took effect is unknown",
                            failure);
        }
    }

    static <T> T callWithRetries(Supplier<T> call, RetryBudget budget) {
        return callOnce(() -> budget.call(call));
    }

    /** Executes an idempotent call, with repetitions, and returns empty if the catalogue does not have the item. */
    public static <T> Optional<T> find(Supplier<T> call) {
        return emptyIfNotFound(() -> callWithRetries(call));
    }

    /** For calls that throw a {@link ServiceFailure}. */
    public static <T> Optional<T> emptyIfNotFound(Supplier<T> call) {
        try {
            return Optional.of(call.get());
        } catch (ServiceFailure e) {
            if (e.kind() == ServiceFailure.Kind.NOT_FOUND) {
                return Optional.empty();
            }
            throw e;
        }
    }
}
