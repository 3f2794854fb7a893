package dev.anvil.cli.signin;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.anvil.client.signin.OpenIdClient;
import dev.anvil.model.CommandFailure;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Receives the browser when the provider redirects it to this machine after the sign-in (RFC 8252). Requests with
 * another state are answered with an error and otherwise ignored, because every page in the browser can send them.
 */
final class SignInRedirectServer implements AutoCloseable {
    private final HttpServer server;
    private final URI redirect;
    private final CompletableFuture<Map<String, String>> received = new CompletableFuture<>();
    private volatile OpenIdClient.@Nullable BrowserSignIn signIn;

    /** @param registered the URL that is registered at the provider; port 0 stands for any free port */
    SignInRedirectServer(URI registered) {
        try {
            server = HttpServer.create(
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), Math.max(0, registered.getPort())), 0);
        } catch (IOException e) {
            throw new CommandFailure(
                    "port " + registered.getPort() + " is in use: end the other process, or give another --redirect",
                    e);
        }
        redirect = URI.create(
                "http://" + registered.getHost() + ":" + server.getAddress().getPort() + registered.getRawPath());
        server.createContext("/", this::handle);
        server.start();
    }

    URI url() {
        return redirect;
    }

    /** Must be called before the browser is opened. */
    void expect(OpenIdClient.BrowserSignIn signIn) {
        this.signIn = signIn;
    }

    /** Returns the code for the expected sign-in. */
    String await(Duration limit) {
        try {
            Map<String, String> parameters = received.get(limit.toMillis(), TimeUnit.MILLISECONDS);
            String code = parameters.get("code");
            if (code == null) {
                throw new CommandFailure("the sign-in was refused: " + parameters.getOrDefault("error", "no code") + " "
                        + parameters.getOrDefault("error_description", ""));
            }
            return code;
        } catch (TimeoutException e) {
            throw new CommandFailure("no sign-in within " + limit.toMinutes() + " minutes", e);
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure("interrupted", e);
        }
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            OpenIdClient.BrowserSignIn expected = signIn;
            Map<String, String> parameters = parameters(exchange.getRequestURI().getRawQuery());
            boolean valid = expected != null
                    && exchange.getRequestURI().getPath().equals(redirect.getPath())
                    && expected.hasState(parameters.getOrDefault("state", ""));
            String page = valid
                    ? "The sign-in is complete. Return to the terminal; this page can be closed."
                    : "This is not the expected sign-in.";
            byte[] body = page.getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "text/plain; charset=utf-8");
            exchange.sendResponseHeaders(valid ? 200 : 400, body.length);
            exchange.getResponseBody().write(body);
            if (valid) {
                received.complete(parameters);
            }
        }
    }

    private static Map<String, String> parameters(@Nullable String query) {
        Map<String, String> parameters = new HashMap<>();
        for (String pair : (query == null ? "" : query).split("&", -1)) {
            int equals = pair.indexOf('=');
            if (equals > 0) {
                try {
                    parameters.put(
                            pair.substring(0, equals),
                            URLDecoder.decode(pair.substring(equals + 1), StandardCharsets.UTF_8));
                } catch (IllegalArgumentException _) {
                    // A request with an invalid encoding has no valid state.
                    return Map.of();
                }
            }
        }
        return parameters;
    }

    /** Waits a moment for the response to reach the browser. */
    @Override
    public void close() {
        server.stop(1);
    }
}
