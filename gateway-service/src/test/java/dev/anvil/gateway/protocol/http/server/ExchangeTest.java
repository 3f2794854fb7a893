package dev.anvil.gateway.protocol.http.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.anvil.gateway.protocol.http.SelfSigned;
import dev.anvil.gateway.security.admission.SlowTransferDetector;
import dev.anvil.testkit.Seed;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the server promises to the thread of a request, with real sockets. */
@ParameterizedClass
@ValueSource(booleans = {false, true})
@Timeout(120)
@SuppressWarnings("NullAway.Init") // The static fields are set before all tests.
class ExchangeTest {
    private static final String GET = "GET /a HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n";
    private static final byte[] CONTENT = new byte[12 << 20];

    @TempDir
    static Path folder;

    private static SSLContext trust;

    @Parameter
    boolean tls;

    private final CountDownLatch takenBack = new CountDownLatch(1);

    @BeforeAll
    static void prepare() throws Exception {
        trust = SelfSigned.write(folder).context();
        new Random(Seed.value()).nextBytes(CONTENT);
    }

    private TestServer server(TestServer.Handler handler) {
        return new TestServer(tls ? folder : null, 1_000, handler);
    }

    private Socket connect(TestServer server) throws IOException {
        Socket socket = tls ? trust.getSocketFactory().createSocket() : new Socket();
        socket.setReceiveBufferSize(16 << 10);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(60_000);
        socket.connect(new InetSocketAddress("localhost", server.port()));
        return socket;
    }

    private static void send(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
    }

    private static String readAll(Socket socket) throws IOException {
        return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
    }

    /** Overwrites its buffers whenever it gets them back, as the drives do with those of a parked download. */
    private void sendFromReusedBuffers(Exchange exchange, SlowTransferDetector transfer) throws IOException {
        ByteBuffer[] units = {ByteBuffer.allocateDirect(200_000), ByteBuffer.allocate(300_000)};
        exchange.begin(TestServer.head(200, CONTENT.length), transfer);
        while (exchange.sentBytes() < CONTENT.length) {
            int at = Math.toIntExact(exchange.sentBytes());
            for (ByteBuffer unit : units) {
                int count = Math.min(unit.capacity(), CONTENT.length - at);
                unit.clear().put(CONTENT, at, count).flip();
                at += count;
            }
            boolean sent = exchange.trySend(units, 0, transfer);
            for (ByteBuffer unit : units) {
                unit.clear().put(new byte[unit.capacity()]).flip();
            }
            while (!sent) {
                takenBack.countDown();
                exchange.awaitDrained(Duration.ofMillis(100), transfer);
                sent = exchange.trySend(Loan.NOTHING, 0, transfer);
            }
        }
        exchange.end(transfer);
    }

