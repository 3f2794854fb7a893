package dev.anvil.model;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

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
        for (Path disk : disksBelow(btrfs ? devicesOfBtrfs(device, sysfs) : List.of(device))) {
            names.add(disk.getFileName().toString());
            Path rotational = disk.resolve("queue/rotational");
            rotating |=
                    Files.isReadable(rotational) && Files.readString(rotational).startsWith("1");
        }
        return Optional.of(new Disk(String.join("+", names), rotating));
    }

    /** Linux does not tell what is below a pool or an unknown device, and memory cards are too slow to count. */
    public boolean isSsd() {
        return !rotating && devices().stream().allMatch(device -> device.matches("(nvme|sd|x?vd)\\w+"));
    }

    /** Returns whether this is a ZFS pool or consists of several devices, so that it may have redundancy of its own. */
    public boolean isArray() {
        return name.startsWith("pool ") || devices().size() > 1;
    }

    /** Returns whether the failure of one device can destroy both. */
    public boolean overlaps(Disk other) {
        return !Collections.disjoint(devices(), other.devices());
    }

    /**
     * Joins this disk with those that overlap it, directly or through others, so that each device belongs to one
     * result. Pass only disks that Anvil uses: a boot partition that is mirrored to all devices would join them all.
     */
    public Disk mergedWith(Collection<Disk> others) {
        Set<String> merged = new TreeSet<>(devices());
        boolean rotates = rotating;
        for (Disk other : others) {
            if (overlaps(other)) {
                merged.addAll(other.devices());
                rotates |= other.rotating;
            }
        }
        Disk result = new Disk(String.join("+", merged), rotates);
        return result.equals(this) ? this : result.mergedWith(others);
    }

    private List<String> devices() {
        return List.of(name.split("\\+", -1));
    }

    /** The result ends with a slash. */
    private static String mountPoint(List<String> fields) {
        String path = fields.get(MOUNT_POINT_FIELD).replace("\\040", " ");
        return path.endsWith("/") ? path : path + "/";
    }

    /** The table of mounts names only one of them. */
    private static List<Path> devicesOfBtrfs(Path device, Path sysfs) {
        return entriesOf(sysfs.resolve("fs/btrfs")).stream()
                .map(fileSystem -> fileSystem.resolve("devices"))
                .filter(devices -> Files.exists(devices.resolve(device.getFileName())))
                .findAny()
                .map(Disk::entriesOf)
                .orElse(List.of(device));
    }

    private static List<Path> disksBelow(List<Path> devices) throws IOException {
        List<Path> disks = new ArrayList<>();
        for (Path device : devices) {
            Path whole = device.resolve(Files.exists(device.resolve("partition")) ? ".." : ".")
                    .toRealPath();
            List<Path> parts = entriesOf(whole.resolve("slaves"));
            disks.addAll(parts.isEmpty() ? List.of(whole) : disksBelow(parts));
        }
        return disks;
    }

    private static List<Path> entriesOf(Path folder) {
        return Stream.ofNullable(folder.toFile().listFiles())
                .flatMap(Stream::of)
                .map(File::toPath)
                .toList();
    }
}
