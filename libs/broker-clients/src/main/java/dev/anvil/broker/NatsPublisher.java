package dev.anvil.broker;

import dev.anvil.runtime.setting.HostPort;
import dev.anvil.runtime.tls.TrustedAuthorities;
import io.nats.client.AuthenticationException;
import io.nats.client.Connection;
import io.nats.client.ErrorListener;
import io.nats.client.JetStreamApiException;
import io.nats.client.Nats;
import io.nats.client.Options;
import io.nats.client.PublishOptions;
import io.nats.client.impl.SocketDataPort;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.apache.hc.client5.http.DnsResolver;
import org.apache.hc.client5.http.ssl.DefaultHostnameVerifier;
import org.jspecify.annotations.Nullable;

/** Publishes to a stream of NATS JetStream, which recognizes a repeated message by its id. */
public final class NatsPublisher implements Publisher {
    private static final int MESSAGE_TOO_LARGE = 10_054;

    private final Connection connection;
    private final String subject;

    public NatsPublisher(
            Broker broker, String subject, String token, DnsResolver addresses, TrustedAuthorities authorities)
            throws IOException, GeneralSecurityException, InterruptedException {
        LastFailure failure = new LastFailure();
        Options.Builder options = Options.builder()
                .connectionName("anvil")
                .connectionTimeout(TIMEOUT)
                .socketWriteTimeout(null)
                .dataPortType(LimitedPort.class.getName())
                .errorListener(failure)
                .ignoreDiscoveredServers()
                .noReconnect();
        for (Broker.Endpoint endpoint : broker.resolve(addresses)) {
            options.server("nats://"
                    + new HostPort(
                            endpoint.address().getHostAddress(),
                            endpoint.server().port()));
        }
        if (broker.tls()) {
            SSLContext context = SSLContext.getInstance("TLS");
            X509TrustManager trust = (X509TrustManager) authorities.trustManagers()[0];
            context.init(null, new TrustManager[] {new NameCheck(trust, broker.servers())}, null);
            options.sslContext(context);
        }
        if (!broker.user().isEmpty()) {
            options.userInfo(broker.user(), broker.password());
        } else if (!token.isEmpty()) {
            options.token(token.toCharArray());
        }
        this.subject = subject;
        try {
            this.connection = Nats.connect(options.build());
        } catch (AuthenticationException e) {
            throw e;
        } catch (IOException e) {
            throw new IOException(e.getMessage(), failure.exception);
        }
    }

    @Override
    public void publish(Publisher.Message message) throws IOException {
        try {
            connection
                    .jetStream()
                    .publish(
                            subject,
                            message.body(),
                            PublishOptions.builder()
                                    .messageId(message.id())
                                    .streamTimeout(TIMEOUT)
                                    .build());
        } catch (JetStreamApiException e) {
            throw e.getApiErrorCode() == MESSAGE_TOO_LARGE
                    ? new Publisher.RefusedException(String.valueOf(e.getMessage()))
                    : new IOException(e);
        } catch (IOException e) {
            throw new IOException("no stream has confirmed the message for the subject " + subject, e);
        }
    }

    @Override
    public void close() {
        try {
            connection.close();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * The client would collect a line of any length, and allocate any size that a message announces. It creates this
     * class by its name.
     */
    public static final class LimitedPort extends SocketDataPort {
        private static final int MAX_LINE_BYTES = 64 << 10;

        /** Announces 100,000 bytes or more. A publisher receives only short confirmations. */
        private static final Pattern LARGE_MESSAGE = Pattern.compile("(?is)H?MSG.*\\s\\d{6,}+\\s");

        private final StringBuilder line = new StringBuilder();

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            int count = super.read(bytes, offset, length);
            for (int i = offset; i < offset + count; i++) {
                boolean ends = bytes[i] == '\n' && !line.isEmpty() && line.charAt(line.length() - 1) == '\r';
                line.append((char) Byte.toUnsignedInt(bytes[i]));
                if (line.length() > MAX_LINE_BYTES
                        || (ends && LARGE_MESSAGE.matcher(line).lookingAt())) {
                    socket.close();
                    throw new IOException("the answer of the server is too long");
                }
                if (ends) {
                    line.setLength(0);
                }
            }
            return count;
        }
    }

    /** The client tells only its listener why it cannot connect. */
    private static final class LastFailure implements ErrorListener {
        private volatile @Nullable Exception exception;

        @Override
        public void exceptionOccurred(Connection connection, Exception failure) {
            exception = failure;
        }
    }

    /** Requires a certificate for one of the servers. The client itself accepts a certificate for any name. */
    private record NameCheck(X509TrustManager authorities, List<HostPort> servers) implements X509TrustManager {
        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
            authorities.checkServerTrusted(chain, type);
            CertificateException mismatch = new CertificateException("the certificate is for none of " + servers);
            for (HostPort server : servers) {
                try {
                    new DefaultHostnameVerifier().verify(server.host(), chain[0]);
                    return;
                } catch (SSLException e) {
                    mismatch.addSuppressed(e);
                }
            }
            throw mismatch;
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
            authorities.checkClientTrusted(chain, type);
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return authorities.getAcceptedIssuers();
        }
    }
}
