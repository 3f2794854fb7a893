package dev.anvil.gateway.background.event;

import dev.anvil.broker.Publisher;
import dev.anvil.gateway.backend.outbound.LocalAddressFilter;
import dev.anvil.gateway.backend.outbound.OutboundHttpClient;
import dev.anvil.gateway.background.event.EventSettings.Webhook;
import dev.anvil.runtime.tls.TrustedAuthorities;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;
import org.apache.hc.client5.http.classic.methods.HttpPost;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.HttpResponse;
import org.apache.hc.core5.http.HttpStatus;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.net.URIAuthority;

/** Posts documents to webhooks. Those in the variables are the operator's, and may have any address. */
final class WebhookClient implements AutoCloseable {
    /** These statuses concern the request. Others, such as 401 and 404, would be the answer to every event. */
    private static final Set<Integer> REFUSALS = Set.of(
            HttpStatus.SC_BAD_REQUEST,
            HttpStatus.SC_CONFLICT,
            HttpStatus.SC_REQUEST_TOO_LONG,
            HttpStatus.SC_UNPROCESSABLE_CONTENT);

    private static final ContentType JSON = ContentType.create("application/json");

    private final List<Webhook> ofVariables;
    private final OutboundHttpClient unfiltered;
    private final OutboundHttpClient filtered;

    WebhookClient(List<Webhook> ofVariables, LocalAddressFilter addresses, TrustedAuthorities authorities) {
        this.ofVariables = ofVariables;
        this.unfiltered = new OutboundHttpClient(authorities, SystemDefaultDnsResolver.INSTANCE, Publisher.TIMEOUT);
        this.filtered = new OutboundHttpClient(authorities, addresses, Publisher.TIMEOUT);
    }

    void post(Webhook webhook, Publisher.Message message) throws IOException {
        HttpPost request = new HttpPost(webhook.address());
        // A user in the URL is not sent, and the client would refuse it.
        request.setAuthority(new URIAuthority(
                request.getAuthority().getHostName(), request.getAuthority().getPort()));
        request.setEntity(new ByteArrayEntity(message.body(), JSON));
        if (!webhook.token().isBlank()) {
            request.setHeader("Authorization", "Bearer " + webhook.token());
        }
        int status = (ofVariables.contains(webhook) ? unfiltered : filtered).send(request, HttpResponse::getCode);
        String answer = "the webhook answered with status " + status;
        if (REFUSALS.contains(status)) {
            throw new Publisher.RefusedException(answer);
        }
        // Firewalls answer with 403 if a key looks like an attack.
        if (status == HttpStatus.SC_INTERNAL_SERVER_ERROR || status == HttpStatus.SC_FORBIDDEN) {
            throw new Publisher.ProcessingException(answer);
        }
        if (status >= HttpStatus.SC_REDIRECTION) {
            throw new IOException(answer);
        }
    }

    @Override
    public void close() {
        unfiltered.close();
        filtered.close();
    }
}
