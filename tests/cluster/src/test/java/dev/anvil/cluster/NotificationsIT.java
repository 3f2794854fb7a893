package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.anvil.testkit.Document;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.SharedInstance;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.Event;
import software.amazon.awssdk.services.s3.model.FilterRuleName;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** A webhook that is added during operation receives the events of a bucket, also if it fails at first. */
@ExtendWith(SharedInstance.class)
@RunsIn(Level.CI)
class NotificationsIT {
    private static final String BUCKET = "orders";
    private static final String ARN = "arn:minio:sqs::shop:webhook";
    private static final int FAILURES = 2;

    @TempDir
    static Path folder;

    private final List<String> received = new CopyOnWriteArrayList<>();

    @Test
    void webhookReceivesEvents(Instance suite) throws IOException {
        HttpServer webhook = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        webhook.createContext("/events", this::receive);
        webhook.start();
        String url = "url=http://127.0.0.1:" + webhook.getAddress().getPort() + "/events";
        Path token = Files.writeString(folder.resolve("token"), "secret-token\n");
        try (S3Client s3 = suite.client()) {
            assertThat(suite.anvil("admin", "settings", "set", "webhook/shop", "url=ftp://example.com")
                            .output())
                    .contains("url is 'ftp://example.com'");
            suite.anvil("admin", "settings", "set", "webhook/shop", url, "--from-file", "token=" + token)
                    .succeeded();
            assertThat(suite.anvil("admin", "settings", "list").succeeded().output())
                    .contains("webhook/shop", "/events", "(hidden)")
                    .doesNotContain("secret-token");
            s3.createBucket(b -> b.bucket(BUCKET));
            assertThatThrownBy(() -> subscribe(s3, "arn:minio:sqs::other:webhook"))
                    .isInstanceOfSatisfying(
                            S3Exception.class,
                            refused -> assertThat(refused.statusCode()).isEqualTo(400));
            subscribe(s3, ARN);
            assertThat(s3.getBucketNotificationConfiguration(b -> b.bucket(BUCKET))
                            .queueConfigurations())
                    .singleElement()
                    .satisfies(rule -> assertThat(rule.queueArn()).isEqualTo(ARN));
            s3.putObject(b -> b.bucket(BUCKET).key("in/a b.json"), RequestBody.fromString("{}"));
            s3.putObject(b -> b.bucket(BUCKET).key("other.json"), RequestBody.fromString("{}"));
            s3.deleteObject(b -> b.bucket(BUCKET).key("in/a b.json"));
            Waiting.until("the webhook has received the events", Duration.ofSeconds(30), () -> received.size() == 2);
            assertThat(received)
                    .anySatisfy(event -> assertThat(event)
                            .contains("\"eventName\":\"ObjectCreated:Put\"", "\"key\":\"in%2Fa+b.json\"", "\"size\":2"))
                    .anySatisfy(event -> assertThat(event).contains("\"EventName\":\"s3:ObjectRemoved:Delete\""))
                    .noneSatisfy(event -> assertThat(event).contains("other.json"));
            assertThat(received.getFirst()).as("the order of a key").contains("ObjectCreated:Put");
            sendRefusedEventAgain(suite, s3);
        } finally {
            webhook.stop(0);
        }
    }

    private void sendRefusedEventAgain(Instance suite, S3Client s3) {
        s3.putObject(b -> b.bucket(BUCKET).key("in/tagged"), RequestBody.empty());
        s3.putObjectTagging(b -> b.bucket(BUCKET)
                .key("in/tagged")
                .tagging(all -> all.tagSet(tag -> tag.key("a").value("b"))));
        Waiting.until(
                "the refusal is listed",
                Duration.ofSeconds(30),
                () -> run(suite, "anvil admin events refused webhook/shop")
                        .contains("ObjectTagging:Put  orders/in/tagged"));
        assertThat(run(suite, "anvil admin events status")).containsPattern("webhook/shop +1 +0 +0 s +1 +0");
        refusesTags = false;
        assertThat(run(suite, "anvil admin events resend webhook/shop")).contains("again: 1");
        Waiting.until(
                "the event has arrived",
                Duration.ofSeconds(30),
                () -> received.getLast().contains("ObjectTagging:Put"));
        assertThat(received).allSatisfy(event -> assertThat(event).containsPattern("\"principalId\":\"\\w"));
        assertThat(suite.anvil("admin", "audit", "--limit", "1000").succeeded().output())
                .contains("events.resend");
    }

    private static String run(Instance suite, String command) {
        String documented = Document.read("docs/operations/notifications.md").command(command);
        return suite.anvil(documented.substring("anvil ".length()).split(" ", -1))
                .succeeded()
                .output();
    }

    private int requests;
    private volatile boolean refusesTags = true;

    private synchronized void receive(HttpExchange exchange) throws IOException {
        try (exchange) {
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            if (refusesTags && body.contains("ObjectTagging")) {
                exchange.sendResponseHeaders(422, -1);
                return;
            }
            requests++;
            boolean accepted = requests > FAILURES
                    && "Bearer secret-token".equals(exchange.getRequestHeaders().getFirst("Authorization"));
            if (accepted) {
                received.add(body);
            }
            exchange.sendResponseHeaders(accepted ? 204 : 503, -1);
        }
    }

    private static void subscribe(S3Client s3, String arn) {
        s3.putBucketNotificationConfiguration(b -> b.bucket(BUCKET)
                .notificationConfiguration(all -> all.queueConfigurations(rule -> rule.queueArn(arn)
                        .events(Event.S3_OBJECT_CREATED, Event.S3_OBJECT_REMOVED, Event.S3_OBJECT_TAGGING)
                        .filter(filter -> filter.key(key -> key.filterRules(
                                prefix -> prefix.name(FilterRuleName.PREFIX).value("in/")))))));
    }
}
