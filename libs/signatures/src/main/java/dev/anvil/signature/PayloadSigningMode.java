package dev.anvil.signature;

import java.util.HexFormat;

/** The meaning of {@code x-amz-content-sha256}: how the body is encoded and how it is verified. */
public sealed interface PayloadSigningMode {
    /** The body is not verified: anonymous and presigned requests, and {@code UNSIGNED-PAYLOAD}. */
    record Unsigned() implements PayloadSigningMode {}

    /** The hex SHA-256 of the whole body, which the request's signature covers. */
    record WholeHash(String hex) implements PayloadSigningMode {
        public byte[] bytes() {
            return HexFormat.of().parseHex(hex);
        }
    }

    /** {@code aws-chunked} without signatures, with trailing headers. */
    record UnsignedChunks() implements PayloadSigningMode {}

    /** {@code aws-chunked} with a signature for each chunk and for the trailing headers, if any. */
    record SignedChunks(SigV4ChunkSignatureVerifier verifier, boolean trailing) implements PayloadSigningMode {}
}
