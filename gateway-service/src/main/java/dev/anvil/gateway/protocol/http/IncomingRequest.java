package dev.anvil.gateway.protocol.http;

import dev.anvil.gateway.protocol.http.server.RequestHead;
import dev.anvil.gateway.protocol.region.ForwardedClientOrigin;
import dev.anvil.gateway.protocol.region.ForwardedRequestSigner;
import dev.anvil.gateway.protocol.s3.RequestOrigin;
import dev.anvil.model.RegionName;
import dev.anvil.s3.http.QueryParameters;
import dev.anvil.s3.http.RequestHeaders;
import java.util.Map;

/** The values of a request, which are parsed once. */
record IncomingRequest(
        String method, String rawPath, QueryParameters parameters, RequestHeaders headers, RequestOrigin origin) {
    static IncomingRequest of(RequestHead request, String scheme, String client, RegionName region) {
        RequestHeaders headers = request.headers();
        String path = request.path();
        String host = headers.first("host").orElse("");
        return new IncomingRequest(
                request.method(),
                path,
                QueryParameters.parse(request.query()),
                headers,
                new RequestOrigin(scheme, host, path, client, region, false));
    }

    /** Returns the request as it reached the gateway that forwarded it. */
    IncomingRequest withOrigin(ForwardedClientOrigin forwarded) {
        return new IncomingRequest(
                method,
                rawPath,
                parameters,
                headers.withoutPrefix(ForwardedRequestSigner.PREFIX).with(Map.of("host", forwarded.host())),
                new RequestOrigin(
                        forwarded.scheme(), forwarded.host(), rawPath, forwarded.client(), forwarded.region(), true));
    }

    /** Returns a copy for a client that signed for this region. */
    IncomingRequest withRegion(RegionName region) {
        return new IncomingRequest(
                method,
                rawPath,
                parameters,
                headers,
                new RequestOrigin(
                        origin.scheme(),
                        origin.host(),
                        origin.path(),
                        origin.clientAddress(),
                        region,
                        origin.forwarded()));
    }

    ForwardedRequestSigner.SignedParts signedParts() {
        return new ForwardedRequestSigner.SignedParts(method, rawPath, parameters, headers);
    }

    /** Returns whether the request contains a signature, valid or not. */
    boolean isSigned() {
        return headers.contains("authorization")
                || parameters.contains("X-Amz-Algorithm")
                || parameters.contains("X-Amz-Signature")
                || parameters.contains("Signature");
    }
}
