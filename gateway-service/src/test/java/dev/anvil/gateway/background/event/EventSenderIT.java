package dev.anvil.gateway.background.event;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.anvil.catalogue.queue.ObjectEvent;
import dev.anvil.gateway.backend.outbound.LocalAddressFilter;
import dev.anvil.gateway.backend.setting.StoredSetting;
import dev.anvil.gateway.backend.setting.StoredSettingCache;
import dev.anvil.gateway.background.event.EventSettings.Webhook;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.RegionName;
import dev.anvil.model.VersionId;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Sends events to webhooks on the loopback interface. */
@RunsIn(Level.CI)
class EventSenderIT {
    private final List<String> received = new CopyOnWriteArrayList<>();
    private final Map<String, Integer> statusByPath = new ConcurrentHashMap<>();
    private final Set<String> allowedHosts = new HashSet<>();
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

    EventSenderIT() throws IOException {
        server.createContext("/", exchange -> {
            String path = exchange.getRequestURI().getPath();
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            received.add(path + " " + exchange.getRequestHeaders().getFirst("Authorization") + " " + body);
            exchange.sendResponseHeaders(statusByPath.getOrDefault(path, 204), -1);
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void aWebhookGetsOneRequestWithItsTokenEvenIfSeveralRulesMatch() throws InterruptedException {
        assertThat(send(1, rule("first", "Created") + rule("first", "Created") + rule("second", "Removed")))
                .isEqualTo("complete");

        assertThat(received)
                .singleElement()
                .asString()
                .startsWith("/first Bearer token {")
                .contains("\"key\":\"cat.jpg\"");
    }

    @Test
    void anEventIsRepeatedWithGrowingPausesUntilAllWebhooksAcceptIt() throws InterruptedException {
        String rules = rule("first", "Created") + rule("second", "Created");
        statusByPath.put("/first", 500);

        assertThat(send(1, rules)).isEqualTo("retry after 1 s");
        assertThat(received)
                .as("a failing webhook does not hold back another one")
                .hasSize(2);
        assertThat(send(4, rules)).isEqualTo("retry after 8 s");
        assertThat(send(100, rules)).isEqualTo("retry after 4096 s");

        statusByPath.clear();
        assertThat(send(101, rules)).isEqualTo("complete");
    }

    @Test
    void anEventForAnUnknownWebhookIsDroppedAfterTenAttempts() throws InterruptedException {
        assertThat(send(10, rule("removed", "Created"))).startsWith("retry");
        assertThat(send(11, rule("removed", "Created"))).isEqualTo("complete");
        assertThat(received).isEmpty();
    }

    @Test
    void aStoredWebhookOnThisMachineGetsEventsOnlyIfItsHostIsAllowed() throws InterruptedException {
        assertThat(send(1, rule("stored", "Created"))).startsWith("retry");
        assertThat(received).isEmpty();

        allowedHosts.add("127.0.0.1");
        assertThat(send(2, rule("stored", "Created"))).isEqualTo("complete");
    }

    private static String rule(String webhook, String change) {
        return "<QueueConfiguration><Queue>arn:minio:sqs::" + webhook + ":webhook</Queue><Event>s3:Object" + change
                + ":*</Event></QueueConfiguration>";
    }

    /** Returns what the sender reports to the queue. */
    private @Nullable String send(int attempts, String rules) throws InterruptedException {
        ObjectEvent event = new ObjectEvent(
                1,
                "ObjectCreated:Put",
                "photos",
                "<NotificationConfiguration>" + rules + "</NotificationConfiguration>",
                new ObjectKey("cat.jpg"),
                VersionId.NULL,
                3,
                "tag",
                null,
                Instant.EPOCH,
                attempts);
        OneEvent queue = new OneEvent(event, new LinkedBlockingQueue<>());
        String url = "http://127.0.0.1:" + server.getAddress().getPort();
        EventSettings settings = new EventSettings(
                List.of(new Webhook("first", url + "/first", "token"), new Webhook("second", url + "/second", "")), "");
        StoredSetting stored =
                new StoredSetting("webhook/stored", Map.of("url", url.replace("//", "//user:password@")));
        EventTargets webhooks =
                new EventTargets(settings.webhooks(), new StoredSettingCache(() -> List.of(stored), () -> 0));
        try (WebhookClient client = new WebhookClient(
                settings, LocalAddressFilter.allowing(allowedHosts, SystemDefaultDnsResolver.INSTANCE))) {
            new EventSender(
                            queue,
                            new EventRecordWriter(new RegionName("us-east-1")),
                            webhooks,
                            client,
                            new SimpleMeterRegistry())
                    .run();
            return queue.reports().poll(30, TimeUnit.SECONDS);
        }
    }

    private record OneEvent(ObjectEvent event, BlockingQueue<String> reports) implements EventQueue {
        @Override
        public List<ObjectEvent> lease(int limit, Duration lease, Duration wait) {
            return List.of(event);
        }

        @Override
        public void complete(ObjectEvent sent) {
            reports.add("complete");
        }

        @Override
        public void retry(ObjectEvent failed, Duration pause) {
            reports.add("retry after " + pause.toSeconds() + " s");
        }
    }
}
