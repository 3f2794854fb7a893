package dev.anvil.standalone.https;

import dev.anvil.model.FailureMessage;
import dev.anvil.model.io.LimitedExchange;
import dev.anvil.model.io.LocalAddresses;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodySubscribers;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.shredzone.acme4j.AccountBuilder;
import org.shredzone.acme4j.Authorization;
import org.shredzone.acme4j.Order;
import org.shredzone.acme4j.Problem;
import org.shredzone.acme4j.Session;
import org.shredzone.acme4j.Status;
import org.shredzone.acme4j.challenge.Http01Challenge;
import org.shredzone.acme4j.connector.Connection;
import org.shredzone.acme4j.connector.DefaultConnection;
import org.shredzone.acme4j.connector.HttpConnector;
import org.shredzone.acme4j.connector.NetworkSettings;
import org.shredzone.acme4j.exception.AcmeException;
import org.shredzone.acme4j.provider.GenericAcmeProvider;
import org.shredzone.acme4j.toolbox.AcmeUtils;
import org.shredzone.acme4j.toolbox.JoseUtils;

/** Orders certificates by ACME with the challenge HTTP-01 (https://www.rfc-editor.org/rfc/rfc8555). */
final class AcmeClient {
    private static final Duration STEP_TIMEOUT = Duration.ofMinutes(2);

    private final AcmeSettings settings;
    private final Supplier<KeyPair> accountKey;

    AcmeClient(AcmeSettings settings, Supplier<KeyPair> accountKey) {
        this.settings = settings;
        this.accountKey = accountKey;
    }

    /** Returns what the authority expects for a token. It is the same on all nodes, whichever has ordered. */
    String keyAuthorization(String token) {
        return token + "."
                + AcmeUtils.base64UrlEncode(
                        JoseUtils.thumbprint(accountKey.get().getPublic()));
    }

    ServerCertificate order() throws CertificateException, InterruptedException {
        try {
            // The authority returns the existing account if it knows the key.
            Order order = new AccountBuilder()
                    .agreeToTermsOfService()
                    .useKeyPair(accountKey.get())
                    .create(session())
                    .newOrder()
                    .domains(settings.domains())
                    .create();
            for (Authorization authorization : order.getAuthorizations()) {
                authorize(authorization);
            }
            order.waitUntilReady(STEP_TIMEOUT);
            KeyPair key = ServerCertificate.newKey();
            order.execute(key);
            if (order.waitForCompletion(STEP_TIMEOUT) != Status.VALID) {
                throw new AcmeException(order.getError().map(Problem::toString).orElse("the order was refused"));
            }
            return new ServerCertificate(order.getCertificate().getCertificateChain(), key.getPrivate());
        } catch (AcmeException | GeneralSecurityException | RuntimeException e) {
            String cause = e.getCause() == null ? "" : " (" + FailureMessage.of(e.getCause()) + ")";
            throw new CertificateException(
                    "cannot obtain a certificate for " + settings.description() + ": " + e.getMessage() + cause, e);
        }
    }

    private void authorize(Authorization authorization) throws AcmeException, InterruptedException {
        if (authorization.getStatus() == Status.VALID) {
            return;
        }
        Http01Challenge challenge = authorization
                .findChallenge(Http01Challenge.class)
                .orElseThrow(() -> new AcmeException("the authority does not offer the challenge HTTP-01"));
        if (challenge.getStatus() == Status.PENDING) {
            challenge.trigger();
        }
        if (challenge.waitForCompletion(STEP_TIMEOUT) != Status.VALID) {
            throw new AcmeException(
                    "port 80 of " + authorization.getIdentifier().getDomain() + " must lead to "
                            + settings.challenges() + " of a node, but the authority reports: "
                            + challenge.getError().map(Problem::toString).orElse("the challenge failed"));
        }
    }

    private Session session() {
        SSLContext tls = settings.trusted().context();
        return new Session(settings.directory(), new GenericAcmeProvider() {
            @Override
            public HttpClient createHttpClient(NetworkSettings network) {
                return HttpClient.newBuilder()
                        .sslContext(tls)
                        .followRedirects(HttpClient.Redirect.NEVER)
                        .connectTimeout(network.getTimeout())
                        .proxy(network.getProxySelector())
                        .build();
            }

            @Override
            public Connection connect(URI directory, NetworkSettings network, HttpClient client) {
                return new CheckedConnection(createHttpConnector(network, client));
            }
        });
    }

    /** The library would follow any link of the authority, and read and decompress answers of any size. */
    private static final class CheckedConnection extends DefaultConnection {
        private static final LimitedExchange EXCHANGE = new LimitedExchange(256 << 10, Duration.ofSeconds(30));

        CheckedConnection(HttpConnector connector) {
            super(connector);
        }

        @Override
        protected void sendRequest(Session session, URL url, Consumer<HttpRequest.Builder> content) throws IOException {
            HttpRequest.Builder builder = httpConnector.createRequestBuilder(url);
            content.accept(builder);
            HttpRequest request = builder.header("Accept-Encoding", "identity").build();
            if (!LocalAddresses.mayFollow(session.getServerUri(), request.uri())) {
                throw new IOException("the authority refers to a local address or one without TLS: " + url);
            }
            HttpResponse<InputStream> response = EXCHANGE.send(
                    httpClient,
                    request,
                    _ -> BodySubscribers.mapping(BodySubscribers.ofByteArray(), ByteArrayInputStream::new));
            if (response.headers().allValues("Content-Encoding").stream().anyMatch("gzip"::equalsIgnoreCase)) {
                throw new IOException("the authority has sent a compressed answer");
            }
            lastResponse = response;
        }
    }
}
