package dev.anvil.benchmarks.s3;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;

/** MinIO heals a drive when it finds its folder empty, and logs the beginning and the end. */
record RepairableMinio(Path log) implements RepairableStore {
    private static final Pattern BEGINNING = Pattern.compile("Healing drive");
    private static final Pattern END = Pattern.compile("Healing of drive .* is (finished|complete)");
    private static final int PROGRESS_OF_END = 1_000;

    @Override
    public void replaceDrive(Path drive, Path lost) throws IOException {
        Files.move(drive, lost);
        Files.createDirectories(drive);
    }

    @Override
    public long repairProgress() throws IOException {
        String text = Files.readString(log, StandardCharsets.ISO_8859_1);
        return BEGINNING.matcher(text).results().count()
                + PROGRESS_OF_END * END.matcher(text).results().count();
    }

    @Override
    public boolean isRepaired(long progress, Duration unchangedFor) {
        return progress >= PROGRESS_OF_END;
    }
}
