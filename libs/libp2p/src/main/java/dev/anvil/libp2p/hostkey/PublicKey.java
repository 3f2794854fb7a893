package dev.anvil.libp2p.hostkey;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.anvil.libp2p.wire.pb.KeyType;
import dev.anvil.libp2p.wire.pb.PublicKeyMessage;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;

/** The public key of a host, in libp2p's encoding. */
public final class PublicKey {
    /** An RSA key of 8192 bits takes 1,062 bytes. Longer keys would only cost CPU time. */
    private static final int MAX_ENCODED_BYTES = 1200;

    /** The usual exponent has 17 bits. The time of a verification grows with its length, which the sender chooses. */
    private static final int MAX_RSA_EXPONENT_BITS = 33;

    private final byte[] encoded;
    private final PublicKeyMessage key;

    private PublicKey(byte[] encoded, PublicKeyMessage key) {
        this.encoded = encoded;
        this.key = key;
    }

    static PublicKey ofEd25519(byte[] raw) {
        PublicKeyMessage key = PublicKeyMessage.newBuilder()
                .setType(KeyType.Ed25519)
                .setData(ByteString.copyFrom(raw))
                .build();
        return new PublicKey(key.toByteArray(), key);
    }

    public static PublicKey decode(byte[] encoded) {
        if (encoded.length > MAX_ENCODED_BYTES) {
            throw new IllegalArgumentException("Public key of " + encoded.length + " bytes");
        }
        try {
            return new PublicKey(encoded.clone(), PublicKeyMessage.parseFrom(encoded));
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("Not a public key of libp2p", e);
        }
    }

    public PeerId peerId() {
        return PeerId.ofKey(encoded);
    }

    public byte[] encoded() {
        return encoded.clone();
    }

    /**
     * Returns whether the signature over the concatenated parts is valid. Returns false for keys of unsupported types.
     */
    public boolean verifies(byte[] signature, byte[]... parts) {
        try {
            byte[] data = key.getData().toByteArray();
            return switch (key.getType()) {
                case Ed25519 -> Ed25519.verify(data, signature, parts);
                case ECDSA -> verifyWithJdk("EC", "SHA256withECDSA", data, signature, parts);
                case RSA -> verifyWithJdk("RSA", "SHA256withRSA", data, signature, parts);
                case Secp256k1 -> Secp256k1.verify(data, signature, parts);
            };
        } catch (GeneralSecurityException | RuntimeException _) {
            // Providers throw various exceptions for malformed input. All of them mean that the signature is invalid.
            return false;
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof PublicKey that && Arrays.equals(encoded, that.encoded);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(encoded);
    }

    /** Verifies signatures with the JDK, for keys in the format SubjectPublicKeyInfo. */
    private static boolean verifyWithJdk(
            String keyAlgorithm, String algorithm, byte[] key, byte[] signature, byte[][] parts)
            throws GeneralSecurityException {
        var parsed = KeyFactory.getInstance(keyAlgorithm).generatePublic(new X509EncodedKeySpec(key));
        if (parsed instanceof RSAPublicKey rsa && rsa.getPublicExponent().bitLength() > MAX_RSA_EXPONENT_BITS) {
            return false;
        }
        Signature verifier = Signature.getInstance(algorithm);
        verifier.initVerify(parsed);
        for (byte[] part : parts) {
            verifier.update(part);
        }
        return verifier.verify(signature);
    }
}
