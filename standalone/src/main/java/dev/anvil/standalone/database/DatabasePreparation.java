package dev.anvil.standalone.database;

import dev.anvil.metadata.database.Schema;
import dev.anvil.postgres.database.PostgresSession;
import dev.anvil.postgres.server.PreparedDatabases;
import java.io.IOException;
import java.nio.file.Path;

/** The program with which {@code standalone/training-run} creates the {@link PreparedDatabases} of a build. */
public final class DatabasePreparation {
    private DatabasePreparation() {}

    /** The argument is the file to write. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        new PreparedDatabases(Path.of(arguments[0])).create(System.getenv(), urls -> {
            Schema.GLOBAL.migrate(PostgresSession.dataSource(urls.global()));
            Schema.REGIONAL.migrate(PostgresSession.dataSource(urls.regional()));
        });
    }
}
