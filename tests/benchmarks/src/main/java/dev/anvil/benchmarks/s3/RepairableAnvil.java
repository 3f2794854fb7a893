package dev.anvil.benchmarks.s3;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/**
 * Anvil takes up an empty folder by itself only if a disk is mounted there. So the instance has a seventh drive, which
 * is away until it replaces the first one.
 */
record RepairableAnvil(AnvilProcess process, Path folder) implements RepairableStore {
    private static final int SPARE = 7;
    private static final Duration TIME_TO_NOTICE = Duration.ofSeconds(5);

    /** Longer than the interval at which Anvil updates its metric of the remaining repairs. */
    private static final Duration MAX_GAP = Duration.ofSeconds(20);

    static RepairableAnvil start(String command, Path folder) throws IOException, InterruptedException {
        // With a history, the overwrites of the clients would add objects that other stores need not repair.
        Map<String, String> settings =
                Map.of("ANVIL_DRIVE_ABSENCE", "1s", "ANVIL_HISTORY_RETENTION", "0s", "ANVIL_REBALANCE_EVERY", "0s");
        RepairableAnvil anvil = new RepairableAnvil(AnvilProcess.start(command, folder, SPARE, settings), folder);
        try {
            Files.move(anvil.drive(SPARE), folder.resolve("spare"));
            Thread.sleep(TIME_TO_NOTICE);
            return anvil;
        } catch (IOException | InterruptedException e) {
            anvil.process.close();
            throw e;
        }
    }

    @Override
    public Path drive(int number) {
        return folder.resolve("drives/drive-" + number);
    }

    @Override
    public void replaceDrive() throws IOException {
        Files.move(drive(1), folder.resolve(RepairBenchmarkCommand.LOST_DRIVE));
        Files.move(folder.resolve("spare"), drive(SPARE));
    }

    @Override
    public long repairProgress() throws IOException {
        return metric("anvil_repair_shards");
    }

    /** A gap alone is not the end: with busy clients, all running repairs of large blobs can take that long. */
    @Override
    public boolean isRepaired(long progress, Duration unchangedFor) throws IOException {
        return progress > 0 && unchangedFor.compareTo(MAX_GAP) > 0 && metric("anvil_repair_remaining_objects") == 0;
    }

    private long metric(String name) throws IOException {
        return (long) process.metric(name);
    }
}
