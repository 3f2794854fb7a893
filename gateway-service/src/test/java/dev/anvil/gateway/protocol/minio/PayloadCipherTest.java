package dev.anvil.gateway.protocol.minio;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PayloadCipherTest {
    private static final String SECRET = "alicesecret1";
    private static final int FRAGMENT = 16 * 1024;
    private static final int HEADER = 41;

    /** Encrypted by MinIO's client with PBKDF2, which is faster than Argon2. */
    private static final String PBKDF2 = "562435ec653335465965b785c2b6dd48cef024b146b7cb96a8afdb63e2668439"
            + "0287fa5b095d517e3c297470da28ca8ae50aa38a196253a6eb47b3b8f02b75db9cd16ec2bc59c2808edbd67fa5390e07aa6f81";

    private final PayloadCipher cipher = new PayloadCipher(new SecureRandom(), Duration.ofSeconds(10));

    /** The processor of the client decides which algorithm it uses. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "18acfe5edda0bab4314e981ba77ac580a8004cf97ec29cd57c7ecb28916cd2f7"
                        + "00088fee95598f5cb54337380508ee4dc084a9d905616f6248f520011a87ebb202dd0eb2d52092629b7f916f05303b4fb79d22",
                "a88e52387db48d93b65dd8bba40c6f146e0fcc06e0d3734d5efd8011842c522c"
                        + "01a2e8860f5a2e6b24855df3a16eb17c0e6ee7e7519be72bbc5a60870239b056ba84c494c4dd3510473c2e98286307b9024770",
                PBKDF2
            })
    void readsWhatTheClientOfMinioEncrypts(String data) {
        byte[] content = cipher.decrypt(SECRET, HexFormat.of().parseHex(data));
        assertThat(new String(content, StandardCharsets.UTF_8)).isEqualTo("{\"secretKey\":\"bobsecret1\"}");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, FRAGMENT, FRAGMENT + 1, 3 * FRAGMENT})
    void contentOfAnyLengthCanBeReadAgain(int length) {
        byte[] content = new byte[length];
        new Random(length).nextBytes(content);
        assertThat(cipher.decrypt(SECRET, cipher.encrypt(SECRET, content))).isEqualTo(content);
    }

    @Test
    void otherSecretsAndChangedDataAreRefused() {
        byte[] data = HexFormat.of().parseHex(PBKDF2);
        requireRefusal("alicesecret2", data);
        // A byte of the salt, the nonce, the content and the tag.
        for (int position : new int[] {0, HEADER - 1, HEADER, data.length - 1}) {
            byte[] changed = data.clone();
            changed[position] ^= 1;
            requireRefusal(SECRET, changed);
        }
        for (int length : new int[] {0, 1, HEADER - 1, HEADER, HEADER + 15, data.length - 1}) {
            requireRefusal(SECRET, Arrays.copyOf(data, length));
        }
        byte[] unknownAlgorithm = data.clone();
        for (byte algorithm : new byte[] {3, 127, -128, -1}) {
            unknownAlgorithm[32] = algorithm;
            requireRefusal(SECRET, unknownAlgorithm);
        }
    }

    @Test
    void fragmentsCannotBeCutOffOrMoved() {
        int stored = FRAGMENT + 16;
        byte[] data = cipher.encrypt(SECRET, new byte[2 * FRAGMENT + 1]);
        requireRefusal(SECRET, Arrays.copyOf(data, HEADER + 2 * stored));
        byte[] swapped = data.clone();
        System.arraycopy(data, HEADER, swapped, HEADER + stored, stored);
        System.arraycopy(data, HEADER + stored, swapped, HEADER, stored);
        requireRefusal(SECRET, swapped);
    }

    /** Each derivation needs 64 MiB. */
    @Test
    @Timeout(60)
    void requestsAreRefusedIfKeysAreDerivedForTooLong() {
        PayloadCipher impatient = new PayloadCipher(new SecureRandom(), Duration.ZERO);
        Set<String> refusals = ConcurrentHashMap.newKeySet();
        try (ExecutorService clients = Executors.newFixedThreadPool(4)) {
            for (int i = 0; i < 4; i++) {
                clients.execute(() -> {
                    while (refusals.isEmpty()) {
                        try {
                            impatient.encrypt(SECRET, new byte[1]);
                        } catch (MinioAdminException e) {
                            refusals.add(e.code());
                        }
                    }
                });
            }
        }
        assertThat(refusals).containsExactly("SlowDown");
    }

    private void requireRefusal(String secret, byte[] data) {
        assertThatThrownBy(() -> cipher.decrypt(secret, data))
                .isInstanceOfSatisfying(
                        MinioAdminException.class,
                        refusal -> assertThat(refusal.code()).isEqualTo("XMinioAdminConfigBadJSON"));
    }
}
