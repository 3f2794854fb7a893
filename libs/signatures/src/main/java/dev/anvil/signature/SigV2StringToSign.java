package dev.anvil.signature;

import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.QueryParameters;
import dev.anvil.s3.http.QueryParameters.Parameter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The string that signature version 2 signs, for a request whose headers include those of its URL. The signature covers
 * few query parameters, so a request with other parameters that could change its meaning is refused.
 */
final class SigV2StringToSign {
    private static final Set<String> SIGNED_PARAMETERS = Set.of(
            "accelerate",
            "acl",
            "analytics",
            "cors",
            "defaultObjectAcl",
            "delete",
            "inventory",
            "lifecycle",
            "location",
            "logging",
            "metrics",
            "notification",
            "object-lock",
            "partNumber",
            "policy",
            "replication",
            "requestPayment",
            "response-cache-control",
            "response-content-disposition",
            "response-content-encoding",
            "response-content-language",
            "response-content-type",
            "response-expires",
            "restore",
            "select",
            "select-type",
            "storageClass",
            "tagging",
            "torrent",
            "uploadId",
            "uploads",
            "versionId",
            "versioning",
            "versions",
            "website");

    /**
     * Parameters that the signature does not cover. They only affect listings, which presigned URLs of this version
     * cannot request.
     */
    private static final Set<String> ALLOWED_UNSIGNED_PARAMETERS = Set.of(
            SigV2PresignedUrl.ACCESS_KEY_ID,
            SigV2PresignedUrl.SIGNATURE,
            SigV2PresignedUrl.EXPIRES,
            "continuation-token",
            "delimiter",
            "encoding-type",
            "fetch-owner",
            "key-marker",
            "list-type",
            "marker",
            "max-keys",
            "max-parts",
            "max-uploads",
            "part-number-marker",
            "prefix",
            "start-after",
            "upload-id-marker",
            "version-id-marker",
            "x-id");

    private SigV2StringToSign() {}

    static void rejectUnsignedParameters(QueryParameters parameters) {
        for (Parameter parameter : parameters.all()) {
            String name = parameter.name();
            if (!SIGNED_PARAMETERS.contains(name)
                    && !ALLOWED_UNSIGNED_PARAMETERS.contains(name)
                    && !HoistedHeaderMerger.isSigV2Header(name.toLowerCase(Locale.ROOT))) {
                throw new S3ErrorException(
                        S3ErrorCode.UNSUPPORTED_SIGNATURE,
                        "Signature version 2 does not cover the parameter '" + name
                                + "'. Please use AWS4-HMAC-SHA256.");
            }
            if (SIGNED_PARAMETERS.contains(name) && containsSignedParameter(parameter.value())) {
                throw new S3ErrorException(
                        S3ErrorCode.UNSUPPORTED_SIGNATURE,
                        "The value of '" + name + "' contains characters that make a signature of version 2 ambiguous."
                                + " Please use AWS4-HMAC-SHA256.");
            }
        }
    }

    /**
     * Values are signed in decoded form. Without this check {@code partNumber=1%26uploadId=x} would have the same
     * signature as {@code partNumber=1&uploadId=x}, and a URL for uploading a part could overwrite the object.
     */
    private static boolean containsSignedParameter(String value) {
        for (int ampersand = value.indexOf('&'); ampersand >= 0; ampersand = value.indexOf('&', ampersand + 1)) {
            int next = value.indexOf('&', ampersand + 1);
            String parameter = value.substring(ampersand + 1, next < 0 ? value.length() : next);
            int equals = parameter.indexOf('=');
            if (SIGNED_PARAMETERS.contains(equals < 0 ? parameter : parameter.substring(0, equals))) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns all accepted variants: for a bucket without key, clients sign the path with a trailing slash, which many
     * do not send.
     *
     * @param date the timestamp of the request as it was sent, or the expiry of a presigned URL
     */
    static List<String> of(SignedRequest request, String date) {
        String path = request.rawPath();
        String asSent = of(request, date, path);
        boolean isBucketPath = request.bucketInHost().isEmpty() && path.length() > 1 && path.indexOf('/', 1) < 0;
        return isBucketPath ? List.of(asSent, of(request, date, path + "/")) : List.of(asSent);
    }

    private static String of(SignedRequest request, String date, String path) {
        StringBuilder amzHeaders = new StringBuilder();
        for (String name : new TreeSet<>(request.headers().names())) {
            if (name.startsWith("x-amz-")) {
                amzHeaders
                        .append(name)
                        .append(':')
                        .append(header(request, name))
                        .append('\n');
            }
        }
        return String.join(
                        "\n", request.method(), header(request, "content-md5"), header(request, "content-type"), date)
                + "\n" + amzHeaders + resource(request, path);
    }

    private static String header(SignedRequest request, String name) {
        return request.headers().all(name).stream().map(String::strip).collect(Collectors.joining(","));
    }

    private static String resource(SignedRequest request, String path) {
        String bucket = request.bucketInHost().isEmpty() ? "" : "/" + request.bucketInHost();
        String signedParameters = request.parameters().all().stream()
                .filter(parameter -> SIGNED_PARAMETERS.contains(parameter.name()))
                .sorted(Comparator.comparing(Parameter::name))
                .map(parameter ->
                        parameter.value().isEmpty() ? parameter.name() : parameter.name() + "=" + parameter.value())
                .collect(Collectors.joining("&"));
        return bucket + path + (signedParameters.isEmpty() ? "" : "?" + signedParameters);
    }
}
