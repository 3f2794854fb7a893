package dev.anvil.metadata.database;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.jdbc.core.simple.JdbcClient;

/** A PostgreSQL server whose processes can be killed, and which recovers afterwards. */
public final class KillablePostgres implements AutoCloseable {
    private final Path data;
    private EmbeddedPostgres server;

    public KillablePostgres(Path data) throws IOException {
        this.data = data;
        this.server = started(0);
    }

    private EmbeddedPostgres started(int port) throws IOException {
        EmbeddedPostgres.Builder builder = EmbeddedPostgres.builder()
                .setDataDirectory(data)
                .setCleanDataDirectory(false)
                // If a process is killed, the kernel keeps data that was written but not synced. Only unwritten data is
                // lost.
                .setServerConfig("fsync", "off")
                .setServerConfig("synchronous_commit", "on")
                .setServerConfig("max_connections", "200");
        return (port == 0 ? builder : builder.setPort(port)).start();
    }

    /** Returns a standby that receives every commit before it is acknowledged. Restarts this server. */
    public KillablePostgres startStandby(Path folder) throws IOException {
        server.close();
        try (Stream<Path> files = Files.walk(data)) {
            for (Path file : files.toList()) {
                Files.copy(file, folder.resolve(data.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
        Files.createFile(folder.resolve("standby.signal"));
        Files.writeString(
                folder.resolve("postgresql.auto.conf"),
                "primary_conninfo = 'host=127.0.0.1 port=" + port() + " user=postgres'");
        Files.writeString(data.resolve("postgresql.auto.conf"), "synchronous_standby_names = '*'");
        start();
        return new KillablePostgres(folder);
    }

    public void promote() {
        if (!jdbcClient("postgres")
                .sql("select pg_promote()")
                .query(Boolean.class)
                .single()) {
            throw new IllegalStateException("the standby was not promoted");
        }
    }

    public void killAndStart() throws IOException {
        kill();
        start();
    }

    /** Kills all processes of the server with SIGKILL. */
    public void kill() throws IOException {
        long postmaster = Long.parseLong(
                Files.readAllLines(data.resolve("postmaster.pid")).getFirst().strip());
        ProcessHandle handle = ProcessHandle.of(postmaster).orElseThrow();
        List<ProcessHandle> all =
                Stream.concat(Stream.of(handle), handle.descendants()).toList();
        all.forEach(ProcessHandle::destroyForcibly);
        all.forEach(process -> process.onExit().join());
        server.close();
    }

    void start() throws IOException {
        server = started(port());
    }

    public int port() {
        return server.getPort();
    }

    public String create(String database) {
        JdbcClient.create(server.getPostgresDatabase())
                .sql("create database " + database + " encoding 'UTF8' template template0")
                .update();
        return "postgres://postgres:postgres@127.0.0.1:" + server.getPort() + "/" + database;
    }

    public JdbcClient jdbcClient(String database) {
        return JdbcClient.create(server.getDatabase("postgres", database));
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
