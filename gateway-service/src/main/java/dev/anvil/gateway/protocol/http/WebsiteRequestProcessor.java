package dev.anvil.gateway.protocol.http;

import dev.anvil.gateway.backend.cache.BucketLookup;
import dev.anvil.gateway.operation.body.BodyBufferPool;
import dev.anvil.gateway.operation.body.HttpRequestBody;
import dev.anvil.gateway.protocol.region.ForwardedRequestSigner;
import dev.anvil.gateway.protocol.s3.Dispatcher;
import dev.anvil.gateway.protocol.s3.S3Operation;
import dev.anvil.gateway.protocol.s3.S3RequestContext;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.gateway.protocol.s3.website.WebsiteErrorPage;
import dev.anvil.gateway.protocol.s3.website.WebsiteHandler;
import dev.anvil.gateway.security.admission.Admission;
import dev.anvil.gateway.security.admission.LoadRefusals;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.model.RegionName;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.PercentDecoder;
import dev.anvil.s3.http.QueryParameters;
import dev.anvil.s3.http.RequestHeaders;
import dev.anvil.signature.PayloadSigningMode;
import java.io.IOException;
import java.time.InstantSource;
import java.util.function.BooleanSupplier;
import org.springframework.stereotype.Component;

/**
 * Processes requests to the websites of buckets, which have a domain of their own. All of them are anonymous:
 * signatures, query parameters and headers of S3 have no effect.
 */
@Component
final class WebsiteRequestProcessor {
    private final TargetResolver targets;
    private final RegionName region;
    private final ForwardedRequestSigner forwardSignature;
    private final WebsiteHandler handler;
    private final CorsHeaders cors;
    private final Admission admission;
    private final LoadRefusals refusals;
    private final BodyBufferPool buffers;
    private final InstantSource clock;
    private final BooleanSupplier stopping;

    WebsiteRequestProcessor(
            HttpSettings settings,
            RegionName region,
            ForwardedRequestSigner forwardSignature,
            Dispatcher dispatcher,
            BucketLookup buckets,
            Admission admission,
            LoadRefusals refusals,
            BodyBufferPool buffers,
            InstantSource clock,
            BooleanSupplier stopping) {
        this.targets = new TargetResolver(settings.websiteDomain());
        this.region = region;
        this.forwardSignature = forwardSignature;
        this.handler = new WebsiteHandler(buckets, dispatcher);
        this.cors = new CorsHeaders(buckets);
        this.admission = admission;
        this.refusals = refusals;
        this.buffers = buffers;
        this.clock = clock;
        this.stopping = stopping;
    }

    /** Another region's gateway forwards the name of the website in a header, which is verified later. */
    boolean accepts(IncomingRequest incoming) {
        return targets.hasBucket(incoming.headers()
                .first(ForwardedRequestSigner.HOST)
                .orElse(incoming.origin().host()));
    }

    S3Response process(IncomingRequest received, HttpRequestState state, HttpRequestBody.Source source)
            throws IOException {
        state.reportRefusalTo(refusals);
        S3Response response;
        try {
            IncomingRequest incoming = forwardSignature
                    .originOf(received.signedParts(), region)
                    .map(received::withOrigin)
                    .orElse(received);
            response = respond(incoming, state, source);
        } catch (RuntimeException e) {
            response = WebsiteErrorPage.of(ExceptionConverter.toS3(e, state.id(), stopping.getAsBoolean()), state.id());
        }
        response.firstHeader(WebsiteErrorPage.CODE_HEADER).ifPresent(state::setErrorCode);
        return response;
    }

    private S3Response respond(IncomingRequest incoming, HttpRequestState state, HttpRequestBody.Source source)
            throws IOException {
        String bucket = targets.bucketFromHost(incoming.origin().host());
        state.setResponseHeaders(cors.of(incoming, bucket));
        Caller anonymous = new Caller.Anonymous();
        state.awaitAdmission(admission, anonymous);
        state.setCaller(anonymous);
        S3Operation operation = switch (incoming.method()) {
            case "GET" -> S3Operation.GET_OBJECT;
            case "HEAD" -> S3Operation.HEAD_OBJECT;
            case "OPTIONS" -> S3Operation.PREFLIGHT_BUCKET;
            default ->
                throw new S3ErrorException(S3ErrorCode.METHOD_NOT_ALLOWED)
                        .with("Method", incoming.method())
                        .withHeader("Allow", "GET, HEAD");
        };
        state.setOperation(operation.apiName());
        RequestHeaders headers =
                incoming.headers().withoutPrefix("authorization").withoutPrefix("x-amz-");
        HttpRequestBody body = new HttpRequestBody(source, headers, new PayloadSigningMode.Unsigned(), buffers);
        state.setBody(body);
        S3RequestContext context = new S3RequestContext(
                state.id(),
                clock.instant(),
                operation,
                incoming.origin(),
                headers,
                QueryParameters.NONE,
                anonymous,
                body);
        String path = PercentDecoder.path(incoming.rawPath());
        return handler.handle(context, bucket, path.startsWith("/") ? path.substring(1) : path, state::setRequest);
    }
}
