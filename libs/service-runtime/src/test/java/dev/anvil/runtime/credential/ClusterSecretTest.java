package dev.anvil.runtime.credential;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.model.crypto.Hashes;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class ClusterSecretTest {
    private static final byte[] MESSAGE = {1};

    /** The key was computed with Python's hashlib.pbkdf2_hmac. Nodes of different versions must agree on it. */
    @Test
    void chosenSecretIsStretched() {
        byte[] key = HexFormat.of().parseHex("32dff95728ce13dbd881aa7b8d489034e933befbe727f7274901a1f069c39075");

        assertThat(ClusterSecret.of("a password of a person").stretched().sign("test", MESSAGE))
                .isEqualTo(Hashes.hmacSha256(key, "test", MESSAGE));
    }

    @Test
    void generatedSecretCostsNoTime() {
        ClusterSecret generated = ClusterSecret.of("5f".repeat(32));

        assertThat(generated.stretched().sign("test", MESSAGE)).isEqualTo(generated.sign("test", MESSAGE));
    }
}
