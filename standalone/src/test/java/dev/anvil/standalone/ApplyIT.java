package dev.anvil.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.anvil.admin.v1.DeleteUserRequest;
import dev.anvil.admin.v1.IamBatchRequest;
import dev.anvil.admin.v1.IamBatchRequest.Action;
import dev.anvil.admin.v1.LookUpBucketRequest;
import dev.anvil.admin.v1.PutSettingRequest;
import dev.anvil.admin.v1.ResetSecretRequest;
import dev.anvil.admin.v1.Setting;
import dev.anvil.admin.v1.Tenant;
import dev.anvil.admin.v1.User;
import dev.anvil.api.v1.GetIdentityRequest;
import dev.anvil.api.v1.ListAllowedActionsRequest;
import dev.anvil.cli.manifest.ManifestFile;
import dev.anvil.client.AdminClient;
import dev.anvil.client.GatewayConnection;
import dev.anvil.client.IamCalls;
import dev.anvil.client.Listings;
import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.Document;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.SharedInstance;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Follows docs/operations/apply.md. The tests that prune have tenants of their own. */
@ExtendWith(SharedInstance.class)
@Isolated("exports what other classes delete meanwhile, and fills the audit log that they read")
@RunsIn(Level.CI)
class ApplyIT {
    private static final String UNCHANGED = "Nothing to change.";
    private static final String SECRET = "the-first-secret";

    private final Instance up;
    private final GatewayConnection gateway;
    private final AdminClient server;
    private final Map<String, String> variables = new HashMap<>(Map.of("SECRET", SECRET, "BACKUP_SECRET", SECRET));

    @TempDir
    private Path folder;

    ApplyIT(Instance up) {
        this.up = up;
        this.gateway = connect(up);
        this.server = gateway.administration();
    }

    @AfterEach
    void close() {
        gateway.close();
    }

    @Test
    void firstExampleIsAppliedOnce() throws IOException {
        Files.writeString(folder.resolve("anvil.yml"), block("# Buckets, users", "yaml"));
        String output = shell(block("# Buckets, users", "bash") + "echo $SHOP_SECRET > secret");
        String secret = Files.readString(folder.resolve("secret")).strip();
        assertThat(output)
                .containsSubsequence("+ bucket invoices", "Dry run: 4 to create", "4 created", "bytes: 500GiB")
                .doesNotContain(secret);
        assertThat(gateway.withCredentials("shop-key", secret, "")
                        .auth()
                        .listAllowedActions(ListAllowedActionsRequest.newBuilder()
                                .addAllActions(List.of("s3:PutObject"))
                                .setResource("arn:aws:s3:::invoices/1")
                                .build())
                        .getAllowedList())
                .isNotEmpty();
        variables.put("SHOP_SECRET", secret);
        assertThat(apply(block("# Buckets, users", "yaml"), false)).endsWith(UNCHANGED);
        // The example that UserCommandsIT follows has a user of the same name.
        var _ = server.users()
                .deleteUser(DeleteUserRequest.newBuilder()
                        .setTenant("default")
                        .setName("shop")
                        .build());
    }

    @Test
    void allFieldsAreRepeatableAndExported() throws IOException {
        applyAllFields("acme");
        String exported = up.anvil("export", "--tenant", "acme").succeeded().output();
        assertThat(exported)
                .contains("${account}", "QueueArn", "RoutingRules", "acme-archive/carla/")
                .doesNotContain(SECRET);
        assertThat(apply(exported, true)).isEqualTo(UNCHANGED);

        String bare =
                "tenants: {acme: {buckets: {acme-archive: {}, acme-site: {}}, users: {carla: {}}, groups: {}, roles: {}, policies: {}}}";
        assertThat(apply(bare, false)).contains("Not in the file").endsWith(UNCHANGED);
        assertThat(apply(bare, true)).contains("- role acme/publisher", "- group acme/auditors", "- policy acme/no-");
        assertThat(server.buckets()
                        .getBucket(LookUpBucketRequest.newBuilder()
                                .setName("acme-archive")
                                .build())
                        .getSettingsMap())
                .containsOnlyKeys("versioning", "object-lock", "encryption");
        assertThat(Listings.buckets(server, "acme", "")).hasSize(3);
        assertThat(apply(exported, true)).endsWith("3 created, 3 changed, 0 deleted.");
        assertThat(apply(exported, true)).isEqualTo(UNCHANGED);
        var _ = server.users()
                .deleteUser(DeleteUserRequest.newBuilder()
                        .setTenant("acme")
                        .setName("carla")
                        .build());
    }

