package dev.anvil.checksum;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** The MD5 of one message, from which S3 derives entity tags. Not thread-safe, except for {@link #stopBatching()}. */
public sealed interface Md5 permits BatchedMd5, JavaMd5 {
    void update(byte[] bytes, int offset, int length);

    /**
     * Allows later updates to wait, so that they are computed together with those of other messages, until
     * {@link #stopBatching()} is called.
     */
    void allowBatching();

    /** Computes waiting and later updates of this message without delay. May be called from any thread. */
    void stopBatching();

    /** Returns the digest of all updates. No further update is possible. */
    byte[] digest();

    static Md5 create() {
        return NativeChecksums.AVAILABLE ? new BatchedMd5(MultiBufferMd5.forNewMessage()) : new JavaMd5(jdkDigest());
    }

    private static MessageDigest jdkDigest() {
        try {
            return MessageDigest.getInstance("MD5");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("the JVM does not support MD5", e);
        }
    }
}
