package dev.anvil.metadata.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A new statement that could change the content of a version needs its reason in docs/PROTOCOL.md. */
class ContentChangingStatementsTest {
    private static final String TABLE = "(object_version|object_history|version_part|blob)\\b";
    private static final Pattern FUNCTION = Pattern.compile("create (?:or replace )?function (\\w+)");
    private static final Pattern UPDATE =
            Pattern.compile("(?:update (?:only )?|(?:insert|merge) into (?=[^;]*? update set ))" + TABLE
                    + "(?:(?!insert into )[^;])*? set (?=([^;]*))");
    private static final Pattern CONTENT_COLUMN = Pattern.compile(
            "(?:^|, )(?:\\(|(?:version\\.)?(?:version|bucket_id|key|version_id|commit_id|blob_id|size|part_count"
                    + "|part_number|start|etag|checksums|encryption|placement|length|data|parity|unit_bytes|sha256) =)");
    private static final Pattern PARTS = Pattern.compile("(?:insert into|delete from) version_part\\b");
    private static final Pattern ROW = Pattern.compile("\\| `(\\w+)` \\| `" + TABLE + "` \\| (\\d+) \\|");

    @Test
    void everyStatementIsExplained() throws IOException {
        List<String> found = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of("src/main"))) {
            for (Path file : files.filter(path -> path.toString().matches(".*\\.(sql|java)"))
                    .toList()) {
                found.addAll(statementsIn(file));
            }
        }
        List<String> explained = ROW.matcher(Files.readString(Path.of("../docs/PROTOCOL.md")))
                .results()
                .flatMap(row ->
                        Collections.nCopies(Integer.parseInt(row.group(3)), row.group(1) + " " + row.group(2)).stream())
                .toList();

        assertThat(found)
                .as("the table in docs/PROTOCOL.md, \"The content of a version never changes\"")
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(explained);
    }

    /** Returns the function, or else the file, and the table of each statement. */
    private static List<String> statementsIn(Path file) throws IOException {
        String text = Files.readString(file).replaceAll("--.*", "").replaceAll("\\s+", " ");
        List<String> found = new ArrayList<>();
        for (String function : text.split("(?=" + FUNCTION + ")", -1)) {
            Matcher head = FUNCTION.matcher(function);
            String name = head.lookingAt()
                    ? head.group(1)
                    : file.getFileName().toString().replaceAll("\\..*", "");
            UPDATE.matcher(function)
                    .results()
                    .filter(update -> CONTENT_COLUMN.matcher(update.group(2)).find())
                    .forEach(update -> found.add(name + " " + update.group(1)));
            PARTS.matcher(function).results().forEach(_ -> found.add(name + " version_part"));
        }
        return found;
    }
}
