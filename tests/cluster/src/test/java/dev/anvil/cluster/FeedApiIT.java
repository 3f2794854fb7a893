package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.api.v1.Event;
import dev.anvil.api.v1.EventPage;
import dev.anvil.api.v1.ListEventsRequest;
import dev.anvil.client.GatewayConnection;
import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.ChildProcess;
import dev.anvil.testkit.Document;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.SharedInstance;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The change feed as its document describes it. */
@ExtendWith(SharedInstance.class)
@RunsIn(Level.CI)
class FeedApiIT {
    private final Document document = Document.read("docs/operations/change-feed.md");
    private final Instance up;
    private final S3Client s3;
    private final SignedRequests http;

    FeedApiIT(Instance up) {
        this.up = up;
        this.s3 = up.client();
        this.http = new SignedRequests(up);
    }

    @AfterEach
    void close() {
        http.close();
        s3.close();
    }

    @Test
    void commandsOfTheDocumentWork() {
        s3.createBucket(create -> create.bucket("scans"));
        try (ChildProcess watch =
                shell("").start(List.of("bash", "-c", "exec " + document.command("anvil bucket watch scans")))) {
            watch.awaitOutput("Watching");
            put("scans", "2026/contract.pdf");
            put("scans", "red\033[31m");
            watch.awaitOutput("[31m");
            assertThat(watch.output())
                    .containsPattern("put +4 B  2026/contract.pdf  by \\w+")
                    .doesNotContain("\033");
        }
        assertThat(run("anvil bucket watch scans/2026/ --since '2h ago' --no-follow --json"))
                .contains("The feed begins at", "\"key\":\"2026/contract.pdf\"")
                .doesNotContain("[31m");

        run("anvil snapshot create scans indexed --cursor");
        s3.deleteObject(delete -> delete.bucket("scans").key("2026/contract.pdf"));
        assertThat(run("anvil ls --recursive scans--at-indexed")).contains("contract.pdf");
        JsonNode deletion =
                JsonMapper.shared().readTree(run("anvil bucket watch scans --since indexed --no-follow --json"));
        assertThat(deletion.path("type").asString()).isEqualTo("delete");
        assertThat(deletion.hasNonNull("current")).isFalse();
        assertThat(deletion.at("/author/accessKeyId").asString())
                .isEqualTo(up.keys().id());

        put("scans", "letter.pdf");
        assertThat(shell(deletion.path("cursor").asString())
                        .run("bash", "-c", document.script("curl"))
                        .output())
                .contains("letter.pdf", "\"PUT\"", "completeSince")
                .doesNotContain("contract.pdf");
    }

    @Test
    void listingReturnsTheNewestEventsAndLeavesTheFeedOff() throws IOException {
        s3.createBucket(create -> create.bucket("feed-newest"));
        URI api = up.apiEndpoint();
        try (var server = new GatewayConnection(
                api.getHost(), api.getPort(), false, up.keys().id(), up.keys().secret())) {
            var request =
                    ListEventsRequest.newBuilder().setBucket("feed-newest").setLimit(2);
            assertThat(server.feed().listEvents(request.build()).getCursor()).isEmpty();
            put("feed-newest", "unrecorded");
            assertThat(read("feed-newest", "wait=1").json().get("events")).isEmpty();
            List.of("a", "b", "c").forEach(key -> put("feed-newest", key));

            EventPage page = server.feed().listEvents(request.build());
            assertThat(page.getEventsList()).extracting(Event::getKey).containsExactly("c", "b");
            page = server.feed().listEvents(request.setCursor(page.getCursor()).build());
            assertThat(page.getEventsList()).extracting(Event::getKey).containsExactly("a");
            assertThat(page.getMore()).isFalse();
        }
    }

    @Test
    void badRequestsAreRefusedWithTheirReason() throws IOException {
        s3.createBucket(create -> create.bucket("feed-errors"));
        String cursor = read("feed-errors", "wait=0").json().path("cursor").asString();
        assertRefused("cursor=abc", "hexadecimal");
        assertRefused("cursor=", "hexadecimal");
        assertRefused("cursor=" + "f".repeat(32), "CursorExpired");
        assertRefused("wait=5&cursor=7" + "f".repeat(31), "CursorExpired");
        assertRefused("curser=" + cursor, "curser");
        assertRefused("since=2026-01-01T00:00:00Z&cursor=" + cursor, "either");
        assertRefused("since=yesterday", "yesterday");
        assertRefused("since=%2B99999-01-01T00:00:00Z", "9999");
        assertRefused("wait=61", "from 0 to 60");
        assertRefused("limit=-1", "from 0 to 1000");
        assertRefused("limit=many", "whole number");
        assertRefused("prefix=%00", "U+0000");
        assertThat(http.send("GET", "feed-errors", "", "events=created", new byte[0])
                        .status())
                .isEqualTo(400);
        assertThat(read("feed-errors--at-daily", "wait=0").status()).isEqualTo(405);
    }

    @Test
    void feedOfAPublicBucketIsNotPublic() {
        s3.createBucket(create -> create.bucket("feed-public"));
        up.anvil("bucket", "set-public", "feed-public").succeeded();
        String url = up.s3Endpoint() + "/feed-public";
        await().untilAsserted(() -> shell("").run("curl", "--fail", url).succeeded());
        for (String query : List.of("?anvil-events", "?events=s3:ObjectCreated:Put")) {
            assertThat(shell("").run("curl", "--silent", url + query).output()).contains("AccessDenied");
        }
    }

    private void assertRefused(String query, String message) throws IOException {
        SignedRequests.Response response = read("feed-errors", query);
        assertThat(response.text()).as(query).contains(message);
        assertThat(response.status()).as(query).isEqualTo(400);
    }

    private SignedRequests.Response read(String bucket, String query) throws IOException {
        return http.send("GET", bucket, "", "anvil-events&" + query, new byte[0]);
    }

    private void put(String bucket, String key) {
        s3.putObject(put -> put.bucket(bucket).key(key), RequestBody.fromString("text"));
    }

    private String run(String command) {
        return shell("")
                .run("bash", "-c", document.command(command))
                .succeeded()
                .output();
    }

    private Tool shell(String cursor) {
        Map<String, String> environment = new HashMap<>(up.env());
        environment.put("PATH", Path.of(Checkout.anvil()).getParent() + ":" + System.getenv("PATH"));
        environment.put("CURSOR", cursor);
        return new Tool(Checkout.root(), environment);
    }
}
