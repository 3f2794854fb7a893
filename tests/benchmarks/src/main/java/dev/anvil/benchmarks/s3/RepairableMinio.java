package dev.anvil.benchmarks.s3;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;

/** MinIO heals a drive when it finds its folder empty, and logs the beginning and the end. */
record RepairableMinio(StoreProcess process, Path folder) implements RepairableStore {
    private static final Pattern END = Pattern.compile("Healing of drive .* is (finished|complete)");
    private static final int BEGUN = 1;
    private static final int ENDED = 2;

    @Override
    public Path drive(int number) {
        return folder.resolve("drive" + number);
    }

    @Override
    public void replaceDrive() throws IOException {
        Files.move(drive(1), folder.resolve(RepairBenchmarkCommand.LOST_DRIVE));
        Files.createDirectories(drive(1));
    }

    @Override
    public long repairProgress() throws IOException {
        String log = Files.readString(folder.resolve("log"), StandardCharsets.ISO_8859_1);
        return END.matcher(log).find() ? ENDED : log.contains("Healing drive") ? BEGUN : 0;
    }

    @Override
    public boolean isRepaired(long progress, Duration unchangedFor) {
        return progress == ENDED;
    }
}
