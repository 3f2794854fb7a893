package dev.anvil.gateway.protocol.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.anvil.gateway.security.admission.SlowTransferDetector;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Seed;
import io.netty.util.ResourceLeakDetector;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.apache.catalina.LifecycleException;
import org.apache.catalina.connector.Connector;
import org.apache.catalina.startup.Tomcat;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

/**
 * Sends the same odd and mutated bytes to the server and to an unchanged Tomcat. The server may refuse more than
 * Tomcat, but each request that it accepts must be one that Tomcat accepts, with the same target and the same body.
 * Otherwise a proxy and the gateway could disagree about where a request ends.
 *
 * <p>{@code -Danvil.fuzz.seconds=3600} prolongs the run, and {@code -Danvil.seed=N} repeats it.
 */
@RunsIn({Level.CI, Level.ATTACKS})
@Isolated("It turns on the detection of leaks for the whole JVM.")
class Http1ParserFuzzIT {
    private static final int MIN_RUNS = 3_000;
    private static final Duration MIN_TIME = Duration.ofSeconds(Long.getLong("anvil.fuzz.seconds", 0) / 16);

    private static final String HOST = "Host: localhost:9000\r\n";
    private static final String LAST = "GET /last HTTP/1.1\r\n" + HOST + "\r\n";
    private static final String CHUNKED = "Transfer-Encoding: chunked";
    private static final String CHUNKS = "3\r\nabc\r\n0\r\n\r\n";

    private static final List<String> VALID = List.of(
            "GET /bucket/a%20b?list-type=2&prefix=%2F HTTP/1.1\r\n" + HOST + "Accept: */*\r\n\r\n",
            "GET http://localhost:9000/bucket/a/../b HTTP/1.1\r\n" + HOST + "\r\n",
            "GET /bucket HTTP/1.0\r\nConnection: keep-alive\r\n\r\n",
            "GET /bucket HTTP/1.1\r\nHost: [::1]:9000\r\n\r\n",
            put("Content-Length: 3", "abc"),
            put("Content-Length: " + LAST.length(), LAST),
            put(CHUNKED, CHUNKS),
            put(CHUNKED, "003;a;b=\"c; d\"\r\nabc\r\n0;e=f\r\n\r\n"),
            put(CHUNKED, "3;name=value\r\nabc\r\nA\r\n0123456789\r\n0\r\nx-amz-checksum-crc32: AAAAAA==\r\n\r\n"));

    /** Netty's parser alone accepts these. */
    private static final List<String> ACCEPTED_BY_NETTY = List.of(
            put("Transfer-Encoding: gzip, chunked", CHUNKS),
            put(CHUNKED, "3;\r\nabc\r\n0\r\n\r\n"),
            put(CHUNKED, "3\r\nabc\r\n0;a=\r\n\r\n"),
            put(CHUNKED, ("1;" + "e".repeat(4_000) + "\r\na\r\n").repeat(250) + "0\r\n\r\n"),
            "GET / HTTP/1.1\r\n\r\n",
            "GET / HTTP/1.1\r\n" + HOST + "Host: other\r\n\r\n",
            "GET / HTTP/1.1\r\nHost: a b/c\r\n\r\n",
            "GET http://other/ HTTP/1.1\r\n" + HOST + "\r\n",
            "GET bucket/key HTTP/1.1\r\n" + HOST + "\r\n",
            "GET /bucket/\u00e4 HTTP/1.1\r\n" + HOST + "\r\n",
            "GET /bucket/a#b HTTP/1.1\r\n" + HOST + "\r\n",
            "GET /bucket/a%00b HTTP/1.1\r\n" + HOST + "\r\n",
            "GET /bucket/../%2e%2E/b HTTP/1.1\r\n" + HOST + "\r\n",
            "GET\013/ HTTP/1.1\r\n" + HOST + "\r\n",
            "GET / HTTP/1.2\r\n" + HOST + "\r\n",
            "GET / HTTP/9.9\r\n" + HOST + "\r\n",
            "GET / http/1.1\r\n" + HOST + "\r\n",
            "GET / HTTP/1.1\r\n" + HOST + "a: b\r\n".repeat(5_000) + "\r\n",
            "GET /" + "a".repeat(20_000) + " HTTP/1.1\r\n" + HOST + "a: " + "b".repeat(20_000) + "\r\n\r\n",
            "GET / HTTP/1.1\r\n" + HOST + "Sec-WebSocket-Key1: a\r\nSec-WebSocket-Key2: b\r\n\r\n");

    private static final List<String> FRAGMENTS = List.of(
            "\r\n",
            "\n",
            "\r",
            " ",
            "\t",
            "\0",
            "\013",
            "\177",
            "\u00a0",
            ":",
            ";",
            ",",
            "\"",
            "=",
            "+",
            "-",
            "0",
            "3",
            "0x",
            "%",
            "%2e",
            "/",
            "/..",
            "?",
            "#",
            "@",
            ".",
            "[",
            "]",
            "\r\n ",
            "\r\n\r\n",
            "0\r\n\r\n",
            "chunked",
            "identity",
            "HTTP/1.0",
            HOST,
            CHUNKED + "\r\n",
            "Content-Length: 3\r\n",
            "Content-Length: 0\r\n");

    private static final Pattern ACCEPTED = Pattern.compile("<<[^>]*>>");

    @TempDir
    static Path folder;

    private static String put(String field, String body) {
        return "PUT /bucket/key HTTP/1.1\r\n" + HOST + field + "\r\n\r\n" + body;
    }

    private static String describe(String method, String path, @Nullable String query, byte[] body) {
        String text = method + " " + path + "?" + Objects.requireNonNullElse(query, "");
        return "<<" + URLEncoder.encode(text, StandardCharsets.UTF_8) + " "
                + HexFormat.of().formatHex(body) + ">>";
    }

