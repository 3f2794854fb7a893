package dev.anvil.libp2p.hostkey;

import org.bouncycastle.crypto.CipherParameters;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.bouncycastle.crypto.params.Ed25519PublicKeyParameters;
import org.bouncycastle.crypto.signers.Ed25519Signer;

/**
 * Ed25519 with the raw keys that libp2p stores. Every gossip message is signed and verified, so this uses Bouncy
 * Castle, which multiplies with precomputed tables.
 */
final class Ed25519 {
    static final int KEY_BYTES = 32;

    private Ed25519() {}

    static byte[] sign(Ed25519PrivateKeyParameters key, byte[][] parts) {
        return signer(true, key, parts).generateSignature();
    }

    /** @throws IllegalArgumentException if the bytes are not a public key */
    static boolean verify(byte[] raw, byte[] signature, byte[][] parts) {
        return signer(false, new Ed25519PublicKeyParameters(raw), parts).verifySignature(signature);
    }

    private static Ed25519Signer signer(boolean forSigning, CipherParameters key, byte[][] parts) {
        Ed25519Signer signer = new Ed25519Signer();
        signer.init(forSigning, key);
        for (byte[] part : parts) {
            signer.update(part, 0, part.length);
        }
        return signer;
    }
}
