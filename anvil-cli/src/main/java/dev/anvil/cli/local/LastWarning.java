package dev.anvil.cli.local;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Optional;
import java.util.regex.Pattern;

/** The newest warning in the log of an instance. If the instance is not ready, it usually says why. */
final class LastWarning {
    private static final Pattern LINE =
            Pattern.compile("^(\\S+) (?:WARN|ERROR) +\\[.*?] \\[.*?] \\S+: (.+)$", Pattern.MULTILINE);
    private static final int TAIL_BYTES = 64 << 10;

    private LastWarning() {}

    /** @param since start of the process; warnings of earlier processes are ignored */
    static Optional<String> in(Path log, Instant since) throws IOException {
        return in(log, since, "");
    }

    /** Considers only the warnings that begin with the prefix. */
    static Optional<String> in(Path log, Instant since, String prefix) throws IOException {
        if (!Files.exists(log)) {
            return Optional.empty();
        }
        try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "r")) {
            byte[] tail = new byte[(int) Math.min(TAIL_BYTES, file.length())];
            file.seek(file.length() - tail.length);
            file.readFully(tail);
            return LINE.matcher(new String(tail, StandardCharsets.UTF_8))
                    .results()
                    .filter(line -> line.group(2).startsWith(prefix))
                    .filter(line ->
                            !OffsetDateTime.parse(line.group(1)).toInstant().isBefore(since))
                    .reduce((_, later) -> later)
                    .map(line -> line.group(2));
        }
    }
}
