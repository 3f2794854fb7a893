package dev.anvil.cli.minio;

import dev.anvil.cli.connection.RequestSigner;
import dev.anvil.client.XmlResponseElement;
import dev.anvil.model.FailureMessage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/** Sends requests to MinIO or Anvil. */
final class S3StoreClient implements AutoCloseable {
    /** @param headers with names in lower case */
    record Response<T>(Map<String, String> headers, T body) {
        String header(String name) {
            return headers.getOrDefault(name, "");
        }
    }

    private static final int MAX_ATTEMPTS = 6;
    private static final Duration FIRST_PAUSE = Duration.ofMillis(200);
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** Uploads must be faster than this. */
    private static final long MIN_BYTES_PER_SECOND = 128 << 10;

    private static final int MAX_MESSAGE = 300;
    private static final int FIRST_ERROR = 300;

    private final URI endpoint;
    private final RequestSigner signer;
    private final HttpClient http;
    private final InstantSource clock = InstantSource.system();

    S3StoreClient(URI endpoint, RequestSigner signer, SSLContext tls) {
        this.endpoint = endpoint;
        this.signer = signer;
        this.http = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(CONNECT_TIMEOUT)
                .sslContext(tls)
                .build();
    }

    Response<String> send(S3StoreRequest request) throws IOException, InterruptedException {
        return send(request, "");
    }

    /** Sends a request that can be repeated, several times if the store is busy or cannot be reached. */
    Response<String> send(S3StoreRequest request, String body) throws IOException, InterruptedException {
        return send(request, () -> signed(request, BodyPublishers.ofString(body), TIMEOUT));
    }

    /** Returns the items of all pages of a list of IAM. */
    List<XmlResponseElement> listIam(String action, String list, Map<String, String> parameters)
            throws IOException, InterruptedException {
        S3StoreRequest request = new S3StoreRequest("POST", "/");
        S3StoreRequest first = new S3StoreRequest("POST", "/", parameters, Map.of()).with("Action", action);
        URI uri = request.at(endpoint);
        List<XmlResponseElement> items = new ArrayList<>();
        String marker = "";
        do {
            String form = (marker.isEmpty() ? first : first.with("Marker", marker))
                    .at(endpoint)
                    .getRawQuery();
            XmlResponseElement page = XmlResponseElement.parse(send(request, () -> {
                                HttpRequest.Builder builder = HttpRequest.newBuilder(uri)
                                        .POST(BodyPublishers.ofString(form))
                                        .timeout(TIMEOUT);
                                signer.signForm(uri, form, clock.instant()).forEach(builder::header);
                                return builder.build();
                            })
                            .body())
                    .child(action + "Result");
            items.addAll(page.members(list));
            marker = page.text("Marker");
        } while (!marker.isEmpty());
        return items;
    }

    private Response<String> send(S3StoreRequest request, Supplier<HttpRequest> signed)
            throws IOException, InterruptedException {
        Duration pause = FIRST_PAUSE;
        for (int attempt = 1; ; attempt++) {
            try {
                HttpResponse<byte[]> response = http.send(signed.get(), BodyHandlers.ofByteArray());
                if (response.statusCode() >= FIRST_ERROR) {
                    throw failure(request, response, response.body());
                }
                return new Response<>(headers(response), new String(response.body(), StandardCharsets.UTF_8));
            } catch (IOException e) {
                if (attempt == MAX_ATTEMPTS
                        || (e instanceof S3StoreRequestException refused && !refused.isTemporary())) {
                    throw e instanceof S3StoreRequestException
                            ? e
                            : new IOException(endpoint + " cannot be reached: " + FailureMessage.of(e), e);
                }
                Thread.sleep(pause);
                pause = pause.multipliedBy(2);
            }
        }
    }

    /** Returns a small binary document. */
    byte[] download(S3StoreRequest request) throws IOException, InterruptedException {
        try (InputStream body = open(request).body()) {
            return body.readAllBytes();
        }
    }

