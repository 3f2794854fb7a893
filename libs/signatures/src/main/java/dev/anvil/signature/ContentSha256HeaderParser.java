package dev.anvil.signature;

import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.RequestHeaders;
import java.util.HexFormat;
import java.util.function.Supplier;

/** Parses {@code x-amz-content-sha256}: the hash of the body, or how the body is signed. */
final class ContentSha256HeaderParser {
    static final String HEADER = "x-amz-content-sha256";
    private static final String PARAMETER = "X-Amz-Content-Sha256";
    static final String UNSIGNED = "UNSIGNED-PAYLOAD";
    private static final String STREAMING = "STREAMING-";
    private static final String OF_EMPTY_BODY = "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855";
    private static final int SHA256_DIGITS = 64;

    private ContentSha256HeaderParser() {}

    /** Returns the value that the signature covers. Presigned requests and those without a body may omit it. */
    static String of(UnverifiedSignature signature, SignedRequest request) {
        if (signature.kind() == UnverifiedSignature.Kind.QUERY
                && request.parameters().get(PARAMETER) instanceof String parameter) {
            return parameter.equals(UNSIGNED) ? parameter : requireHash(parameter);
        }
        String value = request.headers().get(HEADER);
        if (value != null
                && (signature.kind() == UnverifiedSignature.Kind.HEADER
                        || signature.signedHeaders().contains(HEADER))) {
            if (!value.equals(UNSIGNED) && !value.startsWith(STREAMING)) {
                return requireHash(value);
            }
            return value;
        }
        if (signature.kind() == UnverifiedSignature.Kind.QUERY) {
            return UNSIGNED;
        }
        // The curl of Debian 12 signs this value without sending it.
        if (request.headers().first("content-length").orElse("0").equals("0")
                && !request.headers().contains("transfer-encoding")) {
            return OF_EMPTY_BODY;
        }
        throw new S3ErrorException(
                S3ErrorCode.INVALID_REQUEST,
                "Missing required header for this request: x-amz-content-sha256. Send the SHA-256 of the body, or "
                        + UNSIGNED + ".");
    }

    /**
     * Returns the hash to verify. The signature of a presigned URL does not cover the body, but a hash in the request
     * is verified nevertheless.
     */
    static String expectedPayload(String signed, RequestHeaders headers) {
        String value = headers.get(HEADER);
        return signed.equals(UNSIGNED) && value != null ? value : signed;
    }

    static PayloadSigningMode payloadVerification(String value, Supplier<SigV4ChunkSignatureVerifier> verifier) {
        return switch (value) {
            case UNSIGNED -> new PayloadSigningMode.Unsigned();
            case "STREAMING-UNSIGNED-PAYLOAD-TRAILER" -> new PayloadSigningMode.UnsignedChunks();
            case "STREAMING-AWS4-HMAC-SHA256-PAYLOAD" -> new PayloadSigningMode.SignedChunks(verifier.get(), false);
            case "STREAMING-AWS4-HMAC-SHA256-PAYLOAD-TRAILER" ->
                new PayloadSigningMode.SignedChunks(verifier.get(), true);
            default -> parseHash(value);
        };
    }

    /** Checks the hash early, because this error is more specific than a signature mismatch. */
    private static String requireHash(String value) {
        parseHash(value);
        return value;
    }

    private static boolean isSha256(String value) {
        for (int i = 0; i < value.length(); i++) {
            if (!HexFormat.isHexDigit(value.charAt(i))) {
                return false;
            }
        }
        return value.length() == SHA256_DIGITS;
    }

    private static PayloadSigningMode parseHash(String value) {
        if (value.startsWith("STREAMING-AWS4-ECDSA")) {
            throw new S3ErrorException(S3ErrorCode.NOT_IMPLEMENTED, "Signatures by ECDSA are not implemented.")
                    .with("Header", HEADER);
        }
        if (!isSha256(value)) {
            throw S3ErrorException.invalidArgument(
                    "x-amz-content-sha256 must be UNSIGNED-PAYLOAD, STREAMING-UNSIGNED-PAYLOAD-TRAILER,"
                            + " STREAMING-AWS4-HMAC-SHA256-PAYLOAD, STREAMING-AWS4-HMAC-SHA256-PAYLOAD-TRAILER or"
                            + " a valid sha256 value.",
                    HEADER,
                    value);
        }
        return new PayloadSigningMode.WholeHash(value);
    }
}
