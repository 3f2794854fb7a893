package dev.anvil.metadata.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A database is refused if a migration that was applied to it has been edited since. */
class VersionedMigrationsTest {
    private static final Path FOLDER = Path.of("src/main/resources/db");

    /** The output of {@code sha256sum} for the migrations of the last release; see docs/releases.md. */
    private static final String RELEASED = "";

    @Test
    void onlyReleasedMigrationsAreFrozen() throws IOException, NoSuchAlgorithmException {
        if (RELEASED.isEmpty()) {
            assertThat(migrations())
                    .as("nothing is released yet, so edit the baseline instead of adding a migration")
                    .map(file -> FOLDER.relativize(file).toString())
                    .containsExactlyInAnyOrder("global/V1__baseline.sql", "regional/V1__baseline.sql");
        } else {
            assertThat(hashes())
                    .as("add a new migration instead of editing a released one")
                    .containsAll(RELEASED.lines().toList());
        }
    }

    private static List<Path> migrations() throws IOException {
        try (Stream<Path> files = Files.walk(FOLDER)) {
            return files.filter(file -> file.getFileName().toString().startsWith("V"))
                    .toList();
        }
    }

    private static List<String> hashes() throws IOException, NoSuchAlgorithmException {
        List<String> lines = new ArrayList<>();
        for (Path file : migrations()) {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file));
            lines.add(HexFormat.of().formatHex(hash) + "  " + FOLDER.relativize(file));
        }
        return lines;
    }
}
