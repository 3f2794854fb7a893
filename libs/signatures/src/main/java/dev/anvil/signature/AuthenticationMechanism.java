package dev.anvil.signature;

import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.QueryParameters;

/** The ways in which a request can be authenticated. */
enum AuthenticationMechanism {
    NONE,
    SIGV4_HEADER,
    SIGV2_HEADER,
    SIGV4_QUERY,
    SIGV2_QUERY;

    static AuthenticationMechanism of(SignedRequest request) {
        String authorization =
                request.headers().first("authorization").orElse("").strip();
        AuthenticationMechanism query = inQuery(request.parameters());
        if (authorization.isEmpty()) {
            return query;
        }
        if (query != NONE) {
            throw invalidArgument(
                    "Only one auth mechanism allowed; only the X-Amz-Algorithm query parameter, Signature query string parameter or"
                            + " the Authorization header should be specified",
                    authorization);
        }
        if (authorization.startsWith(SigV4PresignedUrlParser.ALGORITHM_NAME + " ")) {
            return SIGV4_HEADER;
        }
        if (authorization.startsWith(SigV2AuthorizationHeader.SCHEME)) {
            return SIGV2_HEADER;
        }
        throw authorization.startsWith("AWS4-")
                ? new S3ErrorException(S3ErrorCode.UNSUPPORTED_SIGNATURE)
                : invalidArgument("Unsupported Authorization Type", authorization);
    }

    private static AuthenticationMechanism inQuery(QueryParameters parameters) {
        if (parameters.contains(SigV4PresignedUrlParser.ALGORITHM)
                || parameters.contains(SigV4PresignedUrlParser.SIGNATURE)) {
            return SIGV4_QUERY;
        }
        return SigV2PresignedUrl.isIn(parameters) ? SIGV2_QUERY : NONE;
    }

    private static S3ErrorException invalidArgument(String message, String authorization) {
        return S3ErrorException.invalidArgument(message, "Authorization", authorization);
    }
}
