package dev.anvil.postgres.server;

import dev.anvil.model.DurableFile;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.postgresql.replication.LogSequenceNumber;
import org.springframework.util.FileSystemUtils;

/**
 * Runs <a href="https://www.postgresql.org/docs/18/app-pgrewind.html">pg_rewind</a> so that its result is like a base
 * backup: it has the log that makes it consistent, and it appears only when it is complete and durable (ADR 39).
 */
public final class PostgresRewind {
    public static final String PROGRAM = "pg_rewind";

    private static final Duration MAX_SILENCE = Duration.ofMinutes(30);
    private static final Pattern REPLAY_START = Pattern.compile("START WAL LOCATION: (\\S+)");
    private static final int CHUNK_BYTES = 256 << 10;

    private PostgresRewind() {}

    /** The target must have been shut down cleanly. After a failure or a crash, it may have no data. */
    public static void run(LocalServer primary, PostgresTools target)
            throws IOException, SQLException, InterruptedException {
        PostgresFolder folder = target.folder();
        Path unfinished = folder.unfinished();
        FileSystemUtils.deleteRecursively(unfinished);
        try (ControlSession source = new ControlSession(primary)) {
            long began = source.flushed();
            DurableFile.move(folder.data(), unfinished);
            target.run(
                    MAX_SILENCE,
                    folder.log().toFile()::length,
                    "",
                    PROGRAM,
                    "--target-pgdata=" + unfinished,
                    "--source-server=dbname=postgres " + LocalServer.connectionString(primary.port()),
                    "--no-ensure-shutdown",
                    "--no-sync",
                    "--progress");
            Path label = unfinished.resolve("backup_label");
            // There is no label if nothing had to change, as for a log that differs only by a part of a record.
            if (Files.exists(label)) {
                fetchLog(source, began, unfinished);
                if (!source.hasLogFrom(replayStart(label))) {
                    throw new IOException("the primary no longer has the log that a rewound copy needs");
                }
            }
            target.finishData();
        } finally {
            FileSystemUtils.deleteRecursively(unfinished);
        }
    }

    /** The replay has to reach the end of the rewind, but pg_rewind has copied the log before that. */
    private static void fetchLog(ControlSession source, long from, Path data) throws IOException {
        source.writeToLog();
        for (String segment : source.segmentsFrom(from)) {
            Path file = Path.of("pg_wal").resolve(Path.of(segment).getFileName());
            try (OutputStream out = Files.newOutputStream(data.resolve(file))) {
                for (int offset = 0; offset < ControlSession.SEGMENT_BYTES; offset += CHUNK_BYTES) {
                    out.write(source.read(file.toString(), offset, CHUNK_BYTES));
                }
            }
        }
    }

    private static long replayStart(Path label) throws IOException {
        Matcher start = REPLAY_START.matcher(Files.readString(label));
        if (!start.find()) {
            throw new IOException(label + " does not say where the replay starts");
        }
        return LogSequenceNumber.valueOf(start.group(1)).asLong();
    }
}
