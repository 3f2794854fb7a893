package dev.anvil.gateway.protocol.s3.gate;

import dev.anvil.gateway.protocol.s3.RequestGate;
import dev.anvil.gateway.protocol.s3.S3Operation;
import dev.anvil.gateway.protocol.s3.S3Request;
import dev.anvil.gateway.protocol.s3.S3RequestContext;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.QueryParameters;
import org.springframework.stereotype.Component;

/**
 * Refuses extensions of MinIO that would be taken for another request. {@code mc} would report an archive as empty, or
 * objects as deleted that still exist.
 */
@Component
final class MinioExtensionGate implements RequestGate {
    @Override
    public void check(S3Request request) {
        S3RequestContext context = request.context();
        if (context.operation() == S3Operation.DELETE_OBJECT && isSet(context, "x-minio-force-delete")) {
            throw unsupported("The header 'x-minio-force-delete' is not supported. Nothing was deleted."
                    + " Use `mc rm --recursive --versions`.");
        }
        if (isSet(context, "x-minio-extract") && path(request).contains(".zip/")) {
            throw unsupported("The header 'x-minio-extract' is not supported. Download the whole archive.");
        }
        if (context.operation() == S3Operation.LIST_OBJECTS) {
            for (QueryParameters.Parameter parameter : context.parameters().all()) {
                if (parameter.name().startsWith("replication-")) {
                    throw unsupported("The replication of MinIO is not supported. Use `anvil admin replications`.");
                }
            }
        }
    }

    private static boolean isSet(S3RequestContext context, String header) {
        return "true".equalsIgnoreCase(context.headers().get(header));
    }

    private static String path(S3Request request) {
        return request instanceof S3Request.OfObject object
                ? object.key().value()
                : request.context().parameter("prefix").orElse("");
    }

    private static S3ErrorException unsupported(String message) {
        return new S3ErrorException(S3ErrorCode.NOT_IMPLEMENTED, message);
    }
}
