package dev.anvil.console.object;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SharedLinkTest {
    @ParameterizedTest
    @CsvSource({
        "http://127.0.0.1:9000/a/b, true",
        "https://localhost/a/b, true",
        "http://[::1]:9000/a/b, true",
        "http://192.0.2.1:9000/a/b, false",
        "https://localhost.example.com/a/b, false"
    })
    void linkWithALoopbackAddressIsLocal(String url, boolean local) {
        assertThat(new SharedLink(url, Instant.EPOCH, 0, "").isLocal()).isEqualTo(local);
    }
}
