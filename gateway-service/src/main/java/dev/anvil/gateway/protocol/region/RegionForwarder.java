package dev.anvil.gateway.protocol.region;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.backend.catalogue.RegionDirectory;
import dev.anvil.gateway.protocol.s3.RequestForwarder;
import dev.anvil.gateway.protocol.s3.RequestOrigin;
import dev.anvil.gateway.protocol.s3.S3Request;
import dev.anvil.gateway.protocol.s3.S3RequestContext;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.model.RegionName;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.Method;
import java.io.IOException;
import java.util.Locale;
import java.util.Optional;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.core5.http.ConnectionRequestTimeoutException;
import org.apache.hc.core5.http.HttpHost;

/**
 * Forwards requests for buckets of other regions. A request that was forwarded already is redirected instead, which
 * prevents loops if the endpoints of regions are mixed up.
 */
final class RegionForwarder implements RequestForwarder {
    private final RegionName ownRegion;
    private final String domain;
    private final String websiteDomain;
    private final RegionDirectory regions;
    private final ForwardedRequestSigner signature;
    private final RegionHttpClient httpClient;

    RegionForwarder(
            RegionName ownRegion,
            String domain,
            String websiteDomain,
            RegionDirectory regions,
            ForwardedRequestSigner signature,
            RegionHttpClient httpClient) {
        this.ownRegion = ownRegion;
        this.domain = domain;
        this.websiteDomain = websiteDomain;
        this.regions = regions;
        this.signature = signature;
        this.httpClient = httpClient;
    }

    @Override
    public Optional<S3Response> forward(S3Request request) throws IOException {
        return request instanceof S3Request.WithBucket target
                ? forwardIfRemote(request.context(), target.bucket())
                : Optional.empty();
    }

    private Optional<S3Response> forwardIfRemote(S3RequestContext context, Bucket bucket) throws IOException {
        boolean handledHere = bucket.region().equals(ownRegion)
                || context.operation().isAnsweredInAnyRegion()
                || context.operation().waitsForEvents()
                || context.origin().forwarded();
        Optional<HttpHost> gateway = handledHere
                ? Optional.empty()
                : regions.endpointOf(bucket.region()).flatMap(RegionEndpointParser::parse);
        return gateway.isEmpty() ? Optional.empty() : Optional.of(forward(context, bucket.region(), gateway.get()));
    }

    /** The other gateway determines the bucket with this domain, even if it has no domain for websites. */
    private String domainOf(String host) {
        String name = host.replaceFirst(":\\d*$", "").toLowerCase(Locale.ROOT);
        return !websiteDomain.isEmpty() && name.endsWith("." + websiteDomain) ? websiteDomain : domain;
    }

    private S3Response forward(S3RequestContext context, RegionName region, HttpHost gateway) throws IOException {
        RequestOrigin received = context.origin();
        ForwardedClientOrigin origin = new ForwardedClientOrigin(
                received.region(),
                received.host(),
                domainOf(received.host()),
                received.clientAddress(),
                received.scheme());
        ForwardedRequestBody body = ForwardedRequestFactory.bodyOf(context);
        try {
            HttpUriRequestBase request = ForwardedRequestFactory.of(context, gateway, signature, origin, region, body);
            return ForwardedResponseConverter.of(
                    httpClient.send(gateway, request),
                    request::cancel,
                    context.operation().method() == Method.HEAD);
        } catch (ConnectionRequestTimeoutException _) {
            throw new S3ErrorException(S3ErrorCode.SLOW_DOWN);
        } catch (IOException e) {
            throw Optional.ofNullable(body)
                    .flatMap(ForwardedRequestBody::failureOfClient)
                    .orElseThrow(() -> new S3ErrorException(
                            S3ErrorCode.SERVICE_UNAVAILABLE,
                            "The bucket is in the region " + region + ", which is not reachable. Please try again.",
                            e));
        }
    }
}
