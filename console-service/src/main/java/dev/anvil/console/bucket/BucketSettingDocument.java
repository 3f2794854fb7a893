package dev.anvil.console.bucket;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.BucketLifecycleConfiguration;
import software.amazon.awssdk.services.s3.model.BucketLoggingStatus;
import software.amazon.awssdk.services.s3.model.CORSConfiguration;
import software.amazon.awssdk.services.s3.model.NotificationConfiguration;
import software.amazon.awssdk.services.s3.model.ObjectLockConfiguration;
import software.amazon.awssdk.services.s3.model.PublicAccessBlockConfiguration;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.ServerSideEncryptionConfiguration;
import software.amazon.awssdk.services.s3.model.Tagging;
import software.amazon.awssdk.services.s3.model.VersioningConfiguration;
import software.amazon.awssdk.services.s3.model.WebsiteConfiguration;

/** The settings that S3 stores as documents. */
public enum BucketSettingDocument {
    VERSIONING(
            "Versioning",
            "put-bucket-versioning",
            "versioning-configuration",
            (s3, bucket) -> AwsCliJson.toMap(s3.getBucketVersioning(b -> b.bucket(bucket))),
            (s3, bucket, document) -> s3.putBucketVersioning(b -> b.bucket(bucket)
                    .versioningConfiguration(AwsCliJson.fromMap(
                            document, VersioningConfiguration.builder(), VersioningConfiguration.class))),
            null),
    LIFECYCLE(
            "Lifecycle",
            "put-bucket-lifecycle-configuration",
            "lifecycle-configuration",
            (s3, bucket) -> AwsCliJson.toMap(s3.getBucketLifecycleConfiguration(b -> b.bucket(bucket))),
            (s3, bucket, document) -> s3.putBucketLifecycleConfiguration(b -> b.bucket(bucket)
                    .lifecycleConfiguration(AwsCliJson.fromMap(
                            document, BucketLifecycleConfiguration.builder(), BucketLifecycleConfiguration.class))),
            (s3, bucket) -> s3.deleteBucketLifecycle(b -> b.bucket(bucket))),
    LOCK(
            "Object lock",
            "put-object-lock-configuration",
            "object-lock-configuration",
            (s3, bucket) -> AwsCliJson.toMap(
                    s3.getObjectLockConfiguration(b -> b.bucket(bucket)).objectLockConfiguration()),
            (s3, bucket, document) -> s3.putObjectLockConfiguration(b -> b.bucket(bucket)
                    .objectLockConfiguration(AwsCliJson.fromMap(
                            document, ObjectLockConfiguration.builder(), ObjectLockConfiguration.class))),
            null),
    ENCRYPTION(
            "Encryption",
            "put-bucket-encryption",
            "server-side-encryption-configuration",
            (s3, bucket) -> AwsCliJson.toMap(
                    s3.getBucketEncryption(b -> b.bucket(bucket)).serverSideEncryptionConfiguration()),
            (s3, bucket, document) -> s3.putBucketEncryption(b -> b.bucket(bucket)
                    .serverSideEncryptionConfiguration(AwsCliJson.fromMap(
                            document,
                            ServerSideEncryptionConfiguration.builder(),
                            ServerSideEncryptionConfiguration.class))),
            (s3, bucket) -> s3.deleteBucketEncryption(b -> b.bucket(bucket))),
    PUBLIC_ACCESS(
            "Public access",
            "put-public-access-block",
            "public-access-block-configuration",
            (s3, bucket) -> AwsCliJson.toMap(
                    s3.getPublicAccessBlock(b -> b.bucket(bucket)).publicAccessBlockConfiguration()),
            (s3, bucket, document) -> s3.putPublicAccessBlock(b -> b.bucket(bucket)
                    .publicAccessBlockConfiguration(AwsCliJson.fromMap(
                            document, PublicAccessBlockConfiguration.builder(), PublicAccessBlockConfiguration.class))),
            (s3, bucket) -> s3.deletePublicAccessBlock(b -> b.bucket(bucket))),
    POLICY(
            "Policy",
            "put-bucket-policy",
            "policy",
            (s3, bucket) ->
                    AwsCliJson.parse(s3.getBucketPolicy(b -> b.bucket(bucket)).policy()),
            (s3, bucket, document) -> s3.putBucketPolicy(b -> b.bucket(bucket).policy(AwsCliJson.write(document))),
            (s3, bucket) -> s3.deleteBucketPolicy(b -> b.bucket(bucket))),
    CORS(
            "CORS",
            "put-bucket-cors",
            "cors-configuration",
            (s3, bucket) -> AwsCliJson.toMap(s3.getBucketCors(b -> b.bucket(bucket))),
            (s3, bucket, document) -> s3.putBucketCors(b -> b.bucket(bucket)
                    .corsConfiguration(
                            AwsCliJson.fromMap(document, CORSConfiguration.builder(), CORSConfiguration.class))),
            (s3, bucket) -> s3.deleteBucketCors(b -> b.bucket(bucket))),
    WEBSITE(
            "Website",
            "put-bucket-website",
            "website-configuration",
            (s3, bucket) -> AwsCliJson.toMap(s3.getBucketWebsite(b -> b.bucket(bucket))),
            (s3, bucket, document) -> s3.putBucketWebsite(b -> b.bucket(bucket)
                    .websiteConfiguration(
                            AwsCliJson.fromMap(document, WebsiteConfiguration.builder(), WebsiteConfiguration.class))),
            (s3, bucket) -> s3.deleteBucketWebsite(b -> b.bucket(bucket))),
    EVENTS(
            "Events",
            "put-bucket-notification-configuration",
            "notification-configuration",
            (s3, bucket) -> AwsCliJson.toMap(s3.getBucketNotificationConfiguration(b -> b.bucket(bucket))),
            (s3, bucket, document) -> s3.putBucketNotificationConfiguration(b -> b.bucket(bucket)
                    .notificationConfiguration(AwsCliJson.fromMap(
                            document, NotificationConfiguration.builder(), NotificationConfiguration.class))),
            (s3, bucket) ->
                    s3.putBucketNotificationConfiguration(b -> b.bucket(bucket).notificationConfiguration(_ -> {}))),
    ACCESS_LOGS(
            "Access logs",
            "put-bucket-logging",
            "bucket-logging-status",
            (s3, bucket) -> AwsCliJson.toMap(s3.getBucketLogging(b -> b.bucket(bucket))),
            (s3, bucket, document) -> s3.putBucketLogging(b -> b.bucket(bucket)
                    .bucketLoggingStatus(
                            AwsCliJson.fromMap(document, BucketLoggingStatus.builder(), BucketLoggingStatus.class))),
            (s3, bucket) -> s3.putBucketLogging(b -> b.bucket(bucket).bucketLoggingStatus(_ -> {}))),
    TAGS(
            "Tags",
            "put-bucket-tagging",
            "tagging",
            (s3, bucket) -> AwsCliJson.toMap(s3.getBucketTagging(b -> b.bucket(bucket))),
            (s3, bucket, document) -> s3.putBucketTagging(
                    b -> b.bucket(bucket).tagging(AwsCliJson.fromMap(document, Tagging.builder(), Tagging.class))),
            (s3, bucket) -> s3.deleteBucketTagging(b -> b.bucket(bucket)));

