package dev.anvil.gateway.background.event;

import dev.anvil.gateway.backend.outbound.LocalAddressFilter;
import dev.anvil.gateway.backend.outbound.OutboundHttpClient;
import dev.anvil.gateway.background.event.EventSettings.Webhook;
import dev.anvil.runtime.tls.TrustedAuthorities;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;
import org.apache.hc.client5.http.classic.methods.HttpPost;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.HttpResponse;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.net.URIAuthority;

/** Posts documents to webhooks. Those in the variables are the operator's, and may have any address. */
final class WebhookClient implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final ContentType JSON = ContentType.create("application/json");

    private final List<Webhook> ofVariables;
    private final OutboundHttpClient unfiltered;
    private final OutboundHttpClient filtered;

    WebhookClient(EventSettings settings, LocalAddressFilter addresses) {
        TrustedAuthorities authorities = new TrustedAuthorities("ANVIL_EVENTS_CA", settings.ca());
        this.ofVariables = settings.webhooks();
        this.unfiltered = new OutboundHttpClient(authorities, SystemDefaultDnsResolver.INSTANCE, TIMEOUT);
        this.filtered = new OutboundHttpClient(authorities, addresses, TIMEOUT);
    }

    /** Returns the status of the response. */
    int post(Webhook webhook, String body) throws IOException {
        HttpPost request = new HttpPost(webhook.address());
        // A user in the URL is not sent, and the client would refuse it.
        request.setAuthority(new URIAuthority(
                request.getAuthority().getHostName(), request.getAuthority().getPort()));
        request.setEntity(new ByteArrayEntity(body.getBytes(StandardCharsets.UTF_8), JSON));
        if (!webhook.token().isBlank()) {
            request.setHeader("Authorization", "Bearer " + webhook.token());
        }
        return (ofVariables.contains(webhook) ? unfiltered : filtered).send(request, HttpResponse::getCode);
    }

    @Override
    public void close() {
        unfiltered.close();
        filtered.close();
    }
}
