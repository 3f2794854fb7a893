package dev.anvil.runtime.failure;

import java.util.function.Function;

/** Converts request messages to domain types. */
public final class RequestArguments {
    private RequestArguments() {}

    /**
     * Domain types validate their values with {@link IllegalArgumentException}. During the conversion of a request, the
     * value came from the caller, so the error is reported to it. Anywhere else the same exception is a bug in the
     * service.
     */
    public static <R, T> T read(R request, Function<? super R, ? extends T> reader) {
        try {
            return reader.apply(request);
        } catch (IllegalArgumentException e) {
            throw ServiceFailure.invalid(e.getMessage() == null ? "the request is invalid" : e.getMessage(), e);
        }
    }
}
