package dev.anvil.benchmarks.s3;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * An ext4 file system on a block device that behaves like a rotating disk. Only the disk is a model: the page cache,
 * the read-ahead, the journal and the fragmentation of files are those of Linux.
 *
 * @param previousSettings those of the loop device, which outlives this disk
 */
record ModelledDisk(Path folder, DiskModel model, Map<Path, String> previousSettings) {
    private static final Map<String, String> SETTINGS =
            Map.of("rotational", "1", "read_ahead_kb", "128", "wbt_lat_usec", "75000");

    /** The image and the device are detached at once, so that they vanish with the file system. */
    private static final String MOUNT = """
            trap 'umount --lazy "$1"; rm "$1"; losetup --detach "$device"' EXIT
            device=$(losetup --find --show --direct-io=on "$1")
            mkfs.ext4 -q -E nodiscard,lazy_itable_init,lazy_journal_init -J size=256 "$device" >&2
            mount -o noatime,noinit_itable "$device" "$2"
            basename "$device"
            """;

    static ModelledDisk mount(Path folder) throws IOException, InterruptedException {
        ModelledDisk disk =
                new ModelledDisk(Files.createDirectories(folder), new DiskModel(System::nanoTime), new HashMap<>());
        Path image = Files.createFile(Path.of(folder + ".image"));
        try {
            FuseImage.mount(image, disk.model);
        } catch (IOException e) {
            throw new IOException(
                    "modelled disks need root and FUSE; give real ones with --disks: " + e.getMessage(), e);
        }
        String device = Shell.run(MOUNT, image, folder);
        for (Map.Entry<String, String> setting : SETTINGS.entrySet()) {
            Path file = Path.of("/sys/block", device, "queue", setting.getKey());
            if (Files.isWritable(file)) {
                disk.previousSettings.put(file, Files.readString(file));
                Files.writeString(file, setting.getValue());
            }
        }
        return disk;
    }

    void unmount() throws IOException, InterruptedException {
        model.setSlowdown(0);
        for (Map.Entry<Path, String> setting : previousSettings.entrySet()) {
            Files.writeString(setting.getKey(), setting.getValue());
        }
        Shell.run("umount --lazy \"$1\"", folder);
    }
}
