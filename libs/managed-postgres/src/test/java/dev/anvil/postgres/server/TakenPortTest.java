package dev.anvil.postgres.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.postgres.database.PostgresSession;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.sql.SQLException;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.ThrowingConsumer;

/** Another user of the machine listens on the port of the included PostgreSQL. */
class TakenPortTest {
    private static final String PASSWORD = "5e".repeat(32);
    private static final int SHORT_MESSAGE_BYTES = 8;
    private static final int CLEARTEXT_PASSWORD = 3;

    @Test
    void servicesAndCommandsDoNotRevealThePassword() throws Exception {
        assertSendsNothing(port -> PostgresSession.open(
                        EmbeddedPostgres.urls(port, PASSWORD).regional())
                .close());
    }

    @Test
    void theSupervisionDoesNotRevealThePassword() throws Exception {
        assertSendsNothing(
                port -> new LocalServer(port, PASSWORD).connect("postgres").close());
    }

    private static void assertSendsNothing(ThrowingConsumer<Integer> client) throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.ofLiteral(EmbeddedPostgres.LOCALHOST))) {
            FutureTask<Integer> firstByte = new FutureTask<>(() -> askForPassword(server));
            Thread.startVirtualThread(firstByte);
            assertThatThrownBy(() -> client.accept(server.getLocalPort()))
                    .isInstanceOf(SQLException.class)
                    .hasMessageContaining("requireAuth");
            assertThat(firstByte.get()).isEqualTo(-1);
        }
    }

    private static int askForPassword(ServerSocket server) throws IOException {
        try (Socket socket = server.accept()) {
            DataInputStream in = new DataInputStream(socket.getInputStream());
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            int length = in.readInt();
            // Requests for encryption precede the startup message.
            while (length == SHORT_MESSAGE_BYTES) {
                in.skipNBytes(Integer.BYTES);
                out.write('N');
                length = in.readInt();
            }
            in.skipNBytes(length - Integer.BYTES);
            out.write('R');
            out.writeInt(SHORT_MESSAGE_BYTES);
            out.writeInt(CLEARTEXT_PASSWORD);
            return in.read();
        }
    }
}
