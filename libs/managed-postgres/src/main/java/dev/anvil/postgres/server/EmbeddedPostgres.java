package dev.anvil.postgres.server;

import dev.anvil.model.CommandFailure;
import dev.anvil.model.DurableFile;
import dev.anvil.postgres.DatabaseUrls;
import dev.anvil.runtime.port.PortBinding;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.runtime.setting.InvalidSettingException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.springframework.util.FileSystemUtils;

/**
 * A PostgreSQL server with the two databases of the catalogue. It is started by {@code pg_ctl} in a session of its own,
 * so that Ctrl-C does not stop it; it is stopped after the services.
 */
public final class EmbeddedPostgres implements AutoCloseable {
    static final String USER = "anvil";
    static final String GLOBAL = "anvil_global";
    public static final String REGIONAL = "anvil_regional";
    public static final String LOCALHOST = "127.0.0.1";

    /** The settings of the primary and of its standbys. */
    public static final String COMMON_SETTINGS = """
            listen_addresses = '127.0.0.1'
            unix_socket_directories = ''
            max_connections = 400
            shared_buffers = 64MB
            fsync = on
            jit = off""";

    /** The content of {@code pg_hba.conf}. */
    public static final String CLIENTS = "host all,replication all 127.0.0.1/32 scram-sha-256\n";

    /**
     * The superuser has no password, so no session can run programs or write files. Our user gets only what standbys,
     * failovers, moves and further regions need. It can read files only in the data of the server, as a rewind does.
     * Each line is a transaction.
     */
    private static final String SETUP = """
            create user %1$s createdb replication password '%2$s'
            grant pg_monitor, pg_checkpoint, pg_signal_backend, pg_signal_autovacuum_worker to %1$s
            grant execute on function pg_promote, pg_switch_wal to %1$s
            grant execute on function pg_ls_dir(text, bool, bool), pg_stat_file(text, bool) to %1$s
            grant execute on function pg_read_binary_file(text), pg_read_binary_file(text, int8, int8, bool) to %1$s
            grant set on parameter deadlock_timeout to %1$s
            alter database postgres owner to %1$s
            create database %3$s owner %1$s strategy = file_copy
            create database %4$s owner %1$s strategy = file_copy
            """;

    private static final Duration TIMEOUT = Duration.ofSeconds(120);

    /** After a crash, PostgreSQL first replays its log, which must not be interrupted on a slow disk. */
    private static final Duration START_TIMEOUT = Duration.ofHours(1);

    private final PostgresTools tools;
    private final int port;
    private final DatabaseUrls urls;
    private final PrimarySettingsFile settings;
    private final PostgresRestarter restarter;
    private final SpaceMonitor space;

    private EmbeddedPostgres(
            PostgresTools tools,
            int port,
            String password,
            SpaceReserve reserve,
            PrimarySettingsFile settings,
            boolean full) {
        this.tools = tools;
        this.port = port;
        this.urls = urls(port, password);
        this.settings = settings;
        this.restarter = new PostgresRestarter(tools.folder(), () -> {
            reserve.prepareStart();
            tools.start(START_TIMEOUT);
        });
        this.space = new SpaceMonitor(reserve, full, Duration.ZERO, settings::setFull);
        space.start();
    }

    /** Starts a server without standbys. */
    public static EmbeddedPostgres start(
            Path root, String password, Map<String, String> environment, Consumer<String> progress)
            throws IOException, InterruptedException {
        return start(root, password, environment, progress, StandbySettings.NONE);
    }

    public static EmbeddedPostgres start(
            Path root,
            String password,
            Map<String, String> environment,
            Consumer<String> progress,
            StandbySettings standbys)
            throws IOException, InterruptedException {
        PostgresFolder folder = new PostgresFolder(root);
        if (Files.exists(folder.memberMark())) {
            throw new CommandFailure("the catalogue in " + root + " is the copy of one member, and may be outdated: if"
                    + " the other members are lost for good, run `anvil recover --sole-member`");
        }
        Files.createDirectories(root);
        // Finding the file store reads the table of all mounts, so it is done once.
        SpaceReserve reserve = new SpaceReserve(folder.reserve(), Files.getFileStore(root)::getUsableSpace);
        reserve.prepareStart();
        PostgresTools tools = PostgresTools.of(folder, environment);
        if (!hasDatabases(root)) {
            progress.accept("creating the databases");
            createDatabases(folder, tools, password);
        }
        requireVersion(folder);
        tools.stop()
                .ifPresent(pid -> progress.accept(
                        "stopped the PostgreSQL process of an anvil that was killed (process " + pid + ")"));
        int port = choosePort(folder);
        boolean full = SpaceMonitor.isFull(reserve);
        PrimarySettingsFile settings = new PrimarySettingsFile(tools, port, reserve, full, standbys);
        settings.write();
        DurableFile.write(folder.port(), port + "\n");
        tools.start(START_TIMEOUT);
        return new EmbeddedPostgres(tools, port, password, reserve, settings, full);
    }