    @Test
    void shorterHistoryShowsTheLossAndNeedsConsent() throws IOException {
        var _ = apply("buckets: {shortened: {history: 7d}}", false);
        var _ = shell("head -c 100000 /dev/zero | anvil cp - s3://shortened/a; anvil rm s3://shortened/a");
        assertThat(file("buckets: {shortened: {history: 9d}}")
                        .apply(server, false, true)
                        .losses())
                .isEmpty();
        assertThat(file("buckets: {shortened: {quota: 1KiB}}")
                        .apply(server, false, true)
                        .text())
                .contains("exceed this quota");
        ManifestFile limit = file("maxHistory: 1h");
        await().until(() -> limit.apply(server, false, true).text().contains("! tenant default: The histories"));

        String off = "buckets: {shortened: {history: off}}";
        assertThat(file(off).apply(server, false, true).text()).contains("shortened: The history has");
        assertThat(shell("anvil apply anvil.yml </dev/null 2>&1 || anvil apply anvil.yml --yes"))
                .containsSubsequence("deleted for good", "nothing was changed", "deleted for good", "1 changed");
    }

    private void applyAllFields(String tenant) throws IOException {
        addWebhook(server);
        Files.writeString(folder.resolve("carla.secret"), SECRET + "\n");
        for (String heading : List.of("### Buckets", "### Users")) {
            String file = block(heading, "yaml").replace("acme", tenant).replace("carla-", tenant + "-key-");
            assertThat(apply(file, false)).doesNotContain(UNCHANGED, SECRET);
            assertThat(apply(file, false)).endsWith(UNCHANGED);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            buckets | Wrong_Name: {}                                          | invalid bucket name
            buckets | refused-2: {versoning: enabled}                         | unknown field 'versoning'
            buckets | refused-2: {quota: much}                                | 'much'
            buckets | refused-2: {lifecycle: {Filter: {Prefx: a}, Expiration: {Days: 1}}} | lifecycle of bucket
            buckets | refused-2: {lifecycle: {Expiration: {Days: 1}}}         | 'Filter'
            buckets | refused-2: {objectLock: true, versioning: suspended}    | requires that versioning
            buckets | refused-2: {policy: public-read, publicAccessBlock: true} | public access block
            buckets | refused-2: {logging: {TargetBucket: missing-logs}}      | 'missing-logs'
            buckets | refused-2: {snapshots: hourly for a year}               | at most 450
            buckets | refused-2: {history: 2d}                                | limits of the tenant
            users   | bob: {keys: {id: bob-key, secret: the-first-secret}}    | must be a reference
            users   | bob: {keys: {id: bob-key, secret: {env: MISSING}}}      | MISSING is not set
            users   | bob: {keys: {id: bob-key}}                              | needs a secret
            users   | bob: {keys: {id: {env: TAKEN}, secret: {env: SECRET}}}  | a different user
            users   | bob: {policies: readonyl}                               | 'readonyl'
            users   | bob: {inlinePolicies: {a: {Statement: {Efect: Allow}}}} | Efect
            users   | bob smith: {}                                           | UserName
            users   | bob: {read: [photos}                                    | invalid YAML
            users   | bob: &loop {tags: *loop}                                | deeply nested
            users   | refused-1: {}                                           | occurs twice
            """)
    void mistakeIsReportedWithItsLineAndChangesNothing(String section, String line, String message) {
        variables.put("TAKEN", up.keys().id());
        String file = """
                tenants:
                  refused:
                    maxHistory: 1d
                    %s:
                      refused-1: {}
                      %s
                """.formatted(section, line);
        assertThatThrownBy(() -> apply(file, false))
                .hasMessageContainingAll("anvil.yml:6: ", message, "Nothing was changed")
                .hasMessageNotContaining(SECRET);
        assertThat(Listings.tenants(server)).map(Tenant::getName).doesNotContain("refused");
    }

    @Test
    void changesRevokeAccessButNotThatOfTheCaller() throws IOException {
        apply("""
                tenants:
                  pruned:
                    groups: {staff: {policies: readwrite}}
                    users:
                      chief: {role: super-admin, groups: staff, keys: {id: chief-key, secret: {env: SECRET}}}
                      app: {write: "*", shortPolicies: "object:*|*", keys: {id: app-key, secret: {env: SECRET}}}
                """, false);
        AdminClient chief = gateway.withCredentials("chief-key", SECRET, "").administration();
        variables.put("SECRET", "the-second-secret");
        String user = "{read: '*', keys: {id: app-key, secret: {env: SECRET}}}";
        assertThat(file("users: {app: " + user + "}").apply(chief, false, false).text())
                .contains("secret: (replaced)");
        assertThat(gateway.withCredentials("app-key", "the-second-secret", "")
                        .auth()
                        .listAllowedActions(ListAllowedActionsRequest.newBuilder()
                                .addAllActions(List.of("s3:GetObject", "s3:PutObject"))
                                .setResource("arn:aws:s3:::any/key")
                                .build())
                        .getAllowedList())
                .containsExactly("s3:GetObject");

        for (String change : List.of("role: none", "groups: []", "keys: {id: chief-key, enabled: false}")) {
            assertThatThrownBy(() -> file("users: {chief: {" + change + "}}").apply(chief, false, false))
                    .hasMessageContaining("with which it is applied");
        }
        assertThat(file("{groups: {}, users: {renamed: " + user + "}}")
                        .apply(chief, true, false)
                        .text())
                .contains("- user app", "group staff (in use)");
        assertThat(file("groups: {staff: {}}").apply(chief, true, false).changes())
                .isEmpty();
        apply("tenants: {pruned: {users: {}}}", true);
        assertThat(Listings.users(server, "pruned")).map(User::getName).containsExactly("chief");
        var _ = server.users()
                .deleteUser(DeleteUserRequest.newBuilder()
                        .setTenant("pruned")
                        .setName("chief")
                        .build());
    }

    @Test
    void policyCanChangeMoreOftenThanIamKeepsVersions() throws IOException {
        for (int i = 0; i < 7; i++) {
            assertThat(apply(
                            "tenants: {edited: {policies: {p: {Statement: {Sid: s" + i
                                    + ", Effect: Allow, Action: '*', Resource: '*'}}}}}",
                            false))
                    .contains("policy edited/p");
        }
        assertThat(apply("tenants: {edited: {policies: {}}}", true)).endsWith("1 deleted.");
    }

    @Test
    void refusedActionUndoesItsBatch() {
        List<Action> actions = List.of(
                Action.newBuilder()
                        .setName("CreateGroup")
                        .putAllParameters(Map.of("GroupName", "undone"))
                        .build(),
                Action.newBuilder()
                        .setName("CreateGroup")
                        .putAllParameters(Map.of("GroupName", "UNDONE"))
                        .build());
        assertThat(server.iam()
                        .callIamBatch(IamBatchRequest.newBuilder()
                                .setTenant("default")
                                .addAllActions(actions)
                                .build())
                        .getErrorMessage())
                .contains("exists");
        assertThatThrownBy(() -> IamCalls.call(server, "default", "GetGroup", Map.of("GroupName", "undone")))
                .hasMessageContaining("cannot be found");
    }

    @Test
    void accessKeyAloneExportsNoSecret() {
        Action export = Action.newBuilder()
                .setName("ExportAccessKey")
                .putAllParameters(Map.of("AccessKeyId", up.keys().id()))
                .build();
        assertThatThrownBy(() -> server.iam()
                        .callIamBatch(IamBatchRequest.newBuilder()
                                .setTenant("default")
                                .addAllActions(List.of(export))
                                .setConfirmation("guess")
                                .build()))
                .hasMessageContaining("ANVIL_CLUSTER_SECRET");
        assertThatThrownBy(() -> IamCalls.call(server, "default", export.getName(), export.getParametersMap()))
                .hasMessageContaining("has no action");
    }

    @Test
    @RunsIn(Level.OPERATIONS)
    void secondSiteGetsTheSameUsersAndIsAReplicationTarget() throws IOException {
        applyAllFields("twin");
        Path atStart = Files.writeString(
                folder.resolve("start.yml"),
                "users: {copier: {policies: readwrite, keys: {id: copier, secret: {env: SECRET}}}}");
        try (Instance second = Instance.up(
                        folder.resolve("site-b"),
                        Map.of("ANVIL_APPLY", atStart.toString(), "ANVIL_APPLY_ALLOW", "SECRET", "SECRET", SECRET));
                GatewayConnection other = connect(second)) {
            assertThat(second.output()).contains("2 created");
            Files.copy(
                    second.data().resolve("anvil.env"),
                    Files.createDirectories(folder.resolve("anvil/profiles")).resolve("site-b.env"));
            shell(block("## A second site", "bash"));
            assertThat(other.withCredentials("twin-key-laptop", SECRET, "")
                            .auth()
                            .getIdentity(GetIdentityRequest.getDefaultInstance())
                            .getName())
                    .isEqualTo("carla");
            assertThat(Listings.audit(server, 20).map(Object::toString))
                    .anyMatch(entry -> entry.contains("ExportAccessKey"));
            addWebhook(other.administration());
            shell("anvil export --tenant twin | anvil apply - --profile site-b");
            assertThat(second.anvil("export", "--tenant", "twin").output())
                    .isEqualTo(
                            up.anvil("export", "--tenant", "twin").succeeded().output());

            variables.putAll(Map.of("SITE_B_KEY", "copier", "SITE_B_SECRET", SECRET));
            String replications = "buckets: {copied: {versioning: true}}\n"
                    + block("### Replications", "yaml")
                            .replace("invoices", "copied")
                            .replace(
                                    "https://s3.site-b.example.com",
                                    second.s3Endpoint().toString());
            assertThat(apply(replications, false)).contains("3 created");
            assertThat(apply(replications, false)).endsWith(UNCHANGED);
            assertThat(apply(up.anvil("export", "replications").output(), true)).endsWith(UNCHANGED);
            variables.put(
                    "SITE_B_SECRET",
                    other.administration()
                            .users()
                            .resetSecret(ResetSecretRequest.newBuilder()
                                    .setTenant("default")
                                    .setName("copier")
                                    .build())
                            .getClientSecret());
            assertThat(apply(replications, false)).contains("2 changed");
            String mistyped = replications.replace(second.s3Endpoint().toString(), "http://127.0.0.1:1");
            assertThatThrownBy(() -> apply(mistyped, true)).hasMessageContaining("Applying the file again");
            assertThat(apply("{replications: {}, replicationTargets: {}}", true))
                    .endsWith("2 deleted.");
        }
    }

    private static void addWebhook(AdminClient site) {
        var _ = site.settings()
                .putSetting(PutSettingRequest.newBuilder()
                        .setSetting(Setting.newBuilder()
                                .setName("webhook/uploads")
                                .putAllFields(Map.of("url", "http://127.0.0.1:1/", "tenants", "*")))
                        .build());
    }

    private static GatewayConnection connect(Instance instance) {
        URI api = URI.create(instance.value("ANVIL_ENDPOINT"));
        return new GatewayConnection(
                api.getHost(),
                api.getPort(),
                false,
                instance.keys().id(),
                instance.keys().secret());
    }

    private ManifestFile file(String content) throws IOException {
        variables.put("ANVIL_APPLY_ALLOW", folder.toRealPath() + ",MISSING," + String.join(",", variables.keySet()));
        return ManifestFile.read(Files.writeString(folder.resolve("anvil.yml"), content), variables);
    }

    private String apply(String content, boolean prune) throws IOException {
        return file(content).apply(server, prune, false).text();
    }

    private String shell(String commands) {
        return new Tool(
                        folder,
                        Map.of(
                                "PATH",
                                Checkout.root() + ":" + System.getenv("PATH"),
                                "ANVIL_DATA",
                                up.data().toString(),
                                "XDG_CONFIG_HOME",
                                folder.toString()))
                .run("bash", "-ec", commands)
                .succeeded()
                .output();
    }

    /** Returns the first block of code in this language after a heading of the document. */
    private static String block(String heading, String language) {
        return Document.read("docs/operations/apply.md")
                .section(heading)
                .code(language)
                .getFirst();
    }
}
