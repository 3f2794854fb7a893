package dev.anvil.gateway.operation.bucket;

import dev.anvil.catalogue.attribute.EncryptionContext;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.bucket.BucketSetting;
import dev.anvil.gateway.backend.cache.ParsedSettings;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.xml.XmlElement;
import dev.anvil.s3.xml.XmlReader;
import dev.anvil.s3.xml.XmlWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The encryption settings of a bucket.
 *
 * @param byDefault the encryption of objects whose requests specify none
 * @param blockedType the type of encryption that new objects must not have, as the client has named it
 */
public record BucketEncryption(
        Optional<RequestedEncryption> byDefault, boolean bucketKey, Optional<BlockedType> blockedType) {
    private static final ParsedSettings<Optional<BucketEncryption>> SETTINGS = new ParsedSettings<>(bucket ->
            bucket.setting(BucketSetting.ENCRYPTION).map(document -> parse(document.getBytes(StandardCharsets.UTF_8))));

    /** The values of {@code BlockedEncryptionTypes}. */
    public enum BlockedType {
        NONE("NONE"),
        SSE_C("SSE-C");

        private final String text;

        BlockedType(String text) {
            this.text = text;
        }

        private static BlockedType of(XmlElement element) {
            String text = element.text().strip();
            return Stream.of(values())
                    .filter(type -> type.text.equals(text))
                    .findFirst()
                    .orElseThrow(() ->
                            new S3ErrorException(S3ErrorCode.MALFORMED_XML, "EncryptionType must be SSE-C or NONE."));
        }
    }

    /** Returns the encryption of objects whose requests specify none. */
    public static Optional<RequestedEncryption> defaultOf(Bucket bucket) {
        return SETTINGS.of(bucket).flatMap(BucketEncryption::byDefault);
    }

    public static boolean blocksCustomerKeys(Bucket bucket) {
        return SETTINGS.of(bucket).flatMap(BucketEncryption::blockedType).equals(Optional.of(BlockedType.SSE_C));
    }

    /** Refuses content that is encrypted with a key of the client, if the bucket blocks it. */
    public static void requireCustomerKeysAllowed(Bucket bucket) {
        if (blocksCustomerKeys(bucket)) {
            throw new S3ErrorException(
                    S3ErrorCode.ACCESS_DENIED,
                    "The bucket " + bucket.name() + " blocks uploads with customer-provided keys (SSE-C)."
                            + " Use another type of encryption.");
        }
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
        boolean bucketKey = rule.text("BucketKeyEnabled")
                .map(String::strip)
                .filter("true"::equalsIgnoreCase)
                .isPresent();
        Optional<RequestedEncryption> byDefault =
                rule.child("ApplyServerSideEncryptionByDefault").map(element -> parseDefault(element, bucketKey));
        Optional<BlockedType> blockedType =
                rule.child("BlockedEncryptionTypes").flatMap(BucketEncryption::parseBlockedType);
        if (byDefault.isEmpty() && blockedType.isEmpty()) {
            throw XmlReader.malformed();
        }
        return new BucketEncryption(byDefault, bucketKey, blockedType);
    }

    private static RequestedEncryption parseDefault(XmlElement byDefault, boolean bucketKey) {
        Optional<String> key =
                byDefault.text("KMSMasterKeyID").map(String::strip).filter(name -> !name.isEmpty());
        return switch (byDefault.text("SSEAlgorithm").map(String::strip).orElse("")) {
            case RequestedEncryption.AES256 -> {
                if (key.isPresent()) {
                    throw new S3ErrorException(
                            S3ErrorCode.INVALID_ARGUMENT,
                            "a KMSMasterKeyID is not applicable if the default sse algorithm is not aws:kms");
                }
                yield new RequestedEncryption.SseS3();
            }
            case RequestedEncryption.KMS -> new RequestedEncryption.SseKms(key, EncryptionContext.NONE, bucketKey);
            case RequestedEncryption.KMS_DSSE -> throw RequestedEncryption.dsseNotImplemented();
            default -> throw XmlReader.malformed();
        };
    }

    private static Optional<BlockedType> parseBlockedType(XmlElement blocked) {
        List<BlockedType> types = blocked.children("EncryptionType").stream()
                .map(BlockedType::of)
                .distinct()
                .toList();
        if (types.size() > 1) {
            throw new S3ErrorException(
                    S3ErrorCode.INVALID_ARGUMENT, "BlockedEncryptionTypes cannot contain both SSE-C and NONE.");
        }
        return types.stream().findFirst();
    }

    /** Returns the document that is stored and returned. */
    public String document() {
        return XmlWriter.document(xml -> {
            xml.openRoot("ServerSideEncryptionConfiguration").open("Rule");
            byDefault.ifPresent(encryption -> writeDefault(xml, encryption));
            xml.element("BucketKeyEnabled", bucketKey);
            blockedType.ifPresent(type -> xml.open("BlockedEncryptionTypes")
                    .element("EncryptionType", type.text)
                    .close());
            xml.close().close();
        });
    }

    private static void writeDefault(XmlWriter xml, RequestedEncryption encryption) {
        xml.open("ApplyServerSideEncryptionByDefault");
        switch (encryption) {
            case RequestedEncryption.SseS3 _ -> xml.element("SSEAlgorithm", RequestedEncryption.AES256);
            case RequestedEncryption.SseKms sseKms ->
                xml.element("SSEAlgorithm", RequestedEncryption.KMS)
                        .optional("KMSMasterKeyID", sseKms.name().orElse(null));
            case CustomerKey _ -> throw new IllegalArgumentException("the key of a client cannot be a default");
        }
        xml.close();
    }
}
