package dev.anvil.gateway.protocol.minio;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.spec.AlgorithmParameterSpec;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.params.Argon2Parameters;

/**
 * Encrypts the bodies of MinIO's administration API that contain secrets, with a key that is derived from the secret of
 * the caller:
 * <pre>salt (32 bytes) | algorithm (1) | nonce (8) | fragments</pre>
 *
 * <p>A fragment is the ciphertext of up to 16 KiB and its tag. Its nonce ends with its number, and its additional data
 * tell whether it is the last one, so that fragments cannot be moved, omitted or cut off.
 *
 * @see <a href="https://github.com/secure-io/sio-go">The format of the fragments</a>
 */
final class PayloadCipher {
    private static final int SALT_BYTES = 32;
    private static final int NONCE_BYTES = 8;
    private static final int HEADER_BYTES = SALT_BYTES + 1 + NONCE_BYTES;
    private static final int FRAGMENT_BYTES = 16 * 1024;
    private static final int TAG_BYTES = 16;
    private static final byte MORE_FRAGMENTS = 0;
    private static final byte LAST_FRAGMENT = (byte) 0x80;

    private static final int KEY_BYTES = 32;
    private static final int ARGON2_KIBIBYTES = 64 * 1024;
    private static final int ARGON2_LANES = 4;
    private static final int PBKDF2_ITERATIONS = 8_192;

    /** Argon2 needs 64 MiB of heap, so only one key is derived at a time. */
    private final Semaphore derivations = new Semaphore(1, true);

    private final SecureRandom random;
    private final Duration maxWait;

    /** @param maxWait how long a request waits until it can derive its key */
    PayloadCipher(SecureRandom random, Duration maxWait) {
        this.random = random;
        this.maxWait = maxWait;
    }

    /** The algorithms, in the order of their ids. Clients choose one that their processor supports. */
    private enum Algorithm {
        ARGON2_AES_GCM,
        ARGON2_CHACHA20,
        PBKDF2_AES_GCM
    }

    byte[] encrypt(String secret, byte[] content) {
        byte[] header = new byte[HEADER_BYTES];
        random.nextBytes(header);
        header[SALT_BYTES] = (byte) Algorithm.ARGON2_AES_GCM.ordinal();
        try {
            FragmentCipher cipher = fragmentCipher(secret, header);
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            out.writeBytes(header);
            int start = 0;
            while (content.length - start > FRAGMENT_BYTES) {
                out.writeBytes(cipher.next(Cipher.ENCRYPT_MODE, content, start, FRAGMENT_BYTES, MORE_FRAGMENTS));
                start += FRAGMENT_BYTES;
            }
            out.writeBytes(cipher.next(Cipher.ENCRYPT_MODE, content, start, content.length - start, LAST_FRAGMENT));
            return out.toByteArray();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the response could not be encrypted", e);
        }
    }

    /** @throws MinioAdminException if the data was not encrypted with this secret, or is incomplete or changed */
    byte[] decrypt(String secret, byte[] data) {
        if (data.length < HEADER_BYTES + TAG_BYTES
                || data[SALT_BYTES] < 0
                || data[SALT_BYTES] >= Algorithm.values().length) {
            throw undecipherable();
        }
        try {
            FragmentCipher cipher = fragmentCipher(secret, Arrays.copyOf(data, HEADER_BYTES));
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            int start = HEADER_BYTES;
            int fragment = FRAGMENT_BYTES + TAG_BYTES;
            while (data.length - start > fragment) {
                out.writeBytes(cipher.next(Cipher.DECRYPT_MODE, data, start, fragment, MORE_FRAGMENTS));
                start += fragment;
            }
            out.writeBytes(cipher.next(Cipher.DECRYPT_MODE, data, start, data.length - start, LAST_FRAGMENT));
            return out.toByteArray();
        } catch (AEADBadTagException _) {
            throw undecipherable();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the request could not be decrypted", e);
        }
    }

    private static MinioAdminException undecipherable() {
        return new MinioAdminException(
                400, "XMinioAdminConfigBadJSON", "The body is not encrypted with the secret key of the caller.");
    }