    @Test
    void buffersThatWereTakenBackAreNotSent() throws Exception {
        try (TestServer server = server(this::sendFromReusedBuffers);
                Socket client = connect(server)) {
            send(client, GET);
            takenBack.await();
            String response = readAll(client);
            byte[] body = response.substring(response.indexOf("\r\n\r\n") + 4).getBytes(StandardCharsets.ISO_8859_1);
            assertThat(Arrays.mismatch(body, CONTENT)).isNegative();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {65_535, 1 << 30})
    void buffersThatWereTakenBackAreNotSentByHttp2(int window) throws Exception {
        try (TestServer server = server(this::sendFromReusedBuffers);
                Http2Client client = new Http2Client(connect(server), window)) {
            client.request(1, "GET", "/a", true);
            takenBack.await();
            assertThat(Arrays.mismatch(client.body(1), CONTENT)).isNegative();
        }
    }

    @Test
    void unreadBodyWaitsInTheSocket() throws Exception {
        CountDownLatch blocked = new CountDownLatch(1);
        try (TestServer server = server((exchange, transfer) -> {
                    blocked.await();
                    boolean same = Arrays.equals(TestServer.readBody(exchange, transfer), CONTENT);
                    TestServer.answer(exchange, 200, "same: " + same);
                });
                Socket client = connect(server)) {
            client.setSendBufferSize(16 << 10);
            send(
                    client,
                    "PUT /a HTTP/1.1\r\nHost: x\r\nConnection: close\r\nContent-Length: " + CONTENT.length
                            + "\r\n\r\n");
            AtomicInteger sent = new AtomicInteger();
            FutureTask<String> upload = new FutureTask<>(() -> {
                for (; sent.get() < CONTENT.length; sent.addAndGet(4_096)) {
                    client.getOutputStream().write(CONTENT, sent.get(), 4_096);
                }
                return readAll(client);
            });
            Thread.startVirtualThread(upload);
            AtomicInteger before = new AtomicInteger();
            await().until(() -> sent.get() > 0 && before.getAndSet(sent.get()) == sent.get());
            long used = server.memory.usedBytes();
            blocked.countDown();
            assertThat(used).isLessThan(256 << 10);
            assertThat(upload.get()).endsWith("same: true");
        }
    }

    @Test
    void clientThatHasClosedItsOutputGetsAllResponses() throws Exception {
        try (TestServer server = server((exchange, transfer) -> {
                    exchange.begin(TestServer.head(200, 1 << 20), transfer);
                    exchange.send(new ByteBuffer[] {ByteBuffer.allocate(1 << 20)}, transfer);
                    exchange.end(transfer);
                });
                Socket client = connect(server)) {
            send(client, "GET /a HTTP/1.1\r\nHost: x\r\n\r\n".repeat(2));
            client.shutdownOutput();
            assertThat(readAll(client).split("HTTP/1.1 200 OK", -1))
                    .hasSize(3)
                    .filteredOn(response -> response.length() > 1 << 20)
                    .hasSize(2);
        }
    }

    @Test
    void bodyThatEndsEarlyIsNotTakenForComplete() throws Exception {
        CountDownLatch failed = new CountDownLatch(2);
        try (TestServer server = server((exchange, transfer) -> {
                    assertThatThrownBy(() -> TestServer.readBody(exchange, transfer))
                            .isInstanceOf(ClientDisconnectedException.class);
                    failed.countDown();
                });
                Socket client = connect(server);
                Http2Client http2 = new Http2Client(connect(server), 65_535)) {
            send(client, "PUT /a HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n1\r\na\r\n");
            client.shutdownOutput();
            http2.request(1, "PUT", "/a", false, "content-length", "2");
            http2.data(1, new byte[1], true);
            failed.await();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {9, 11})
    void responseWithAnotherLengthThanAnnouncedIsAborted(int length) throws Exception {
        try (TestServer server = server((exchange, transfer) -> {
                    exchange.begin(TestServer.head(200, 10), transfer);
                    exchange.send(new ByteBuffer[] {ByteBuffer.allocate(5)}, transfer);
                    assertThatIllegalStateException().isThrownBy(() -> {
                        exchange.send(new ByteBuffer[] {ByteBuffer.allocate(length - 5)}, transfer);
                        exchange.end(transfer);
                    });
                });
                Socket client = connect(server)) {
            send(client, "GET /a HTTP/1.1\r\nHost: x\r\n\r\n");
            assertThat(readAll(client)).endsWith("\r\n\r\n" + "\0".repeat(length == 9 ? 9 : 5));
        }
    }

    @Test
    void refusedStreamsWithoutABodyKeepNothingAndDoNotBlockOthers() throws Exception {
        try (TestServer server = server(
                (exchange, _) -> TestServer.answer(exchange, exchange.request().length() > 0 ? 403 : 200, "answer"))) {
            List<Http2Client> strangers = new ArrayList<>();
            for (int i = 0; i < 9; i++) {
                Http2Client stranger = new Http2Client(connect(server), 65_535);
                strangers.add(stranger);
                for (int stream = 1; stream < 240; stream += 2) {
                    stranger.request(stream, "PUT", "/a", false, "content-length", "100");
                }
                for (int answered = 0; answered < 120; ) {
                    answered += stranger.next().type() == Http2Client.DATA ? 1 : 0;
                }
            }
            await().untilAsserted(() -> assertThat(server.memory.usedBytes()).isZero());
            try (Http2Client client = new Http2Client(connect(server), 65_535)) {
                client.request(1, "GET", "/a", true);
                assertThat(client.body(1)).asString().isEqualTo("answer");
            }
            for (Http2Client stranger : strangers) {
                stranger.close();
            }
        }
    }

    @Test
    void unreadAnswersToPingsAreCharged() throws Exception {
        Semaphore arrived = new Semaphore(0);
        try (TestServer server = server((exchange, _) -> {
                    TestServer.answer(exchange, 204, "");
                    arrived.release();
                });
                Http2Client client = new Http2Client(connect(server), 0)) {
            // Without the charge, Netty's own limit closes the connection after 10,000 answers.
            for (int stream = 1; server.memory.usedBytes() < 1 << 20; stream += 2) {
                client.ping(1_000);
                client.request(stream, "GET", "/a", true);
                assertThat(arrived.tryAcquire(1, TimeUnit.MINUTES)).isTrue();
            }
        }
    }

    @Test
    void connectionThatLeavesKeyUpdatesUnreadIsClosed() throws Exception {
        try (TestServer server = new TestServer(folder, 1_000, (_, _) -> {});
                SSLSocket client = (SSLSocket) trust.getSocketFactory().createSocket()) {
            client.setEnabledProtocols(new String[] {"TLSv1.3"});
            client.setReceiveBufferSize(2_048);
            client.connect(new InetSocketAddress("localhost", server.port()));
            // After the first one, each handshake is a key update. The buffer of a socket takes at most 4 MiB.
            assertThatIOException().isThrownBy(() -> {
                for (int i = 0; i < 500_000; i++) {
                    client.startHandshake();
                }
            });
        }
    }

    @Test
    void windowOfAnUploadIsChargedBeforeItIsUsed() throws Exception {
        CountDownLatch running = new CountDownLatch(1);
        CountDownLatch finish = new CountDownLatch(1);
        try (TestServer server = server((exchange, _) -> {
                    running.countDown();
                    finish.await();
                    TestServer.answer(exchange, 200, "");
                });
                Http2Client client = new Http2Client(connect(server), 0)) {
            client.request(1, "PUT", "/a", false);
            running.await();
            long used = server.memory.usedBytes();
            finish.countDown();
            assertThat(used).isGreaterThan(Http2FrameRouter.WINDOW_BYTES);
        }
    }

    @Test
    void oneConnectionRunsAllItsStreamsAtOnce() throws Exception {
        CountDownLatch running = new CountDownLatch(Http2FrameRouter.MAX_STREAMS);
        try (TestServer server = server((exchange, _) -> {
                    running.countDown();
                    running.await();
                    TestServer.answer(exchange, 200, "answer");
                });
                Http2Client client = new Http2Client(connect(server), 65_535)) {
            for (int i = 0; i < Http2FrameRouter.MAX_STREAMS; i++) {
                client.request(2 * i + 1, "GET", "/a", true);
            }
            for (int answered = 0; answered < Http2FrameRouter.MAX_STREAMS; ) {
                Http2Client.Frame frame = client.next();
                assertThat(frame.type()).isNotEqualTo(Http2Client.RST_STREAM);
                answered += frame.endsStream() ? 1 : 0;
            }
        }
    }

    @Test
    void cancelledStreamEndsTheWaitOfItsRequest() throws Exception {
        CountDownLatch failed = new CountDownLatch(1);
        try (TestServer server = server((exchange, transfer) -> {
                    assertThatThrownBy(() -> sendFromReusedBuffers(exchange, transfer))
                            .isInstanceOf(ClientDisconnectedException.class);
                    failed.countDown();
                });
                Http2Client client = new Http2Client(connect(server), 0)) {
            client.request(1, "GET", "/a", true);
            takenBack.await();
            client.cancel(1);
            failed.await();
        }
    }

    @Test
    void connectionsBeyondTheLimitWaitForTheirTurn() throws Exception {
        int count = 3 * ClientConnections.SPARE + 100;
        AtomicInteger running = new AtomicInteger();
        CountDownLatch finish = new CountDownLatch(1);
        try (TestServer server = new TestServer(null, 8, (exchange, _) -> {
            running.incrementAndGet();
            finish.await();
            TestServer.answer(exchange, 200, "answer");
        })) {
            List<Socket> clients = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                clients.add(new Socket("localhost", server.port()));
                send(clients.getLast(), GET);
            }
            AtomicInteger before = new AtomicInteger();
            await().until(() -> running.get() > 8 && before.getAndSet(running.get()) == running.get());
            int accepted = running.get();
            finish.countDown();
            assertThat(accepted).isLessThan(count);
            for (Socket client : clients) {
                try (client) {
                    assertThat(readAll(client)).endsWith("answer");
                }
            }
        }
    }

    @Test
    void stoppingCompletesRunningRequestsAndClosesIdleConnections() throws Exception {
        CountDownLatch running = new CountDownLatch(2);
        CountDownLatch finish = new CountDownLatch(1);
        try (TestServer server = server((exchange, _) -> {
                    if (exchange.request().path().equals("/slow")) {
                        running.countDown();
                        finish.await();
                    }
                    TestServer.answer(exchange, 200, "answer");
                });
                Socket idle = connect(server);
                Socket busy = connect(server);
                Http2Client http2 = new Http2Client(connect(server), 65_535)) {
            send(idle, "GET /a HTTP/1.1\r\nHost: x\r\n\r\n");
            assertThat(idle.getInputStream().read()).isEqualTo('H');
            send(busy, "GET /slow HTTP/1.1\r\nHost: x\r\n\r\n");
            http2.request(1, "GET", "/slow", true);
            running.await();
            Thread stopping = Thread.startVirtualThread(server::stop);
            assertThat(readAll(idle)).endsWith("answer");
            finish.countDown();
            assertThat(readAll(busy)).contains("Connection: close").endsWith("answer");
            assertThat(http2.body(1)).asString().isEqualTo("answer");
            stopping.join();
        }
    }
}
