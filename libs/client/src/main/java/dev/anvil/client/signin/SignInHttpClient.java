package dev.anvil.client.signin;

import com.google.gson.JsonObject;
import dev.anvil.client.ClientFailure;
import dev.anvil.client.Json;
import dev.anvil.model.FailureMessage;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;

/** Sends forms and reads small documents. */
final class SignInHttpClient implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final int MAX_BYTES = 1 << 20;

    private final HttpClient http;

    record Response(int status, String body) {
        /** Returns the body as a JSON object, or an empty object if it is none. */
        JsonObject json() {
            return Json.parseObject(body);
        }
    }

    SignInHttpClient(SSLContext tls) {
        this.http =
                HttpClient.newBuilder().connectTimeout(TIMEOUT).sslContext(tls).build();
    }

    Response get(URI url) {
        return send(HttpRequest.newBuilder(url));
    }

    Response post(URI url, Map<String, String> form) {
        return send(HttpRequest.newBuilder(url)
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(encode(form))));
    }

    static String encode(Map<String, String> form) {
        return form.entrySet().stream()
                .map(pair -> URLEncoder.encode(pair.getKey(), StandardCharsets.UTF_8) + "="
                        + URLEncoder.encode(pair.getValue(), StandardCharsets.UTF_8))
                .collect(Collectors.joining("&"));
    }

    private Response send(HttpRequest.Builder request) {
        HttpRequest built =
                request.timeout(TIMEOUT).header("Accept", "application/json").build();
        try {
            HttpResponse<String> response = http.send(built, BodyHandlers.limiting(BodyHandlers.ofString(), MAX_BYTES));
            return new Response(response.statusCode(), response.body());
        } catch (IOException e) {
            throw new ClientFailure(built.uri().resolve("/") + " cannot be reached: " + FailureMessage.of(e), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClientFailure("interrupted", e);
        }
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
