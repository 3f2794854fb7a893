package dev.anvil.benchmarks.s3;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Anvil takes a new drive only at its start, and a restart would slow the clients down more than the repair. So the
 * instance has a seventh drive, which is away until it replaces the first one.
 */
record RepairableAnvil(StoreProcess process, Path folder) implements RepairableStore {
    private static final int SPARE = 7;
    private static final Duration TIME_TO_NOTICE = Duration.ofSeconds(5);
    private static final Duration MAX_GAP = Duration.ofSeconds(20);
    private static final Pattern REPAIRED = Pattern.compile("^anvil_repair_shards_total\\S* (\\S+)", Pattern.MULTILINE);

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
        URI metrics = URI.create(InstanceEnvFileReader.of(folder).get("ANVIL_MANAGEMENT")
                + "/actuator/prometheus?includedNames=anvil_repair_shards");
        URLConnection connection = metrics.toURL().openConnection();
        connection.setReadTimeout((int) MAX_GAP.toMillis());
        try (InputStream body = connection.getInputStream()) {
            Matcher repaired = REPAIRED.matcher(new String(body.readAllBytes(), StandardCharsets.UTF_8));
            if (!repaired.find()) {
                throw new IOException(metrics + " does not report the repaired shards");
            }
            return (long) Double.parseDouble(repaired.group(1));
        }
    }

    @Override
    public boolean isRepaired(long progress, Duration unchangedFor) {
        return progress > 0 && unchangedFor.compareTo(MAX_GAP) > 0;
    }
}
