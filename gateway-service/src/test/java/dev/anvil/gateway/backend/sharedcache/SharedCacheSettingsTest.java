package dev.anvil.gateway.backend.sharedcache;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.runtime.setting.InvalidSettingException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharedCacheSettingsTest {
    @TempDir
    private Path folder;

    @Test
    void refusesAFileWithoutCertificates() throws IOException {
        refuses("rediss://localhost:1", folder.resolve("none.pem"), "cannot be read");
        refuses("rediss://localhost:1", Files.createFile(folder.resolve("empty.pem")), "certificate");
        refuses("rediss://localhost:1", Files.writeString(folder.resolve("key.pem"), "secret"), "certificate");
    }

    @Test
    void refusesAnAuthorityWithoutTls() {
        refuses("redis://localhost:1", folder.resolve("ca.pem"), "rediss://");
    }

    private static void refuses(String url, Path file, String reason) {
        SharedCacheSettings settings = new SharedCacheSettings(url, Duration.ofMillis(500), file.toString(), "");
        assertThatThrownBy(settings::sslOptions)
                .isInstanceOf(InvalidSettingException.class)
                .hasMessageContaining("ANVIL_SHARED_CACHE_CA")
                .hasMessageContaining(reason);
    }
}
