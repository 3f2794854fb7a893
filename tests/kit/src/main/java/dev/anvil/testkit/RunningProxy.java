package dev.anvil.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A proxy that runs with its file from {@code deploy/proxy}, and serves HTTPS on a free port. */
public record RunningProxy(ChildProcess process, Path folder, int port) implements AutoCloseable {
    private static final int SHOWN_LINES = 40;

    public static RunningProxy start(
            ProxyKind kind, Path folder, ProxyKind.Gateways gateways, Path certificate, Path key) {
        try {
            Files.createDirectories(folder);
            Files.copy(certificate, folder.resolve(ProxyKind.CERTIFICATE));
            Files.copy(key, folder.resolve(ProxyKind.KEY));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        int port = FreePorts.one();
        ChildProcess process = new Tool(folder, Map.of()).start(kind.prepare(folder, port, gateways));
        process.await("the proxy listens", () -> listens(port));
        return new RunningProxy(process, folder, port);
    }

    private static boolean listens(int port) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        } catch (IOException _) {
            return false;
        }
    }

    public URI endpoint() {
        return URI.create("https://localhost:" + port);
    }

    /** Returns the end of the proxy's output, for failure messages. */
    public String output() {
        try {
            Path errors = folder.resolve("error.log");
            List<String> lines = (process.output() + (Files.exists(errors) ? Files.readString(errors) : ""))
                    .lines()
                    .toList();
            return String.join("\n", lines.subList(Math.max(0, lines.size() - SHOWN_LINES), lines.size()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Kills the proxy, because Caddy would wait for the requests of its clients. */
    @Override
    public void close() {
        List<ProcessHandle> workers = process.process().descendants().toList();
        process.kill();
        workers.forEach(ProcessHandle::destroyForcibly);
    }
}
