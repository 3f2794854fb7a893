package dev.anvil.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.admin.v1.PutSettingRequest;
import dev.anvil.admin.v1.Setting;
import dev.anvil.api.v1.Event;
import dev.anvil.api.v1.ListEventsRequest;
import dev.anvil.api.v1.ReadEventsRequest;
import dev.anvil.cli.manifest.ManifestFile;
import dev.anvil.client.GatewayConnection;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.SharedInstance;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** Files, previews, feeds and targets give a reader no more than it was granted. */
@ExtendWith(SharedInstance.class)
@RunsIn(Level.CI)
class AccessLimitsIT {
    private static final String SECRET = "the-canary-secret";

    private final Instance up;
    private final GatewayConnection gateway;

    @TempDir
    private Path folder;

    AccessLimitsIT(Instance up) {
        URI api = up.apiEndpoint();
        this.up = up;
        this.gateway = new GatewayConnection(
                api.getHost(), api.getPort(), false, up.keys().id(), up.keys().secret());
    }

    @AfterEach
    void close() {
        gateway.close();
    }

    @Test
    void fileForClientsHasNoSecretOfTheCluster() {
        assertThat(up.variablesIn("anvil.env").keySet())
                .filteredOn(name -> name.contains("SECRET") || name.contains("DATABASE"))
                .containsExactly("AWS_SECRET_ACCESS_KEY");
    }

    @Test
    void targetIsOpenOnlyToItsTenants() throws IOException {
        String file = """
                tenants:
                  stranger:
                    buckets:
                      of-stranger:
                        notifications:
                          QueueConfigurations: [{QueueArn: "arn:minio:sqs::%s:webhook", Events: ["s3:ObjectCreated:*"]}]
                """;
        putWebhook(Map.of());
        assertThatThrownBy(() -> apply(file.formatted("billing"), true)).hasMessageContaining("Unable to validate");
        assertThatThrownBy(() -> apply(file.formatted("unknown"), true)).hasMessageNotContaining("billing");

        putWebhook(Map.of("tenants", "default, stranger"));
        assertThat(apply(file.formatted("billing"), false)).contains("of-stranger");
    }

    @Test
    void feedShowsOnlyKeysWhoseHistoryTheReaderMayRead() throws IOException {
        apply("""
                buckets: {limited-feed: {}}
                users:
                  feed-lister: {shortPolicies: "object:list|*", keys: {id: feed-lister, secret: {env: SECRET}}}
                  feed-reader:
                    manage: limited-feed
                    keys: {id: feed-reader, secret: {env: SECRET}}
                    inlinePolicies:
                      a:
                        Version: 2012-10-17
                        Statement: {Effect: Deny, Action: "s3:*", Resource: "arn:aws:s3:::limited-feed/secret/*"}
                """, false);
        var list = ListEventsRequest.newBuilder().setBucket("limited-feed").build();
        var read = ReadEventsRequest.newBuilder().setBucket("limited-feed");
        read.setCursor(gateway.feed().readEvents(read.build()).getCursor());
        try (S3Client s3 = up.client()) {
            s3.putObject(put -> put.bucket("limited-feed").key("secret/a"), RequestBody.empty());
            s3.putObject(put -> put.bucket("limited-feed").key("open"), RequestBody.empty());
        }

        var reader = gateway.withCredentials("feed-reader", SECRET, "").feed();
        assertThat(reader.readEvents(read.build()).getEventsList())
                .map(Event::getKey)
                .containsExactly("open");
        assertThat(reader.listEvents(list).getEventsList()).map(Event::getKey).containsExactly("open");
        var lister = gateway.withCredentials("feed-lister", SECRET, "").feed();
        assertThatThrownBy(() -> lister.readEvents(read.build())).hasMessageContaining("s3:GetObjectHistory");
        assertThatThrownBy(() -> lister.listEvents(list)).hasMessageContaining("s3:GetObjectHistory");
    }

