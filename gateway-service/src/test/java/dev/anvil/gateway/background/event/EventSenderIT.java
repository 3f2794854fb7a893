package dev.anvil.gateway.background.event;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.anvil.api.v1.Author;
import dev.anvil.api.v1.Event;
import dev.anvil.api.v1.Event.Cause;
import dev.anvil.catalogue.feed.FeedCursor;
import dev.anvil.gateway.backend.outbound.LocalAddressFilter;
import dev.anvil.gateway.backend.setting.StoredSetting;
import dev.anvil.gateway.memory.MemoryMetadata;
import dev.anvil.metadata.v1.DeliveryLease;
import dev.anvil.metadata.v1.EventDelivery;
import dev.anvil.metadata.v1.ReportDeliveryRequest;
import dev.anvil.metadata.v1.ReportDeliveryRequest.Settled;
import dev.anvil.metadata.v1.ReportDeliveryResponse;
import dev.anvil.metadata.v1.SubscriptionCatalogueGrpc;
import dev.anvil.model.RegionName;
import dev.anvil.testkit.FakeChannel;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Sends events to webhooks on the loopback interface. */
@RunsIn(Level.CI)
class EventSenderIT {
    private static final String RULE = rule("first", "ObjectCreated");

    private final List<JsonNode> received = new CopyOnWriteArrayList<>();
    private final Set<String> tokens = ConcurrentHashMap.newKeySet();
    private final Map<String, Integer> statusByKey = new ConcurrentHashMap<>();
    private final Set<String> allowedHosts = new HashSet<>();
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private String tenant = "default";

