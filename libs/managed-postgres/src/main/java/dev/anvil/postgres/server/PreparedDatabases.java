package dev.anvil.postgres.server;

import dev.anvil.model.EphemeralMode;
import dev.anvil.postgres.DatabaseUrls;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.springframework.util.FileSystemUtils;

/**
 * A ZIP file with the data folder of a PostgreSQL that has the empty catalogue. An ephemeral store unpacks it instead
 * of running {@code initdb} and the migrations (ADR 57).
 *
 * <p>The file has no password, no key and no id of a catalogue: each store gets its own. All copies do share the system
 * identifier, by which PostgreSQL refuses the standbys of other servers, so stores that keep data never use the file.
 */
public final class PreparedDatabases {
    private static final String FILE_PROPERTY = "anvil.prepared-databases";

    /** The templates would be a third of the files to unpack, and the log has the hash of the temporary password. */
    private static final String CLEAN_UP = """
            alter user %s password null
            delete from catalogue
            vacuum full pg_authid, catalogue
            update pg_database set datistemplate = false
            drop database template0
            drop database template1
            set wal_recycle = off
            select pg_switch_wal()
            """;

    private static final String ADD_IDENTITY = """
            alter user %s password '%s'
            insert into catalogue default values
            """;

    private final Path file;

    public PreparedDatabases(Path file) {
        this.file = file;
    }

    /** Returns the file that the launcher has named, if this store may use it. */
    static Optional<PreparedDatabases> ofThisProcess() {
        return Optional.ofNullable(System.getProperty(FILE_PROPERTY))
                .filter(_ -> EphemeralMode.isEnabled())
                .map(Path::of)
                .filter(Files::exists)
                .map(PreparedDatabases::new);
    }

    /** @param migrate creates the tables and functions */
    public void create(Map<String, String> environment, Consumer<DatabaseUrls> migrate)
            throws IOException, InterruptedException {
        PostgresFolder folder = new PostgresFolder(
                Files.createTempDirectory(file.toAbsolutePath().getParent(), "databases"));
        try {
            try (EmbeddedPostgres server =
                    EmbeddedPostgres.start(folder.root(), UUID.randomUUID().toString(), environment, _ -> {})) {
                migrate.accept(server.urls());
            }
            PostgresTools.of(folder, environment)
                    .execute(folder.data(), EmbeddedPostgres.REGIONAL, CLEAN_UP.formatted(EmbeddedPostgres.USER));
            Files.delete(folder.settings());
            Files.delete(folder.data().resolve("postmaster.opts"));
            pack(folder.data());
        } finally {
            FileSystemUtils.deleteRecursively(folder.root());
        }
    }

    private void pack(Path data) throws IOException {
        try (ZipOutputStream zip = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(file)));
                Stream<Path> all = Files.walk(data)) {
            List<Path> paths = all.skip(1).toList();
            for (Path path : paths) {
                boolean isFolder = Files.isDirectory(path);
                if (!isFolder && path.startsWith(data.resolve("pg_wal")) && isUnusedSegment(path)) {
                    continue;
                }
                zip.putNextEntry(new ZipEntry(data.relativize(path) + (isFolder ? "/" : "")));
                if (!isFolder) {
                    Files.copy(path, zip);
                }
            }
        }
    }

    /** PostgreSQL fills the next segment of its log with zeros in advance, and does so again if it is missing. */
    private static boolean isUnusedSegment(Path segment) throws IOException {
        try (InputStream content = Files.newInputStream(segment)) {
            return Arrays.equals(content.readNBytes(Long.BYTES), new byte[Long.BYTES]);
        }
    }

    /** Creates the data of a server whose user has this password. */
    void unpack(Path data, PostgresTools tools, String password) throws IOException, InterruptedException {
        PostgresFolder.createPrivate(data);
        try (ZipFile zip = new ZipFile(file.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                Path path = data.resolve(entry.getName()).normalize();
                if (!path.startsWith(data)) {
                    throw new IOException(file + " has an entry outside its folder: " + entry.getName());
                }
                if (entry.isDirectory()) {
                    Files.createDirectory(path);
                } else {
                    try (InputStream content = zip.getInputStream(entry)) {
                        Files.copy(content, path);
                    }
                }
            }
        }
        tools.execute(
                data,
                EmbeddedPostgres.REGIONAL,
                ADD_IDENTITY.formatted(EmbeddedPostgres.USER, password.replace("'", "''")));
    }
}
