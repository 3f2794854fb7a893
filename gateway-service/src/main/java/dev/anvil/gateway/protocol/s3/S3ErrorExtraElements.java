package dev.anvil.gateway.protocol.s3;

import dev.anvil.s3.error.S3ErrorException;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The additional elements of AWS's error documents that follow from the request. Some clients need them: s3fs raises
 * FileExistsError only if {@code <Condition>} contains If-None-Match.
 */
record S3ErrorExtraElements(
        S3RequestContext context,
        @Nullable String bucket,
        @Nullable String key) {
    /** The conditions of requests that change objects, in the spelling of AWS. */
    private static final List<String> WRITE_CONDITIONS = List.of(
            "If-Match",
            "If-None-Match",
            "If-Unmodified-Since",
            "x-amz-if-match-last-modified-time",
            "x-amz-if-match-size");

    static S3ErrorExtraElements of(S3Request request) {
        String bucket = switch (request) {
            case S3Request.OfAccount _ -> null;
            case S3Request.OfNewBucket created -> created.name().value();
            case S3Request.WithBucket target -> target.bucket().name().value();
        };
        return new S3ErrorExtraElements(
                request.context(),
                bucket,
                request instanceof S3Request.OfObject object ? object.key().value() : null);
    }

    /** Does not replace existing elements. */
    S3ErrorException addTo(S3ErrorException error) {
        switch (error.code()) {
            case PRECONDITION_FAILED -> add(error, "Condition", condition());
            case NO_SUCH_KEY -> add(error, "Key", key);
            case NO_SUCH_VERSION -> {
                add(error, "Key", key);
                add(error, "VersionId", context.parameter("versionId").orElse(null));
            }
            case NO_SUCH_UPLOAD, INVALID_PART, INVALID_PART_ORDER ->
                add(error, "UploadId", context.parameter("uploadId").orElse(null));
            case NO_SUCH_BUCKET,
                    NO_SUCH_BUCKET_POLICY,
                    NO_SUCH_CORS_CONFIGURATION,
                    NO_SUCH_LIFECYCLE_CONFIGURATION,
                    NO_SUCH_PUBLIC_ACCESS_BLOCK_CONFIGURATION,
                    NO_SUCH_TAG_SET,
                    NO_SUCH_WEBSITE_CONFIGURATION,
                    OBJECT_LOCK_CONFIGURATION_NOT_FOUND,
                    OWNERSHIP_CONTROLS_NOT_FOUND,
                    REPLICATION_CONFIGURATION_NOT_FOUND,
                    SERVER_SIDE_ENCRYPTION_CONFIGURATION_NOT_FOUND,
                    BUCKET_ALREADY_EXISTS,
                    BUCKET_ALREADY_OWNED_BY_YOU,
                    BUCKET_NOT_EMPTY -> add(error, "BucketName", bucket);
            default -> {}
        }
        return error;
    }

    /** Returns the condition if there is only one. With several, the catalogue does not report which one failed. */
    private @Nullable String condition() {
        List<String> conditions = WRITE_CONDITIONS.stream()
                .filter(name -> context.headers().contains(name.toLowerCase(Locale.ROOT)))
                .toList();
        return conditions.size() == 1 ? conditions.getFirst() : null;
    }

    private static void add(S3ErrorException error, String element, @Nullable String value) {
        if (value != null && !error.details().containsKey(element)) {
            error.with(element, value);
        }
    }
}
