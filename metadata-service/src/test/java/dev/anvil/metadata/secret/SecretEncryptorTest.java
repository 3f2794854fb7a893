package dev.anvil.metadata.secret;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.runtime.setting.InvalidSettingException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class SecretEncryptorTest {
    private static final String KEY = "ab".repeat(32);
    private final SecretEncryptor encryptor = new SecretSettings(KEY, "").encryptor();

    @Test
    void decryptsItsOwnSecrets() {
        assertThat(encryptor.decrypt("user 1", encryptor.encrypt("user 1", "s3cr3t")))
                .isEqualTo("s3cr3t");
    }

    @Test
    void encryptionIsRandomized() {
        EncryptedSecret encrypted = encryptor.encrypt("user 1", "s3cr3t");
        assertThat(encrypted.ciphertext())
                .isNotEqualTo(encryptor.encrypt("user 1", "s3cr3t").ciphertext());
        assertThat(new String(encrypted.ciphertext(), StandardCharsets.ISO_8859_1))
                .doesNotContain("s3cr3t");
    }

    @Test
    void secretIsBoundToItsOwner() {
        EncryptedSecret encrypted = encryptor.encrypt("user 1", "s3cr3t");
        assertThatThrownBy(() -> encryptor.decrypt("user 2", encrypted)).isInstanceOf(UnreadableSecretException.class);
    }

    @Test
    void detectsChangedBits() {
        EncryptedSecret encrypted = encryptor.encrypt("user 1", "s3cr3t");
        byte[] bytes = encrypted.ciphertext();
        for (int i = 0; i < bytes.length; i++) {
            byte[] changed = bytes.clone();
            changed[i] ^= 1;
            assertThatThrownBy(() -> encryptor.decrypt("user 1", new EncryptedSecret(encrypted.keyId(), changed)))
                    .isInstanceOf(UnreadableSecretException.class);
        }
        assertThatThrownBy(() -> encryptor.decrypt("user 1", new EncryptedSecret(encrypted.keyId(), new byte[3])))
                .isInstanceOf(UnreadableSecretException.class);
    }

    @Test
    void reportsTheIdOfAMissingKey() {
        SecretEncryptor other = new SecretSettings("cd".repeat(32), "").encryptor();
        assertThat(other.keyId()).isNotEqualTo(encryptor.keyId());
        assertThatThrownBy(() -> other.decrypt("user 1", encryptor.encrypt("user 1", "s3cr3t")))
                .isInstanceOf(UnreadableSecretException.class)
                .hasMessageContaining(encryptor.keyId());
    }

    @Test
    void refusesInvalidKeysWithoutRevealingThem() {
        for (String wrong : new String[] {"", "abc", "zz".repeat(32), KEY + "a"}) {
            assertThatThrownBy(() -> new SecretSettings(wrong, "").encryptor())
                    .isInstanceOf(InvalidSettingException.class)
                    .hasMessageContaining("ANVIL_SECRET_ENCRYPTION_KEY")
                    .hasMessageContaining("openssl rand -hex 32");
        }
        assertThatThrownBy(() -> new SecretSettings("zz".repeat(32), "").encryptor())
                .hasMessageNotContaining("zz");
    }

    @Test
    void toStringDoesNotRevealTheKey() {
        assertThat(new SecretSettings(KEY, "").toString()).doesNotContain("ab");
    }

    @Test
    void decryptsWithOlderKeys() {
        String newer = "ef".repeat(32);
        EncryptedSecret old = encryptor.encrypt("user 1", "a secret");
        SecretEncryptor both = new SecretSettings(newer, " " + KEY + ", ").encryptor();
        assertThat(both.decrypt("user 1", old)).isEqualTo("a secret");
        assertThat(both.encrypt("user 1", "a secret").keyId())
                .isEqualTo(both.keyId())
                .isNotEqualTo(encryptor.keyId());
        assertThat(both.keyIds()).containsExactly(both.keyId(), encryptor.keyId());
        assertThatThrownBy(() -> new SecretSettings(newer, "").encryptor().decrypt("user 1", old))
                .isInstanceOf(UnreadableSecretException.class);
        assertThatThrownBy(() -> new SecretSettings(newer, "short").encryptor())
                .hasMessageContaining("ANVIL_SECRET_DECRYPTION_KEYS");
    }
}
