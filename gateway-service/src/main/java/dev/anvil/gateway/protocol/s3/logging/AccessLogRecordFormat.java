package dev.anvil.gateway.protocol.s3.logging;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.protocol.s3.ResourceLevel;
import dev.anvil.gateway.protocol.s3.S3Operation;
import dev.anvil.gateway.protocol.s3.S3Request;
import dev.anvil.gateway.protocol.s3.S3RequestContext;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.VersionId;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.xml.UrlEncoding;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The format of AWS's server access logs: 26 fields that are separated by spaces. Unknown values are {@code -}. */
final class AccessLogRecordFormat {
    private static final String NONE = "-";
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern(
                    "'['dd/MMM/yyyy:HH:mm:ss xx']'", Locale.ENGLISH)
            .withZone(ZoneOffset.UTC);

    private AccessLogRecordFormat() {}

    static String ofRequest(S3Request request, Bucket bucket, S3Response response, AccessLogCollector.Outcome outcome) {
        S3RequestContext context = request.context();
        ObjectKey key = request instanceof S3Request.OfObject object ? object.key() : null;
        return line(
                bucket,
                context,
                List.of(
                        nameOf(context.operation()),
                        encoded(key),
                        quoted(context.operation().method() + " " + urlOf(context) + " " + outcome.protocol()),
                        Integer.toString(outcome.status()),
                        outcome.errorCode(),
                        outcome.sentBytes() == 0 ? NONE : Long.toString(outcome.sentBytes()),
                        sizeOf(context, response),
                        Long.toString(TimeUnit.NANOSECONDS.toMillis(outcome.nanos())),
                        Long.toString(TimeUnit.NANOSECONDS.toMillis(outcome.nanosToFirstByte()))),
                headerOf(response, "x-amz-version-id"));
    }

    /** Returns the record of one object that was deleted by a DeleteObjects request. */
    static String ofDeletion(
            S3Request.OfBucket request, ObjectKey key, @Nullable VersionId version, @Nullable S3ErrorCode error) {
        String status = error == null ? "204" : Integer.toString(error.status());
        String errorCode = error == null ? NONE : error.code();
        return line(
                request.bucket(),
                request.context(),
                List.of("BATCH.DELETE.OBJECT", encoded(key), NONE, status, errorCode, NONE, NONE, NONE, NONE),
                version == null ? NONE : version.value());
    }

    private static String line(Bucket bucket, S3RequestContext context, List<String> details, String versionId) {
        return String.join(
                " ",
                bucket.ownerId(),
                bucket.name().value(),
                TIME.format(context.received()),
                context.origin().clientAddress(),
                context.caller() instanceof Caller.User user ? user.arn() : NONE,
                context.requestId(),
                String.join(" ", details),
                quoted(context.header("referer").orElse(NONE)),
                quoted(context.header("user-agent").orElse(NONE)),
                versionId,
                // The id of the host.
                NONE,
                signatureVersion(context),
                // The cipher suite, which only a proxy knows.
                NONE,
                authenticationType(context),
                hostOf(context),
                // The version of TLS, the access point, and whether an access control list was needed.
                "- - -\n");
    }

    static String nameOf(S3Operation operation) {
        String resource = operation
                .subResource()
                .map(name -> name.toUpperCase(Locale.ROOT).replace('-', '_'))
                .orElse(operation.level() == ResourceLevel.OBJECT ? "OBJECT" : "BUCKET");
        return "REST."
                + switch (operation) {
                    case COPY_OBJECT -> "COPY.OBJECT";
                    case UPLOAD_PART_COPY -> "COPY.PART";
                    case UPLOAD_PART -> "PUT.PART";
                    case COMPLETE_MULTIPART_UPLOAD -> "POST.UPLOAD";
                    case ABORT_MULTIPART_UPLOAD -> "DELETE.UPLOAD";
                    case LIST_PARTS -> "GET.UPLOAD";
                    case LIST_OBJECT_VERSIONS -> "GET.BUCKETVERSIONS";
                    case DELETE_OBJECTS -> "POST.MULTI_OBJECT_DELETE";
                    case GET_OBJECT_TAGGING, PUT_OBJECT_TAGGING, DELETE_OBJECT_TAGGING ->
                        operation.method() + ".OBJECT_TAGGING";
                    default -> operation.method() + "." + resource;
                };
    }

    /** Without the parameters of presigned URLs, which would let readers of the log use them. */
    private static String urlOf(S3RequestContext context) {
        String query = context.isPresigned()
                ? ""
                : context.parameters().all().stream()
                        .map(parameter -> UrlEncoding.encode(parameter.name())
                                + (parameter.value().isEmpty() ? "" : "=" + UrlEncoding.encode(parameter.value())))
                        .collect(Collectors.joining("&"));
        return query.isEmpty() ? context.origin().path() : context.origin().path() + "?" + query;
    }

    /** Returns the size of the object, which for a range is more than was sent. */
    private static String sizeOf(S3RequestContext context, S3Response response) {
        return switch (context.operation()) {
            // Not from the body, whose other headers may be invalid.
            case PUT_OBJECT, UPLOAD_PART ->
                context.header("x-amz-decoded-content-length")
                        .filter(_ -> context.header("x-amz-content-sha256")
                                .orElse("")
                                .startsWith("STREAMING-"))
                        .or(() -> context.header("content-length"))
                        .filter(length -> length.matches("[0-9]{1,18}"))
                        .orElse(NONE);
            case GET_OBJECT, HEAD_OBJECT -> {
                String range = headerOf(response, "Content-Range");
                yield response.body() instanceof S3Response.Body.Stream stream && range.equals(NONE)
                        ? Long.toString(stream.length())
                        : range.substring(range.indexOf('/') + 1);
            }
            default -> NONE;
        };
    }

    private static String headerOf(S3Response response, String name) {
        return response.headers().stream()
                .filter(header -> header.name().equalsIgnoreCase(name))
                .map(S3Response.Header::value)
                .findFirst()
                .orElse(NONE);
    }

    private static String signatureVersion(S3RequestContext context) {
        if (context.caller() instanceof Caller.Anonymous) {
            return NONE;
        }
        return context.usesSigV2() ? "SigV2" : "SigV4";
    }

    private static String authenticationType(S3RequestContext context) {
        if (context.caller() instanceof Caller.Anonymous) {
            return NONE;
        }
        return context.isPresigned() ? "QueryString" : "AuthHeader";
    }

    private static String hostOf(S3RequestContext context) {
        String host = context.origin().host().replaceAll("[\\s\\p{Cntrl}]", "");
        return host.isEmpty() ? NONE : host;
    }

    private static String encoded(@Nullable ObjectKey key) {
        return key == null ? NONE : UrlEncoding.encodePath(key.value());
    }

    /** Clients choose these values, so they must not be able to end the field or the line. */
    private static String quoted(String value) {
        return "\"" + value.replace("\"", "%22").replaceAll("\\p{Cntrl}", " ") + "\"";
    }
}
