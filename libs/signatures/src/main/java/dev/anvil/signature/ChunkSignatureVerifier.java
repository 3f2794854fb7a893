package dev.anvil.signature;

/**
 * Verifies the signatures in a signed {@code aws-chunked} body. Each signature covers the previous one, so the calls
 * must be in the order of the body. Throws SignatureDoesNotMatch.
 */
public interface ChunkSignatureVerifier {
    void verifyChunk(byte[] sha256, String signature);

    /** @param sha256 the hash of the trailing headers as they were sent, without their signature */
    void verifyTrailer(byte[] sha256, String signature);
}
