package dev.anvil.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.model.CatalogueStamp;
import dev.anvil.model.WipeSchedule;
import java.io.IOException;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class IdleDriveTest {
    private static final UUID CATALOGUE = new UUID(0, 1);

    private final DriveOnFakeDisk on;

    IdleDriveTest() throws IOException {
        on = new DriveOnFakeDisk(DriveSettings.DEFAULTS);
        on.drive.claimFor(new CatalogueStamp(CATALOGUE, 1));
    }

    @Test
    void aDayOfMaintenanceNeitherWritesNorSyncs() {
        on.delete(on.fill(10, 1_000).subList(0, 3));
        IntStream.range(2, 6).forEach(this::maintainAtEpoch);
        long written = on.disk.writtenBytes();
        int syncs = on.disk.directorySyncs();

        IntStream.range(6, 102).forEach(this::maintainAtEpoch);

        assertThat(on.disk.writtenBytes()).isEqualTo(written);
        assertThat(on.disk.directorySyncs()).isEqualTo(syncs);
        assertThat(on.drive.status().wipedUntil()).isEqualTo(on.now);
    }

    @Test
    void aSingleWriteIsEnoughToRecognizeACatalogueFromBeforeIt() {
        IntStream.rangeClosed(2, 4).forEach(this::maintainAtEpoch);
        on.sealed(1_000);
        maintainAtEpoch(4);
        maintainAtEpoch(5);

        assertThatThrownBy(() -> on.drive.requireUpToDate(new CatalogueStamp(CATALOGUE, 4)))
                .isInstanceOf(StorageFailure.CatalogueRolledBack.class);
    }

    private void maintainAtEpoch(int epoch) {
        on.now = on.now.plus(WipeSchedule.INTERVAL);
        on.drive.noteEpoch(new CatalogueStamp(CATALOGUE, epoch));
        on.settle();
    }
}
