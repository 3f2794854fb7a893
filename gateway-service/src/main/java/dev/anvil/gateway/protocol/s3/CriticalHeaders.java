package dev.anvil.gateway.protocol.s3;

import static dev.anvil.gateway.protocol.s3.S3Operation.ABORT_MULTIPART_UPLOAD;
import static dev.anvil.gateway.protocol.s3.S3Operation.COMPLETE_MULTIPART_UPLOAD;
import static dev.anvil.gateway.protocol.s3.S3Operation.COPY_OBJECT;
import static dev.anvil.gateway.protocol.s3.S3Operation.CREATE_BUCKET;
import static dev.anvil.gateway.protocol.s3.S3Operation.CREATE_MULTIPART_UPLOAD;
import static dev.anvil.gateway.protocol.s3.S3Operation.DELETE_OBJECT;
import static dev.anvil.gateway.protocol.s3.S3Operation.DELETE_OBJECTS;
import static dev.anvil.gateway.protocol.s3.S3Operation.POST_OBJECT;
import static dev.anvil.gateway.protocol.s3.S3Operation.PUT_OBJECT;
import static dev.anvil.gateway.protocol.s3.S3Operation.UPLOAD_PART;
import static dev.anvil.gateway.protocol.s3.S3Operation.UPLOAD_PART_COPY;

import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * The headers that an operation must not ignore, because it would then store other bytes than the client meant, skip a
 * condition, or protect the data less than was requested. All other headers may be ignored, as on AWS: clients add
 * headers for many reasons, and some add the same ones to every request.
 *
 * <p>A header is critical only in the operations in which it has its meaning. {@code S3ModelTest} compares this table
 * with the API model of S3.
 */
public final class CriticalHeaders {
    /** The headers whose names begin with the prefix are critical in these operations. */
    private record Rule(String prefix, Set<S3Operation> operations) {}

    /** The first rule that matches the name applies. */
    private static final List<Rule> RULES = List.of(
            // Other bytes.
            rule("content-range", PUT_OBJECT, POST_OBJECT, COPY_OBJECT, UPLOAD_PART, UPLOAD_PART_COPY),
            rule("x-amz-write-offset-bytes", PUT_OBJECT, POST_OBJECT, COPY_OBJECT),
            rule("x-amz-rename-source", PUT_OBJECT),
            rule("x-amz-copy-source", COPY_OBJECT, UPLOAD_PART_COPY),
            // Conditions. A site with a newer version of Anvil may send further ones with its replicas.
            onChangesOfObjects("if-match"),
            onChangesOfObjects("if-none-match"),
            onChangesOfObjects("if-unmodified-since"),
            onChangesOfObjects("x-amz-anvil-"),
            rule("x-amz-if-match-", DELETE_OBJECT, ABORT_MULTIPART_UPLOAD),
            rule("x-amz-source-expected-bucket-owner", COPY_OBJECT, UPLOAD_PART_COPY),
            // Locks.
            rule("x-amz-object-lock-", PUT_OBJECT, POST_OBJECT, COPY_OBJECT, CREATE_MULTIPART_UPLOAD),
            rule("x-amz-bucket-object-lock-", CREATE_BUCKET),
            // Encryption. Only the key of a client is repeated in each step of an upload.
            rule(
                    "x-amz-server-side-encryption-customer-",
                    PUT_OBJECT,
                    POST_OBJECT,
                    COPY_OBJECT,
                    CREATE_MULTIPART_UPLOAD,
                    UPLOAD_PART,
                    UPLOAD_PART_COPY,
                    COMPLETE_MULTIPART_UPLOAD),
            rule("x-amz-server-side-encryption", PUT_OBJECT, POST_OBJECT, COPY_OBJECT, CREATE_MULTIPART_UPLOAD),
            // Grants.
            rule("x-amz-acl", PUT_OBJECT, COPY_OBJECT, CREATE_MULTIPART_UPLOAD, CREATE_BUCKET),
            rule("x-amz-grant-", PUT_OBJECT, COPY_OBJECT, CREATE_MULTIPART_UPLOAD, CREATE_BUCKET),
            // Checksums. The first three only describe one. The checksum of a body is verified whenever it is read.
            rule("x-amz-checksum-algorithm", COPY_OBJECT, CREATE_MULTIPART_UPLOAD),
            rule("x-amz-checksum-type", CREATE_MULTIPART_UPLOAD, COMPLETE_MULTIPART_UPLOAD),
            new Rule("x-amz-checksum-mode", Set.of()),
            rule("x-amz-checksum-", PUT_OBJECT, UPLOAD_PART, COMPLETE_MULTIPART_UPLOAD));

    private CriticalHeaders() {}

    private static Rule rule(String prefix, S3Operation first, S3Operation... others) {
        return new Rule(prefix, EnumSet.of(first, others));
    }

    private static Rule onChangesOfObjects(String prefix) {
        return rule(
                prefix, PUT_OBJECT, POST_OBJECT, COPY_OBJECT, COMPLETE_MULTIPART_UPLOAD, DELETE_OBJECT, DELETE_OBJECTS);
    }

    /**
     * Refuses the request if it has a critical header that was not read. The handlers of the operations in the table
     * call this after they have read the headers, and before they read the content or change anything.
     */
    public static void requireRead(S3RequestContext context) {
        for (String name : context.headers().unread()) {
            if (isCritical(context.operation(), name)) {
                throw unsupported(context.operation(), name);
            }
        }
    }

    /**
     * Refuses unknown headers of Anvil's own namespace in every operation, because clients send them only for their
     * effect. With a misspelt {@code x-anvil-at}, a request would read or delete the present object.
     */
    static void refuseUnknownExtensions(S3RequestContext context) {
        for (String name : context.headers().names()) {
            if (name.startsWith("x-anvil-") && !name.equals(PointInTimeBucket.HEADER)) {
                throw unsupported(context.operation(), name);
            }
        }
        if (context.parameters().contains(PointInTimeBucket.HEADER)) {
            throw new S3ErrorException(
                    S3ErrorCode.INVALID_ARGUMENT,
                    "x-anvil-at is a header, not a query parameter. In a URL, name the bucket as BUCKET--at-POINT.");
        }
    }

    private static boolean isCritical(S3Operation operation, String name) {
        for (Rule rule : RULES) {
            if (name.startsWith(rule.prefix())) {
                return rule.operations().contains(operation);
            }
        }
        return false;
    }

    private static S3ErrorException unsupported(S3Operation operation, String name) {
        if (name.equals("content-range")) {
            return new S3ErrorException(
                    S3ErrorCode.INVALID_REQUEST,
                    "Content-Range is not allowed in this request, because parts of an object cannot be replaced.");
        }
        return new S3ErrorException(
                        S3ErrorCode.NOT_IMPLEMENTED,
                        "The header '" + name + "' is not supported in this " + operation.apiName()
                                + " request. Nothing was changed. Remove the header if the request has the intended"
                                + " effect without it.")
                .with("Header", name);
    }
}
