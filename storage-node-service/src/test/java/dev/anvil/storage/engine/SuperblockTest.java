package dev.anvil.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.model.DataFormat;
import dev.anvil.model.NodeId;
import dev.anvil.storage.engine.StorageFailure.DriveRefused;
import dev.anvil.storage.engine.disk.DriveFile;
import dev.anvil.storage.engine.segment.Segment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SuperblockTest {
    private final FakeDisk disk = new FakeDisk(new SplittableRandom(1));
    private final SuperblockStore store = new SuperblockStore(disk);
    private final Superblock superblock = Superblock.create(NodeId.create());

    @Test
    void latestSuperblockCounts() throws IOException {
        assertThat(store.read()).isEmpty();
        store.write(superblock);
        Superblock known = new Superblock(superblock.drive(), superblock.node(), Optional.of(UUID.randomUUID()), 3);
        store.write(known);
        assertThat(store.read()).contains(known);
        assertThat(disk.list()).hasSize(2);
    }

    @Test
    void numbersOfTheFilesCanOutgrowEightDigits() throws IOException {
        store.write(superblock);
        disk.rename("superblock-00000002", "superblock-99999999");

        new SuperblockStore(disk).write(superblock);

        assertThat(disk.list()).containsExactlyInAnyOrder("superblock-100000000", "superblock-100000001");
        assertThat(new SuperblockStore(disk).read()).contains(superblock);
    }

    @Test
    void newEpochsAreWrittenAndFoundWithoutListingTheSegments() throws IOException {
        SuperblockStore observer = new SuperblockStore(disk);
        store.write(superblock);
        assertThat(store.read()).isEqualTo(observer.read());
        AtomicInteger listings = new AtomicInteger();
        disk.afterListing(listings::incrementAndGet);

        for (int epoch = 1; epoch <= 3; epoch++) {
            Superblock next = new Superblock(superblock.drive(), superblock.node(), Optional.empty(), epoch);
            store.write(next);
            assertThat(store.readOrRestore(next)).contains(next);
            assertThat(observer.readAgain()).contains(next);
        }

        assertThat(listings).hasValue(0);
        assertThat(disk.list()).hasSize(2);
    }

    @Test
    void readsTheSecondCopyIfTheFirstIsUnreadable() throws IOException {
        store.write(superblock);
        disk.damageSector("superblock-00000002", 0);
        assertThat(store.read()).contains(superblock);
        disk.damageSector("superblock-00000001", 0);
        assertThatThrownBy(store::read).isInstanceOf(IOException.class);
    }

    @Test
    void replacementAndRemovalOfAnOpenDriveAreNoticed() throws IOException {
        store.write(superblock);
        assertThat(store.readOrRestore(superblock)).contains(superblock);
        Superblock other = Superblock.create(NodeId.create());
        new SuperblockStore(disk).write(other);
        assertThat(store.readOrRestore(superblock)).contains(other);
        for (String name : disk.list()) {
            disk.delete(name);
        }
        assertThat(store.readOrRestore(superblock)).isEmpty();
    }

    @Test
    void damagedFilesOfAnOpenDriveAreRewritten() throws IOException {
        store.write(superblock);
        assertThat(store.readOrRestore(superblock)).contains(superblock);
        disk.flipBit("superblock-00000001", 20);
        disk.flipBit("superblock-00000002", 20);
        assertThat(store.readOrRestore(superblock)).contains(superblock);
        assertThat(new SuperblockStore(disk).read()).contains(superblock);
    }

    @ParameterizedTest
    @CsvSource({"1, newer one", "-1, rclone"})
    void refusesAnotherFormat(int difference, String advice) throws IOException {
        String text = StandardCharsets.UTF_8.decode(superblock.encode()).toString();
        String other = text.substring(0, text.indexOf("crc32c"))
                .replace("format=" + DataFormat.CURRENT, "format=" + (DataFormat.CURRENT + difference));
        CRC32C crc = new CRC32C();
        crc.update(other.getBytes(StandardCharsets.UTF_8));
        try (DriveFile file = disk.create("superblock-00000001")) {
            file.write(
                    0,
                    ByteBuffer.wrap((other + "crc32c=" + String.format("%08x", crc.getValue()) + "\n")
                            .getBytes(StandardCharsets.UTF_8)));
        }
        assertThatThrownBy(store::read).isInstanceOf(DriveRefused.class).hasMessageContaining(advice);
    }

    @Test
    void driveWithoutSuperblockIsNotInitializedAgain() throws IOException {
        store.write(superblock);
        disk.flipBit("superblock-00000001", 20);
        assertThat(store.read()).contains(superblock);
        disk.flipBit("superblock-00000002", 20);
        assertThat(store.read()).isEmpty();
        disk.create(Segment.nameOf(1)).close();
        assertThatThrownBy(store::read).isInstanceOf(DriveRefused.class).hasMessageContaining("no intact superblock");
    }
}
