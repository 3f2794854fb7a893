package dev.anvil.hostile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.anvil.api.v1.Event;
import dev.anvil.api.v1.EventPage;
import dev.anvil.api.v1.ListEventsRequest;
import dev.anvil.api.v1.ReadEventsRequest;
import dev.anvil.client.GatewayConnection;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.SharedInstance;
import dev.anvil.testkit.Suite;
import dev.anvil.testkit.TimingSensitive;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** Isolated, because the tests count the watchers and the permits of the instance. */
@Isolated
@ExtendWith(SharedInstance.class)
@RunsIn(Level.CI)
class WatchersIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String LISTEN = "events=s3%3AObjectCreated%3A%2A";

    @ParameterizedTest
    @CsvSource({
        "revoked-watcher, user revoke revoked-watcher --manage revoked-watcher/own/",
        "disabled-watcher, user update disabled-watcher --disable",
        "reset-watcher, user reset-secret reset-watcher"
    })
    void watchersSeeNoEventsAfterTheirRightsHaveEnded(String name, String command, Instance up) throws Exception {
        SigV4 user = new SigV4(up.s3Endpoint(), name, name + "-secret", up.region());
        try (S3Client s3 = up.client();
                GatewayConnection server = connect(up, new Suite.Keys(user.keyId(), user.secret()))) {
            s3.createBucket(create -> create.bucket(name));
            up.anvil(
                            "user",
                            "create",
                            name,
                            "--access-key",
                            name,
                            "--secret-key",
                            user.secret(),
                            "--manage",
                            name + "/own/")
                    .succeeded();
            var request = ReadEventsRequest.newBuilder().setBucket(name);
            assertThatThrownBy(() -> server.feed().readEvents(request.build()))
                    .hasMessageContaining("PERMISSION_DENIED");
            assertThatThrownBy(() -> server.feed()
                            .listEvents(ListEventsRequest.newBuilder()
                                    .setBucket(name)
                                    .build()))
                    .hasMessageContaining("PERMISSION_DENIED");
            assertThat(status(user, name, "anvil-events")).isEqualTo(403);
            assertThat(status(user, name, LISTEN)).isEqualTo(403);

            awaitWatchers(up, 0);
            Future<EventPage> call = IdleWatchers.watch(server, request.setPrefix("own/late"));
            try (RawConnection poll = get(user, name, "anvil-events&prefix=own%2Flate&wait=60");
                    RawConnection stream = get(user, name, LISTEN + "&prefix=own%2F")) {
                awaitWatchers(up, 3);
                put(s3, name, "foreign");
                put(s3, name, "own/early");
                StringBuilder streamed = new StringBuilder();
                await().until(() -> streamed.append(text(stream)).indexOf("early") >= 0);

                up.anvil(command.split(" ", -1)).succeeded();
                await().until(() -> status(user, name, "prefix=own%2F") == 403);
                put(s3, name, "own/late");

                assertThatThrownBy(call::get).hasMessageFindingMatch("PERMISSION_DENIED|UNAUTHENTICATED");
                assertThat(poll.status(TIMEOUT)).isEqualTo(403);
                awaitWatchers(up, 0);
                assertThat(streamed.append(text(stream))).doesNotContain("late", "foreign");
            }
        }
    }

    @Test
    void watchersHaveNoPermitsAndEndWhenTheyAreCancelled(Instance up) throws Exception {
        SigV4 user = new SigV4(up.s3Endpoint(), up.keys().id(), up.keys().secret(), up.region());
        try (S3Client s3 = up.client();
                GatewayConnection server = connect(up, up.keys())) {
            s3.createBucket(create -> create.bucket("watched"));
            awaitWatchers(up, 0);
            List<Future<EventPage>> calls = new ArrayList<>();
            for (int i = 0; i < Many.REQUESTS; i++) {
                calls.add(IdleWatchers.watch(
                        server,
                        ReadEventsRequest.newBuilder().setBucket("watched").setPrefix("none/")));
            }
            try (RawConnection poll = get(user, "watched", "anvil-events&wait=60")) {
                awaitWatchers(up, Many.REQUESTS + 1);
                await().until(() -> metric(up, "anvil_s3_requests_active") == 0);
                put(s3, "watched", "new");
                assertThat(poll.status(TIMEOUT)).isEqualTo(200);
                awaitWatchers(up, Many.REQUESTS);
            }
            calls.forEach(call -> call.cancel(true));
        }
        awaitWatchers(up, 0);
    }

    /** The gateway's pings would reveal it only after 20 seconds. */
    @Test
    void streamOfEventsEndsWithItsConnection(Instance up) throws Exception {
        SigV4 user = new SigV4(up.s3Endpoint(), up.keys().id(), up.keys().secret(), up.region());
        try (S3Client s3 = up.client()) {
            s3.createBucket(create -> create.bucket("left"));
        }
        awaitWatchers(up, 0);
        StringBuilder received = new StringBuilder();
        try (RawConnection stream = get(user, "left", LISTEN)) {
            // Unread bytes would turn the close into a reset.
            await().until(() -> received.append(text(stream)).toString().endsWith("\r\n \r\n"));
            awaitWatchers(up, 1);
        }
        await().atMost(Duration.ofSeconds(15)).until(() -> metric(up, "anvil_feed_watchers") == 0);
    }

    @Test
    @RunsIn(Level.ATTACKS)
    @TimingSensitive("all watchers must have started before the first one has waited for a minute")
    void tenThousandWatchersFitIntoTheirAccountAndGetTheEvent(@TempDir Path folder) throws Exception {
        List<GatewayConnection> connections = new ArrayList<>();
        try (Instance up = Instance.up(
                        folder.resolve("data"), Map.of("ANVIL_JAVA_OPTS", "-XX:MarkSweepDeadRatio=0 -Xmx3g"));
                S3Client s3 = up.client()) {
            s3.createBucket(create -> create.bucket("watched"));
            put(s3, "watched", "old");
            connections.add(connect(up, up.keys()));
            var request = ReadEventsRequest.newBuilder().setBucket("watched");
            request.setCursor(
                    connections.getLast().feed().readEvents(request.build()).getCursor());
            ProcessHandle process = up.process().process().toHandle();
            long before = Footprint.heapMiB(process);

            List<Future<EventPage>> calls = new ArrayList<>();
            while (calls.size() < 10_000) {
                connections.add(connect(up, up.keys()));
                for (int i = 0; i < 250; i++) {
                    calls.add(IdleWatchers.watch(connections.getLast(), request));
                }
                awaitWatchers(up, calls.size());
            }
            long used = Footprint.heapMiB(process) - before;
            long reserved = metric(up, "anvil_memory_account_used_bytes{account=\"requests\"") >> 20;
            awaitWatchers(up, calls.size());
            put(s3, "watched", "new");

            System.out.println("10,000 watchers use " + used + " MiB of the heap, and reserve " + reserved);
            for (Future<EventPage> call : calls) {
                assertThat(call.get().getEventsList()).extracting(Event::getKey).containsExactly("new");
            }
            assertThat(used).isLessThanOrEqualTo(reserved);
        } finally {
            connections.forEach(GatewayConnection::close);
        }
    }

    private static GatewayConnection connect(Instance up, Suite.Keys keys) {
        return new GatewayConnection(
                up.apiEndpoint().getHost(), up.apiEndpoint().getPort(), false, keys.id(), keys.secret());
    }

    private static void put(S3Client s3, String bucket, String key) {
        s3.putObject(put -> put.bucket(bucket).key(key), RequestBody.fromString("text"));
    }

    private static RawConnection get(SigV4 user, String bucket, String query) throws IOException {
        return new RawConnection(user.endpoint()).send(user.head("GET", "/" + bucket, query, Map.of()));
    }

    private static int status(SigV4 user, String bucket, String query) throws IOException {
        try (RawConnection connection = get(user, bucket, query)) {
            return connection.status(TIMEOUT);
        }
    }

    private static String text(RawConnection connection) throws IOException {
        return new String(connection.readAvailable(), StandardCharsets.UTF_8);
    }

    private static void awaitWatchers(Instance up, long count) {
        await().untilAsserted(
                        () -> assertThat(metric(up, "anvil_feed_watchers")).isEqualTo(count));
    }

    static long metric(Instance up, String beginning) throws IOException {
        try (InputStream in = URI.create(up.value("ANVIL_MANAGEMENT") + "/actuator/prometheus")
                .toURL()
                .openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith(beginning))
                    .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                    .findFirst()
                    .orElseThrow();
        }
    }
}
