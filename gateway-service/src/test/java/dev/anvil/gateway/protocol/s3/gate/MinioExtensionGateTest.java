package dev.anvil.gateway.protocol.s3.gate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.gateway.memory.MemoryGateway;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MinioExtensionGateTest {
    @ParameterizedTest
    @CsvSource({
        "DELETE, /photos/a.zip,                      x-minio-force-delete, 501",
        "GET,    /photos/a.zip/b,                    x-minio-extract,      501",
        "GET,    /photos?list-type=2&prefix=a.zip/,  x-minio-extract,      501",
        "GET,    /photos?replication-metrics=2,      x-other,              501",
        "GET,    /photos/a.zip,                      x-minio-extract,      200",
        "DELETE, /photos,                            x-minio-force-delete, 409",
    })
    void extensionsAreRefusedWhereTheyWouldHaveAnEffect(String method, String url, String header, int status) {
        try (MemoryGateway gateway = new MemoryGateway()) {
            gateway.send("PUT", "/photos");
            gateway.send("PUT", "/photos/a.zip", "x");
            assertThat(gateway.send(method, url, header, "true").status()).isEqualTo(status);
            assertThat(gateway.send("GET", "/photos/a.zip").text()).isEqualTo("x");
        }
    }
}
