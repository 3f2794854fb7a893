package dev.anvil.catalogue.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.catalogue.attribute.Encryption;
import dev.anvil.catalogue.attribute.EncryptionContext;
import dev.anvil.catalogue.attribute.KmsKeyReference;
import dev.anvil.catalogue.attribute.ObjectLockAndEncryption;
import dev.anvil.model.TenantId;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LockAndEncryptionProtoConverterTest {
    @Test
    void encodingIsReversible() {
        KmsKeyReference key = new KmsKeyReference(TenantId.create(), "billing");
        for (Encryption encryption : List.of(
                new Encryption.ServiceKey("id", "wrapped"),
                new Encryption.NamedKey(key, EncryptionContext.NONE, false, "id:wrapped"),
                new Encryption.NamedKey(key, new EncryptionContext("{\"a\":\"b\"}"), true, "id:wrapped"),
                new Encryption.CustomerKeyCheck("salt", "check"))) {
            ObjectLockAndEncryption protection = ObjectLockAndEncryption.NONE.with(encryption);
            assertThat(LockAndEncryptionProtoConverter.protection(LockAndEncryptionProtoConverter.message(protection)))
                    .isEqualTo(protection);
        }
    }

    /** Content that a newer release has encrypted must not be returned as plain text. */
    @Test
    void refusesUnknownEncryption() {
        var message = dev.anvil.metadata.v1.VersionProtection.newBuilder()
                .setEncryption(dev.anvil.metadata.v1.Encryption.getDefaultInstance())
                .build();
        assertThatThrownBy(() -> LockAndEncryptionProtoConverter.protection(message))
                .hasMessageContaining("does not support");
    }
}
