package dev.anvil.console.limit;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.catalina.Context;
import org.apache.catalina.LifecycleException;
import org.apache.catalina.connector.Connector;
import org.apache.catalina.startup.Tomcat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a Tomcat with few connections. */
@Timeout(300)
class EvictingHttp11ProtocolTest {
    private static final int CONNECTIONS = 12;
    private static final int MAX_CONNECTIONS = EvictingHttp11Protocol.SPARE_CONNECTIONS + CONNECTIONS;

    /** More than the buffers of a connection. */
    private static final int LARGE_BYTES = 16 << 20;

    private static final int PIECE_BYTES = 8 << 10;

    private final Tomcat tomcat = new Tomcat();
    private final Connector connector = new Connector(EvictingHttp11Protocol.class.getName());
    private final List<Socket> sockets = new ArrayList<>();
    private final Semaphore largeRequests = new Semaphore(0);
    private final CountDownLatch respond = new CountDownLatch(1);

    @BeforeEach
    void start(@TempDir Path folder) throws LifecycleException {
        tomcat.setBaseDir(folder.toString());
        tomcat.setSilent(true);
        connector.setPort(0);
        connector.setProperty("address", "127.0.0.1");
        connector.setProperty("maxConnections", String.valueOf(MAX_CONNECTIONS));
        connector.setProperty("socket.txBufSize", "65536");
        tomcat.setConnector(connector);
        Context context = tomcat.addContext("", null);
        context.getPipeline().addValve(new ConnectionActivityValve());
        Tomcat.addServlet(context, "pages", new Pages()).addMapping("/");
        tomcat.start();
    }

    @AfterEach
    void stop() throws IOException, LifecycleException {
        respond.countDown();
        for (Socket socket : sockets) {
            socket.close();
        }
        tomcat.stop();
        tomcat.destroy();
    }

    private final class Pages extends HttpServlet {
        @Override
        protected void doPost(HttpServletRequest request, HttpServletResponse response) throws IOException {
            if (request.getRequestURI().equals("/admitted")) {
                ConnectionActivityValve.markAdmitted(request);
            }
            largeRequests.release();
            try {
                respond.await();
            } catch (InterruptedException e) {
                throw new IOException(e);
            }
            request.getInputStream().transferTo(OutputStream.nullOutputStream());
        }

        @Override
        protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
            if (request.getRequestURI().equals("/small")) {
                return;
            }
            if (request.getRequestURI().equals("/admitted")) {
                ConnectionActivityValve.markAdmitted(request);
            }
            largeRequests.release();
            try {
                respond.await();
            } catch (InterruptedException e) {
                throw new IOException(e);
            }
            response.setContentLength(LARGE_BYTES);
            byte[] piece = new byte[PIECE_BYTES];
            for (int sent = 0; sent < LARGE_BYTES; sent += PIECE_BYTES) {
                response.getOutputStream().write(piece);
            }
        }
    }

    @Test
    void responsesThatAreNotReadMakeRoomForNewConnectionsUnlessTheyWereAdmitted() throws Exception {
        Socket download = send(get("/admitted"));
        largeRequests.acquire();
        for (int i = 1; i < MAX_CONNECTIONS; i++) {
            send(get("/large"));
            largeRequests.acquire();
        }
        respond.countDown();

        assertThat(reader(send(get("/small"))).readLine()).startsWith("HTTP/1.1 200");
        assertThat(download.getInputStream().readNBytes(LARGE_BYTES).length).isEqualTo(LARGE_BYTES);
    }

    @Test
    void bodiesThatDoNotArriveMakeRoomForNewConnectionsUnlessTheyWereAdmitted() throws Exception {
        String post = "POST %s HTTP/1.1\r\nHost: localhost\r\nContent-Length: 2\r\n\r\na";
        Socket upload = send(post.formatted("/admitted"));
        largeRequests.acquire();
        for (int i = 1; i < MAX_CONNECTIONS; i++) {
            send(post.formatted("/form"));
            largeRequests.acquire();
        }
        respond.countDown();

        assertThat(reader(send(get("/small"))).readLine()).startsWith("HTTP/1.1 200");
        upload.getOutputStream().write('b');
        assertThat(reader(upload).readLine()).startsWith("HTTP/1.1 200");
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET /small", "GET /small HTTP/1.1\r\nHost: localhost\r\nContent-Length: 1\r\n\r\n"})
    void unfinishedRequestsDisplaceOnlyThoseOfTheirAddress(String unfinished) throws Exception {
        Socket honest = send("GET /small HTTP/1.1\r\n");
        Semaphore closed = new Semaphore(0);
        for (int i = 0; i < CONNECTIONS / 2; i++) {
            Socket hostile = send(InetAddress.ofLiteral("127.0.0.2"), unfinished);
            hostile.setSoTimeout(0);
            var _ = CompletableFuture.runAsync(
                            new FutureTask<>(hostile.getInputStream()::readAllBytes), Thread::startVirtualThread)
                    .thenRun(closed::release);
        }

        // A quarter of the connections may be unfinished, including the honest one.
        assertThat(closed.tryAcquire(CONNECTIONS / 4 + 1, 50, TimeUnit.SECONDS)).isTrue();
        honest.getOutputStream().write("Host: localhost\r\n\r\n".getBytes(US_ASCII));
        assertThat(reader(honest).readLine()).startsWith("HTTP/1.1 200");
    }

    @Test
    void connectionWithManyRequestsAheadIsClosed() throws IOException {
        Socket socket = send(get("/small").repeat(2 * EvictingHttp11Protocol.MAX_REQUESTS_IN_A_ROW));
        List<String> lines = reader(socket).lines().toList();
        assertThat(lines)
                .filteredOn(line -> line.startsWith("HTTP/1.1 200"))
                .hasSize(EvictingHttp11Protocol.MAX_PIPELINED_REQUESTS);
        assertThat(lines).containsOnlyOnce("Connection: close");
    }

    @Test
    void connectionIsKeptWhileTheServerWaitsBetweenRequests() throws IOException {
        Socket socket = send("");
        BufferedReader responses = reader(socket);
        for (int i = 0; i < 4 * EvictingHttp11Protocol.MAX_REQUESTS_IN_A_ROW; i++) {
            if (i % 8 == 0) {
                // Otherwise this thread could always be faster than the server.
                LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
            }
            socket.getOutputStream().write(get("/small").getBytes(US_ASCII));
            assertThat(responses.lines().takeWhile(line -> !line.isEmpty()))
                    .isNotEmpty()
                    .doesNotContain("Connection: close");
        }
    }

    private static String get(String path) {
        return "GET " + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n";
    }

    private Socket send(String requests) throws IOException {
        return send(InetAddress.getLoopbackAddress(), requests);
    }

    private Socket send(InetAddress from, String requests) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), connector.getLocalPort(), from, 0);
        sockets.add(socket);
        // Less than the time after which Tomcat ends a write.
        socket.setSoTimeout(15_000);
        socket.getOutputStream().write(requests.getBytes(US_ASCII));
        return socket;
    }

    private static BufferedReader reader(Socket socket) throws IOException {
        return new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
    }
}
