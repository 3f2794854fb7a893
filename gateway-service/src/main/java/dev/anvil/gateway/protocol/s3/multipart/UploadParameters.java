package dev.anvil.gateway.protocol.s3.multipart;

import dev.anvil.catalogue.listing.UploadId;
import dev.anvil.catalogue.multipart.UploadCatalogue;
import dev.anvil.gateway.operation.object.MultipartPut;
import dev.anvil.gateway.protocol.s3.S3Request;
import dev.anvil.gateway.protocol.s3.S3RequestContext;
import dev.anvil.gateway.protocol.s3.header.NumberParameter;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;

/** The parameters {@code uploadId} and {@code partNumber}. */
final class UploadParameters {
    private UploadParameters() {}

    static UploadId id(S3RequestContext context) {
        String id = context.parameter("uploadId").orElse("");
        if (!UploadId.isValid(id)) {
            throw new S3ErrorException(S3ErrorCode.NO_SUCH_UPLOAD).with("UploadId", id);
        }
        return new UploadId(id);
    }

    static MultipartPut.Target target(S3Request.OfObject request) {
        return new MultipartPut.Target(request.bucket(), request.key(), id(request.context()));
    }

    static int partNumber(S3RequestContext context) {
        return NumberParameter.of(context, "partNumber", 1, UploadCatalogue.MAX_PARTS)
                .orElseThrow(
                        () -> new S3ErrorException(S3ErrorCode.INVALID_ARGUMENT).with("ArgumentName", "partNumber"));
    }
}
