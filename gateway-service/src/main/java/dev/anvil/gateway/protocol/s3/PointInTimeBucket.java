package dev.anvil.gateway.protocol.s3;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.bucket.BucketSetting;
import dev.anvil.model.BucketName;
import dev.anvil.model.PointInTime;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A bucket as it was at a point in time, which clients name as {@code photos--at-daily} or with a header. */
public record PointInTimeBucket(BucketName name, PointInTime at) {
    static final String HEADER = "x-anvil-at";

    /** The past has only the objects that were current then, and they never expire. */
    private static final List<BucketSetting> WITHOUT =
            List.of(BucketSetting.VERSIONING, BucketSetting.OBJECT_LOCK, BucketSetting.LIFECYCLE);

    /** Returns empty for the name of an ordinary bucket. */
    public static Optional<PointInTimeBucket> of(BucketName requested) {
        BucketName name = presentName(requested);
        return name.equals(requested)
                ? Optional.empty()
                : Optional.of(new PointInTimeBucket(
                        name,
                        parse(requested.value().substring(name.value().length() + PointInTime.SEPARATOR.length()))));
    }

    static Optional<PointInTimeBucket> of(BucketName requested, S3RequestContext context) {
        Optional<PointInTimeBucket> named = of(requested);
        String header = context.headers().get(HEADER);
        if (header == null) {
            return named;
        }
        if (context.usesSigV2()) {
            throw new S3ErrorException(
                    S3ErrorCode.UNSUPPORTED_SIGNATURE,
                    "Signature version 2 does not cover the header " + HEADER + ". Please use AWS4-HMAC-SHA256.");
        }
        PointInTime at = parse(header.strip());
        if (context.headers().all(HEADER).size() > 1
                || named.filter(past -> !past.at().equals(at)).isPresent()) {
            throw new S3ErrorException(S3ErrorCode.INVALID_ARGUMENT, "The request names more than one point in time.");
        }
        return Optional.of(new PointInTimeBucket(presentName(requested), at));
    }

    /** Returns the name without a point in time. */
    public static BucketName presentName(BucketName requested) {
        int end = requested.value().lastIndexOf(PointInTime.SEPARATOR);
        return end < 0 || !BucketName.isValid(requested.value().substring(0, end))
                ? requested
                : new BucketName(requested.value().substring(0, end));
    }

    /** Returns the name for responses. Some SDKs request the next page of a listing with it. */
    public static BucketName nameOf(Bucket bucket) {
        PointInTime at = bucket.id().at();
        return at == null ? bucket.name() : at.nameOf(bucket.name()).orElse(bucket.name());
    }

    private static PointInTime parse(String text) {
        try {
            return PointInTime.parse(text);
        } catch (IllegalArgumentException e) {
            throw new S3ErrorException(S3ErrorCode.INVALID_ARGUMENT, String.valueOf(e.getMessage()), e);
        }
    }

    /** Returns the bucket for handlers. It keeps the name and the present policy, so the same permissions apply. */
    public Bucket viewOf(Bucket present) {
        Map<String, String> settings = new HashMap<>(present.settings());
        WITHOUT.forEach(setting -> settings.remove(setting.documentName()));
        return new Bucket(
                present.id().at(at),
                present.name(),
                present.tenant(),
                present.tenantName(),
                present.ownerId(),
                present.ownerName(),
                present.region(),
                present.created(),
                settings,
                present.quotas());
    }

    void requireRead(S3Operation operation) {
        boolean reads = switch (operation) {
            case SELECT_OBJECT_CONTENT -> true;
            case LIST_MULTIPART_UPLOADS, LIST_PARTS, GET_PART, READ_EVENTS, LISTEN_BUCKET_NOTIFICATION -> false;
            default ->
                operation.method() == Method.GET
                        || operation.method() == Method.HEAD
                        || operation.method() == Method.OPTIONS;
        };
        if (!reads) {
            throw new S3ErrorException(
                            S3ErrorCode.METHOD_NOT_ALLOWED,
                            operation.apiName() + " is not possible, because the request names the bucket '" + name
                                    + "' as it was at " + at + ", which is read-only. Restore it, or create a branch.")
                    .with("Method", operation.method().name());
        }
    }
}