    private FragmentCipher fragmentCipher(String secret, byte[] header) throws GeneralSecurityException {
        Algorithm algorithm = Algorithm.values()[header[SALT_BYTES]];
        byte[] key = deriveKey(secret, Arrays.copyOf(header, SALT_BYTES), algorithm);
        return new FragmentCipher(
                new SecretKeySpec(key, algorithm == Algorithm.ARGON2_CHACHA20 ? "ChaCha20" : "AES"),
                Arrays.copyOfRange(header, SALT_BYTES + 1, HEADER_BYTES));
    }

    /** @throws MinioAdminException if no permit becomes available in time */
    static void acquire(Semaphore permits, Duration maxWait) {
        try {
            if (!permits.tryAcquire(maxWait.toNanos(), TimeUnit.NANOSECONDS)) {
                throw new MinioAdminException(503, "SlowDown", "Too many requests to the administration API.");
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new MinioAdminException(503, "ServiceUnavailable", "The gateway is stopping.");
        }
    }

    private byte[] deriveKey(String secret, byte[] salt, Algorithm algorithm) throws GeneralSecurityException {
        acquire(derivations, maxWait);
        try {
            return algorithm == Algorithm.PBKDF2_AES_GCM ? pbkdf2(secret, salt) : argon2(secret, salt);
        } finally {
            derivations.release();
        }
    }

    private static byte[] argon2(String secret, byte[] salt) {
        Argon2BytesGenerator generator = new Argon2BytesGenerator();
        generator.init(new Argon2Parameters.Builder(Argon2Parameters.ARGON2_id)
                .withVersion(Argon2Parameters.ARGON2_VERSION_13)
                .withIterations(1)
                .withMemoryAsKB(ARGON2_KIBIBYTES)
                .withParallelism(ARGON2_LANES)
                .withSalt(salt)
                .build());
        byte[] key = new byte[KEY_BYTES];
        generator.generateBytes(secret.getBytes(StandardCharsets.UTF_8), key);
        return key;
    }

    private static byte[] pbkdf2(String secret, byte[] salt) throws GeneralSecurityException {
        return SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                .generateSecret(new PBEKeySpec(secret.toCharArray(), salt, PBKDF2_ITERATIONS, KEY_BYTES * Byte.SIZE))
                .getEncoded();
    }

    /** Encrypts or decrypts the fragments of one body in their order. */
    private static final class FragmentCipher {
        private final SecretKeySpec key;
        private final ByteBuffer nonce;
        private final byte[] additionalData = new byte[1 + TAG_BYTES];
        private int number;

        FragmentCipher(SecretKeySpec key, byte[] noncePrefix) throws GeneralSecurityException {
            this.key = key;
            this.nonce = ByteBuffer.allocate(NONCE_BYTES + Integer.BYTES)
                    .order(ByteOrder.LITTLE_ENDIAN)
                    .put(noncePrefix);
            // The tag of an empty text with the number 0 is part of the additional data of all fragments.
            byte[] tag = cipher(Cipher.ENCRYPT_MODE).doFinal();
            System.arraycopy(tag, 0, additionalData, 1, TAG_BYTES);
        }

        byte[] next(int mode, byte[] data, int offset, int length, byte position) throws GeneralSecurityException {
            number++;
            additionalData[0] = position;
            Cipher cipher = cipher(mode);
            cipher.updateAAD(additionalData);
            return cipher.doFinal(data, offset, length);
        }

        private Cipher cipher(int mode) throws GeneralSecurityException {
            byte[] iv = nonce.putInt(NONCE_BYTES, number).array().clone();
            boolean aes = key.getAlgorithm().equals("AES");
            AlgorithmParameterSpec parameters =
                    aes ? new GCMParameterSpec(TAG_BYTES * Byte.SIZE, iv) : new IvParameterSpec(iv);
            Cipher cipher = Cipher.getInstance(aes ? "AES/GCM/NoPadding" : "ChaCha20-Poly1305");
            cipher.init(mode, key, parameters);
            return cipher;
        }
    }
}
