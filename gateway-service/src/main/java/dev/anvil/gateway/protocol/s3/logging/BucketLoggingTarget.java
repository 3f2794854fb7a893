package dev.anvil.gateway.protocol.s3.logging;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.bucket.BucketSetting;
import dev.anvil.model.BucketName;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.xml.XmlElement;
import dev.anvil.s3.xml.XmlReader;
import dev.anvil.s3.xml.XmlWriter;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The logging configuration of a bucket.
 *
 * @param target the bucket that receives the log
 * @param prefix the beginning of the keys of log objects
 * @param grantedBucket the id of the target, if a caller that may replace its policy has chosen it; the policy then
 *     need not allow the delivery
 */
public record BucketLoggingTarget(BucketName target, String prefix, KeyFormat format, Optional<String> grantedBucket) {
    /** An element of the stored document, which clients can neither send nor read. */
    private static final String GRANTED_BUCKET = "GrantedBucket";

    /** Leaves room for the rest of the key. */
    private static final int MAX_PREFIX_BYTES = 800;

    /** What follows the prefix in the keys of log objects. */
    public enum KeyFormat {
        /** Like {@link #SIMPLE}. Terraform would try to remove a format that it has not sent. */
        UNSPECIFIED,
        /** The time of delivery. */
        SIMPLE,
        /** Account, region, bucket, and the date of the requests. */
        PARTITIONED_BY_EVENT_TIME,
        /** Account, region, bucket, and the date of delivery. */
        PARTITIONED_BY_DELIVERY_TIME
    }

    public static Optional<BucketLoggingTarget> of(Bucket bucket) {
        return bucket.setting(BucketSetting.LOGGING)
                .map(document -> XmlReader.parse(
                        document.getBytes(StandardCharsets.UTF_8),
                        "BucketLoggingStatus",
                        root -> parse(root.requiredChild("LoggingEnabled"), root.text(GRANTED_BUCKET))));
    }

    public BucketLoggingTarget withGrantOf(Bucket bucket) {
        return new BucketLoggingTarget(
                target, prefix, format, Optional.of(bucket.id().toString()));
    }

    /** The grant does not apply to a later bucket with the same name. */
    boolean hasGrantOf(Bucket bucket) {
        return grantedBucket.equals(Optional.of(bucket.id().toString()));
    }

    /** Returns empty if the document disables logging. */
    public static Optional<BucketLoggingTarget> parse(byte[] document) {
        return XmlReader.parse(
                document,
                "BucketLoggingStatus",
                root -> root.child("LoggingEnabled").map(enabled -> parse(enabled, Optional.empty())));
    }

    private static BucketLoggingTarget parse(XmlElement enabled, Optional<String> grantedBucket) {
        String target = enabled.requiredText("TargetBucket");
        if (!BucketName.isValid(target)) {
            throw new S3ErrorException(S3ErrorCode.INVALID_TARGET_BUCKET_FOR_LOGGING);
        }
        String prefix = enabled.text("TargetPrefix").orElse("");
        if (prefix.getBytes(StandardCharsets.UTF_8).length > MAX_PREFIX_BYTES) {
            throw new S3ErrorException(
                    S3ErrorCode.INVALID_ARGUMENT, "TargetPrefix can have at most " + MAX_PREFIX_BYTES + " bytes.");
        }
        enabled.child("TargetGrants")
                .ifPresent(grants -> grants.refuse(
                        "Grant", "Instead of TargetGrants, the policy of the target bucket grants access to the log."));
        KeyFormat format = enabled.child("TargetObjectKeyFormat")
                .map(BucketLoggingTarget::format)
                .orElse(KeyFormat.UNSPECIFIED);
        return new BucketLoggingTarget(new BucketName(target), prefix, format, grantedBucket);
    }

    private static KeyFormat format(XmlElement keyFormat) {
        keyFormat.ignore("SimplePrefix");
        return keyFormat
                .child("PartitionedPrefix")
                .map(BucketLoggingTarget::partitioned)
                .orElse(KeyFormat.SIMPLE);
    }

    private static KeyFormat partitioned(XmlElement partitionedPrefix) {
        return switch (partitionedPrefix
                .text("PartitionDateSource")
                .orElse("EventTime")
                .strip()) {
            case "EventTime" -> KeyFormat.PARTITIONED_BY_EVENT_TIME;
            case "DeliveryTime" -> KeyFormat.PARTITIONED_BY_DELIVERY_TIME;
            default -> throw XmlReader.malformed();
        };
    }

    /** Returns the document that is stored. */
    public String document() {
        return XmlWriter.document(xml -> {
            xml.openRoot("BucketLoggingStatus");
            writeTo(xml);
            xml.optional(GRANTED_BUCKET, grantedBucket.orElse(null)).close();
        });
    }

    /** Writes the part that clients read. */
    public void writeTo(XmlWriter xml) {
        xml.open("LoggingEnabled").element("TargetBucket", target.value()).element("TargetPrefix", prefix);
        switch (format) {
            case UNSPECIFIED -> {}
            case SIMPLE ->
                xml.open("TargetObjectKeyFormat").open("SimplePrefix").close().close();
            case PARTITIONED_BY_EVENT_TIME -> writePartitioned(xml, "EventTime");
            case PARTITIONED_BY_DELIVERY_TIME -> writePartitioned(xml, "DeliveryTime");
        }
        xml.close();
    }

    private static void writePartitioned(XmlWriter xml, String dateSource) {
        xml.open("TargetObjectKeyFormat")
                .open("PartitionedPrefix")
                .element("PartitionDateSource", dateSource)
                .close()
                .close();
    }
}
