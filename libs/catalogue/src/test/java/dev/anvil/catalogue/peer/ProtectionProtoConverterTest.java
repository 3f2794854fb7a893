package dev.anvil.catalogue.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.catalogue.attribute.Encryption;
import dev.anvil.catalogue.attribute.EncryptionContext;
import dev.anvil.catalogue.attribute.KmsKeyReference;
import dev.anvil.catalogue.attribute.Protection;
import dev.anvil.model.TenantId;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ProtectionProtoConverterTest {
    @Test
    void encodingIsReversible() {
        KmsKeyReference key = new KmsKeyReference(TenantId.create(), "billing");
        for (Encryption encryption : List.of(
                new Encryption.ServiceKey("id", "wrapped"),
                new Encryption.NamedKey(key, EncryptionContext.NONE, false, "id:wrapped"),
                new Encryption.NamedKey(key, new EncryptionContext("{\"a\":\"b\"}"), true, "id:wrapped"),
                new Encryption.CustomerKeyCheck("salt", "check"))) {
            Protection protection = Protection.NONE.with(encryption);
            assertThat(ProtectionProtoConverter.protection(ProtectionProtoConverter.message(protection)))
                    .isEqualTo(protection);
        }
    }

    /** Content that a newer release has encrypted must not be returned as plain text. */
    @Test
    void refusesUnknownEncryption() {
        var message = dev.anvil.metadata.v1.VersionProtection.newBuilder()
                .setEncryption(dev.anvil.metadata.v1.Encryption.getDefaultInstance())
                .build();
        assertThatThrownBy(() -> ProtectionProtoConverter.protection(message)).hasMessageContaining("does not support");
    }
}