    /** On a full disk, gives up the reserve, so that the start of the instance can write its files. */
    public static void makeRoomForStart(Path root) throws IOException {
        new SpaceReserve(new PostgresFolder(root).reserve(), root.toFile()::getUsableSpace).prepareStart();
    }

    public static boolean hasDatabases(Path root) {
        return Files.exists(new PostgresFolder(root).data());
    }

    /** Stops the server if an instance that was killed has left it running. */
    public static void stopIfOrphaned(Path root, Map<String, String> environment)
            throws IOException, InterruptedException {
        if (hasDatabases(root)) {
            var _ = PostgresTools.of(new PostgresFolder(root), environment).stop();
        }
    }

    /** The processes of the server apply the settings shortly afterwards. */
    public void configure(StandbySettings standbys) throws IOException, InterruptedException {
        settings.setStandbys(standbys);
    }

    public int port() {
        return port;
    }

    /** Returns whether the URLs have the form of those of an included server, with a generated password. */
    public static boolean looksIncluded(DatabaseUrls urls) {
        return urls.global().matches("postgres://" + USER + ":[0-9a-f]{64}@" + LOCALHOST + ":[0-9]+/" + GLOBAL);
    }

    /** Returns whether the URLs belong to the server in this folder, which is the case if node.env was sourced. */
    public static boolean isOwn(Path root, String password, DatabaseUrls urls) throws IOException {
        Path file = new PostgresFolder(root).port();
        return Files.exists(file)
                && urls(Integer.parseInt(Files.readString(file).strip()), password)
                        .equals(urls);
    }

    public DatabaseUrls urls() {
        return urls;
    }

    public static DatabaseUrls urls(int port, String password) {
        String server = "postgres://" + USER + ":" + password + "@" + LOCALHOST + ":" + port + "/";
        return new DatabaseUrls(server + GLOBAL, server + REGIONAL);
    }

    /**
     * Creates the data in a temporary folder and renames it when it is complete, so that an interrupted start leaves no
     * partial data.
     */
    private static void createDatabases(PostgresFolder folder, PostgresTools tools, String password)
            throws IOException, InterruptedException {
        Path temporary = folder.unfinished();
        FileSystemUtils.deleteRecursively(temporary);
        Optional<PreparedDatabases> prepared = PreparedDatabases.ofThisProcess();
        if (prepared.isPresent()) {
            prepared.get().unpack(temporary, tools, password);
        } else {
            initialize(temporary, tools, password);
        }
        // The previous steps ran without fsync, so all files are synced here.
        tools.finishData();
    }

    private static void initialize(Path temporary, PostgresTools tools, String password)
            throws IOException, InterruptedException {
        tools.run(
                TIMEOUT,
                "",
                "initdb",
                "-D",
                temporary.toString(),
                "--username=postgres",
                "--auth=reject",
                "--encoding=UTF8",
                "--no-locale",
                "--data-checksums",
                "--no-sync");
        Files.writeString(temporary.resolve("pg_hba.conf"), CLIENTS);
        Files.writeString(
                temporary.resolve("postgresql.conf"),
                "\ninclude_if_exists = 'anvil.conf'\n",
                StandardOpenOption.APPEND);
        tools.execute(temporary, "postgres", SETUP.formatted(USER, password.replace("'", "''"), GLOBAL, REGIONAL));
    }

    static void requireVersion(PostgresFolder folder) throws IOException {
        String version = Files.readString(folder.versionFile()).strip();
        if (!version.equals(PostgresBinaries.MAJOR)) {
            throw new InvalidSettingException(
                    "--data",
                    folder.root().toString(),
                    "the databases were created by PostgreSQL " + version
                            + ", but this version of anvil includes PostgreSQL " + PostgresBinaries.MAJOR
                            + ": with the version of anvil that created them, run `anvil backup create --catalogue-only"
                            + " --to FOLDER`;"
                            + " then run `anvil backup restore` with this one (docs/operations/backup.md)");
        }
    }

    /** Keeps the port of the last start, unless it was taken in the meantime. */
    public static int choosePort(PostgresFolder folder) throws IOException {
        int last = Files.exists(folder.port())
                ? Integer.parseInt(Files.readString(folder.port()).strip())
                : 0;
        return PortBinding.bind(PortBinding.freeOrAny(new HostPort(LOCALHOST, last)))
                .port();
    }

    /** Leaves the server running without supervision, as if this process had been killed. */
    public void abandon() throws InterruptedException {
        space.close();
        restarter.close();
    }

    /** Ends all sessions and writes a checkpoint, so that the next start needs no recovery. */
    @Override
    public void close() throws IOException, InterruptedException {
        space.close();
        restarter.close();
        var _ = tools.stop();
    }
}