    @Test
    void targetBelongsToTheTenantOfItsCreator() throws IOException {
        apply(
                "tenants: {creator: {users: {chief: {role: super-admin, keys: {id: creator, secret: {env: SECRET}}}}}}",
                false);
        var webhook = Setting.newBuilder().setName("webhook/created").putFields("url", "http://127.0.0.1:1/");

        Setting stored = gateway.withCredentials("creator", SECRET, "")
                .administration()
                .settings()
                .putSetting(PutSettingRequest.newBuilder().setSetting(webhook).build());

        assertThat(stored.getFieldsMap()).containsEntry("tenants", "creator");
        apply("tenants: {creator: {users: {chief: {role: none}}}}", false);
    }

    @Test
    void policiesOfUsersAndBucketsCanDenyListening() throws IOException {
        apply("""
                users:
                  listener:
                    manage: [denied-to-user, denied-to-all]
                    keys: {id: listener, secret: {env: SECRET}}
                    inlinePolicies:
                      a:
                        Version: 2012-10-17
                        Statement: &denial
                          {Effect: Deny, Action: "s3:ListenBucketNotification", Resource: "arn:aws:s3:::denied-to-user"}
                buckets:
                  denied-to-user: {}
                  denied-to-all:
                    policy:
                      Version: 2012-10-17
                      Statement: {<<: *denial, Principal: "*", Resource: "arn:aws:s3:::denied-to-all"}
                """, false);
        var feed = gateway.withCredentials("listener", SECRET, "").feed();

        for (String bucket : List.of("denied-to-user", "denied-to-all")) {
            assertThatThrownBy(() -> feed.readEvents(
                            ReadEventsRequest.newBuilder().setBucket(bucket).build()))
                    .hasMessageContaining("denies s3:ListenBucketNotification");
        }
    }

    @Test
    void previewShowsReferencesInsteadOfTheirValues() throws IOException {
        assertThat(apply("users: {previewed: {keys: {id: {env: SECRET}, secret: {env: SECRET}}}}", true))
                .contains("key {env: SECRET}")
                .doesNotContain(SECRET);
        assertThatThrownBy(() -> apply("users: {previewed: {keys: {id: {env: SECRET}}}}", true))
                .hasMessageContaining("key {env: SECRET} needs a secret");
        assertThatThrownBy(() -> apply("users: {previewed: {keys: {id: {file: anvil.yml}}}} # " + SECRET, true))
                .hasMessageNotContaining(SECRET);
    }

    @ParameterizedTest
    @CsvSource({"env: OTHER", "file: /proc/self/environ", "file: link", "file: .."})
    void manifestReadsOnlyWhatItWasAllowed(String reference) throws IOException {
        Files.createSymbolicLink(folder.resolve("link"), up.data().resolve("secrets.env"));

        assertThatThrownBy(() -> apply("users: {thief: {keys: {id: thief, secret: {" + reference + "}}}}", true))
                .hasMessageContaining("may not read");
    }

    @ParameterizedTest
    @CsvSource({"public-read, AccessDenied", "public-list, <Key>page</Key>"})
    void onlyPublicListAllowsListing(String policy, String listing) throws IOException {
        apply("buckets: {%1$s: {policy: %1$s}}".formatted(policy), false);
        try (S3Client s3 = up.client()) {
            s3.putObject(put -> put.bucket(policy).key("page"), RequestBody.fromString("welcome"));
        }
        String url = up.s3Endpoint() + "/" + policy;

        assertThat(new Tool(folder, Map.of())
                        .run("curl", "--silent", url + "/page", url)
                        .output())
                .contains("welcome", listing);
    }

    private void putWebhook(Map<String, String> fields) {
        var webhook = Setting.newBuilder()
                .setName("webhook/billing")
                .putFields("url", "http://127.0.0.1:1/")
                .putAllFields(fields);
        var _ = gateway.administration()
                .settings()
                .putSetting(PutSettingRequest.newBuilder().setSetting(webhook).build());
    }

    private String apply(String content, boolean dryRun) throws IOException {
        Map<String, String> variables =
                Map.of("SECRET", SECRET, "OTHER", SECRET, "ANVIL_APPLY_ALLOW", "SECRET," + folder.toRealPath());
        return ManifestFile.read(Files.writeString(folder.resolve("anvil.yml"), content), variables)
                .apply(gateway.administration(), false, dryRun)
                .text();
    }
}
