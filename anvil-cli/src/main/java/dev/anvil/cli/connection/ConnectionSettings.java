package dev.anvil.cli.connection;

import dev.anvil.client.CaFile;
import dev.anvil.client.GatewayConnection;
import dev.anvil.datafolder.InstanceVariables;
import dev.anvil.model.CommandFailure;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** A server and the credentials to use. */
record ConnectionSettings(
        String host,
        int port,
        boolean tls,
        String clientId,
        String clientSecret,
        String sessionToken,
        String region,
        Optional<CaFile> caFile) {
    private static final int PROBE_TIMEOUT_MILLIS = 2_000;
    private static final String HTTP_1 = "HTTP/1.";

    /** Parses an endpoint: {@code HOST:PORT}, or a URL with http or https. */
    static ConnectionSettings of(
            String endpoint,
            String clientId,
            String clientSecret,
            String sessionToken,
            String region,
            Optional<CaFile> caFile) {
        String url = endpoint.contains("://") ? endpoint : "http://" + endpoint;
        try {
            URI uri = URI.create(url);
            boolean tls = "https".equals(uri.getScheme());
            if (uri.getHost() != null && (tls || "http".equals(uri.getScheme()))) {
                if (!tls && caFile.isPresent()) {
                    throw new CommandFailure("--ca-file (or " + InstanceVariables.CA_FILE + ") needs TLS, but '"
                            + endpoint + "' does not use it: give https://HOST:PORT, or omit the option");
                }
                int port = uri.getPort() >= 0 ? uri.getPort() : tls ? 443 : 80;
                return new ConnectionSettings(
                        uri.getHost(), port, tls, clientId, clientSecret, sessionToken, region, caFile);
            }
        } catch (IllegalArgumentException _) {
            throw invalidEndpoint(endpoint);
        }
        throw invalidEndpoint(endpoint);
    }

    private static CommandFailure invalidEndpoint(String endpoint) {
        return new CommandFailure(
                "'" + endpoint + "' is not a valid endpoint: give HOST:PORT, or https://HOST:PORT for TLS");
    }

    GatewayConnection connect() {
        return caFile.map(file -> new GatewayConnection(host, port, file, clientId, clientSecret))
                .orElseGet(() -> new GatewayConnection(host, port, tls, clientId, clientSecret))
                .withCredentials(clientId, clientSecret, sessionToken);
    }

    /** The gateway answers requests of S3 on the same port. */
    S3Profile s3() {
        return new S3Profile(url(), region, clientId, clientSecret, sessionToken, caFile.orElse(null));
    }

    /** Returns the address of S3 on the same port. */
    URI url() {
        return URI.create((tls ? "https://" : "http://") + host + ":" + port);
    }

    /** Returns whether the server answers HTTP/1.1, but not HTTP/2, like the port of S3 alone. */
    boolean speaksOnlyHttp1() {
        if (tls) {
            return false;
        }
        try {
            String toHttp2 = answerTo("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");
            return toHttp2.equals(HTTP_1)
                    || (toHttp2.isEmpty()
                            && answerTo("GET /ready HTTP/1.0\r\n\r\n").equals(HTTP_1));
        } catch (IOException _) {
            // The caller reports that the server is unreachable.
            return false;
        }
    }

    /** Returns the first bytes of the answer. */
    private String answerTo(String request) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(InetAddress.getAllByName(host)[0], port), PROBE_TIMEOUT_MILLIS);
            socket.setSoTimeout(PROBE_TIMEOUT_MILLIS);
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readNBytes(HTTP_1.length()), StandardCharsets.US_ASCII);
        }
    }

    @Override
    public String toString() {
        return host + ":" + port + " as " + clientId;
    }
}
