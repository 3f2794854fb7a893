package dev.anvil.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.storage.engine.disk.DriveFile;
import dev.anvil.storage.engine.segment.Segment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class SpareSegmentsTest {
    /**
     * Otherwise the file could have its old name again after a power failure, with the start of another segment. The
     * drive could not be opened then.
     */
    @Test
    void renameIsDurableBeforeAFileIsReused() throws IOException {
        for (int seed = 0; seed < 16; seed++) {
            FakeDisk disk = new FakeDisk(new SplittableRandom(seed));
            try (DriveFile dead = disk.create(Segment.nameOf(1))) {
                dead.write(0, ByteBuffer.allocate(100));
                dead.sync();
            }
            disk.syncDirectory();
            disk.rename(Segment.nameOf(1), "spare-4000000000");

            SpareSegments spares = new SpareSegments(disk, 100, 0);
            spares.adopt(disk.list(), new ReadErrorClassifier(disk, new DriveHealth("test"), InstantSource.system()));
            assertThat(spares.renameTo(Segment.nameOf(2), ByteBuffer.allocate(64)))
                    .isNotNull();
            assertThat(disk.afterPowerLoss().list()).as("seed %d", seed).doesNotContain(Segment.nameOf(1));
        }
    }
}
