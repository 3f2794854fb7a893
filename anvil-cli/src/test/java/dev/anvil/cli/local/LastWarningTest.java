package dev.anvil.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LastWarningTest {
    @TempDir
    private Path folder;

    @Test
    void returnsTheLastWarningSinceTheStartOfTheProcess() throws IOException {
        Path log = Files.writeString(folder.resolve("anvil.log"), """
                2026-01-02T03:04:05.678+01:00 WARN  [main] [] dev.anvil.Old: of an earlier process
                2026-01-02T03:04:07.678+01:00 WARN  [main] [] dev.anvil.Wait: Waiting for PostgreSQL at db:5432
                java.net.ConnectException: refused
                2026-01-02T03:04:08.678+01:00 INFO  [main] [] dev.anvil.Other: all is well
                """);
        assertThat(LastWarning.in(log, Instant.parse("2026-01-02T02:04:06Z")))
                .contains("Waiting for PostgreSQL at db:5432");
        assertThat(LastWarning.in(log, Instant.parse("2026-01-02T02:04:08Z"))).isEmpty();
        assertThat(LastWarning.in(log, Instant.EPOCH, "of an")).contains("of an earlier process");
        assertThat(LastWarning.in(folder.resolve("missing.log"), Instant.EPOCH)).isEmpty();
    }
}
