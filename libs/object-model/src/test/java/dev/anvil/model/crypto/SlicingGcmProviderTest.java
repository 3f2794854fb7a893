package dev.anvil.model.crypto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/** Decrypts a record in the middle of a pool, in place, as the JDK's TLS does. */
@ParameterizedClass
@CsvSource({"AES/GCM/NoPadding, true", "AES/GCM/NoPadding, false", "ChaCha20-Poly1305, true", "ChaCha20-Poly1305, false"
})
class SlicingGcmProviderTest {
    private static final int START = 5_000;
    private static final byte[] PLAIN = filled(1_000, 1);
    private static final byte[] NEIGHBOUR = filled(START, 7);

    private final String algorithm;
    private final ByteBuffer pool;
    private final ByteBuffer record;

    SlicingGcmProviderTest(String algorithm, boolean direct) throws GeneralSecurityException {
        this.algorithm = algorithm;
        byte[] encrypted = cipher(Cipher.ENCRYPT_MODE).doFinal(PLAIN);
        int end = START + encrypted.length;
        pool = direct ? ByteBuffer.allocateDirect(end + START) : ByteBuffer.allocate(end + START);
        pool.put(NEIGHBOUR).put(encrypted).put(NEIGHBOUR);
        record = pool.duplicate().limit(end).position(START);
    }

    @BeforeAll
    static void install() {
        SlicingGcmProvider.install();
    }

    @Test
    void wrongTagChangesNothingOutsideOfTheRecord() throws GeneralSecurityException {
        int end = record.limit();
        record.put(end - 1, (byte) ~record.get(end - 1));
        Cipher cipher = cipher(Cipher.DECRYPT_MODE);

        assertThatThrownBy(() -> cipher.doFinal(record.duplicate(), record)).isInstanceOf(AEADBadTagException.class);

        assertThat(pool.slice(0, START)).isEqualTo(ByteBuffer.wrap(NEIGHBOUR));
        assertThat(pool.slice(end, START)).isEqualTo(ByteBuffer.wrap(NEIGHBOUR));
    }

    @Test
    void intactRecordIsDecryptedAtItsPosition() throws GeneralSecurityException {
        ByteBuffer input = record.duplicate();

        assertThat(cipher(Cipher.DECRYPT_MODE).doFinal(input, record)).isEqualTo(PLAIN.length);

        assertThat(input.hasRemaining()).isFalse();
        assertThat(record.flip().position(START)).isEqualTo(ByteBuffer.wrap(PLAIN));
    }

    private Cipher cipher(int mode) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance(algorithm);
        byte[] key = filled(32, 2);
        byte[] nonce = filled(12, 3);
        if (algorithm.startsWith("AES")) {
            cipher.init(mode, new SecretKeySpec(key, "AES"), new GCMParameterSpec(128, nonce));
        } else {
            cipher.init(mode, new SecretKeySpec(key, "ChaCha20"), new IvParameterSpec(nonce));
        }
        return cipher;
    }

    private static byte[] filled(int length, int value) {
        byte[] bytes = new byte[length];
        Arrays.fill(bytes, (byte) value);
        return bytes;
    }
}
