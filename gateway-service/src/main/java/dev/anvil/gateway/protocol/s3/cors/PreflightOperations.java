package dev.anvil.gateway.protocol.s3.cors;

import static dev.anvil.gateway.protocol.s3.S3OperationHandler.onBucket;
import static dev.anvil.gateway.protocol.s3.S3OperationHandler.onObject;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.protocol.s3.S3Operation;
import dev.anvil.gateway.protocol.s3.S3OperationHandler;
import dev.anvil.gateway.protocol.s3.S3OperationProvider;
import dev.anvil.gateway.protocol.s3.S3RequestContext;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.springframework.stereotype.Component;

/** Answers the preflight requests of browsers, which are not signed. */
@Component
final class PreflightOperations implements S3OperationProvider {
    private static final Set<String> METHODS = Set.of("GET", "PUT", "POST", "DELETE", "HEAD");

    @Override
    public List<S3OperationHandler> handlers() {
        return List.of(
                onBucket(S3Operation.PREFLIGHT_BUCKET, request -> respond(request.context(), request.bucket())),
                onObject(S3Operation.PREFLIGHT_OBJECT, request -> respond(request.context(), request.bucket())));
    }

    /** Does not add the CORS headers, because every response gets them when it is written. */
    private static S3Response respond(S3RequestContext context, Bucket bucket) {
        Optional<String> method = context.header("access-control-request-method");
        if (method.filter(METHODS::contains).isEmpty()) {
            throw insufficient("Invalid Access-Control-Request-Method: " + method.orElse("null"));
        }
        CorsRequest corsRequest = CorsRequest.of(context.headers(), "OPTIONS")
                .orElseThrow(() -> insufficient("Insufficient information. Origin request header needed."));
        CorsPolicy policy = CorsPolicy.of(bucket)
                .orElseThrow(() -> forbidden("CORSResponse: CORS is not enabled for this bucket."));
        if (policy.responseHeaders(corsRequest).isEmpty()) {
            throw forbidden(
                    "CORSResponse: This CORS request is not allowed. This is usually because the evalution of Origin, request"
                            + " method / Access-Control-Request-Method or Access-Control-Request-Headers are not whitelisted by the"
                            + " resource's CORS spec.");
        }
        return S3Response.ok().header("Content-Length", 0);
    }

    private static S3ErrorException insufficient(String message) {
        return new S3ErrorException(S3ErrorCode.BAD_REQUEST, message);
    }

    private static S3ErrorException forbidden(String message) {
        return new S3ErrorException(S3ErrorCode.ACCESS_FORBIDDEN, message);
    }
}
