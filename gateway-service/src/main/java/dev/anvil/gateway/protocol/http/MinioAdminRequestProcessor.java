package dev.anvil.gateway.protocol.http;

import dev.anvil.gateway.operation.body.HttpRequestBody;
import dev.anvil.gateway.protocol.http.server.ListenAddresses;
import dev.anvil.gateway.protocol.minio.MinioAdminApi;
import dev.anvil.gateway.protocol.minio.MinioAdminException;
import dev.anvil.gateway.protocol.minio.MinioAdminRequest;
import dev.anvil.gateway.protocol.minio.MinioMetricsEndpoint;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.gateway.security.admission.Admission;
import dev.anvil.gateway.security.auth.AccessKeyResolver;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.signature.Authenticator;
import java.time.InstantSource;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Processes requests to MinIO's administration API and to its paths for metrics on the port of S3. */
@Component
final class MinioAdminRequestProcessor {
    private static final String PREFIX = "/minio/";

    /** The versions 3 and 4 of the API have the same operations. */
    private static final Pattern VERSION = Pattern.compile("^/minio/(admin/v[34]/)?");

    private final @Nullable MinioAdminApi api;
    private final @Nullable MinioMetricsEndpoint metrics;
    private final ListenAddresses addresses;
    private final ApiAuthenticator authenticator;
    private final Admission admission;
    private final AccessKeyResolver accessKeys;
    private final TargetResolver targets;
    private final InstantSource clock;
    private final BooleanSupplier stopping;

    /** The API and the metrics are null if this gateway does not offer administration. */
    MinioAdminRequestProcessor(
            @Nullable MinioAdminApi api,
            @Nullable MinioMetricsEndpoint metrics,
            ListenAddresses addresses,
            ApiAuthenticator authenticator,
            Admission admission,
            AccessKeyResolver accessKeys,
            TargetResolver targets,
            InstantSource clock,
            BooleanSupplier stopping) {
        this.api = api;
        this.metrics = metrics;
        this.addresses = addresses;
        this.authenticator = authenticator;
        this.admission = admission;
        this.accessKeys = accessKeys;
        this.targets = targets;
        this.clock = clock;
        this.stopping = stopping;
    }

    /**
     * Returns whether the request is for this API. Its clients sign without a region. A bucket with the name
     * {@code minio} remains accessible to all clients that name one.
     */
    boolean accepts(IncomingRequest incoming) {
        return incoming.rawPath().startsWith(PREFIX)
                && (Authenticator.isSignedWithoutRegion(incoming.headers()) || isForMetrics(incoming));
    }

    /** Requests with a signature of S3 are for a bucket. */
    private boolean isForMetrics(IncomingRequest incoming) {
        return incoming.method().equals("GET")
                && (!incoming.isSigned() || authorization(incoming).startsWith(MinioMetricsEndpoint.SCHEME))
                && MinioMetricsEndpoint.hasPath(incoming.rawPath())
                && !targets.hasBucket(incoming.origin().host());
    }

    private static String authorization(IncomingRequest incoming) {
        return incoming.headers().first("authorization").orElse("");
    }

    S3Response process(IncomingRequest incoming, int port, HttpRequestState state, HttpRequestBody.Source source) {
        try {
            if (api == null || metrics == null || !addresses.offersAdministrationOn(port)) {
                throw MinioAdminException.disabled();
            }
            if (isForMetrics(incoming)) {
                state.setOperation("minio:metrics");
                state.awaitAdmission(admission, new Caller.Anonymous());
                Caller caller = accessKeys.ownerOf(metrics.authorize(authorization(incoming)));
                state.setCaller(caller);
                state.awaitAdmission(admission, caller);
                return metrics.scrape(incoming.rawPath());
            }
            ApiAuthenticator.SignedBody body = authenticator.read(incoming, state, source);
            String operation = incoming.method() + " "
                    + VERSION.matcher(incoming.rawPath()).replaceFirst("");
            if (api.supports(operation)) {
                state.setOperation("minio:" + operation.substring(operation.indexOf(' ') + 1));
            }
            return api.execute(new MinioAdminRequest(
                    state.id(),
                    clock.instant(),
                    incoming.origin(),
                    operation,
                    incoming.parameters(),
                    body.content(),
                    Objects.requireNonNull(body.key(), "accepted requests are signed")));
        } catch (MinioAdminException e) {
            return errorResponse(e, incoming, state);
        } catch (RuntimeException e) {
            return errorResponse(
                    MinioAdminException.of(ExceptionConverter.toS3(e, state.id(), stopping.getAsBoolean())),
                    incoming,
                    state);
        }
    }

    private static S3Response errorResponse(
            MinioAdminException error, IncomingRequest incoming, HttpRequestState state) {
        state.setError(error.code(), error);
        return error.response(incoming.rawPath(), state.id());
    }
}
