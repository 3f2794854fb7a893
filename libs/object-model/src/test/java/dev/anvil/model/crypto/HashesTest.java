package dev.anvil.model.crypto;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class HashesTest {
    private static final byte[] KEY = "Jefe".getBytes(StandardCharsets.US_ASCII);

    /** Test case 2 of RFC 4231. */
    @Test
    void computesHmacSha256() {
        assertThat(HexFormat.of().formatHex(Hashes.hmacSha256(KEY, "what do ya want for nothing?")))
                .isEqualTo("5bdcc146bf60754e6a042426089575c75a003f089d2739839dec58b964ec3843");
    }

    /** The keys of stored objects were derived like this. */
    @Test
    void separatesPurposeAndMessageByANullByte() {
        assertThat(Hashes.hmacSha256(KEY, "purpose", new byte[] {'m'})).isEqualTo(Hashes.hmacSha256(KEY, "purpose\0m"));
    }
}
