package dev.anvil.gateway.protocol.http;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.operation.body.HttpRequestBody;
import dev.anvil.gateway.protocol.http.server.Exchange;
import dev.anvil.gateway.protocol.s3.S3Request;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.gateway.protocol.s3.S3Response.Header;
import dev.anvil.gateway.security.accesslog.GatewayAccessLogEntry;
import dev.anvil.gateway.security.accesslog.IgnoredHeaders;
import dev.anvil.gateway.security.accesslog.RecentRequest;
import dev.anvil.gateway.security.admission.Admission;
import dev.anvil.gateway.security.admission.ClientIdentity;
import dev.anvil.gateway.security.admission.Demand;
import dev.anvil.gateway.security.admission.LoadRefusals;
import dev.anvil.gateway.security.admission.SlowTransferDetector;
import dev.anvil.gateway.security.admission.Suspension;
import dev.anvil.gateway.security.admission.WatcherLimits;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.gateway.security.auth.Denial;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.Method;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The state of one request while it is served, for the access log and for releasing its resources. Not thread-safe. */
final class HttpRequestState implements AutoCloseable {
    /** The status that nginx uses for clients that close the connection early. */
    private static final int CLIENT_CLOSED_REQUEST = 499;

    private static final int MAX_ERROR_BYTES = 256 << 10;

    private final String id;
    private final String client;
    private final long startNanos;
    private final SlowTransferDetector transfer;
    private final Exchange exchange;
    private Admission.@Nullable Permit permit;
    private WatcherLimits.@Nullable Reservation watcher;
    private @Nullable LoadRefusals refusals;
    private long suspendedNanos;
    private @Nullable Long suspendedSinceNanos;
    private @Nullable HttpRequestBody body;
    private @Nullable Caller caller;
    private @Nullable S3Request request;
    private @Nullable S3Response response;
    private @Nullable String operation;
    private @Nullable String errorCode;
    private String errorMessage = "";
    private String refusedAccessKey = "";
    private @Nullable Denial denial;
    private TargetResolver.@Nullable ObjectPath target;
    private List<Header> responseHeaders = List.of();
    private boolean healthCheck;
    private boolean s3Control;
    private boolean presigned;
    private @Nullable Integer loggedStatus;

    HttpRequestState(String id, String client, long startNanos, SlowTransferDetector transfer, Exchange exchange) {
        this.exchange = exchange;
        this.id = id;
        this.client = client;
        this.startNanos = startNanos;
        this.transfer = transfer;
    }

    String id() {
        return id;
    }

    String client() {
        return client;
    }

    long startNanos() {
        return startNanos;
    }

    SlowTransferDetector transfer() {
        return transfer;
    }

    void markS3Control() {
        s3Control = true;
    }

    boolean isOfS3Control() {
        return s3Control;
    }

    /** Makes {@link #close} report the request if its error is {@code SlowDown}. */
    void reportRefusalTo(LoadRefusals refusals) {
        this.refusals = refusals;
    }

    /** Makes the request count apart from the user who has signed its URL or its form. */
    void markPresigned() {
        presigned = true;
    }

    /** Waits for admission, after releasing an earlier one. {@link #close} releases it. */
    void awaitAdmission(Admission admission, Caller requester) {
        Demand demand = permit == null ? Demand.REQUEST : Demand.REQUEST_WITH_DATA;
        leave();
        permit = admission.enter(identityOf(requester), demand, transfer);
    }

    /** Waits for admission as a request that has not shown any right yet. */
    void awaitAdmissionAsUnverified(Admission admission) {
        leave();
        permit = admission.enter(ClientIdentity.UNVERIFIED.from(client), Demand.REQUEST_WITH_DATA, transfer);
    }

    private ClientIdentity identityOf(Caller requester) {
        return ClientIdentity.of(requester, presigned).from(client);
    }

    Suspension suspension(Admission admission, Caller requester) {
        if (!(requester instanceof Caller.User user)) {
            return Suspension.NONE;
        }
        return new Suspension() {
            @Override
            public void suspend(WatcherLimits limits) {
                if (watcher == null) {
                    watcher = limits.reserveHttp(user, transfer.cost());
                }
                leave();
                countSuspension();
                suspendedSinceNanos = System.nanoTime();
            }

            @Override
            public void resume() {
                countSuspension();
                leave();
                permit = admission.enter(identityOf(user), Demand.WATCHER, transfer);
            }

            @Override
            public void endWithClient(Runnable listener) {
                exchange.endWithClient(listener);
            }
        };
    }

    private void countSuspension() {
        if (suspendedSinceNanos != null) {
            suspendedNanos += System.nanoTime() - suspendedSinceNanos;
            suspendedSinceNanos = null;
        }
    }

    /** Returns how long the request has waited for events, which is not latency. */
    long suspendedNanos() {
        return suspendedNanos;
    }

    private void leave() {
        if (permit != null) {
            permit.close();
            permit = null;
        }
    }

    /** Requests without a permit get only errors and the results of health checks. */
    void reserveForResponse(long bytes) {
        if (permit != null) {
            permit.reserveForResponse(bytes);
        } else if (bytes > MAX_ERROR_BYTES) {
            throw new IllegalStateException("a request without a permit has a response of " + bytes + " bytes");
        }
    }

