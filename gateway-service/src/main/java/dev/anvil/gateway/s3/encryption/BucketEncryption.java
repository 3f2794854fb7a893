package dev.anvil.gateway.s3.encryption;

import dev.anvil.catalogue.attribute.EncryptionContext;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.bucket.BucketSetting;
import dev.anvil.gateway.cache.ParsedBucketSettingsCache;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.xml.XmlElement;
import dev.anvil.s3.xml.XmlReader;
import dev.anvil.s3.xml.XmlWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** The default encryption of a bucket. */
public record BucketEncryption(RequestedEncryption encryption, boolean bucketKey) {
    private static final ParsedBucketSettingsCache<Optional<RequestedEncryption>> DEFAULTS =
            new ParsedBucketSettingsCache<>(bucket -> bucket.setting(BucketSetting.ENCRYPTION)
                    .map(document ->
                            parse(document.getBytes(StandardCharsets.UTF_8)).encryption()));

    /** Returns the encryption of objects whose requests specify none. */
    public static Optional<RequestedEncryption> defaultOf(Bucket bucket) {
        return DEFAULTS.of(bucket);
    }

    public static BucketEncryption parse(byte[] document) {
        return XmlReader.parse(document, "ServerSideEncryptionConfiguration", BucketEncryption::parse);
    }

    private static BucketEncryption parse(XmlElement root) {
        List<XmlElement> rules = root.children("Rule");
        if (rules.size() != 1) {
            throw XmlReader.malformed();
        }
        XmlElement rule = rules.getFirst();
        rule.refuse("BlockedEncryptionTypes", "Deny SSE-C by a bucket policy.");
        boolean bucketKey = rule.text("BucketKeyEnabled")
                .map(String::strip)
                .filter("true"::equalsIgnoreCase)
                .isPresent();
        XmlElement byDefault = rule.requiredChild("ApplyServerSideEncryptionByDefault");
        Optional<String> key =
                byDefault.text("KMSMasterKeyID").map(String::strip).filter(name -> !name.isEmpty());
        return switch (byDefault.text("SSEAlgorithm").map(String::strip).orElse("")) {
            case EncryptionHeaders.AES256 -> {
                if (key.isPresent()) {
                    throw new S3ErrorException(
                            S3ErrorCode.INVALID_ARGUMENT,
                            "a KMSMasterKeyID is not applicable if the default sse algorithm is not aws:kms");
                }
                yield new BucketEncryption(new RequestedEncryption.SseS3(), bucketKey);
            }
            case EncryptionHeaders.KMS ->
                new BucketEncryption(new RequestedEncryption.SseKms(key, EncryptionContext.NONE, bucketKey), bucketKey);
            case EncryptionHeaders.KMS_DSSE -> throw EncryptionHeaders.dsseNotImplemented();
            default -> throw XmlReader.malformed();
        };
    }

    /** Returns the document that is stored and returned. */
    public String document() {
        return XmlWriter.document(xml -> {
            xml.openRoot("ServerSideEncryptionConfiguration").open("Rule").open("ApplyServerSideEncryptionByDefault");
            switch (encryption) {
                case RequestedEncryption.SseS3 _ -> xml.element("SSEAlgorithm", EncryptionHeaders.AES256);
                case RequestedEncryption.SseKms sseKms ->
                    xml.element("SSEAlgorithm", EncryptionHeaders.KMS)
                            .optional("KMSMasterKeyID", sseKms.name().orElse(null));
            }
            xml.close().element("BucketKeyEnabled", bucketKey).close().close();
        });
    }
}
