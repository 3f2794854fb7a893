package dev.anvil.postgres;

import dev.anvil.datafolder.EnvFile;
import dev.anvil.model.CommandFailure;
import dev.anvil.runtime.setting.InvalidSettingException;
import dev.anvil.runtime.setting.PostgresUrl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The {@code postgres://} URLs of the two databases, with URL-encoded passwords. */
public record DatabaseUrls(String global, String regional) {
    /** For a node without access to databases. */
    public static final DatabaseUrls NONE = new DatabaseUrls("", "");

    private static final String GLOBAL = "GLOBAL_DATABASE_URL";
    private static final String REGIONAL = "REGIONAL_DATABASE_URL";

    /** Returns empty if the file does not exist. */
    public static Optional<DatabaseUrls> read(Path file) throws IOException {
        if (Files.notExists(file)) {
            return Optional.empty();
        }
        return Optional.of(of(EnvFile.read(file).values())
                .orElseThrow(() -> new CommandFailure(file + " must contain " + GLOBAL + " and " + REGIONAL)));
    }

    public Map<String, String> variables() {
        return new TreeMap<>(Map.of(GLOBAL, global, REGIONAL, regional));
    }

    public List<String> both() {
        return List.of(global, regional);
    }

    public static Optional<DatabaseUrls> of(Map<String, String> environment) {
        String global = environment.getOrDefault(GLOBAL, "").strip();
        String regional = environment.getOrDefault(REGIONAL, "").strip();
        if (global.isEmpty() && regional.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new DatabaseUrls(checked(global, GLOBAL, REGIONAL), checked(regional, REGIONAL, GLOBAL)));
    }

    private static String checked(String url, String name, String otherName) {
        if (url.isEmpty()) {
            throw new InvalidSettingException(
                    name,
                    "not set",
                    "set both database URLs, or unset " + otherName + " to use the embedded PostgreSQL");
        }
        PostgresUrl _ = PostgresUrl.parse(name, url);
        return url;
    }

    @Override
    public String toString() {
        return "DatabaseUrls[hidden]";
    }
}
