package dev.anvil.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class LogsCommandTest {
    private static final String OLD = request(3_600, "A1", "404 NoSuchKey 0 9 5 us");
    private static final String DENIED =
            request(60, "B2", "403 AccessDenied 0 9 5 us (s3:GetObject is denied: no policy allows it)");
    private static final String SUCCEEDED = request(50, "C3", "200 - 404 500 403 us");
    private static final String WARNING =
            time(40) + " WARN  [http-1] [D4] d.a.g.h.ExceptionToS3ErrorConverter: Request failed";
    private static final String TRACE = "\tat dev.anvil.Example";

    @TempDir
    private Path data;

    private static String time(int secondsAgo) {
        return InstantSource.system().instant().minusSeconds(secondsAgo).toString();
    }

    private static String request(int secondsAgo, String id, String end) {
        return time(secondsAgo) + " INFO  [http-1] [" + id + "] dev.anvil.gateway.access: " + id
                + " 127.0.0.1 acme/web GET /photos/cat GetObject " + end;
    }

    @BeforeEach
    void writeLog() throws IOException {
        Files.write(data.resolve("anvil.log.1"), List.of(OLD, DENIED));
        Files.write(data.resolve("anvil.log"), List.of(SUCCEEDED, WARNING, TRACE));
    }

    private List<String> logs(String... options) {
        StringWriter out = new StringWriter();
        String[] arguments = Stream.concat(Stream.of("--data", data.toString()), Stream.of(options))
                .toArray(String[]::new);
        assertThat(new CommandLine(new LogsCommand())
                        .setOut(new PrintWriter(out))
                        .execute(arguments))
                .isZero();
        return out.toString().lines().toList();
    }

    @Test
    void errorsAreFailedRequestsAndWarningsWithTheirStackTraces() {
        assertThat(logs("--errors")).containsExactly(OLD, DENIED, WARNING, TRACE);
        assertThat(logs("--errors", "--since", "10m")).containsExactly(DENIED, WARNING, TRACE);
        assertThat(logs("--errors", "-n", "2")).containsExactly(WARNING, TRACE);
    }

    @Test
    void findsARequestAlsoInRenamedFiles() {
        assertThat(logs("--request", "b2")).containsExactly(DENIED);
        assertThat(logs("--request", "D4")).containsExactly(WARNING, TRACE);
    }
}
