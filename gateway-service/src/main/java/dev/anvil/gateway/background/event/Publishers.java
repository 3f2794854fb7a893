package dev.anvil.gateway.background.event;

import dev.anvil.broker.AmqpPublisher;
import dev.anvil.broker.KafkaPublisher;
import dev.anvil.broker.NatsPublisher;
import dev.anvil.broker.Publisher;
import dev.anvil.gateway.backend.outbound.LocalAddressFilter;
import dev.anvil.runtime.tls.TrustedAuthorities;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;

/** Keeps one connection for each target that has received events. */
final class Publishers implements AutoCloseable {
    /** Platform threads, because a slow look-up of a name would block the carrier of a virtual thread. */
    private static final Executor THREADS =
            work -> Thread.ofPlatform().daemon().name("event-target").start(work);

    private final LocalAddressFilter addresses;
    private final TrustedAuthorities authorities;
    private final WebhookClient webhooks;
    private final Map<EventTarget, CompletableFuture<Publisher>> connections = new ConcurrentHashMap<>();

    Publishers(EventSettings settings, LocalAddressFilter addresses) {
        this.addresses = addresses;
        this.authorities = new TrustedAuthorities("ANVIL_EVENTS_CA", settings.ca());
        this.webhooks = new WebhookClient(settings.webhooks(), addresses, authorities);
    }

    /** After a failure the connection is closed, so that no client sends an old message later by itself. */
    void publish(EventTarget target, Publisher.Message message) throws IOException, InterruptedException {
        CompletableFuture<Publisher> connection =
                connections.computeIfAbsent(target, _ -> CompletableFuture.supplyAsync(() -> connect(target), THREADS));
        try {
            connection.get().publish(message);
        } catch (Publisher.RefusedException e) {
            throw e;
        } catch (IOException | InterruptedException e) {
            disconnect(target, connection);
            throw e;
        } catch (ExecutionException | RuntimeException e) {
            disconnect(target, connection);
            throw new IOException(e);
        }
    }

    private Publisher connect(EventTarget target) {
        try {
            return switch (target) {
                case EventSettings.Webhook webhook -> message -> webhooks.post(webhook, message);
                case EventTarget.Kafka kafka ->
                    new KafkaPublisher(
                            "anvil-" + kafka.id().replace('/', '-'),
                            kafka.broker(),
                            kafka.topic(),
                            kafka.mechanism(),
                            addresses,
                            authorities);
                case EventTarget.Nats nats ->
                    new NatsPublisher(nats.broker(), nats.subject(), nats.token(), addresses, authorities);
                case EventTarget.Amqp amqp ->
                    new AmqpPublisher(
                            amqp.broker(),
                            amqp.virtualHost(),
                            amqp.exchange(),
                            amqp.routingKey(),
                            addresses,
                            authorities);
            };
        } catch (IOException | GeneralSecurityException | TimeoutException | InterruptedException e) {
            throw new CompletionException(e);
        }
    }

    /** Closes the connections of targets that were changed or removed. */
    void retain(List<EventTarget> targets) {
        connections.forEach((target, connection) -> {
            if (!targets.contains(target)) {
                disconnect(target, connection);
            }
        });
    }

    private void disconnect(EventTarget target, CompletableFuture<Publisher> connection) {
        if (connections.remove(target, connection)) {
            var _ = connection.thenAcceptAsync(Publisher::close, THREADS);
        }
    }

    @Override
    public void close() {
        retain(List.of());
        webhooks.close();
    }
}
