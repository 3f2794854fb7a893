package dev.anvil.benchmarks.s3;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** Anvil takes up an empty folder by itself only if a disk is mounted there, so the folder is added by a command. */
record RepairableAnvil(AnvilProcess process) implements RepairableStore {
    /** Longer than the interval at which Anvil updates its metric of the remaining repairs. */
    private static final Duration MAX_GAP = Duration.ofSeconds(20);

    private static final Duration TIME_TO_NOTICE = Duration.ofSeconds(5);

    @Override
    public void replaceDrive(Path drive, Path lost) throws IOException, InterruptedException {
        Files.move(drive, lost);
        Thread.sleep(TIME_TO_NOTICE);
        process.addDrive(Files.createDirectories(drive));
    }

    @Override
    public long repairProgress() throws IOException {
        return (long) process.metric("anvil_repair_shards");
    }

    /** A gap alone is not the end: with busy clients, all running repairs of large blobs can take that long. */
    @Override
    public boolean isRepaired(long progress, Duration unchangedFor) throws IOException {
        return progress > 0
                && unchangedFor.compareTo(MAX_GAP) > 0
                && process.metric("anvil_repair_remaining_objects") == 0;
    }
}
