package dev.anvil.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskTest {
    private static final String MOUNTS = """
            20 1 8:1 / / rw shared:1 - ext4 /dev/sda1 rw
            21 20 8:2 / /partition rw - xfs /dev/sda2 rw
            22 20 253:0 / /volume rw - xfs /dev/mapper/volume rw
            23 20 9:0 / /raid rw - xfs /dev/md0 rw
            24 20 8:16 / /second\\040disk rw - xfs /dev/sdb rw
            25 20 0:40 /one /subvolume rw - btrfs /dev/sdb rw
            26 20 0:41 / /dataset rw - zfs tank/anvil/one rw
            27 20 8:2 / /covered rw - xfs /dev/sda2 rw
            28 27 8:16 / /covered rw - xfs /dev/sdb rw
            29 20 0:42 / /memory rw - tmpfs none rw
            """;

    @TempDir
    private Path sysfs;

    @BeforeEach
    void createDevices() throws IOException {
        Files.createFile(device("8:1", "sda/sda1").resolve("partition"));
        Files.createFile(device("8:2", "sda/sda2").resolve("partition"));
        Files.writeString(
                Files.createDirectory(device("8:16", "sdb").resolve("queue")).resolve("rotational"), "1\n");
        device("253:0", "dm-0", "sda/sda2");
        device("9:0", "md0", "sdb", "sda/sda2");
    }

    private Path device(String number, String name, String... parts) throws IOException {
        Path device = Files.createDirectories(sysfs.resolve("devices").resolve(name));
        link(sysfs.resolve("dev/block"), number, device);
        link(sysfs.resolve("class/block"), device.getFileName().toString(), device);
        for (String part : parts) {
            link(
                    device.resolve("slaves"),
                    part.replace('/', '-'),
                    sysfs.resolve("devices").resolve(part));
        }
        return device;
    }

    private static void link(Path folder, String name, Path target) throws IOException {
        Files.createSymbolicLink(Files.createDirectories(folder).resolve(name), target);
    }

    @ParameterizedTest
    @CsvSource({
        "nvme0n1, false, true",
        "sda+sdb, false, true",
        "sda, true, false",
        "mmcblk0, false, false",
        "pool tank, false, false",
        "device 42, false, false"
    })
    void onlyAKnownDeviceIsAnSsd(String name, boolean rotating, boolean ssd) {
        assertThat(new Disk(name, rotating).isSsd()).isEqualTo(ssd);
    }

    @ParameterizedTest
    @CsvSource({
        "/var/lib/anvil, sda, false",
        "/partition, sda, false",
        "/volume/drive, sda, false",
        "/raided, sda, false",
        "/raid, sda+sdb, true",
        "/second disk/drive, sdb, true",
        "/subvolume, sdb, true",
        "/covered, sdb, true",
        "/dataset, pool tank, false"
    })
    void aFolderIsOnTheDevicesBelowItsFileSystem(Path folder, String name, boolean rotating) throws IOException {
        assertThat(Disk.of(folder, MOUNTS, sysfs)).contains(new Disk(name, rotating));
    }

    @Test
    void btrfsIsOnAllItsDevices() throws IOException {
        Path devices = sysfs.resolve("fs/btrfs/id/devices");
        link(devices, "sdb", sysfs.resolve("devices/sdb"));
        link(devices, "sda2", sysfs.resolve("devices/sda/sda2"));

        assertThat(Disk.of(Path.of("/subvolume"), MOUNTS, sysfs)).contains(new Disk("sda+sdb", true));
    }

    @Test
    void aFileSystemWithoutADeviceIsUnknown() throws IOException {
        assertThat(Disk.of(Path.of("/memory"), MOUNTS, sysfs)).isEmpty();
    }

    @Test
    void foldersOfOneFileSystemAreOnOneDisk() throws IOException {
        assertThat(Disk.of(sysfs.resolve("dev"))).isEqualTo(Disk.of(sysfs.resolve("class")));
    }
}
