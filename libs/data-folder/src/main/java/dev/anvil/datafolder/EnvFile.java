package dev.anvil.datafolder;

import dev.anvil.model.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** A file with lines {@code NAME=value} that a shell can source. Values with special characters are quoted. */
public record EnvFile(Map<String, String> values) {
    private static final Pattern NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");
    private static final Pattern UNQUOTED = Pattern.compile("[A-Za-z0-9_./:@%+,=~-]*");

    public EnvFile {
        values = Collections.unmodifiableMap(new LinkedHashMap<>(values));
        values.forEach((name, value) -> {
            if (!NAME.matcher(name).matches() || value.indexOf('\n') >= 0 || value.indexOf('\0') >= 0) {
                throw new IllegalArgumentException("not allowed in an environment file: " + name);
            }
        });
    }

    public static EnvFile parse(String text) {
        Map<String, String> values = new LinkedHashMap<>();
        for (String line : text.lines().map(String::strip).toList()) {
            int equals = line.indexOf('=');
            if (!line.startsWith("#") && equals > 0) {
                String name = line.substring(0, equals).strip().replaceFirst("^export\\s+", "");
                values.put(name, unquoted(line.substring(equals + 1).strip()));
            }
        }
        return new EnvFile(values);
    }

    public static EnvFile read(Path file) throws IOException {
        return parse(Files.readString(file));
    }

    public Optional<String> get(String name) {
        return Optional.ofNullable(values.get(name));
    }

    public String render() {
        StringBuilder text = new StringBuilder();
        values.forEach((name, value) ->
                text.append(name).append('=').append(quoted(value)).append('\n'));
        return text.toString();
    }

    /** Writes the file atomically, readable by its owner only. */
    public void write(Path file) throws IOException {
        DurableFile.write(file, render());
    }

    private static String quoted(String value) {
        return UNQUOTED.matcher(value).matches() ? value : "'" + value.replace("'", "'\\''") + "'";
    }

    public static String unquoted(String value) {
        if (value.length() >= 2 && value.startsWith("'") && value.endsWith("'")) {
            return value.substring(1, value.length() - 1).replace("'\\''", "'");
        }
        if (value.length() >= 2 && value.startsWith("\"") && value.endsWith("\"")) {
            return value.substring(1, value.length() - 1);
        }
        return value;
    }

    /** Contains the names only, because values are secret. */
    @Override
    public String toString() {
        return "EnvFile" + values.keySet();
    }

    /** Returns no values if the file does not exist. */
    public static Map<String, String> valuesIn(Path file) throws IOException {
        return Files.notExists(file) ? Map.of() : read(file).values();
    }
}
