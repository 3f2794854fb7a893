package dev.anvil.metadata.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.runtime.database.PrimaryWait;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DatabaseSpaceMetersTest {
    @TempDir
    Path folder;

    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final DatabaseSpaceGuard space =
            new DatabaseSpaceGuard(List.of(), () -> PrimaryWait.NOT_ELECTED, InstantSource.system());

    @Test
    void freeSpaceIsKnownWhilePostgresRunsOnThisMachine() throws IOException {
        Files.createFile(folder.resolve("postmaster.pid"));
        new DatabaseSpaceMeters(space, folder).bindTo(registry);
        assertThat(registry.get("anvil.database.free").gauge().value()).isPositive();
    }

    @Test
    void fullDatabaseIsReportedWhereverItRuns() {
        new DatabaseSpaceMeters(space, folder).bindTo(registry);
        assertThat(registry.find("anvil.database.free").gauge()).isNull();
        assertThat(registry.get("anvil.database.full").gauge().value()).isZero();
        space.noteFailure();
        assertThat(registry.get("anvil.database.full").gauge().value()).isEqualTo(1);
    }
}
