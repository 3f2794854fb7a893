package dev.anvil.postgres.drive;

import dev.anvil.model.DurableFile;
import dev.anvil.postgres.server.EmbeddedPostgres;
import dev.anvil.postgres.server.PostgresFolder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The configuration of PostgreSQL can run commands and admit users, so it is never taken from a drive. Copies run with
 * generated files, and those of the operator return from the encrypted part of the {@link RecoveryRecord}.
 */
final class PostgresConfigurationFiles {
    private static final String FOLDER = "postgres/data/";
    private static final Map<String, String> GENERATED = Map.of(
            "postgresql.conf", "include_if_exists = 'anvil.conf'\n",
            "postgresql.auto.conf", "",
            "pg_hba.conf", EmbeddedPostgres.CLIENTS + "local all,replication all scram-sha-256\n",
            "pg_ident.conf", "");

    private PostgresConfigurationFiles() {}

    static void generate(PostgresFolder copy) throws IOException {
        for (Map.Entry<String, String> file : GENERATED.entrySet()) {
            DurableFile.write(copy.data().resolve(file.getKey()), file.getValue());
        }
    }

    /** Leaves out the comments, which would be most of the record that each round reads from each drive. */
    static InstanceFiles read(PostgresFolder primary) throws IOException {
        Map<String, String> contents = new HashMap<>();
        for (String name : GENERATED.keySet()) {
            Path file = primary.data().resolve(name);
            if (!Files.notExists(file)) {
                byte[] settings = Files.readAllLines(file, StandardCharsets.ISO_8859_1).stream()
                        .filter(line -> !line.isBlank() && !line.stripLeading().startsWith("#"))
                        .collect(Collectors.joining("\n", "", "\n"))
                        .getBytes(StandardCharsets.ISO_8859_1);
                contents.put(FOLDER + name, Base64.getEncoder().encodeToString(settings));
            }
        }
        return new InstanceFiles(contents);
    }

    /** If the primary lacked one of these files, the generated one stays. */
    static void restore(InstanceFiles files, PostgresFolder recovered) throws IOException {
        for (String name : GENERATED.keySet()) {
            if (files.contents().containsKey(FOLDER + name)) {
                DurableFile.write(recovered.data().resolve(name), files.content(FOLDER + name));
            }
        }
    }
}