    private static final int NOT_FOUND = 404;

    private final String title;
    private final String operation;
    private final String option;
    private final Reader reader;
    private final Writer writer;
    private final @Nullable Remover remover;

    @FunctionalInterface
    private interface Reader {
        Map<String, Object> read(S3Client s3, String bucket);
    }

    @FunctionalInterface
    private interface Writer {
        Object write(S3Client s3, String bucket, Map<String, Object> document);
    }

    @FunctionalInterface
    private interface Remover {
        Object remove(S3Client s3, String bucket);
    }

    BucketSettingDocument(
            String title, String operation, String option, Reader reader, Writer writer, @Nullable Remover remover) {
        this.title = title;
        this.operation = operation;
        this.option = option;
        this.reader = reader;
        this.writer = writer;
        this.remover = remover;
    }

    /** Finds a setting by the last part of the address of its page. */
    static Optional<BucketSettingDocument> of(String path) {
        for (BucketSettingDocument setting : values()) {
            if (setting.path().equals(path)) {
                return Optional.of(setting);
            }
        }
        return Optional.empty();
    }

    public String path() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public String title() {
        return title;
    }

    public boolean removable() {
        return remover != null;
    }

    /** Returns the command that stores the JSON of the page. */
    String command(String bucket, String endpoint) {
        return "aws s3api " + operation + " --bucket " + bucket + " --" + option + " file://" + path()
                + ".json --endpoint-url " + endpoint;
    }

    /** Returns the document, or an empty one if the bucket has none. */
    Map<String, Object> read(S3Client s3, String bucket) {
        try {
            return reader.read(s3, bucket);
        } catch (S3Exception e) {
            if (e.statusCode() == NOT_FOUND
                    && !"NoSuchBucket".equals(e.awsErrorDetails().errorCode())) {
                return Map.of();
            }
            throw e;
        }
    }

    void write(S3Client s3, String bucket, Map<String, Object> document) {
        Object _ = writer.write(s3, bucket, document);
    }

    void remove(S3Client s3, String bucket) {
        if (remover != null) {
            Object _ = remover.remove(s3, bucket);
        }
    }
}
