package dev.anvil.benchmarks.s3;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

@RunsIn(Level.CI)
class S3BenchmarkCommandTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @Test
    void bucketWithOtherObjectsIsKept() throws IOException {
        HttpServer store = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        store.createContext("/", S3BenchmarkCommandTest::answerLikeAStoreWithObjectsOfOthers);
        store.start();
        try {
            int code = new CommandLine(new S3BenchmarkCommand())
                    .setOut(new PrintWriter(out))
                    .setErr(new PrintWriter(err))
                    .execute(
                            "--endpoint=http://127.0.0.1:" + store.getAddress().getPort(),
                            "--access-key=key",
                            "--secret-key=secret",
                            "--bucket=shared",
                            "--workload=delete",
                            "--objects=3",
                            "--clients=1",
                            "--size=1KiB",
                            "--json");

            assertThat(err.toString()).isEmpty();
            assertThat(out.toString()).startsWith("{\"target\":").contains("\"requests\":3", "\"failures\":0");
            assertThat(code).isZero();
        } finally {
            store.stop(0);
        }
    }

    @Test
    void existingObjectsAreReadButNeitherOverwrittenNorDeleted() throws IOException {
        Map<String, Set<String>> paths = new ConcurrentHashMap<>();
        HttpServer store = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        store.createContext("/", exchange -> {
            paths.computeIfAbsent(exchange.getRequestMethod(), _ -> ConcurrentHashMap.newKeySet())
                    .add(exchange.getRequestURI().getPath());
            answerLikeAStoreWithObjectsOfOthers(exchange);
        });
        store.start();
        try {
            int code = new CommandLine(new S3BenchmarkCommand())
                    .setOut(new PrintWriter(out))
                    .execute(
                            "--endpoint=http://127.0.0.1:" + store.getAddress().getPort(),
                            "--access-key=key",
                            "--secret-key=secret",
                            "--bucket=shared",
                            "--existing",
                            "--workload=get,put,delete",
                            "--objects=3",
                            "--clients=1",
                            "--duration=1s",
                            "--size=1KiB");

            assertThat(code).isZero();
            assertThat(paths.get("GET")).allMatch(path -> path.matches("/shared/object-00000000[012]"));
            assertThat(paths.get("PUT")).allMatch(path -> path.matches("/shared/object-00000000[012]-.+"));
            assertThat(paths.get("DELETE")).isEqualTo(paths.get("PUT"));
        } finally {
            store.stop(0);
        }
    }

    private static void answerLikeAStoreWithObjectsOfOthers(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.getRequestBody().readAllBytes();
            boolean deletesBucket = exchange.getRequestMethod().equals("DELETE")
                    && exchange.getRequestURI().getPath().equals("/shared");
            byte[] answer = (deletesBucket ? "<Error><Code>BucketNotEmpty</Code></Error>" : "")
                    .getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(deletesBucket ? 409 : 200, answer.length == 0 ? -1 : answer.length);
            exchange.getResponseBody().write(answer);
        }
    }
}
