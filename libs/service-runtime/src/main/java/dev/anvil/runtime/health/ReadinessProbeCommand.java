package dev.anvil.runtime.health;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;

/**
 * A readiness check for containers without a shell: exit code 0 or 1, and the first line of the response. Uses a plain
 * socket, because it starts a JVM for every check and should load few classes.
 */
public final class ReadinessProbeCommand {
    private static final int TIMEOUT_MILLIS = 5_000;

    private ReadinessProbeCommand() {}

    public static void main(String[] arguments) {
        String url = System.getenv().getOrDefault("HEALTH_URL", "http://127.0.0.1:20052/actuator/health/readiness");
        String statusLine;
        try {
            statusLine = readStatusLine(URI.create(url));
        } catch (IOException e) {
            statusLine = url + ": " + e.getMessage();
        }
        System.out.println(statusLine);
        System.exit(statusLine.contains(" 200") ? 0 : 1);
    }

    static String readStatusLine(URI health) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(health.getHost(), health.getPort()), TIMEOUT_MILLIS);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            OutputStream out = socket.getOutputStream();
            out.write(("GET " + health.getPath() + " HTTP/1.1\r\nHost: " + health.getHost()
                            + "\r\nConnection: close\r\n\r\n")
                    .getBytes(StandardCharsets.US_ASCII));
            String line = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII))
                    .readLine();
            return line == null ? "no response" : line;
        }
    }
}
