package dev.anvil.storage.engine;

import java.time.Duration;

/**
 * Settings of the storage engine.
 *
 * @param segmentBytes size at which a segment is full; larger segments need fewer files, smaller ones are
 * compacted sooner
 * @param zeroAheadBytes how far the file is filled with zeros ahead of small writes, so that most syncs do not change
 * the file size
 * @param syncEveryBytes unsynced bytes that trigger a sync even if no caller waits, so that sealing never waits for
 * gigabytes
 * @param reserveBytes free space of the file system that only deletions and compaction may use; see
 *     {@link SharedFileSystemSpace}
 * @param maxOpenShards limit of shards being written at the same time
 * @param openShardLimit how long a shard may stay open without a new unit
 * @param compactAtDeadRatio dead share of a full segment from which it is compacted while the drive has enough free
 * space; see {@link CompactionThreshold}
 * @param maintenanceInterval pause between rounds of maintenance
 */
public record DriveSettings(
        long segmentBytes,
        int zeroAheadBytes,
        long syncEveryBytes,
        long reserveBytes,
        int maxOpenShards,
        Duration openShardLimit,
        double compactAtDeadRatio,
        Duration maintenanceInterval) {

    public static final DriveSettings DEFAULTS = new DriveSettings(
            64 << 20, 4 << 20, 8 << 20, 256 << 20, 65_536, Duration.ofHours(1), 0.5, Duration.ofSeconds(1));

    public DriveSettings {
        require(
                segmentBytes >= 64 << 10 && segmentBytes <= 512 << 20,
                "the size of a segment must be from 64 KiB to 512 MiB, not " + segmentBytes + " bytes");
        require(zeroAheadBytes >= 0, "zeroAheadBytes must not be negative");
        require(syncEveryBytes > 0, "syncEveryBytes must be positive");
        require(reserveBytes >= 0, "reserveBytes must not be negative");
        require(maxOpenShards > 0, "maxOpenShards must be positive");
        require(openShardLimit.isPositive(), "openShardLimit must be positive");
        require(compactAtDeadRatio > 0 && compactAtDeadRatio <= 1, "compactAtDeadRatio must be in (0, 1]");
        require(maintenanceInterval.isPositive(), "maintenanceInterval must be positive");
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }
}
