package dev.anvil.signature;

import dev.anvil.model.crypto.Hashes;
import java.util.HexFormat;

/**
 * Verifies the signatures in a signed {@code aws-chunked} body. Each signature covers the previous one, so the calls
 * must be in the order of the body. Throws SignatureDoesNotMatch.
 */
public final class SigV4ChunkSignatureVerifier {
    private static final String SHA256_OF_EMPTY = Hashes.sha256Hex("");

    private final SigningKey key;
    private final UnverifiedSignature requestSignature;
    private String previous;

    SigV4ChunkSignatureVerifier(SigningKey key, UnverifiedSignature requestSignature) {
        this.key = key;
        this.requestSignature = requestSignature;
        this.previous = requestSignature.value();
    }

    public void verifyChunk(byte[] sha256, String signature) {
        verify(
                prefix("AWS4-HMAC-SHA256-PAYLOAD") + SHA256_OF_EMPTY + "\n"
                        + HexFormat.of().formatHex(sha256),
                signature);
    }

    /** @param sha256 the hash of the trailing headers as they were sent, without their signature */
    public void verifyTrailer(byte[] sha256, String signature) {
        verify(prefix("AWS4-HMAC-SHA256-TRAILER") + HexFormat.of().formatHex(sha256), signature);
    }

    private String prefix(String algorithm) {
        return algorithm + "\n" + requestSignature.date() + "\n" + requestSignature.scope() + "\n" + previous + "\n";
    }

    private void verify(String stringToSign, String signature) {
        if (!key.isSignatureOf(stringToSign, signature)) {
            throw Authenticator.mismatch(requestSignature.accessKeyId(), stringToSign, signature);
        }
        previous = signature;
    }
}