    private static void echo(Exchange exchange, SlowTransferDetector transfer) {
        RequestHead head = exchange.request();
        try {
            byte[] body = TestServer.readBody(exchange, transfer);
            TestServer.answer(exchange, 200, describe(head.method(), head.path(), head.query(), body));
        } catch (IOException _) {
            TestServer.answer(exchange, 400, "");
        }
    }

    private static final class Echo extends HttpServlet {
        @Override
        protected void service(HttpServletRequest request, HttpServletResponse response) throws IOException {
            byte[] body = request.getInputStream().readAllBytes();
            String text = describe(request.getMethod(), request.getRequestURI(), request.getQueryString(), body);
            response.setContentLength(text.length());
            response.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
        }
    }

    /** Allows the characters in paths that keys can contain. */
    private static Tomcat startTomcat() throws LifecycleException {
        Tomcat tomcat = new Tomcat();
        tomcat.setBaseDir(folder.toString());
        tomcat.setPort(0);
        Connector connector = tomcat.getConnector();
        connector.setEncodedSolidusHandling("passthrough");
        connector.setEncodedReverseSolidusHandling("passthrough");
        connector.setAllowBackslash(true);
        Map.of(
                        "address", "127.0.0.1",
                        "relaxedPathChars", "\"<>[\\]^`{|}",
                        "relaxedQueryChars", "\"<>[\\]^`{|}",
                        "maxHttpRequestHeaderSize", String.valueOf(RequestHead.MAX_BYTES))
                .forEach((name, value) ->
                        assertThat(connector.setProperty(name, value)).isTrue());
        Tomcat.addServlet(tomcat.addContext("", null), "echo", new Echo()).addMapping("/*");
        tomcat.start();
        return tomcat;
    }

    @Test
    void serverAcceptsOnlyWhatTomcatReadsInTheSameWay() throws Exception {
        ResourceLeakDetector.Level usual = ResourceLeakDetector.getLevel();
        ResourceLeakDetector.setLevel(ResourceLeakDetector.Level.PARANOID);
        ListAppender<ILoggingEvent> leaks = new ListAppender<>();
        leaks.start();
        Logger detector = (Logger) LoggerFactory.getLogger(ResourceLeakDetector.class);
        detector.addAppender(leaks);
        Tomcat tomcat = startTomcat();
        try (TestServer server = new TestServer(null, 1_000, Http1ParserFuzzIT::echo)) {
            Random random = Seed.random();
            int reference = tomcat.getConnector().getLocalPort();
            for (String request : VALID) {
                assertThat(accepted(server.port(), request + LAST, random))
                        .as(request)
                        .hasSize(2)
                        .isEqualTo(accepted(reference, request + LAST, random));
            }
            for (String request : ACCEPTED_BY_NETTY) {
                assertThat(accepted(server.port(), request + LAST, random))
                        .as(request)
                        .isEmpty();
            }
            long end = System.nanoTime() + MIN_TIME.toNanos();
            int compared = 0;
            for (int run = 0; run < MIN_RUNS || System.nanoTime() - end < 0; run++) {
                String input = mutate(VALID.get(random.nextInt(VALID.size())), random) + LAST;
                List<String> ours = accepted(server.port(), input, random);
                if (!ours.isEmpty()) {
                    compared++;
                    assertThat(accepted(reference, input, random))
                            .as(URLEncoder.encode(input, StandardCharsets.ISO_8859_1))
                            .startsWith(ours.toArray(String[]::new));
                }
            }
            assertThat(compared).isGreaterThan(MIN_RUNS / 10);
            // Netty reports a leak at the first allocation after the collection of the buffer.
            System.gc();
            assertThat(accepted(server.port(), LAST, random)).hasSize(1);
            assertThat(leaks.list).isEmpty();
        } finally {
            ResourceLeakDetector.setLevel(usual);
            detector.detachAppender(leaks);
            tomcat.stop();
            tomcat.destroy();
        }
    }

    private static String mutate(String request, Random random) {
        StringBuilder text = new StringBuilder(request);
        for (int changes = 1 + random.nextInt(3); changes > 0; changes--) {
            int at = random.nextInt(text.length());
            String fragment = FRAGMENTS.get(random.nextInt(FRAGMENTS.size()));
            switch (random.nextInt(4)) {
                case 0 -> text.insert(at, fragment);
                case 1 -> text.replace(at, at + 1, fragment);
                case 2 -> text.delete(at, at + 1 + random.nextInt(3));
                default -> text.insert(Math.max(0, text.indexOf("\r\n", at) + 2 * random.nextInt(2)), fragment);
            }
        }
        return text.toString();
    }

    /** Sends the input in two packets, and returns the requests that the server has seen. */
    private static List<String> accepted(int port, String input, Random random) throws IOException {
        byte[] bytes = input.getBytes(StandardCharsets.ISO_8859_1);
        int split = random.nextInt(bytes.length);
        ByteArrayOutputStream responses = new ByteArrayOutputStream();
        try (Socket socket = new Socket("127.0.0.1", port)) {
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(60_000);
            try {
                socket.getOutputStream().write(bytes, 0, split);
                socket.getOutputStream().write(bytes, split, bytes.length - split);
                socket.shutdownOutput();
                socket.getInputStream().transferTo(responses);
            } catch (SocketException _) {
                // A server may reset the connection after a refusal.
            }
        }
        return ACCEPTED.matcher(responses.toString(StandardCharsets.ISO_8859_1))
                .results()
                .map(MatchResult::group)
                .toList();
    }
}
