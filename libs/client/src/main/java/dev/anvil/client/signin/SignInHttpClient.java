package dev.anvil.client.signin;

import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.FailureMessage;
import dev.anvil.model.io.LimitedExchange;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import javax.net.ssl.SSLContext;

/** Sends forms and reads small documents. */
final class SignInHttpClient implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final LimitedExchange EXCHANGE = new LimitedExchange(1 << 20, TIMEOUT);

    private final HttpClient http;

    SignInHttpClient(SSLContext tls) {
        this.http =
                HttpClient.newBuilder().connectTimeout(TIMEOUT).sslContext(tls).build();
    }

    /** Sends a request of Nimbus, whose own client reads responses of any size. */
    HTTPResponse send(HTTPRequest request) {
        HttpResponse<String> received = request.getMethod() == HTTPRequest.Method.GET
                ? send(HttpRequest.newBuilder(request.getURI()))
                : post(request.getURI(), request.getBody());
        HTTPResponse response = new HTTPResponse(received.statusCode());
        // A provider may serve its configuration as a file without this type.
        response.setHeader("Content-Type", "application/json");
        response.setBody(received.body());
        return response;
    }

    HttpResponse<String> post(URI url, String form) {
        return send(HttpRequest.newBuilder(url)
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(form)));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) {
        HttpRequest built = request.header("Accept", "application/json").build();
        try {
            return EXCHANGE.send(http, built, BodyHandlers.ofString());
        } catch (IOException e) {
            throw new CommandFailure(built.uri().resolve("/") + " cannot be reached: " + FailureMessage.of(e), e);
        }
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
