package dev.anvil.postgres.drive;

import dev.anvil.model.DurableFile;
import dev.anvil.postgres.server.EmbeddedPostgres;
import dev.anvil.postgres.server.LocalServer;
import dev.anvil.postgres.server.PostgresTools;
import dev.anvil.postgres.tunnel.LoopbackPort;
import dev.anvil.postgres.tunnel.Pipe;
import dev.anvil.postgres.tunnel.SocketPipe;
import dev.anvil.postgres.tunnel.Tunnels;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.springframework.util.FileSystemUtils;

/**
 * The server of a copy during a recovery. It has no network, because code in a forged copy could otherwise take the
 * ports of the stopped instance and receive the keys of its clients. A relay leads the driver to its Unix socket.
 */
final class IsolatedServer implements AutoCloseable {
    private static final Duration REPLAY_TIMEOUT = Duration.ofHours(24);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final String STARTING_UP = "57P03";

    private final PostgresTools tools;

    /** The path of a socket has at most 107 bytes, so the data folder may be too deep for it. */
    private final Path sockets = Files.createTempDirectory("anvil-");

    private final LoopbackPort relay = new LoopbackPort(0, this::forward);

    IsolatedServer(PostgresTools tools) throws IOException {
        this.tools = tools;
    }

    private void forward(Pipe client) throws IOException {
        new Tunnels().forward(client, SocketPipe.connect(sockets.resolve(".s.PGSQL." + relay.port())), () -> true);
    }

    /** Returns when the replay has ended. */
    LocalServer start(String password) throws IOException, InterruptedException {
        LocalServer server = new LocalServer(relay.port(), password);
        PostgresConfigurationFiles.generate(tools.folder());
        DurableFile.write(tools.folder().settings(), """
                %s
                listen_addresses = ''
                unix_socket_directories = '%s'
                hot_standby = off
                restore_command = 'false'
                synchronous_commit = local""".formatted(EmbeddedPostgres.COMMON_SETTINGS, sockets));
        tools.sandboxed(List.of(), Optional.of(sockets))
                .start(REPLAY_TIMEOUT, DriveServer.ownSettings(server).toArray(String[]::new));
        while (true) {
            try (Connection _ = server.connect("postgres")) {
                return server;
            } catch (SQLException e) {
                if (!STARTING_UP.equals(e.getSQLState())) {
                    throw new IOException(
                            "its server does not start, see " + tools.folder().log(), e);
                }
                Thread.sleep(POLL_INTERVAL);
            }
        }
    }

    @Override
    public void close() throws IOException, InterruptedException {
        // The server must also stop after Ctrl-C, of which the caller must still learn.
        boolean interrupted = Thread.interrupted();
        try (relay) {
            var _ = tools.stop();
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
            FileSystemUtils.deleteRecursively(sockets);
        }
    }
}
