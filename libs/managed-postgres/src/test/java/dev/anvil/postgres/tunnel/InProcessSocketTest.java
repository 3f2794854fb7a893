package dev.anvil.postgres.tunnel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.runtime.database.InProcessSocketFactory;
import dev.anvil.runtime.setting.PostgresUrl;
import dev.anvil.testkit.Seed;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import javax.net.SocketFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class InProcessSocketTest {
    private final InProcessSocket socket = new InProcessSocket();
    private final Pipe pipe = socket.otherEnd();

    @Test
    void driverReachesAPortOfThisProcessUntilItIsClosed() throws Exception {
        byte[] sent = new byte[1_000_003];
        Seed.random().nextBytes(sent);
        LoopbackPort port = new LoopbackPort(0, client -> {
            for (byte[] bytes = client.read(); bytes.length > 0; bytes = client.read()) {
                client.write(bytes);
            }
        });
        PostgresUrl url = PostgresUrl.parse("URL", "postgres://user@127.0.0.1:" + port.port() + "/name");
        SocketFactory factory = new InProcessSocketFactory(String.valueOf(port.port()));

        try (port;
                Socket echo = factory.createSocket()) {
            assertThat(InProcessSocketFactory.useIfPossible(url).jdbcUrl()).contains("socketFactory");
            Future<?> written = write(echo, sent);
            assertThat(echo.getInputStream().readNBytes(sent.length)).isEqualTo(sent);
            written.get();
        }

        assertThat(InProcessSocketFactory.useIfPossible(url)).isEqualTo(url);
        assertThatIOException().isThrownBy(factory::createSocket);
    }

    @Test
    void readTimesOutAndCanBeRepeated() throws IOException {
        socket.setSoTimeout(1);
        assertThatThrownBy(() -> socket.getInputStream().read()).isInstanceOf(SocketTimeoutException.class);

        pipe.write(new byte[] {-1});
        assertThat(socket.getInputStream().read()).isEqualTo(255);
    }

    @Test
    void lastAnswerArrivesBeforeTheEnd() throws IOException {
        pipe.write(new byte[] {1, 2});
        pipe.close();

        assertThat(socket.getInputStream().readAllBytes()).containsExactly(1, 2);
        assertThat(socket.getInputStream().read()).isNegative();
        assertThatIOException().isThrownBy(() -> socket.getOutputStream().write(1));
    }

    @Test
    void writerWaitsForTheReaderUntilTheEnd() throws IOException {
        Future<?> written = write(socket, new byte[10 << 20]);
        assertThat(pipe.read()).isNotEmpty();
        assertThat(written).isNotDone();

        pipe.close();
        assertThatThrownBy(written::get).hasCauseInstanceOf(IOException.class);
    }

    private static Future<?> write(Socket target, byte[] bytes) {
        FutureTask<Boolean> task = new FutureTask<>(() -> {
            target.getOutputStream().write(bytes);
            return true;
        });
        Thread.startVirtualThread(task);
        return task;
    }
}
