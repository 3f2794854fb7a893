package dev.anvil.gateway.operation.body;

import dev.anvil.model.crypto.Hashes;
import dev.anvil.signature.SigV4ChunkSignatureVerifier;
import java.security.MessageDigest;

/** Computes the hash of each signed chunk and verifies its signature at its end. */
final class ChunkSignatureDigest implements Digest {
    private final MessageDigest sha256 = Hashes.digest("SHA-256");
    private final SigV4ChunkSignatureVerifier verifier;

    ChunkSignatureDigest(SigV4ChunkSignatureVerifier verifier) {
        this.verifier = verifier;
    }

    @Override
    public void update(byte[] bytes, int offset, int length) {
        sha256.update(bytes, offset, length);
    }

    @Override
    public void endChunk(String signature) {
        verifier.verifyChunk(sha256.digest(), signature);
    }

    @Override
    public byte[] finish() {
        return new byte[0];
    }
}
