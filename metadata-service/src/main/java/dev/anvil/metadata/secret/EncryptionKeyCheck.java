package dev.anvil.metadata.secret;

import dev.anvil.metadata.database.Global;
import dev.anvil.metadata.database.GlobalComponent;
import dev.anvil.runtime.setting.InvalidSettingException;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * Verifies the encryption key. One row of the database contains a known value, encrypted by the first process. All
 * later processes must be able to decrypt it.
 */
@GlobalComponent
public final class EncryptionKeyCheck {
    private static final String OWNER = "key_check";
    private static final String KNOWN_VALUE = "Anvil's secrets are sealed with this key";

    private final JdbcClient jdbc;

    EncryptionKeyCheck(@Global JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    void verify(SecretEncryptor encryptor) {
        EncryptedSecret encrypted = encryptor.encrypt(OWNER, KNOWN_VALUE);
        jdbc.sql("insert into key_check (key_id, ciphertext) values (?, ?) on conflict do nothing")
                .params(encrypted.keyId(), encrypted.ciphertext())
                .update();
        EncryptedSecret stored = jdbc.sql("select key_id, ciphertext from key_check")
                .query((row, _) -> new EncryptedSecret(row.getString("key_id"), row.getBytes("ciphertext")))
                .single();
        try {
            if (encryptor.decrypt(OWNER, stored).equals(KNOWN_VALUE)) {
                return;
            }
        } catch (UnreadableSecretException e) {
            throw keyMismatch(encryptor, stored, e);
        }
        throw keyMismatch(encryptor, stored, null);
    }

    /** Re-encrypts the value, after which new processes need the first key. */
    public void reencrypt(SecretEncryptor encryptor) {
        EncryptedSecret encrypted = encryptor.encrypt(OWNER, KNOWN_VALUE);
        jdbc.sql("update key_check set key_id = ?, ciphertext = ?")
                .params(encrypted.keyId(), encrypted.ciphertext())
                .update();
    }

    private static InvalidSettingException keyMismatch(
            SecretEncryptor encryptor, EncryptedSecret stored, @Nullable Throwable cause) {
        InvalidSettingException exception = new InvalidSettingException(
                SecretSettings.ENCRYPTION_VARIABLE,
                "a different key (" + encryptor.keyId() + ") from the one that encrypts the secrets in this database ("
                        + stored.keyId() + ")",
                "set the key of the last rotation, which is in secrets.env of the other nodes, or else the one with"
                        + " which this installation was first started; or use the database that belongs to this key");
        if (cause != null) {
            exception.initCause(cause);
        }
        return exception;
    }
}
