package dev.anvil.gateway.protocol.s3.header;

import dev.anvil.model.BucketName;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.VersionId;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.PercentDecoder;
import dev.anvil.s3.http.QueryParameters;
import dev.anvil.s3.http.RequestHeaders;
import org.jspecify.annotations.Nullable;

/**
 * The header {@code x-amz-copy-source}: {@code [/]bucket/key[?versionId=id]}, form-encoded, so that a plus stands for a
 * space. Some clients also encode the question mark.
 */
public record CopySource(
        BucketName bucket, ObjectKey key, @Nullable VersionId version) {
    private static final String VERSION = "?versionId=";

    public static CopySource of(RequestHeaders headers) {
        String field = headers.first("x-amz-copy-source").orElseThrow(CopySource::invalid);
        int rawQueryStart = field.indexOf(VERSION);
        String source = rawQueryStart < 0
                ? decoded(field)
                : decoded(field.substring(0, rawQueryStart)) + field.substring(rawQueryStart);
        int queryStart = source.lastIndexOf(VERSION);
        String path = queryStart < 0 ? source : source.substring(0, queryStart);
        String bucketAndKey = path.startsWith("/") ? path.substring(1) : path;
        int slash = bucketAndKey.indexOf('/');
        if (slash <= 0 || slash == bucketAndKey.length() - 1) {
            throw invalid();
        }
        String bucket = bucketAndKey.substring(0, slash);
        String key = bucketAndKey.substring(slash + 1);
        if (!BucketName.isValid(bucket)) {
            throw invalid("Invalid copy source bucket name").with("ArgumentValue", field);
        }
        if (!ObjectKey.isWithinLimit(key) || key.indexOf('\0') >= 0) {
            throw invalid();
        }
        VersionId version = queryStart < 0 ? null : VersionParameter.parse(query(source.substring(queryStart + 1)));
        return new CopySource(new BucketName(bucket), new ObjectKey(key), version);
    }

    private static String decoded(String raw) {
        try {
            return PercentDecoder.path(raw.replace('+', ' '));
        } catch (S3ErrorException e) {
            throw new S3ErrorException(S3ErrorCode.INVALID_ARGUMENT, "Invalid copy source encoding.", e)
                    .with("ArgumentName", "x-amz-copy-source")
                    .with("ArgumentValue", raw);
        }
    }

    private static String query(String raw) {
        return QueryParameters.parse(raw).first("versionId").orElse("");
    }

    private static S3ErrorException invalid() {
        return invalid("Copy Source must mention the source bucket and key: sourcebucket/sourcekey");
    }

    private static S3ErrorException invalid(String message) {
        return S3ErrorException.invalidArgument(message, "x-amz-copy-source");
    }
}
