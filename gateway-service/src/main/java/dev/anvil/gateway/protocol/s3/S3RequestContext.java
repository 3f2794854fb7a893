package dev.anvil.gateway.protocol.s3;

import dev.anvil.gateway.operation.body.RequestBody;
import dev.anvil.gateway.security.admission.Suspension;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.QueryParameters;
import dev.anvil.s3.http.RequestHeaders;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The properties that all requests have.
 *
 * @param admitAs waits for a permit of the caller that the body of the request has proven
 */
public record S3RequestContext(
        String requestId,
        Instant received,
        S3Operation operation,
        RequestOrigin origin,
        RequestHeaders headers,
        QueryParameters parameters,
        Caller caller,
        RequestBody body,
        Consumer<Caller> admitAs,
        Suspension suspension) {
    /** For requests whose caller is known from the start. */
    public S3RequestContext(
            String requestId,
            Instant received,
            S3Operation operation,
            RequestOrigin origin,
            RequestHeaders headers,
            QueryParameters parameters,
            Caller caller,
            RequestBody body) {
        this(requestId, received, operation, origin, headers, parameters, caller, body, _ -> {}, Suspension.NONE);
    }

    public S3RequestContext withHeaders(RequestHeaders replacement) {
        return new S3RequestContext(
                requestId, received, operation, origin, replacement, parameters, caller, body, admitAs, suspension);
    }

    public Optional<String> header(String name) {
        return headers.first(name);
    }

    public Optional<String> parameter(String name) {
        return parameters.first(name);
    }

    public boolean isPresigned() {
        return parameters.contains("X-Amz-Signature") || parameters.contains("Signature");
    }

    public boolean usesSigV2() {
        return parameters.contains("Signature")
                || header("authorization")
                        .filter(field -> field.startsWith("AWS "))
                        .isPresent();
    }

    /** Returns the calling user, or throws for anonymous callers. */
    public Caller.User user() {
        return switch (caller) {
            case Caller.User user -> user;
            case Caller.Anonymous _ -> throw new S3ErrorException(S3ErrorCode.ACCESS_DENIED);
        };
    }
}
