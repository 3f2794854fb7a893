package dev.anvil.runtime.vault;

import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.tls.TrustedAuthorities;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLHandshakeException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A key in the <a href="https://openbao.org/api-docs/secret/transit/">transit engine</a> of OpenBao or Vault. Failures
 * are a {@link ServiceFailure} with {@link RefusalReason#VAULT_AWAY} or {@link RefusalReason#VAULT_REFUSED}, whose
 * message is for operators.
 */
public final class VaultClient implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int MAX_RESPONSE_BYTES = 64 << 10;
    private static final int OK = 200;
    private static final int FORBIDDEN = 403;
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int SERVER_ERROR = 500;

    private final VaultSettings settings;
    private final HttpClient http;

    /** After a timeout only one request at a time waits for the server, so that the others free their resources. */
    private final Semaphore probe = new Semaphore(1);

    private volatile boolean silent;

    /**
     * The remaining lifetime of the token.
     *
     * @param lifetime zero if the token never expires
     * @param endless whether renewals can extend it without a limit
     */
    public record Token(Duration lifetime, boolean endless) {}

    public VaultClient(VaultSettings settings) {
        this.settings = settings;
        this.http = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(TIMEOUT.multipliedBy(2))
                .sslContext(new TrustedAuthorities("ANVIL_VAULT_CA", settings.ca()).context())
                .build();
    }

    public static boolean isCiphertext(String text) {
        return text.startsWith("vault:");
    }

    /** @param purpose is authenticated, so that the result can be decrypted only for the same purpose; may be empty */
    public String encrypt(byte[] plaintext, String purpose) {
        String ciphertext = transit("encrypt", "plaintext", Base64.getEncoder().encodeToString(plaintext), purpose)
                .path("ciphertext")
                .asString("");
        if (!isCiphertext(ciphertext)) {
            throw refused("answers without a ciphertext");
        }
        return ciphertext;
    }

    public byte[] decrypt(String ciphertext, String purpose) {
        String plaintext = transit("decrypt", "ciphertext", ciphertext, purpose)
                .path("plaintext")
                .asString("");
        if (plaintext.isEmpty()) {
            throw refused("answers without a plaintext");
        }
        return Base64.getDecoder().decode(plaintext);
    }

    /** Extends the lifetime of the token if that is possible. */
    public Token renewToken() {
        JsonNode token = call("GET", "auth/token/lookup-self", Map.of()).path("data");
        boolean renewable = token.path("renewable").asBoolean(false);
        long seconds = renewable
                ? call("POST", "auth/token/renew-self", Map.of())
                        .at("/auth/lease_duration")
                        .asLong(0)
                : token.path("ttl").asLong(0);
        boolean periodic = renewable
                && token.path("period").asLong(0) > 0
                && token.path("explicit_max_ttl").asLong(0) == 0;
        return new Token(Duration.ofSeconds(seconds), seconds == 0 || periodic);
    }

    private JsonNode transit(String operation, String field, String value, String purpose) {
        String associated = Base64.getEncoder().encodeToString(purpose.getBytes(StandardCharsets.UTF_8));
        return call(
                        "POST",
                        settings.mount() + "/" + operation + "/" + settings.key(),
                        Map.of(field, value, "associated_data", associated))
                .path("data");
    }

    private JsonNode call(String method, String path, Map<String, String> fields) {
        HttpResponse<String> response = send(HttpRequest.newBuilder(URI.create(settings.address() + "/v1/" + path))
                .header("X-Vault-Token", token())
                .header("X-Vault-Request", "true")
                .method(
                        method,
                        fields.isEmpty()
                                ? HttpRequest.BodyPublishers.noBody()
                                : HttpRequest.BodyPublishers.ofString(
                                        JsonMapper.shared().writeValueAsString(fields)))
                .build());
        int status = response.statusCode();
        String error;
        try {
            JsonNode body = JsonMapper.shared().readTree(response.body());
            if (status == OK) {
                return body;
            }
            error = body.at("/errors/0")
                    .asString("no reason")
                    .replaceAll("\\s+", " ")
                    .strip();
        } catch (JacksonException _) {
            // The message of the parser could quote a key.
            error = "no JSON";
        }
        String problem = "answers " + path + " with " + status + " (" + error + ")";
        if (status >= SERVER_ERROR || status == TOO_MANY_REQUESTS) {
            throw away(problem);
        }
        throw refused(problem
                + (status == FORBIDDEN
                        ? ": check that the token is valid, that its policy permits this path, and that the key exists"
                        : ""));
    }

    private HttpResponse<String> send(HttpRequest request) {
        boolean probing = silent;
        if (probing && !probe.tryAcquire()) {
            throw away("does not answer");
        }
        // The timeout of a request would not include the body of its response.
        Future<HttpResponse<String>> exchange = http.sendAsync(
                request, HttpResponse.BodyHandlers.limiting(HttpResponse.BodyHandlers.ofString(), MAX_RESPONSE_BYTES));
        try {
            HttpResponse<String> response = exchange.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            silent = false;
            return response;
        } catch (TimeoutException _) {
            silent = true;
            throw away("does not answer");
        } catch (ExecutionException e) {
            if (e.getCause() instanceof SSLHandshakeException handshake) {
                throw refused("cannot be used with TLS (" + handshake.getMessage() + "): check ANVIL_VAULT_CA");
            }
            throw away("cannot be reached ("
                    + (e.getCause() instanceof ConnectException ? "no connection" : e.getMessage()) + ")");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw away("had not answered when the request was interrupted");
        } finally {
            exchange.cancel(true);
            if (probing) {
                probe.release();
            }
        }
    }

    /** The file is read each time, because an agent may replace the token in it. */
    private String token() {
        String token;
        try {
            token = settings.tokenFile().isEmpty()
                    ? settings.token()
                    : Files.readString(Path.of(settings.tokenFile())).strip();
        } catch (IOException _) {
            throw away("needs a token, but ANVIL_VAULT_TOKEN_FILE cannot be read: " + settings.tokenFile());
        }
        // The HTTP client would quote an invalid header in its message.
        if (token.isEmpty() || !token.chars().allMatch(character -> character > ' ' && character <= '~')) {
            throw refused("needs a token, but the given one is empty or has invalid characters");
        }
        return token;
    }

    private ServiceFailure away(String problem) {
        return RefusalReason.VAULT_AWAY.failure("the vault at " + settings.address() + " " + problem);
    }

    private ServiceFailure refused(String problem) {
        return RefusalReason.VAULT_REFUSED.failure("the vault at " + settings.address() + " " + problem);
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