    void setBody(HttpRequestBody body) {
        this.body = body;
    }

    void setCaller(Caller caller) {
        this.caller = caller;
    }

    /** @param request not set if the request failed before its bucket was found */
    void setRequest(S3Request request) {
        this.request = request;
    }

    void setResponse(S3Response response) {
        this.response = response;
    }

    /** @param operation one of a limited set of names, because each has its own metrics */
    void setOperation(String operation) {
        this.operation = operation;
    }

    void setErrorCode(String errorCode) {
        this.errorCode = errorCode;
    }

    void setError(String code, RuntimeException error) {
        errorCode = code;
        errorMessage = Objects.requireNonNullElse(error.getMessage(), "");
        denial = Denial.of(error);
        if (error instanceof S3ErrorException refusal) {
            refusedAccessKey = accessKeyOf(refusal);
        }
    }

    /** An unknown id may be a secret in the wrong place, so only its end is kept. */
    private static String accessKeyOf(S3ErrorException refusal) {
        String id = refusal.details().getOrDefault("AWSAccessKeyId", "");
        return id.isEmpty() || refusal.code() == S3ErrorCode.SIGNATURE_DOES_NOT_MATCH
                ? id
                : "…" + id.substring(Math.max(0, id.length() - 4));
    }

    /** @param target the names that the client has sent, before they are validated */
    void setTarget(TargetResolver.ObjectPath target) {
        this.target = target;
    }

    @Nullable
    Denial denial() {
        return denial;
    }

    /** Returns whether the request is one of S3 or of a website, and not of IAM or another API. */
    boolean isForS3() {
        return target != null || request != null;
    }

    /** Returns no names for a request that has failed, because its handler may not have read all headers. */
    List<String> ignoredHeaders(int status) {
        if (request == null || status >= 300) {
            return List.of();
        }
        Method method = request.context().operation().method();
        return IgnoredHeaders.of(request.context().headers(), method == Method.GET || method == Method.HEAD);
    }

    RecentRequest describe(GatewayAccessLogEntry entry) {
        return switch (request) {
            case S3Request.OfObject object ->
                describe(entry, object.bucket(), object.key().value());
            case S3Request.OfBucket listing ->
                describe(
                        entry,
                        listing.bucket(),
                        String.join(", ", listing.context().parameters().values("prefix")));
            case null, default ->
                new RecentRequest(
                        entry,
                        caller,
                        refusedAccessKey,
                        null,
                        target == null ? "" : target.bucket(),
                        target == null ? "" : target.key(),
                        errorMessage,
                        ignoredHeaders(entry.status()));
        };
    }

    private RecentRequest describe(GatewayAccessLogEntry entry, Bucket bucket, String key) {
        return new RecentRequest(
                entry,
                caller,
                refusedAccessKey,
                bucket,
                bucket.name().value(),
                key,
                errorMessage,
                ignoredHeaders(entry.status()));
    }

    Optional<S3Request> request() {
        return Optional.ofNullable(request);
    }

    Optional<S3Response> response() {
        return Optional.ofNullable(response);
    }

    Optional<Caller> caller() {
        return Optional.ofNullable(caller);
    }

    Optional<String> operation() {
        return Optional.ofNullable(operation);
    }

    Optional<String> errorCode() {
        return Optional.ofNullable(errorCode);
    }

    void setResponseHeaders(List<Header> headers) {
        responseHeaders = List.copyOf(headers);
    }

    /** Returns the headers that are added to the response, including errors. */
    List<Header> responseHeaders() {
        return responseHeaders;
    }

    /** Excludes the request from the access log, because load balancers send health checks every second. */
    void markHealthCheck() {
        healthCheck = true;
    }

    boolean isHealthCheck() {
        return healthCheck;
    }

    /** Records that the client disconnected before the end of the response. */
    void markClientDisconnected() {
        loggedStatus = CLIENT_CLOSED_REQUEST;
        errorCode = "ClientDisconnected";
    }

    /**
     * Records why a response that had begun was aborted. A stream of events ends with its bucket, its rights or the
     * gateway, which is not a failure of the server.
     */
    void markAborted(S3ErrorCode reason) {
        if (reason == S3ErrorCode.REQUEST_TIMEOUT) {
            loggedStatus = CLIENT_CLOSED_REQUEST;
        } else if (watcher == null || (reason.status() >= 500 && reason != S3ErrorCode.SLOW_DOWN)) {
            loggedStatus = 500;
        }
    }

    int loggedStatus(int sentStatus) {
        return loggedStatus == null ? sentStatus : loggedStatus;
    }

    boolean hasPermit() {
        return permit != null;
    }

    Admission.Permit permit() {
        return Objects.requireNonNull(permit, "content is transferred without a permit");
    }

    boolean bodyWasRead() {
        return body != null && body.isRead();
    }

    @Override
    public void close() {
        if (body != null) {
            body.close();
        }
        if (watcher != null) {
            countSuspension();
            watcher.close();
            watcher = null;
        }
        leave();
        if (refusals != null && S3ErrorCode.SLOW_DOWN.code().equals(errorCode)) {
            refusals.add(caller, presigned, client);
            refusals = null;
        }
    }
}
