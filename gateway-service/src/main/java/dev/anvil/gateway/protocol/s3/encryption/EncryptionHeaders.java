package dev.anvil.gateway.protocol.s3.encryption;

import static dev.anvil.gateway.operation.bucket.RequestedEncryption.AES256;
import static dev.anvil.gateway.operation.bucket.RequestedEncryption.KMS;
import static dev.anvil.gateway.operation.bucket.RequestedEncryption.KMS_DSSE;
import static dev.anvil.s3.error.S3ErrorException.invalidArgument;

import dev.anvil.catalogue.attribute.Encryption;
import dev.anvil.catalogue.attribute.EncryptionContext;
import dev.anvil.gateway.operation.bucket.CustomerKey;
import dev.anvil.gateway.operation.bucket.RequestedEncryption;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.model.crypto.Hashes;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.RequestHeaders;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The headers of encryption in requests and responses. */
public final class EncryptionHeaders {
    private static final String ALGORITHM = "x-amz-server-side-encryption";
    private static final String KMS_KEY = "x-amz-server-side-encryption-aws-kms-key-id";
    static final String CONTEXT = "x-amz-server-side-encryption-context";
    private static final String BUCKET_KEY = "x-amz-server-side-encryption-bucket-key-enabled";

    private static final String CUSTOMER = "x-amz-server-side-encryption-customer-";
    private static final String SOURCE_CUSTOMER = "x-amz-copy-source-server-side-encryption-customer-";
    private static final int KEY_BYTES = 32;

    private EncryptionHeaders() {}

    /** Returns null if the request leaves the encryption to the bucket. */
    public static @Nullable RequestedEncryption ofNewObject(RequestHeaders headers) {
        RequestedEncryption requested = parse(headers).orElse(null);
        CustomerKey key = customerKey(headers, CUSTOMER);
        if (requested != null && key != null) {
            throw conflict();
        }
        return key == null ? requested : key;
    }

    /** Returns the encryption that a later step of a multipart upload repeats. */
    public static @Nullable RequestedEncryption ofPart(RequestHeaders headers) {
        CustomerKey key = customerKey(headers, CUSTOMER);
        return key == null ? parse(headers).orElse(null) : key;
    }

    public static @Nullable CustomerKey ofRead(RequestHeaders headers) {
        if (headers.contains(ALGORITHM)) {
            throw invalidArgument(
                    "x-amz-server-side-encryption header is not supported for this operation.", ALGORITHM);
        }
        return customerKey(headers, CUSTOMER);
    }

    public static @Nullable CustomerKey ofCopySource(RequestHeaders headers) {
        return customerKey(headers, SOURCE_CUSTOMER);
    }

    /** Adds the headers that describe the encryption. */
    public static S3Response addTo(S3Response response, @Nullable Encryption encryption, RequestHeaders request) {
        return switch (encryption) {
            case null -> response;
            case Encryption.ServiceKey _ -> response.header(ALGORITHM, AES256);
            case Encryption.NamedKey stored ->
                response.header(ALGORITHM, KMS)
                        .header(KMS_KEY, stored.key().name())
                        .header(CONTEXT, request.get(CONTEXT))
                        .header(BUCKET_KEY, stored.bucketKey() ? "true" : null);
            case Encryption.CustomerKeyCheck _ ->
                response.header(CUSTOMER + "algorithm", AES256)
                        .header(CUSTOMER + "key-MD5", request.get(CUSTOMER + "key-md5"));
        };
    }

    private static Optional<RequestedEncryption> parse(RequestHeaders headers) {
        String algorithm = headers.get(ALGORITHM);
        // Only affects the costs on AWS, so it may be sent without a named key.
        boolean bucketKey =
                headers.first(BUCKET_KEY).filter("true"::equalsIgnoreCase).isPresent();
        return switch (algorithm) {
            case null -> {
                requireNoKmsKey(headers, "");
                yield Optional.empty();
            }
            case AES256 -> {
                requireNoKmsKey(headers, algorithm);
                yield Optional.of(new RequestedEncryption.SseS3());
            }
            case KMS ->
                Optional.of(new RequestedEncryption.SseKms(
                        headers.first(KMS_KEY).map(String::strip).filter(name -> !name.isEmpty()),
                        headers.first(CONTEXT)
                                .map(EncryptionContextHeaderParser::parse)
                                .orElse(EncryptionContext.NONE),
                        bucketKey));
            case KMS_DSSE -> throw RequestedEncryption.dsseNotImplemented();
            default -> throw invalidArgument("The encryption method specified is not supported", ALGORITHM, algorithm);
        };
    }

    private static void requireNoKmsKey(RequestHeaders headers, String algorithm) {
        if (headers.contains(KMS_KEY)) {
            throw invalidArgument(
                    "Server Side Encryption with AWS KMS managed key requires HTTP header "
                            + "x-amz-server-side-encryption : aws:kms",
                    ALGORITHM,
                    algorithm);
        }
    }

    private static S3ErrorException conflict() {
        return new S3ErrorException(
                S3ErrorCode.INVALID_ARGUMENT,
                "Server Side Encryption with Customer provided key is incompatible with the encryption method"
                        + " specified");
    }

    private static @Nullable CustomerKey customerKey(RequestHeaders headers, String prefix) {
        String algorithm = headers.get(prefix + "algorithm");
        String key = headers.get(prefix + "key");
        String md5 = headers.get(prefix + "key-md5");
        if (algorithm == null && key == null && md5 == null) {
            return null;
        }
        if (algorithm == null) {
            throw invalidArgument(
                    "Requests specifying Server Side Encryption with Customer provided keys must provide a valid "
                            + "encryption algorithm.",
                    prefix + "algorithm");
        }
        if (!algorithm.equals("AES256")) {
            throw new S3ErrorException(S3ErrorCode.INVALID_ENCRYPTION_ALGORITHM);
        }
        byte[] bytes = base64(key);
        if (bytes.length != KEY_BYTES) {
            throw invalidArgument(
                    "Requests specifying Server Side Encryption with Customer provided keys must provide an appropriate "
                            + "secret key.",
                    prefix + "key");
        }
        if (md5 == null
                || !MessageDigest.isEqual(base64(md5), Hashes.digest("MD5").digest(bytes))) {
            throw invalidArgument(
                    "The calculated MD5 hash of the key did not match the hash that was provided.", prefix + "key-md5");
        }
        return new CustomerKey(bytes);
    }

    private static byte[] base64(@Nullable String text) {
        try {
            return text == null ? new byte[0] : Base64.getDecoder().decode(text.strip());
        } catch (IllegalArgumentException _) {
            return new byte[0];
        }
    }
}
