package dev.anvil.gateway.s3.encryption;

import static dev.anvil.s3.error.S3ErrorException.invalidArgument;

import dev.anvil.catalogue.attribute.EncryptionContext;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.RequestHeaders;
import java.util.Optional;

/** The headers that request SSE-S3 or SSE-KMS. */
final class EncryptionHeaders {
    static final String ALGORITHM = "x-amz-server-side-encryption";
    static final String AES256 = "AES256";
    static final String KMS = "aws:kms";
    static final String KMS_DSSE = "aws:kms:dsse";
    static final String KMS_KEY = "x-amz-server-side-encryption-aws-kms-key-id";
    static final String CONTEXT = "x-amz-server-side-encryption-context";
    static final String BUCKET_KEY = "x-amz-server-side-encryption-bucket-key-enabled";

    private EncryptionHeaders() {}

    static Optional<RequestedEncryption> parse(RequestHeaders headers) {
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
            case KMS_DSSE -> throw dsseNotImplemented();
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

    static S3ErrorException conflict() {
        return new S3ErrorException(
                S3ErrorCode.INVALID_ARGUMENT,
                "Server Side Encryption with Customer provided key is incompatible with the encryption method"
                        + " specified");
    }

    static S3ErrorException dsseNotImplemented() {
        return new S3ErrorException(
                S3ErrorCode.NOT_IMPLEMENTED,
                "Encryption in two layers (aws:kms:dsse) is not implemented. Use aws:kms.");
    }
}
