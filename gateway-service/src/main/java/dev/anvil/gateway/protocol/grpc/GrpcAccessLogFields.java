package dev.anvil.gateway.protocol.grpc;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.anvil.api.v1.PutObjectRequest;
import dev.anvil.gateway.security.accesslog.GatewayAccessLogEntry;
import dev.anvil.s3.xml.UrlEncoding;
import io.grpc.Status;
import org.jspecify.annotations.Nullable;

/** Describes gRPC calls in the terms of the S3 access log, so that one search finds both. */
final class GrpcAccessLogFields {
    private GrpcAccessLogFields() {}

    /** Returns the path that S3 would use for the bucket or object of the request. */
    static String path(@Nullable Message request) {
        if (request == null) {
            return GatewayAccessLogEntry.UNKNOWN;
        }
        String bucket = field(request, "bucket_name");
        String key = field(request, "object_key");
        if (bucket.isEmpty()) {
            return GatewayAccessLogEntry.UNKNOWN;
        }
        return "/" + UrlEncoding.encodePath(key.isEmpty() ? bucket : bucket + "/" + key);
    }

    /** Returns an empty string if the request has no such field. */
    static String field(Message request, String name) {
        Message message = request instanceof PutObjectRequest put ? put.getMetadata() : request;
        FieldDescriptor descriptor = message.getDescriptorForType().findFieldByName(name);
        return descriptor == null ? "" : message.getField(descriptor).toString();
    }

    /** Maps a gRPC status to an HTTP status as defined by gRPC. */
    static int httpStatus(Status.Code code) {
        return switch (code) {
            case OK -> 200;
            case INVALID_ARGUMENT, FAILED_PRECONDITION, OUT_OF_RANGE -> 400;
            case UNAUTHENTICATED -> 401;
            case PERMISSION_DENIED -> 403;
            case NOT_FOUND -> 404;
            case ALREADY_EXISTS, ABORTED -> 409;
            case RESOURCE_EXHAUSTED -> 429;
            case CANCELLED -> 499;
            case UNKNOWN, INTERNAL, DATA_LOSS -> 500;
            case UNIMPLEMENTED -> 501;
            case UNAVAILABLE -> 503;
            case DEADLINE_EXCEEDED -> 504;
        };
    }
}
