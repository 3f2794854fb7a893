package dev.anvil.storage.drive;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The device whose failure destroys a folder. Partitions and logical volumes of one device are the same disk, as are
 * the subvolumes of Btrfs and the datasets of a ZFS pool. If Linux does not tell, each file system counts as a disk.
 *
 * @param name unique on this machine until it restarts, for example {@code sdb}, or {@code sdb+sdc} for a RAID
 */
public record Disk(String name, boolean rotating) {
    private static final int DEVICE_FIELD = 2;
    private static final int MOUNT_POINT_FIELD = 4;

    public static Disk of(Path folder) throws IOException {
        Path table = Path.of("/proc/self/mountinfo");
        String mounts = Files.isReadable(table) ? new String(Files.readAllBytes(table), StandardCharsets.UTF_8) : "";
        Disk fileSystem = new Disk("device " + Files.getAttribute(folder, "unix:dev"), false);
        return of(folder.toRealPath(), mounts, Path.of("/sys")).orElse(fileSystem);
    }

    /** @param mounts in the format of <a href="https://docs.kernel.org/filesystems/proc.html">mountinfo</a> */
    static Optional<Disk> of(Path folder, String mounts, Path sysfs) throws IOException {
        List<String> mount = mounts.lines()
                .map(line -> List.of(line.split(" ", -1)))
                .filter(fields -> (folder + "/").startsWith(mountPoint(fields)))
                .reduce((earlier, later) ->
                        mountPoint(earlier).length() > mountPoint(later).length() ? earlier : later)
                .orElse(List.of());
        if (mount.isEmpty()) {
            return Optional.empty();
        }
        String type = mount.get(mount.indexOf("-") + 1);
        String source = mount.get(mount.indexOf("-") + 2);
        if (type.equals("zfs")) {
            return Optional.of(new Disk("pool " + source.replaceFirst("/.*", ""), false));
        }
        boolean btrfs = type.equals("btrfs");
        Path device = btrfs
                ? sysfs.resolve("class/block")
                        .resolve(new File(source).getCanonicalFile().getName())
                : sysfs.resolve("dev/block").resolve(mount.get(DEVICE_FIELD));
        if (!Files.exists(device)) {
            return btrfs ? Optional.of(new Disk(source, false)) : Optional.empty();
        }
        Set<String> names = new TreeSet<>();
        boolean rotating = false;
        for (Path disk : disksBelow(device)) {
            names.add(disk.getFileName().toString());
            Path rotational = disk.resolve("queue/rotational");
            rotating |=
                    Files.isReadable(rotational) && Files.readString(rotational).startsWith("1");
        }
        return Optional.of(new Disk(String.join("+", names), rotating));
    }

    /** The result ends with a slash. */
    private static String mountPoint(List<String> fields) {
        String path = fields.get(MOUNT_POINT_FIELD).replace("\\040", " ");
        return path.endsWith("/") ? path : path + "/";
    }

    private static List<Path> disksBelow(Path device) throws IOException {
        Path whole = device.resolve(Files.exists(device.resolve("partition")) ? ".." : ".")
                .toRealPath();
        File[] parts = whole.resolve("slaves").toFile().listFiles();
        if (parts == null || parts.length == 0) {
            return List.of(whole);
        }
        List<Path> disks = new ArrayList<>();
        for (File part : parts) {
            disks.addAll(disksBelow(part.toPath()));
        }
        return disks;
    }
}
