package dev.anvil.benchmarks.s3;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/** Reads the endpoint and the keys of a running instance of Anvil from the file that it writes. */
final class InstanceEnvFileReader {
    private InstanceEnvFileReader() {}

    /** @throws IllegalArgumentException if no instance is running in the folder */
    static Map<String, String> of(Path instance) throws IOException {
        return of(instance, "anvil.env");
    }

    static Map<String, String> of(Path instance, String name) throws IOException {
        Path file = instance.resolve(name);
        if (!Files.exists(file)) {
            throw new IllegalArgumentException("no running Anvil in " + instance + " (there is no " + file
                    + "); start one: anvil up --data " + instance);
        }
        Map<String, String> variables = new LinkedHashMap<>();
        for (String line : Files.readAllLines(file)) {
            int equals = line.indexOf('=');
            if (equals > 0) {
                variables.put(
                        line.substring(0, equals), line.substring(equals + 1).replaceAll("^'|'$", ""));
            }
        }
        return variables;
    }
}
