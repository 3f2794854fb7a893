package dev.anvil.gateway.protocol.http;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.backend.cache.BucketLookup;
import dev.anvil.gateway.operation.body.BodyBufferPool;
import dev.anvil.gateway.operation.body.HttpRequestBody;
import dev.anvil.gateway.protocol.region.ForwardedClientOrigin;
import dev.anvil.gateway.protocol.region.ForwardedRequestSigner;
import dev.anvil.gateway.protocol.s3.Dispatcher;
import dev.anvil.gateway.protocol.s3.OperationPermission;
import dev.anvil.gateway.protocol.s3.OperationRouter;
import dev.anvil.gateway.protocol.s3.PointInTimeBucket;
import dev.anvil.gateway.protocol.s3.RequestTarget;
import dev.anvil.gateway.protocol.s3.S3ControlCall;
import dev.anvil.gateway.protocol.s3.S3Operation;
import dev.anvil.gateway.protocol.s3.S3RequestContext;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.gateway.security.admission.Admission;
import dev.anvil.gateway.security.admission.LoadRefusals;
import dev.anvil.gateway.security.admission.UserRateLimiter;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.model.BucketName;
import dev.anvil.model.RegionName;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.Method;
import dev.anvil.s3.http.RequestHeaders;
import dev.anvil.signature.AuthenticatedRequest;
import dev.anvil.signature.Authenticator;
import dev.anvil.signature.PayloadSigningMode;
import dev.anvil.signature.SignedRequest;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Authenticates a request, determines its operation and calls its handler. */
@Component
final class S3RequestProcessor {
    private final RegionName region;
    private final ForwardedRequestSigner forwardSignature;
    private final Authenticator<Caller.User> authenticator;
    private final Dispatcher dispatcher;
    private final Admission admission;
    private final LoadRefusals refusals;
    private final UserRateLimiter rateLimiter;
    private final TargetResolver targets;
    private final BucketLookup buckets;
    private final CorsHeaders cors;
    private final BodyBufferPool buffers;
    private final InstantSource clock;

    S3RequestProcessor(
            RegionName region,
            ForwardedRequestSigner forwardSignature,
            Authenticator<Caller.User> authenticator,
            Dispatcher dispatcher,
            Admission admission,
            LoadRefusals refusals,
            UserRateLimiter rateLimiter,
            TargetResolver targets,
            BucketLookup buckets,
            BodyBufferPool buffers,
            InstantSource clock) {
        this.region = region;
        this.forwardSignature = forwardSignature;
        this.authenticator = authenticator;
        this.dispatcher = dispatcher;
        this.admission = admission;
        this.refusals = refusals;
        this.rateLimiter = rateLimiter;
        this.targets = targets;
        this.buckets = buckets;
        this.cors = new CorsHeaders(buckets);
        this.buffers = buffers;
        this.clock = clock;
    }

    RegionName region() {
        return region;
    }

    S3Response process(IncomingRequest received, HttpRequestState state, HttpRequestBody.Source source)
            throws IOException {
        state.reportRefusalTo(refusals);
        Optional<ForwardedClientOrigin> forwarded = forwardSignature.originOf(received.signedParts(), region);
        return forwarded.isEmpty()
                ? process(received, targets, state, source)
                : process(
                        received.withOrigin(forwarded.get()),
                        new TargetResolver(forwarded.get().domain()),
                        state,
                        source);
    }

