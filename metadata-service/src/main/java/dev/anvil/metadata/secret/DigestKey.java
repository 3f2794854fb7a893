package dev.anvil.metadata.secret;

import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;

/** The key of a region's {@link DigestCipher}. It never changes, and the catalogue stores it as an encrypted secret. */
public record DigestKey(JdbcClient regional, SecretEncryptor encryptor) {
    private static final String OWNER = "digest_key";
    private static final int KEY_BYTES = 32;

    /** The first service of a region creates the key. */
    DigestCipher openCipher() {
        if (read().isEmpty()) {
            byte[] key = new byte[KEY_BYTES];
            new SecureRandom().nextBytes(key);
            write(HexFormat.of().formatHex(key), " where digest_key is null");
        }
        return new DigestCipher(HexFormat.of().parseHex(read().orElseThrow()));
    }

    /** Afterwards, former encryption keys no longer open it. */
    public void reencrypt() {
        read().ifPresent(key -> write(key, ""));
    }

    private Optional<String> read() {
        return regional.sql("select digest_key_id, digest_key from catalogue where digest_key is not null")
                .query((row, _) -> encryptor.decrypt(OWNER, new EncryptedSecret(row.getString(1), row.getBytes(2))))
                .optional();
    }

    private void write(String key, String condition) {
        EncryptedSecret secret = encryptor.encrypt(OWNER, key);
        regional.sql("update catalogue set digest_key_id = ?, digest_key = ?" + condition)
                .params(secret.keyId(), secret.ciphertext())
                .update();
    }
}
