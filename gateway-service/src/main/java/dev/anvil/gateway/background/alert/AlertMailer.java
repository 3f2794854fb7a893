package dev.anvil.gateway.background.alert;

import dev.anvil.gateway.backend.outbound.LimitedSocket;
import dev.anvil.runtime.tls.TrustedAuthorities;
import jakarta.mail.Authenticator;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.PasswordAuthentication;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.apache.hc.client5.http.DnsResolver;
import org.eclipse.angus.mail.smtp.SMTPTransport;

/**
 * Sends a message by SMTP. It opens the socket itself, so that the library connects only to a checked address, and so
 * that the time and the size of the answers are limited.
 */
final class AlertMailer {
    private static final int SUBMISSION_PORT = 587;
    private static final int TLS_PORT = 465;
    private static final int MAX_RECEIVED_BYTES = 256 << 10;

    private final AlertReceiver receiver;
    private final TrustedAuthorities authorities;
    private final DnsResolver names;

    AlertMailer(AlertReceiver receiver, TrustedAuthorities authorities, DnsResolver names) {
        this.receiver = receiver;
        this.authorities = authorities;
        this.names = names;
    }

    void send(AlertMessage message, Duration timeout) throws IOException {
        try (Socket socket = new LimitedSocket(MAX_RECEIVED_BYTES)) {
            FutureTask<Boolean> exchange = new FutureTask<>(() -> {
                send(message, connect(socket));
                return true;
            });
            // A slow look-up of the name would block the carrier of a virtual thread.
            Thread.ofPlatform().daemon().name("outbound-mail").start(exchange);
            var _ = exchange.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new IOException("the server did not answer within " + timeout.toSeconds() + " s", e);
        } catch (ExecutionException e) {
            throw new IOException(e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the mail was interrupted");
        }
    }

    private Socket connect(Socket socket) throws IOException {
        String host = receiver.url().getHost();
        int usualPort = beginsWithTls() ? TLS_PORT : SUBMISSION_PORT;
        int port = receiver.url().getPort() < 0 ? usualPort : receiver.url().getPort();
        // STARTTLS compares the certificate with the name in this address.
        socket.connect(
                new InetSocketAddress(InetAddress.getByAddress(host, names.resolve(host)[0].getAddress()), port));
        if (!beginsWithTls()) {
            return socket;
        }
        SSLSocket tls = (SSLSocket) authorities.context().getSocketFactory().createSocket(socket, host, port, true);
        SSLParameters parameters = tls.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        tls.setSSLParameters(parameters);
        return tls;
    }

    private boolean beginsWithTls() {
        return receiver.url().getScheme().equals("smtps");
    }

    private void send(AlertMessage message, Socket socket) throws MessagingException {
        Session session = session();
        MimeMessage mail = new MimeMessage(session);
        mail.setFrom("Anvil <" + receiver.from() + ">");
        mail.setRecipients(Message.RecipientType.TO, String.join(",", receiver.to()));
        mail.setSubject(message.title(), "UTF-8");
        mail.setHeader("Auto-Submitted", "auto-generated");
        mail.setText(message.text(), "UTF-8");
        try (SMTPTransport transport = (SMTPTransport) session.getTransport("smtp")) {
            transport.connect(socket);
            transport.sendMessage(mail, mail.getAllRecipients());
        }
    }

    private Session session() {
        Properties properties = new Properties();
        properties.setProperty("mail.from", receiver.from());
        properties.setProperty("mail.smtp.host", receiver.url().getHost());
        properties.setProperty("mail.smtp.quitwait", "false");
        properties.setProperty("mail.smtp.starttls.enable", "true");
        if (receiver.user().isEmpty()) {
            // As between mail servers (RFC 7435): a relay that may do without TLS may also have any certificate.
            properties.setProperty("mail.smtp.ssl.trust", "*");
            properties.setProperty("mail.smtp.ssl.checkserveridentity", "false");
            return Session.getInstance(properties);
        }
        properties.setProperty("mail.smtp.auth", "true");
        properties.setProperty("mail.smtp.starttls.required", "true");
        properties.setProperty("mail.smtp.ssl.checkserveridentity", "true");
        properties.putAll(
                Map.of("mail.smtp.ssl.socketFactory", authorities.context().getSocketFactory()));
        return Session.getInstance(properties, new Authenticator() {
            @Override
            protected PasswordAuthentication getPasswordAuthentication() {
                return new PasswordAuthentication(receiver.user(), receiver.password());
            }
        });
    }
}
