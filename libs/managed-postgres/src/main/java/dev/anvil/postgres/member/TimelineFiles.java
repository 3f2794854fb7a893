package dev.anvil.postgres.member;

import dev.anvil.failover.LogPosition;
import dev.anvil.model.DurableFile;
import dev.anvil.postgres.server.PostgresFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.postgresql.replication.LogSequenceNumber;

/**
 * The files in {@code pg_wal} that describe <a href="https://www.postgresql.org/docs/18/continuous-archiving.html">
 * timelines</a>. A promotion takes the first number that has no such file, so two servers that know nothing of each
 * other would take the same. Empty files for the skipped numbers make it take that of its term.
 */
record TimelineFiles(Path folder) {
    private static final String SKIPPED = "# No primary that this server knows has used this timeline.\n";
    private static final int DIGITS = 8;
    private static final int MAX_FORKS = 8;

    static TimelineFiles of(PostgresFolder server) {
        return new TimelineFiles(server.data().resolve("pg_wal"));
    }

    void skipTo(int timeline) throws IOException {
        for (int skipped = timeline - 1; skipped > 1 && Files.notExists(history(skipped)); skipped--) {
            DurableFile.write(history(skipped), SKIPPED);
        }
    }

    /** After an interrupted promotion, the server would try to reach a skipped timeline, and refuse to start. */
    void deleteSkippedAtEnd() throws IOException {
        for (Path file : after(1).reversed()) {
            if (file.toString().endsWith(".history")) {
                if (!Files.readString(file).equals(SKIPPED)) {
                    return;
                }
                DurableFile.delete(file);
            }
        }
    }

    /** Returns the histories and the segments of later timelines, in their order. */
    List<Path> after(int timeline) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> {
                        String name = file.getFileName().toString();
                        return name.matches("[0-9A-F]{8}.+") && HexFormat.fromHexDigits(name, 0, DIGITS) > timeline;
                    })
                    .sorted()
                    .toList();
        }
    }

    /** Returns where this timeline has left its last ancestors. Each line has a timeline, a position and a reason. */
    List<LogPosition> forks(int timeline) throws IOException {
        return Files.readAllLines(history(timeline)).reversed().stream()
                .map(line -> line.split("\t", -1))
                .filter(fields -> fields.length > 1)
                .limit(MAX_FORKS)
                .map(fields -> new LogPosition(
                        Integer.parseInt(fields[0]),
                        LogSequenceNumber.valueOf(fields[1]).asLong()))
                .toList();
    }

    private Path history(int timeline) {
        return folder.resolve("%08X.history".formatted(timeline));
    }
}
