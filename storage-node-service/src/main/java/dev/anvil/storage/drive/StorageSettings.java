package dev.anvil.storage.drive;

import static dev.anvil.runtime.setting.InvalidSettingException.throwIf;

import dev.anvil.model.DriveList;
import dev.anvil.runtime.setting.InvalidSettingException;
import dev.anvil.storage.engine.DriveSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * Settings of the drives.
 *
 * @param drives folders, separated by commas; set as {@code ANVIL_STORAGE_DRIVES}
 * @param drivesRoot instead of {@code drives}: a folder that contains {@code drive-1}, {@code drive-2} and so on
 * @param driveCount the number of drives in {@code drivesRoot}
 * @param adoptDrives whether to accept drives that belong to another node, for drives that were moved here
 * @param segmentSize larger segments need fewer open files on large drives, smaller ones are compacted sooner;
 * without a value it depends on the size of the drive
 * @param reserve free space that only deletions and compaction may use
 * @param directWrites whether large writes bypass the page cache, if the file system supports it
 * @param openShardLimit how long a shard may stay open without a new unit
 * @param scrubEvery the pause between two scrubs of a drive; zero disables them
 * @param indexes a folder for the indexes of all drives, {@code off}, or blank; see {@link IndexFolders}
 * @param publicAddress HOST:PORT at which other services reach this node; blank for the address that it listens on
 * @param driveList the file of the {@link DriveList} in the data folder of {@code anvil up}; blank for a separate
 * service, whose folders are only those of its settings
 */
@ConfigurationProperties("anvil.storage")
public record StorageSettings(
        @DefaultValue("") String drives,
        @DefaultValue("") String drivesRoot,
        @DefaultValue("6") int driveCount,
        @DefaultValue("false") boolean adoptDrives,
        @Nullable DataSize segmentSize,
        @DefaultValue("256MB") DataSize reserve,
        @DefaultValue("true") boolean directWrites,
        @DefaultValue("1h") Duration openShardLimit,
        @DefaultValue("1s") Duration maintenanceInterval,
        @DefaultValue("7d") Duration scrubEvery,
        @DefaultValue("") String indexes,
        @DefaultValue("") String zone,
        @DefaultValue("") String publicAddress,
        @DefaultValue("") String driveList) {
    private static final long SEGMENTS_PER_DRIVE = 1 << 15;
    private static final long MAX_SEGMENT_BYTES = 256 << 20;

    /**
     * Deletions on a full drive still make its copy of the catalogue grow, by up to 1 GiB of write-ahead log, and its
     * index too. Without room for that, they would stop the compaction and the catalogue.
     */
    private static final long LARGE_RESERVE_BYTES = 2L << 30;

    private static final int SMALL_DRIVE_DIVISOR = 500;
    private static final int MAX_DRIVES = DriveList.MAX_DRIVES;

    public StorageSettings {
        throwIf(
                driveCount < 1 || driveCount > MAX_DRIVES,
                "ANVIL_STORAGE_DRIVE_COUNT",
                driveCount,
                "give a number from 1 to " + MAX_DRIVES);
        throwIf(scrubEvery.isNegative(), "ANVIL_STORAGE_SCRUB_EVERY", scrubEvery, "give a duration, or 0 for no scrub");
    }

    /** Returns whether the folders are listed one by one, which means that each is a disk of its own. */
    boolean hasExplicitFolders() {
        return !drives.isBlank();
    }

    List<Path> folders() {
        List<Path> folders = hasExplicitFolders() ? listed() : numbered();
        throwIf(
                folders.stream().distinct().count() < folders.size(),
                "ANVIL_STORAGE_DRIVES",
                drives,
                "list every folder only once: each is a separate drive");
        return folders;
    }

    Optional<Path> listFile() {
        return driveList.isBlank() ? Optional.empty() : Optional.of(Path.of(driveList));
    }

    Optional<Path> dataFolder() {
        return listFile().map(Path::getParent);
    }

    private List<Path> listed() {
        try {
            return DriveList.expand(drives).stream()
                    .map(folder -> folder.toAbsolutePath().normalize())
                    .toList();
        } catch (IllegalArgumentException e) {
            throw new InvalidSettingException(
                    "ANVIL_STORAGE_DRIVES", "'" + drives + "'", String.valueOf(e.getMessage()));
        }
    }

    private List<Path> numbered() {
        if (drivesRoot.isBlank()) {
            throw new InvalidSettingException(
                    "ANVIL_STORAGE_DRIVES",
                    "not set",
                    "give the folders of this node's drives, separated by commas, for example /mnt/disk1,/mnt/disk2,"
                            + " or set ANVIL_STORAGE_DRIVES_ROOT to a folder that contains them all");
        }
        return IntStream.rangeClosed(1, driveCount)
                .mapToObj(number ->
                        Path.of(drivesRoot, "drive-" + number).toAbsolutePath().normalize())
                .toList();
    }

    /** Large drives get larger segments, because each segment is a file and takes some memory. */
    private static long segmentBytesFor(long driveBytes) {
        return Math.clamp(
                Long.highestOneBit(driveBytes / SEGMENTS_PER_DRIVE),
                DriveSettings.DEFAULTS.segmentBytes(),
                MAX_SEGMENT_BYTES);
    }

    DriveSettings engine(long driveBytes) {
        DriveSettings defaults = DriveSettings.DEFAULTS;
        long segmentBytes = segmentSize == null ? segmentBytesFor(driveBytes) : segmentSize.toBytes();
        // On a full drive, compaction must be able to copy a whole segment into its part of the reserve.
        long reserveBytes = segmentBytes > defaults.segmentBytes()
                ? Math.max(reserve.toBytes(), 2 * segmentBytes)
                : reserve.toBytes();
        try {
            return new DriveSettings(
                    segmentBytes,
                    defaults.zeroAheadBytes(),
                    defaults.syncEveryBytes(),
                    Math.max(reserveBytes, Math.min(LARGE_RESERVE_BYTES, driveBytes / SMALL_DRIVE_DIVISOR)),
                    defaults.maxOpenShards(),
                    openShardLimit,
                    defaults.compactAtDeadRatio(),
                    maintenanceInterval);
        } catch (IllegalArgumentException e) {
            throw new InvalidSettingException(
                    "ANVIL_STORAGE_SEGMENT_SIZE, ANVIL_STORAGE_RESERVE or ANVIL_STORAGE_OPEN_SHARD_LIMIT",
                    "out of range",
                    String.valueOf(e.getMessage()));
        }
    }
}