    private S3Response process(
            IncomingRequest received, TargetResolver targets, HttpRequestState state, HttpRequestBody.Source source)
            throws IOException {
        IncomingRequest incoming = received;
        if (S3ControlCall.matches(incoming.rawPath(), incoming.headers())) {
            state.markS3Control();
        }
        S3ControlCall control = S3ControlCall.of(incoming.method(), incoming.rawPath(), incoming.headers())
                .orElse(null);
        TargetResolver.ObjectPath bucketAndKey = control == null
                ? targets.parse(incoming.origin().host(), incoming.rawPath())
                : new TargetResolver.ObjectPath(control.bucket(), "");
        state.setTarget(bucketAndKey);
        state.setResponseHeaders(cors.of(incoming, bucketAndKey.bucket()));
        AuthenticatedRequest<Caller.User> authenticated;
        try {
            authenticated = authenticate(incoming, targets);
        } catch (S3ErrorException.WrongRegion e) {
            incoming = incoming.withRegion(bucketRegion(e, incoming, bucketAndKey.bucket()));
            authenticated = authenticate(incoming, targets);
        }
        Caller caller = Caller.orAnonymous(authenticated.signer());
        state.setCaller(caller);
        // Without this header, a signature can only be in the URL. A blank header counts as absent.
        if (incoming.headers().first("authorization").orElse("").isBlank()) {
            state.markPresigned();
        }
        if (caller instanceof Caller.User user && !rateLimiter.admits(user.id())) {
            throw new S3ErrorException(S3ErrorCode.SLOW_DOWN);
        }
        RequestHeaders headers = authenticated.headers();
        RepeatedHeaderCheck.require(headers);
        HttpRequestBody body = new HttpRequestBody(source, headers, authenticated.signingMode(), buffers);
        state.setBody(body);
        RequestTarget target = RequestTarget.of(bucketAndKey.bucket(), bucketAndKey.key());
        S3Operation operation = control == null ? operation(incoming, headers, target) : control.operation();
        state.setOperation(operation.apiName());
        if (authenticated.presignedWithSigV2() && operation.isListing()) {
            throw new S3ErrorException(
                    S3ErrorCode.UNSUPPORTED_SIGNATURE,
                    "Signature version 2 does not cover the prefix of a listing, so this URL would allow listing the whole bucket."
                            + " Please presign it with AWS4-HMAC-SHA256.");
        }
        if (caller instanceof Caller.Anonymous && mayReadBodyBeforeAuthorization(operation)) {
            state.awaitAdmissionAsUnverified(admission);
        } else {
            state.awaitAdmission(admission, caller);
        }
        S3RequestContext context = new S3RequestContext(
                state.id(),
                clock.instant(),
                operation,
                incoming.origin(),
                headers,
                incoming.parameters(),
                caller,
                body,
                signerOfForm -> {
                    state.markPresigned();
                    state.awaitAdmission(admission, signerOfForm);
                },
                state.suspension(admission, caller));
        return dispatcher.dispatch(context, target, state::setRequest);
    }

    /** A form contains its signature, and new tags of an object can decide whether they may be set. */
    private static boolean mayReadBodyBeforeAuthorization(S3Operation operation) {
        OperationPermission permission = operation.permission();
        return permission.scope() == OperationPermission.Scope.IN_FORM
                || (permission.dependsOnObject()
                        && (operation.method() == Method.PUT || operation.method() == Method.POST));
    }

    /**
     * Returns the region of the bucket, for which a client may also sign. SDKs do this after a redirect, and send the
     * request to the same address if an endpoint is configured.
     *
     * @throws S3ErrorException the given error, if verifying again for the bucket's region would not help
     */
    private RegionName bucketRegion(S3ErrorException error, IncomingRequest incoming, String bucket) {
        if (!BucketName.isValid(bucket)) {
            throw error;
        }
        return buckets.find(PointInTimeBucket.presentName(new BucketName(bucket)))
                .map(Bucket::region)
                .filter(region -> !region.equals(incoming.origin().region()))
                .orElseThrow(() -> error);
    }

    /** Browsers send the preflight request with the presigned URL, whose signature is for another method. */
    private AuthenticatedRequest<Caller.User> authenticate(IncomingRequest incoming, TargetResolver targets) {
        return incoming.method().equals(Method.OPTIONS.name())
                ? new AuthenticatedRequest<>(null, new PayloadSigningMode.Unsigned(), incoming.headers(), false)
                : authenticator.authenticate(
                        new SignedRequest(
                                incoming.method(),
                                targets.bucketFromHost(incoming.origin().host()),
                                incoming.rawPath(),
                                incoming.parameters(),
                                incoming.headers()),
                        incoming.origin().region());
    }

    private static S3Operation operation(IncomingRequest incoming, RequestHeaders headers, RequestTarget target) {
        Method method = Method.of(incoming.method())
                .orElseThrow(
                        () -> new S3ErrorException(S3ErrorCode.METHOD_NOT_ALLOWED).with("Method", incoming.method()));
        return OperationRouter.route(method, target, incoming.parameters(), headers);
    }
}
