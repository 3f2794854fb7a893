package dev.anvil.console.browser;

import dev.anvil.testkit.FreePorts;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs nginx with {@code deploy/proxy/nginx/console.conf} in front of two replicas. */
final class ConsoleProxy implements AutoCloseable {
    private static final Path NGINX = Path.of("/usr/sbin/nginx");
    private static final int START_LIMIT_SECONDS = 30;

    private final Process process;
    private final int port;

    private ConsoleProxy(Process process, int port) {
        this.process = process;
        this.port = port;
    }

    static boolean isInstalled() {
        return Files.isExecutable(NGINX) && Files.isExecutable(Path.of("/usr/bin/openssl"));
    }

    /** @param folder an empty folder for the configuration */
    static ConsoleProxy start(Path folder, String first, String second) throws IOException, InterruptedException {
        run(
                        folder,
                        "openssl",
                        "req",
                        "-x509",
                        "-newkey",
                        "rsa:2048",
                        "-nodes",
                        "-days",
                        "2",
                        "-subj",
                        "/CN=localhost",
                        "-keyout",
                        "key.pem",
                        "-out",
                        "cert.pem")
                .waitFor();
        int port = FreePorts.one();
        String config = Files.readString(Path.of("../../deploy/proxy/nginx/console.conf"));
        for (List<String> change : List.of(
                List.of("console-1.internal:9001", first),
                List.of("console-2.internal:9001", second),
                List.of("listen 443", "listen 127.0.0.1:" + port),
                List.of("tls/fullchain.pem", folder.resolve("cert.pem").toString()),
                List.of("tls/privkey.pem", folder.resolve("key.pem").toString()))) {
            if (!config.contains(change.getFirst())) {
                throw new AssertionError("console.conf has no '" + change.getFirst() + "'");
            }
            config = config.replace(change.getFirst(), change.getLast());
        }
        Files.writeString(folder.resolve("nginx.conf"), """
                pid nginx.pid;
                error_log stderr warn;
                events {}
                http {
                  access_log off;
                %s
                }
                """.formatted(config));
        ConsoleProxy proxy = new ConsoleProxy(
                run(folder, NGINX.toString(), "-p", folder.toString(), "-c", "nginx.conf", "-g", "daemon off;"), port);
        proxy.awaitStart(folder);
        return proxy;
    }

    private static Process run(Path folder, String... command) throws IOException {
        return new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(new File(folder.toFile(), "output")))
                .start();
    }

    private void awaitStart(Path folder) throws IOException, InterruptedException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_LIMIT_SECONDS);
        while (!isListening()) {
            if (process.waitFor(50, TimeUnit.MILLISECONDS) || System.nanoTime() > end) {
                close();
                throw new AssertionError("nginx did not start:\n" + Files.readString(folder.resolve("output")));
            }
        }
    }

    private boolean isListening() {
        try (Socket _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    String url() {
        return "https://localhost:" + port;
    }

    @Override
    public void close() throws InterruptedException {
        process.destroy();
        process.waitFor();
    }
}
