package dev.anvil.model.crypto;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class AesGcmTest {
    private static final byte[] KEY = new byte[16];
    private static final byte[] NO_CONTEXT = {};

    /** Test case 2 of the specification of GCM. Stored secrets and keys have this format. */
    @Test
    void writesNonceCiphertextAndTag() {
        byte[] encrypted = AesGcm.encrypt(KEY, NO_CONTEXT, new byte[16], () -> 0);

        assertThat(HexFormat.of().formatHex(encrypted))
                .isEqualTo("00".repeat(12) + "0388dace60b6a392f328c2b971b2fe78" + "ab6e47d42cec13bdf53a67b21257bddf");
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
        assertThat(AesGcm.decrypt(new byte[32], new byte[] {1}, encrypted)).isEmpty();
    }
}
