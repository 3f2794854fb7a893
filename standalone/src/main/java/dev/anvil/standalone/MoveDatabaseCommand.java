package dev.anvil.standalone;

import dev.anvil.cli.output.Terminal;
import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.DataFolderFormat;
import dev.anvil.datafolder.DataFolderOwner;
import dev.anvil.datafolder.EnvFile;
import dev.anvil.datafolder.InstanceLock;
import dev.anvil.datafolder.InvokedCommandName;
import dev.anvil.model.CommandFailure;
import dev.anvil.postgres.DatabaseUrls;
import dev.anvil.postgres.database.DatabaseMove;
import dev.anvil.postgres.database.LocalCatalogue;
import dev.anvil.postgres.database.PostgresServerUrl;
import dev.anvil.standalone.database.DatabaseWiring;
import dev.anvil.standalone.output.StartupProgress;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = MoveDatabaseCommand.NAME,
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Move the databases of a running instance from the included PostgreSQL to another server.",
        footer = {
            "",
            "The instance serves requests while the rows are copied, and refuses them for a few seconds at the end. If"
                    + " the command fails or is interrupted, the instance keeps the included PostgreSQL.",
            "",
            "Example:",
            "  anvil admin database move postgres://anvil:PASSWORD@db.example.com:5432"
        })
final class MoveDatabaseCommand implements Callable<Integer> {
    /** One argument for the parser, so that the help and the errors show the command as people type it. */
    static final String NAME = "admin database move";

    @Parameters(
            paramLabel = "URL",
            description =
                    "The new server, PostgreSQL 15 or later: postgres://USER:PASSWORD@HOST:PORT. With -, it is read"
                            + " from standard input, so that other users do not see the password in the list of processes.")
    private String url = "";

    @Option(
            names = "--name-prefix",
            paramLabel = "PREFIX",
            defaultValue = "anvil",
            description = "The databases are PREFIX_global and PREFIX_regional (default: ${DEFAULT-VALUE}). They are"
                    + " created if they do not exist, and must be empty otherwise.")
    private String namePrefix = "";

    @Option(
            names = "--data",
            paramLabel = "DIR",
            defaultValue = DataFolder.DEFAULT,
            description = "The data folder of the instance (default: ${DEFAULT-VALUE}).")
    private Path data = DataFolder.defaultPath(System.getenv());

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (!namePrefix.matches("[a-z][a-z0-9_]{0,49}")) {
            throw new CommandFailure("--name-prefix is '" + namePrefix + "': use up to 50 characters of a-z, 0-9 and _,"
                    + " beginning with a letter");
        }
        DataFolder folder = new DataFolder(data);
        DataFolderOwner.require(folder);
        DataFolderFormat.require(folder);
        folder.requireNotEphemeral();
        DatabaseUrls sources = includedDatabases(folder);
        PostgresServerUrl server = PostgresServerUrl.parse(url.equals("-") ? firstLineOfInput() : url);
        // Flyway would report each of its steps.
        ((ch.qos.logback.classic.Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME))
                .setLevel(ch.qos.logback.classic.Level.OFF);
        Thread interrupted = new Thread(() -> System.err.println(
                Files.exists(folder.databases())
                        ? "The databases were moved."
                        : "The move was interrupted. Unless " + folder.databases()
                                + " appears, the instance keeps the included PostgreSQL."));
        Runtime.getRuntime().addShutdownHook(interrupted);
        Duration pause;
        try {
            pause = new DatabaseMove(
                            DatabaseWiring.schemas(),
                            sources,
                            server,
                            namePrefix,
                            new StartupProgress(System.out)::print)
                    .run();
        } finally {
            boolean _ = Runtime.getRuntime().removeShutdownHook(interrupted);
        }
        System.out.printf(Locale.ROOT, """
                The instance now uses PostgreSQL at %s. Requests were refused for %.1f s.
                %s has the URLs for later starts; add it to your backup of the secrets.
                %s is no longer used. Delete it when the new server has a backup, and so the folders `catalogue` of the drives.
                The same holds for all other nodes. Those that are stopped switch at their next start.
                """, server, pause.toMillis() / 1e3, folder.databases(), folder.postgres());
        return 0;
    }

    private static String firstLineOfInput() throws IOException {
        if (Terminal.isPresent()) {
            return Terminal.askSecret("URL: ").orElse("");
        }
        return Objects.toString(
                new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).readLine(), "");
    }

    private static DatabaseUrls includedDatabases(DataFolder folder) throws IOException {
        if (Files.notExists(folder.lock())) {
            throw new CommandFailure(folder + " is not the data folder of an instance: give it with --data DIR");
        }
        if (Files.exists(folder.databases())) {
            throw new CommandFailure("the databases already have a server of their own: see " + folder.databases());
        }
        if (!Files.exists(folder.env()) || InstanceLock.holder(folder).isEmpty()) {
            throw new CommandFailure("no running instance in " + folder + ": start it with `"
                    + InvokedCommandName.asTyped() + " up --detach --data " + folder + "`");
        }
        DatabaseUrls urls = DatabaseUrls.of(EnvFile.read(folder.nodeEnv()).values())
                .orElseThrow(() -> new CommandFailure(
                        "this node has no database: run the command on a node with the role metadata"));
        if (!new LocalCatalogue(folder).hasAddress(urls)) {
            throw new CommandFailure("the instance does not use the included PostgreSQL, but the server at "
                    + PostgresServerUrl.parse(urls.regional()) + ": move its databases with the tools of PostgreSQL");
        }
        return urls;
    }
}