    /** Returns the body of the response, or empty if the resource does not exist. */
    Optional<String> find(S3StoreRequest request) throws IOException, InterruptedException {
        return findResponse(request).map(Response::body);
    }

    /** Returns the response, or empty if the resource does not exist. */
    Optional<Response<String>> findResponse(S3StoreRequest request) throws IOException, InterruptedException {
        try {
            return Optional.of(send(request));
        } catch (S3StoreRequestException e) {
            if (e.isNotFound()) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Starts a download. The caller closes the body. */
    Response<InputStream> open(S3StoreRequest request) throws IOException, InterruptedException {
        HttpResponse<InputStream> response =
                http.send(signed(request, BodyPublishers.noBody(), TIMEOUT), BodyHandlers.ofInputStream());
        if (response.statusCode() >= FIRST_ERROR) {
            try (InputStream body = response.body()) {
                throw failure(request, response, body.readAllBytes());
            }
        }
        return new Response<>(headers(response), response.body());
    }

    Response<String> upload(S3StoreRequest request, InputStream content, long length)
            throws IOException, InterruptedException {
        InputStream body = length == 0 ? new ByteArrayInputStream(new byte[0]) : content;
        HttpResponse<byte[]> response = http.send(
                signed(
                        request,
                        length == 0
                                ? BodyPublishers.ofByteArray(new byte[0])
                                : BodyPublishers.fromPublisher(BodyPublishers.ofInputStream(() -> body), length),
                        TIMEOUT.plusSeconds(length / MIN_BYTES_PER_SECOND)),
                BodyHandlers.ofByteArray());
        if (response.statusCode() >= FIRST_ERROR) {
            throw failure(request, response, response.body());
        }
        return new Response<>(headers(response), new String(response.body(), StandardCharsets.UTF_8));
    }

    private HttpRequest signed(S3StoreRequest request, BodyPublisher body, Duration timeout) {
        URI uri = request.at(endpoint);
        HttpRequest.Builder builder =
                HttpRequest.newBuilder(uri).method(request.method(), body).timeout(timeout);
        signer.sign(request.method(), uri, request.headers(), clock.instant()).forEach(builder::header);
        return builder.build();
    }

    /** Go and Java write UTF-8, but the HTTP client reads Latin-1. */
    private static Map<String, String> headers(HttpResponse<?> response) {
        Map<String, String> headers = new HashMap<>();
        response.headers()
                .map()
                .forEach((name, values) -> headers.put(
                        name.toLowerCase(Locale.ROOT),
                        new String(
                                String.join(",", values).getBytes(StandardCharsets.ISO_8859_1),
                                StandardCharsets.UTF_8)));
        return headers;
    }

    private S3StoreRequestException failure(S3StoreRequest request, HttpResponse<?> response, byte[] body) {
        int status = response.statusCode();
        Map<String, String> headers = headers(response);
        XmlResponseElement error = errorOf(body);
        String message =
                error.text("Message").isEmpty() ? new String(body, StandardCharsets.UTF_8) : error.text("Message");
        return new S3StoreRequestException(
                status,
                "true".equals(headers.get("x-amz-delete-marker"))
                        ? headers.getOrDefault("x-amz-version-id", "null")
                        : "",
                status + " " + error.text("Code") + " from " + endpoint.getRawAuthority() + " for "
                        + request.method() + " " + request.path() + ": "
                        + message.substring(0, Math.min(message.length(), MAX_MESSAGE)));
    }

    @Override
    public void close() {
        http.shutdownNow();
        http.close();
    }

    @Override
    public String toString() {
        return endpoint.toString();
    }

    /** Responses to HEAD requests and those of proxies are no error documents. */
    private static XmlResponseElement errorOf(byte[] body) {
        try {
            XmlResponseElement root = XmlResponseElement.parse(body);
            // IAM has the error within its response.
            return root.name().equals("ErrorResponse") ? root.child("Error") : root;
        } catch (IOException _) {
            return XmlResponseElement.ABSENT;
        }
    }
}
