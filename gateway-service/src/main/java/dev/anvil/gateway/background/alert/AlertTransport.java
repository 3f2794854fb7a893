package dev.anvil.gateway.background.alert;

import dev.anvil.gateway.backend.outbound.LocalAddressFilter;
import dev.anvil.gateway.backend.outbound.OutboundHttpClient;
import dev.anvil.runtime.tls.TrustedAuthorities;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import org.apache.hc.client5.http.DnsResolver;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.core5.http.HttpResponse;

/** Delivers messages by HTTP or SMTP, each with a deadline for the whole exchange. */
final class AlertTransport implements AlertChannel.Delivery, AutoCloseable {
    private static final int MAX_REASON = 300;

    private final TrustedAuthorities authorities;
    private final LocalAddressFilter addresses;
    private final Duration timeout;
    private final OutboundHttpClient unfiltered;
    private final OutboundHttpClient filtered;

    AlertTransport(TrustedAuthorities authorities, LocalAddressFilter addresses, Duration timeout) {
        this.authorities = authorities;
        this.addresses = addresses;
        this.timeout = timeout;
        this.unfiltered = new OutboundHttpClient(authorities, SystemDefaultDnsResolver.INSTANCE, timeout);
        this.filtered = new OutboundHttpClient(authorities, addresses, timeout);
    }

    @Override
    public void send(AlertReceiver receiver, AlertMessage message) throws IOException {
        try {
            if (receiver.format() == AlertFormat.MAIL) {
                DnsResolver names = receiver.mayBeLocal() ? SystemDefaultDnsResolver.INSTANCE : addresses;
                new AlertMailer(receiver, authorities, names).send(message, timeout);
            } else {
                sendByHttp(receiver, message);
            }
        } catch (IOException e) {
            throw new IOException(reason(e), e);
        }
    }

    private void sendByHttp(AlertReceiver receiver, AlertMessage message) throws IOException {
        HttpUriRequestBase request = receiver.format().request(receiver.url(), message);
        if (!receiver.token().isEmpty()) {
            request.setHeader("Authorization", "Bearer " + receiver.token());
        } else if (!receiver.user().isEmpty()) {
            byte[] credentials = (receiver.user() + ":" + receiver.password()).getBytes(StandardCharsets.UTF_8);
            request.setHeader("Authorization", "Basic " + Base64.getEncoder().encodeToString(credentials));
        }
        int status = (receiver.mayBeLocal() ? unfiltered : filtered).send(request, HttpResponse::getCode);
        if (status / 100 != 2) {
            throw new IOException(receiver.url().getHost() + " answered with the status " + status);
        }
    }

    /** Returns the innermost message as one short line, since the receiver may have chosen it. */
    private static String reason(Throwable failure) {
        Throwable cause = failure.getCause();
        if (cause != null && cause.getMessage() != null) {
            return reason(cause);
        }
        String text = String.valueOf(failure.getMessage())
                .replaceAll("\\p{Cntrl}+", " ")
                .strip();
        return text.substring(0, Math.min(text.length(), MAX_REASON));
    }

    @Override
    public void close() {
        unfiltered.close();
        filtered.close();
    }
}
