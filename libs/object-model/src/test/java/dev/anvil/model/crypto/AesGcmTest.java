package dev.anvil.model.crypto;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class AesGcmTest {
    private static final byte[] KEY = new byte[16];
    private static final byte[] NO_CONTEXT = {};

    /** The value was computed with Node.js. Stored secrets and keys have this format. */
    @Test
    void writesSaltCiphertextAndTag() {
        byte[] encrypted = AesGcm.encrypt(KEY, NO_CONTEXT, new byte[16], () -> 0);

        assertThat(HexFormat.of().formatHex(encrypted))
                .isEqualTo("00".repeat(16) + "8bbc889b811f0588d398a8442281ebeb" + "8910c94e3076470a41199dfee288c9e8");
        assertThat(AesGcm.decrypt(KEY, NO_CONTEXT, encrypted)).contains(new byte[16]);
    }

    @Test
    void refusesChangedAndShortenedValues() {
        byte[] encrypted = AesGcm.encrypt(KEY, NO_CONTEXT, new byte[] {1, 2, 3}, new SecureRandom());
        for (int i = 0; i < encrypted.length; i++) {
            byte[] changed = encrypted.clone();
            changed[i] ^= 1;
            assertThat(AesGcm.decrypt(KEY, NO_CONTEXT, changed)).isEmpty();
            assertThat(AesGcm.decrypt(KEY, NO_CONTEXT, Arrays.copyOf(encrypted, i)))
                    .isEmpty();
        }
    }

    @Test
    void refusesAnotherKeyOrContext() {
        byte[] encrypted = AesGcm.encrypt(KEY, new byte[] {1}, new byte[] {7}, new SecureRandom());

        assertThat(AesGcm.decrypt(KEY, new byte[] {1}, encrypted)).contains(new byte[] {7});
        assertThat(AesGcm.decrypt(KEY, new byte[] {2}, encrypted)).isEmpty();
        assertThat(AesGcm.decrypt(new byte[] {1}, new byte[] {1}, encrypted)).isEmpty();
    }
}
