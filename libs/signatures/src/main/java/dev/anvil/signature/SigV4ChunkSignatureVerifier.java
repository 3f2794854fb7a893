package dev.anvil.signature;

import dev.anvil.model.crypto.Hashes;
import java.util.HexFormat;

/** Verifies the chain of chunk signatures in a body, which starts with the signature of the request. */
final class SigV4ChunkSignatureVerifier implements ChunkSignatureVerifier {
    private static final String SHA256_OF_EMPTY = Hashes.sha256Hex("");

    private final SigningKey key;
    private final UnverifiedSignature requestSignature;
    private String previous;

    SigV4ChunkSignatureVerifier(SigningKey key, UnverifiedSignature requestSignature) {
        this.key = key;
        this.requestSignature = requestSignature;
        this.previous = requestSignature.value();
    }

    @Override
    public void verifyChunk(byte[] sha256, String signature) {
        verify(
                prefix("AWS4-HMAC-SHA256-PAYLOAD") + SHA256_OF_EMPTY + "\n"
                        + HexFormat.of().formatHex(sha256),
                signature);
    }

    @Override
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