    EventSenderIT() throws IOException {
        server.createContext("/", exchange -> {
            JsonNode event = JsonMapper.shared()
                    .readTree(exchange.getRequestBody().readAllBytes())
                    .at("/Records/0");
            received.add(event);
            tokens.add(String.valueOf(exchange.getRequestHeaders().getFirst("Authorization")));
            exchange.sendResponseHeaders(statusByKey.getOrDefault(key(event), 204), -1);
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void erasedEventsAreSkipped() throws Exception {
        assertThat(send("first", 0, RULE, puts("")).getSettledList()).containsExactly(settled(1, ""));
        assertThat(received).isEmpty();
    }

    @Test
    void eventsOfATenantThatHasLostTheTargetAreRefused() throws Exception {
        tenant = "stranger";

        assertThat(send("first", 0, RULE, puts("a")).getSettledList())
                .singleElement()
                .asString()
                .contains("do not include stranger");
        assertThat(received).isEmpty();
    }

    @Test
    void aWebhookGetsOneRequestWithItsTokenEvenIfSeveralRulesMatch() throws Exception {
        List<Event> events =
                List.of(event(1, "a", Event.Type.PUT, Cause.REQUEST), event(2, "a", Event.Type.DELETE, Cause.REQUEST));

        assertThat(send("first", 0, RULE + RULE + rule("second", "ObjectRemoved"), events)
                        .getSettledList())
                .containsExactly(settled(1, ""), settled(2, ""));

        assertThat(tokens).containsExactly("Bearer token");
        assertThat(received)
                .singleElement()
                .asString()
                .contains("\"principalId\":\"ada\"", "\"sequencer\":\"0000000000000101\"");
    }

    @Test
    void theEventsOfAKeyArriveInOrder() throws Exception {
        String[] keys =
                IntStream.range(0, 30).mapToObj(number -> "key" + number % 5).toArray(String[]::new);

        assertThat(send("first", 0, RULE, puts(keys)).getProblem()).isEmpty();

        assertThat(received.stream()
                        .collect(Collectors.groupingBy(EventSenderIT::key))
                        .values())
                .hasSize(5)
                .allSatisfy(events -> assertThat(events)
                        .map(event -> event.at("/s3/object/sequencer").asString())
                        .isSorted());
    }

    @ParameterizedTest
    @ValueSource(ints = {302, 401, 403, 404, 429, 500, 503})
    void noEventOvertakesOrIsSkippedWhileAWebhookFails(int status) throws Exception {
        statusByKey.putAll(Map.of("a", status, "b", status));

        assertThat(send("first", 0, RULE, puts("a", "a")).getProblem()).contains("status " + status);
        assertThat(received).hasSize(1);
        assertThat(send("first", 100, RULE, puts("a", "b")).getSettledList()).isEmpty();
    }

    @Test
    void noEventOvertakesWhileOtherKeysAreTried() throws Exception {
        statusByKey.putAll(Map.of("a", 500, "b", 500));

        send("first", DeliveryAttempt.FAILURES_BEFORE_REFUSAL - 1, RULE, puts("a", "b", "a", "b"));

        assertThat(received).map(EventSenderIT::key).containsExactly("a", "b");
    }

    @Test
    void aRefusedEventIsSetAside() throws Exception {
        statusByKey.put("a", 422);

        assertThat(send("first", 0, RULE, puts("a", "b")).getSettledList())
                .containsExactly(settled(1, "the webhook answered with status 422"), settled(2, ""));
    }

    @ParameterizedTest
    @ValueSource(ints = {403, 500})
    void anEventThatAlwaysFailsIsSetAsideIfOthersAreAccepted(int status) throws Exception {
        statusByKey.put("a", status);

        assertThat(send("first", 1, RULE, puts("a", "b")).getSettledList()).isEmpty();
        assertThat(send("first", DeliveryAttempt.FAILURES_BEFORE_REFUSAL - 1, RULE, puts("a", "b"))
                        .getSettledList())
                .containsExactly(settled(1, "the webhook answered with status " + status), settled(2, ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ObjectRemoved", "LifecycleExpiration"})
    void anExpirationHasTheNameThatTheRuleAsksFor(String family) throws Exception {
        send("first", 0, rule("first", family), List.of(event(1, "a", Event.Type.DELETE, Cause.LIFECYCLE)));

        assertThat(received).map(event -> event.path("eventName").asString()).containsExactly(family + ":Delete");
    }

    @Test
    void eventsForAnUnknownTargetWait() throws Exception {
        ReportDeliveryRequest report = send("removed", 100, rule("removed", "ObjectCreated"), puts("a"));

        assertThat(report.getSettledList()).isEmpty();
        assertThat(report.getProblem()).isEqualTo("the target is not defined");
    }

    @Test
    void aStoredWebhookOnThisMachineGetsEventsOnlyIfItsHostIsAllowed() throws Exception {
        assertThat(send("stored", 0, rule("stored", "ObjectCreated"), puts("a")).getSettledList())
                .isEmpty();
        assertThat(received).isEmpty();

        allowedHosts.add("127.0.0.1");
        assertThat(send("stored", 1, rule("stored", "ObjectCreated"), puts("a")).getSettledList())
                .hasSize(1);
    }

    @Test
    void unreadableRulesEndTheirLease() throws Exception {
        ReportDeliveryRequest report = send("first", 0, RULE.repeat(2_000), puts("a"));

        assertThat(report.getSettledList()).isEmpty();
        assertThat(report.getProblem()).contains("'photos' cannot be read");
    }

    private static String key(JsonNode event) {
        return event.at("/s3/object/key").asString();
    }

    private static String rule(String webhook, String family) {
        return "<QueueConfiguration><Queue>arn:minio:sqs::" + webhook + ":webhook</Queue><Event>s3:" + family
                + ":*</Event></QueueConfiguration>";
    }

    private static List<Event> puts(String... keys) {
        return IntStream.range(0, keys.length)
                .mapToObj(index -> event(index + 1, keys[index], Event.Type.PUT, Cause.REQUEST))
                .toList();
    }

    private static Event event(int position, String key, Event.Type type, Cause cause) {
        return Event.newBuilder()
                .setCursor(new FeedCursor(position, 0).toString())
                .setType(type)
                .setCause(cause)
                .setKey(key)
                .setVersion(Event.Version.newBuilder().setId("null").setSize(3).setEtag("tag"))
                .setAuthor(Author.newBuilder().setAccountId("1").setName("ada"))
                .build();
    }

    private ReportDeliveryRequest send(String webhook, int failures, String rules, List<Event> events)
            throws Exception {
        EventDelivery delivery = EventDelivery.newBuilder()
                .setLease(DeliveryLease.newBuilder().setTarget("webhook/" + webhook))
                .setBucket("photos")
                .setNotifications("<NotificationConfiguration>" + rules + "</NotificationConfiguration>")
                .setSequencerBase(0x100)
                .setFailures(failures)
                .addAllEvents(events)
                .build();
        CompletableFuture<ReportDeliveryRequest> result = new CompletableFuture<>();
        FakeChannel catalogue = new FakeChannel()
                .on(
                        SubscriptionCatalogueGrpc.getLeaseDeliveryMethod(),
                        _ -> result.isDone() ? EventDelivery.getDefaultInstance() : delivery)
                .on(SubscriptionCatalogueGrpc.getReportDeliveryMethod(), report -> {
                    result.complete(report);
                    return ReportDeliveryResponse.getDefaultInstance();
                });
        String url = "http://127.0.0.1:" + server.getAddress().getPort();
        EventSettings settings = new EventSettings(List.of(new EventSettings.Webhook("first", url, "token", "")), "");
        StoredSetting stored =
                new StoredSetting("webhook/stored", Map.of("url", url.replace("//", "//user:password@")));
        EventTargets targets =
                new EventTargets(settings.webhooks(), MemoryMetadata.settings(() -> List.of(stored), () -> 0));
        try (Publishers publishers = new Publishers(
                        settings, LocalAddressFilter.allowing(allowedHosts, SystemDefaultDnsResolver.INSTANCE));
                EventSender sender = new EventSender(
                        catalogue,
                        new EventRecordWriter(new RegionName("us-east-1")),
                        targets,
                        _ -> Optional.of(tenant),
                        publishers,
                        new SimpleMeterRegistry())) {
            sender.run();
            return result.get(1, TimeUnit.MINUTES);
        }
    }

    private static Settled settled(long position, String refusal) {
        return Settled.newBuilder().setPosition(position).setRefusal(refusal).build();
    }
}
