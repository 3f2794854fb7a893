package dev.anvil.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import dev.anvil.cli.AnvilCli;
import dev.anvil.client.Json;
import dev.anvil.runtime.setting.PostgresUrl;
import dev.anvil.testkit.Document;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.SharedInstance;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.Grant;
import software.amazon.awssdk.services.s3.model.OwnershipControlsRule;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;
import software.amazon.awssdk.services.s3.model.ServerSideEncryptionRule;
import software.amazon.awssdk.services.s3.model.Tag;

/** The commands for the history of buckets, with an S3 client that makes the mistakes and checks the results. */
@ExtendWith(SharedInstance.class)
@RunsIn(Level.CI)
class HistoryCommandsIT {
    private static final Pattern UNDO =
            Pattern.compile("to (?:undo this|undo deletions|bring back what)[^:]*: \\S+ (.*)");
    private static final Pattern WORD = Pattern.compile("'[^']*'|\\S+");
    private static final Pattern EXPORT = Pattern.compile("export (\\w+)='?([^'\\n]*)");

    private final Instance up;
    private final S3Client s3;

    HistoryCommandsIT(Instance up) throws IOException {
        this.up = up;
        this.s3 = up.client();
    }

    @AfterEach
    void close() {
        s3.close();
    }

    private static Tool.Outcome execute(List<String> arguments) {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output);
        int status = AnvilCli.commandLine().setOut(writer).setErr(writer).execute(arguments.toArray(String[]::new));
        return new Tool.Outcome(String.join(" ", arguments), status, output.toString());
    }

    /** @param last arguments that may contain spaces */
    private String run(int status, String line, String... last) {
        List<String> arguments = new ArrayList<>(List.of(line.split(" ")));
        arguments.addAll(List.of(last));
        arguments.addAll(List.of("--data", up.data().toString()));
        Tool.Outcome finished = execute(arguments);
        assertThat(finished.status()).as("%s: %s", arguments, finished.output()).isEqualTo(status);
        return finished.output();
    }

    private String anvil(String line, String... last) {
        return run(0, line, last);
    }

    private String refused(String line) {
        return run(1, line);
    }

    /** Runs the command that another one has printed, and confirms its question. */
    private static void undo(String output) {
        Matcher command = UNDO.matcher(output);
        assertThat(command.find()).as(output).isTrue();
        Tool.Outcome finished = execute(WORD.matcher(command.group(1) + " --yes")
                .results()
                .map(word -> word.group().replace("'", ""))
                .toList());
        assertThat(finished.status()).as(finished.output()).isZero();
    }

    private void create(String bucket, Map<String, String> objects) {
        s3.createBucket(create -> create.bucket(bucket));
        objects.forEach((key, content) -> put(bucket, key, content));
    }

    private void put(String bucket, String key, String content) {
        s3.putObject(put -> put.bucket(bucket).key(key), RequestBody.fromString(content));
    }

    private void delete(String bucket, String key) {
        s3.deleteObject(delete -> delete.bucket(bucket).key(key));
    }

    private Map<String, String> content(String bucket) {
        return s3.listObjectsV2(list -> list.bucket(bucket)).contents().stream()
                .collect(Collectors.toMap(
                        S3Object::key,
                        object -> s3.getObjectAsBytes(get -> get.bucket(bucket).key(object.key()))
                                .asUtf8String()));
    }

    private S3Client clientOf(JsonObject key) {
        return S3Client.builder()
                .endpointOverride(
                        s3.serviceClientConfiguration().endpointOverride().orElseThrow())
                .region(s3.serviceClientConfiguration().region())
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create(
                        key.get("clientId").getAsString(),
                        key.get("clientSecret").getAsString())))
                .httpClient(UrlConnectionHttpClient.create())
                .forcePathStyle(true)
                .build();
    }

    private JsonObject history(String bucket) {
        return Json.parseObject(anvil("history --json", bucket));
    }

    @Test
    void anUndoMentionsDeletedUploadsAlsoIfItBringsOtherObjectsBack() {
        create("mixed-ages", Map.of("old", "1"));
        anvil("snapshot create mixed-ages before");
        put("mixed-ages", "fresh", "2");
        delete("mixed-ages", "old");
        delete("mixed-ages", "fresh");

        String preview = refused("undo mixed-ages --since before");
        assertThat(preview).contains("1 to bring back", "the upload and the deletion of 1 object");
        undo(preview);
        assertThat(content("mixed-ages")).containsOnlyKeys("old", "fresh");
    }

    @Test
    void theUsageExplainsWhyASnapshotFillsTheQuota() {
        create("quota-held", Map.of("a", "x".repeat(9 << 10)));
        anvil("snapshot create quota-held kept");
        delete("quota-held", "a");
        anvil("admin buckets update --name quota-held --quota-bytes 12KiB");

        assertThatThrownBy(() -> put("quota-held", "b", "x".repeat(9 << 10)))
                .hasMessageContaining("Snapshots and branches use 9216");
        assertThat(anvil("admin buckets show --name quota-held")).containsPattern("snapshots and branches 9\\S* KiB");

        anvil("snapshot delete quota-held kept --yes");
        await().ignoreExceptionsInstanceOf(S3Exception.class)
                .untilAsserted(() -> put("quota-held", "b", "x".repeat(9 << 10)));
    }

    @Test
    void operatorsSetAndRemoveTheLimitsOfATenant() {
        anvil("admin tenants create --name short-lived");
        anvil("admin tenants update --name short-lived --max-history 7d --max-lock 90d");

        assertThat(refused("admin tenants update --name short-lived --max-history 1d --max-lock 500y"))
                .contains("100 years");
        assertThat(refused("admin tenants update --name short-lived --max-history soon"))
                .contains("not a duration");
        assertThat(anvil("admin tenants update --name short-lived --max-lock unlimited"))
                .contains("history: 7d, locks: unlimited");
        assertThat(anvil("admin tenants show --name short-lived --json")).contains("retentionLimits", "bytesForQuota");
        assertThat(anvil("admin usage --tenant short-lived")).contains("with deleted buckets");
        anvil("admin tenants delete --name short-lived");
    }

    @Test
    void restoreOfAPrefixCanBePreviewedAndUndone() {
        Map<String, String> before = Map.of("in/a", "first", "in/b", "kept", "out", "first");
        create("restored", before);
        String time = history("restored").get("now").getAsString();
        put("restored", "in/a", "second");
        delete("restored", "in/b");
        put("restored", "in/c", "new");
        put("restored", "out", "second");
        Map<String, String> after = content("restored");

        assertThat(anvil("restore restored/in/ --dry-run --to", time))
                .containsPattern("revert +5 B +in/a")
                .contains("WILL", "1 to bring back and 1 to revert (9 B), 1 to delete (3 B)");
        assertThat(refused("restore restored/in/ --to " + time)).contains("would delete 1 newer object");
        assertThat(content("restored")).isEqualTo(after);

        String output = anvil("restore restored/in/ --yes --to", time);
        assertThat(content("restored")).isEqualTo(Map.of("in/a", "first", "in/b", "kept", "out", "second"));
        undo(output);
        assertThat(content("restored")).isEqualTo(after);

        assertThat(anvil("restore restored --into restored-copy --dry-run --to", time))
                .contains("3 to add and 0 to replace (14 B)");
        assertThat(anvil("restore restored --into restored-copy --to", time)).contains("3 objects");
        assertThat(content("restored-copy")).isEqualTo(before);
        assertThat(anvil("history restored")).containsPattern("restore +in/ +done");
        assertThat(anvil("admin audit")).containsPattern("bucket.restore +restored +restored/in/ as it was at");
    }

    @Test
    void withoutAHistoryARestoreAsksBeforeItReplacesAndPromisesNoUndo() {
        create("forgetful", Map.of("a", "old"));
        anvil("history forgetful --retention off");
        anvil("snapshot create forgetful before");
        put("forgetful", "a", "the only copy");

        assertThat(refused("restore forgetful --to before --keep-new")).contains("cannot be undone", "--yes");
        assertThat(refused("undo forgetful --since 1h")).contains("keeps no history");
        assertThat(content("forgetful")).containsEntry("a", "the only copy");

        assertThat(anvil("restore forgetful --to before --yes"))
                .contains("1 reverted")
                .doesNotContain("to undo this");
        await().atMost(Duration.ofMinutes(1))
                .until(() -> !anvil("history forgetful").contains("--at"));
    }

    @Test
    void commandsThatDeleteForGoodShowTheLossAndAsk() {
        create("precious", Map.of("a", "old", "b", "old"));
        anvil("snapshot create precious before");
        put("precious", "a", "newer");
        put("precious", "a", "newest");
        anvil("branch create precious precious-work");
        put("precious-work", "c", "unmerged");
        Map<String, String> losses = Map.of(
                "object purge precious/a", "3 versions",
                "snapshot delete precious before", "1 changed or deleted object",
                "branch delete precious-work", "unmerged changes of 1 object",
                "admin buckets update precious --quota-bytes 1", "5 B of history",
                "history precious --retention off", "deleted for good");

        losses.forEach((command, loss) -> {
            assertThat(anvil(command, "--dry-run", "--yes")).contains(loss, "nothing was changed");
            assertThat(refused(command)).contains(loss, "--yes");
        });

        assertThat(content("precious--at-before")).containsEntry("a", "old");
        assertThat(content("precious-work")).containsKey("c");
        assertThat(anvil("history precious")).contains("(the default)");
        anvil("history precious --retention 7d");
        assertThat(anvil("object purge precious/a --yes")).contains("3 versions");
    }

    @Test
    void theHistoryOfATenantIsNotGivenUpWithoutAQuestion() {
        anvil("admin tenants create leaving");
        JsonObject key = Json.parseObject(anvil("user create owner --tenant leaving --policy readwrite --json"));
        try (S3Client owner = clientOf(key)) {
            owner.createBucket(create -> create.bucket("left"));
            owner.putObject(put -> put.bucket("left").key("a"), RequestBody.fromString("12345"));
            owner.deleteObject(delete -> delete.bucket("left").key("a"));
            assertThat(refused("admin tenants update leaving --max-history 0s")).contains("5 B", "--yes");
            assertThat(refused("admin tenants update leaving --quota-bytes 1")).contains("4 B of history", "--yes");
            owner.deleteBucket(delete -> delete.bucket("left"));
        }

        assertThat(refused("admin tenants delete leaving")).contains("5 B", "--yes");
        anvil("admin tenants delete leaving --yes");
    }

    @Test
    void undoOffersTheMistakenSyncAndKeepsTheOneBeforeIt(@TempDir Path folder) throws IOException {
        Map<String, String> good = Map.of("deleted", "good", "kept", "good", "replaced", "good");
        for (String name : good.keySet()) {
            Files.writeString(folder.resolve(name), good.get(name));
        }
        anvil("mb synced");
        anvil("sync " + folder + " s3://synced");
        assertThat(anvil("undo synced")).contains("to undo the last uploads by admin: ", " --by admin --since '");
        Files.delete(folder.resolve("deleted"));
        Files.writeString(folder.resolve("replaced"), "mistaken");
        anvil("sync " + folder + " s3://synced --delete");

        String offer = anvil("undo synced");

        assertThat(offer).contains(" undo synced --last --data ").doesNotContain("--since");
        undo(offer);
        assertThat(content("synced")).isEqualTo(good);
        assertThat(anvil("history synced")).containsPattern(" undo synced --at '[-0-9]{10} [:.0-9]+' --data ");
    }

    @Test
    void undoTakesBackWhatOneUserDidAndCanBeUndone() {
        Document guide = Document.read("docs/operations/history.md");
        String list = guide.command("anvil undo team-files").substring("anvil ".length());
        String undo =
                guide.command("anvil undo team-files --by ci-job --since 2h").substring("anvil ".length());
        create("team-files", Map.of("deleted", "old", "replaced", "old", "conflict", "old", "tagged", "old"));
        JsonObject key = Json.parseObject(anvil("user create ci-job --policy readwrite --json"));
        String keyId = key.get("clientId").getAsString();
        try (S3Client job = clientOf(key)) {
            for (String name : List.of("replaced", "conflict")) {
                job.putObject(put -> put.bucket("team-files").key(name), RequestBody.fromString("bad"));
            }
            job.copyObject(copy -> copy.sourceBucket("team-files")
                    .sourceKey("deleted")
                    .destinationBucket("team-files")
                    .destinationKey("added"));
            job.deleteObject(delete -> delete.bucket("team-files").key("deleted"));
            job.putObjectTagging(tag -> tag.bucket("team-files")
                    .key("tagged")
                    .tagging(tags ->
                            tags.tagSet(Tag.builder().key("a").value("b").build())));
        }
        anvil("user delete ci-job");
        put("team-files", "conflict", "good");
        Map<String, String> damaged = content("team-files");

        String bursts = anvil(list);
        assertThat(bursts)
                .containsPattern("ci-job +" + keyId + " +4 +1")
                .contains("what ci-job last deleted or overwrote: ", " undo team-files --last --by ci-job ");
        assertThat(anvil("undo team-files --last --dry-run")).containsPattern("revert .* conflict");
        assertThat(anvil("undo team-files --last --by ci-job --dry-run")).contains("would change 3 objects");
        assertThat(refused("undo team-files --last --by ci")).contains("no recent deletion or overwrite by ci");
        assertThat(refused(undo))
                .containsPattern("CONFLICT with .* conflict")
                .contains("would change 4 objects", "--yes");
        assertThat(anvil("undo team-files --dry-run --keep-new --by", keyId)).contains("would change 3 objects");
        assertThat(refused("undo team-files --by ci --yes")).contains("nothing to undo");
        assertThat(run(1, "undo team-files --yes --by", "ci job")).contains("'ci job'");
        assertThat(run(1, "undo team-files --yes --by", "")).contains("--by is empty");
        assertThat(content("team-files")).isEqualTo(damaged);

        String output = anvil(undo, "--yes");
        assertThat(content("team-files"))
                .isEqualTo(Map.of("deleted", "old", "replaced", "old", "conflict", "good", "tagged", "old"));
        assertThat(anvil("admin audit")).containsPattern("bucket.undo +team-files +team-files/ by ci-job");
        undo(output);
        assertThat(content("team-files")).isEqualTo(damaged);
    }

    @Test
    void unencryptedObjectsReachABucketWithDefaultEncryptionOnlyOnDemand() {
        create("stricter", Map.of("deleted", "old", "tagged", "old"));
        anvil("snapshot create stricter plain");
        anvil("branch create stricter stricter-next");
        put("stricter-next", "merged", "new");
        s3.putObjectTagging(tag -> tag.bucket("stricter-next")
                .key("tagged")
                .tagging(tags -> tags.tagSet(Tag.builder().key("a").value("b").build())));
        delete("stricter", "deleted");
        ServerSideEncryptionRule rule = ServerSideEncryptionRule.builder()
                .applyServerSideEncryptionByDefault(byDefault -> byDefault.sseAlgorithm("AES256"))
                .build();
        s3.putBucketEncryption(put -> put.bucket("stricter").serverSideEncryptionConfiguration(all -> all.rules(rule)));

        for (String command :
                List.of("undelete stricter/deleted", "restore stricter --to plain", "branch merge stricter-next")) {
            assertThat(refused(command + " --dry-run")).contains(", ENCRYPTION REFUSED", "do not allow 1 object");
            assertThat(refused(command)).contains("are not encrypted", "--keep-encryption");
        }
        assertThat(content("stricter")).containsOnlyKeys("tagged");

        s3.copyObject(copy -> copy.sourceBucket("stricter-next")
                .sourceKey("merged")
                .destinationBucket("stricter-next")
                .destinationKey("merged")
                .serverSideEncryption("AES256"));
        anvil("branch merge stricter-next");
        assertThat(s3.copyObject(copy -> copy.sourceBucket("stricter--at-plain")
                                .sourceKey("deleted")
                                .destinationBucket("stricter")
                                .destinationKey("copied"))
                        .serverSideEncryptionAsString())
                .isEqualTo("AES256");
        anvil("undelete stricter/deleted --keep-encryption");
        assertThat(content("stricter")).containsOnlyKeys("tagged", "merged", "copied", "deleted");
        assertThat(anvil("admin audit")).contains("stricter/deleted, keeping the encryption");
    }

    @Test
    void objectsReturnWithoutTheGrantsThatTheBucketNowBlocks() {
        create("closed", Map.of());
        for (String acl : List.of("public-read", "authenticated-read", "public-read-write")) {
            s3.putObject(put -> put.bucket("closed").key(acl).acl(acl), RequestBody.fromString("a"));
        }
        anvil("snapshot create closed open");
        List.of("public-read", "authenticated-read").forEach(key -> delete("closed", key));
        s3.putPublicAccessBlock(
                put -> put.bucket("closed").publicAccessBlockConfiguration(block -> block.blockPublicAcls(true)));

        assertThat(anvil("restore closed --to open --dry-run")).contains("2 objects would return without");
        anvil("undelete closed/public-read");
        assertThat(anvil("restore closed --to open")).contains("1 brought back and 0 reverted");
        assertThat(grants("closed", "public-read")).containsExactly("FULL_CONTROL");
        assertThat(grants("closed", "authenticated-read")).containsExactly("FULL_CONTROL");
        assertThat(grants("closed", "public-read-write"))
                .as("an object that has not changed")
                .contains("READ");

        s3.deletePublicAccessBlock(delete -> delete.bucket("closed"));
        s3.putBucketOwnershipControls(put -> put.bucket("closed")
                .ownershipControls(all -> all.rules(OwnershipControlsRule.builder()
                        .objectOwnership("BucketOwnerEnforced")
                        .build())));
        delete("closed", "public-read-write");
        anvil("undelete closed/public-read-write");
        s3.deleteBucketOwnershipControls(delete -> delete.bucket("closed"));
        assertThat(grants("closed", "public-read-write")).containsExactly("FULL_CONTROL");
    }

    private List<String> grants(String bucket, String key) {
        return s3.getObjectAcl(get -> get.bucket(bucket).key(key)).grants().stream()
                .map(Grant::permissionAsString)
                .toList();
    }

    @Test
    void objectsWithKeysOfClientsDoNotReturnToABucketThatBlocksThem() throws Exception {
        create("own-keys", Map.of("plain", "a"));
        byte[] key = new byte[32];
        String digest = Base64.getEncoder()
                .encodeToString(MessageDigest.getInstance("MD5").digest(key));
        s3.putObject(
                put -> put.bucket("own-keys")
                        .key("sealed")
                        .sseCustomerAlgorithm("AES256")
                        .sseCustomerKey(Base64.getEncoder().encodeToString(key))
                        .sseCustomerKeyMD5(digest),
                RequestBody.fromString("a"));
        List.of("plain", "sealed").forEach(each -> delete("own-keys", each));
        ServerSideEncryptionRule rule = ServerSideEncryptionRule.builder()
                .blockedEncryptionTypes(types -> types.encryptionTypeWithStrings("SSE-C"))
                .build();
        s3.putBucketEncryption(put -> put.bucket("own-keys").serverSideEncryptionConfiguration(all -> all.rules(rule)));

        assertThat(refused("undelete --recursive own-keys")).contains("SSE-C");

        assertThat(content("own-keys")).isEmpty();
        anvil("undelete own-keys/plain");
    }

    @Test
    void timesAfterAWrongClockAreRefusedAndExplained() throws Exception {
        create("misdated", Map.of("k", "before"));
        anvil("snapshot create misdated during-the-jump");
        executeSql("""
                update bucket set cut = cut + '2 hours'
                where bucket_id = (select bucket_id from snapshot where name = 'during-the-jump')""");
        put("misdated", "k", "after");

        assertThat(refused("restore misdated --to " + Instant.now())).contains("clock of the database");
        assertThat(anvil("history misdated")).containsPattern("except .* clock of the database");
        undo(anvil("restore misdated --to during-the-jump"));
        assertThat(content("misdated")).isEqualTo(Map.of("k", "after"));
    }

    private void executeSql(String sql) throws Exception {
        PostgresUrl url = PostgresUrl.parse("REGIONAL_DATABASE_URL", up.value("REGIONAL_DATABASE_URL"));
        try (Connection connection = DriverManager.getConnection(url.jdbcUrl(), url.user(), url.password());
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @Test
    void massDeletionIsReportedWithTheCommandThatUndoesIt() throws Exception {
        Map<String, String> objects =
                IntStream.range(0, 120).boxed().collect(Collectors.toMap(i -> "emptied-" + i, _ -> "a"));
        create("emptied", objects);
        // Deleting one's own uploads of the last hour would be a clean-up.
        executeSql("update object_version set modified = modified - interval '2 hours' where key like 'emptied-%'");
        objects.keySet().forEach(key -> delete("emptied", key));
        // The upkeep would do this within half a minute.
        executeSql("begin; lock usage_delta; select fold_usage(1000000); commit;"
                + " select examine_removals(buckets_to_examine())");

        String output = anvil("history emptied");
        assertThat(output).contains("warning: 120 objects were deleted or overwritten");
        put("emptied", "emptied-1", "encrypted by an attacker");
        put("emptied", "new", "of a colleague");
        undo(output);

        assertThat(content("emptied")).containsAllEntriesOf(objects).containsEntry("new", "of a colleague");
        assertThat(anvil("history emptied")).doesNotContain("warning");

        anvil("rm --recursive emptied");
        executeSql("begin; lock usage_delta; select fold_usage(1000000); commit;"
                + " select examine_removals(buckets_to_examine())");
        assertThat(anvil("history emptied")).contains("history emptied --dismiss");
        assertThat(anvil("history emptied --dismiss")).doesNotContain("warning");
        assertThat(anvil("admin audit")).containsPattern("history.dismiss +emptied");
    }

    @Test
    void adviceToUndoKeepsLaterUploads() {
        create("advised", Map.of("a", "1"));
        delete("advised", "a");
        String output = anvil("undelete -r advised");
        put("advised", "later", "2");

        undo(output);

        assertThat(content("advised")).containsOnlyKeys("later");
    }

    @Test
    void adviceBringsBackAFileThatWasUploadedAndDeleted() {
        create("first-try", Map.of("a", "1"));
        delete("first-try", "a");

        String output = refused("undo first-try --since 1h --yes");

        assertThat(output).doesNotContain("nothing to undo");
        undo(output);
        assertThat(content("first-try")).containsOnlyKeys("a");
    }

    @Test
    void missingSnapshotIsNotBlamedOnADeletedBucketOfTheSameName() {
        create("reborn", Map.of("a", "1"));
        delete("reborn", "a");
        anvil("rb reborn");
        create("reborn", Map.of());

        assertThat(refused("restore reborn --to mistyped")).contains("no snapshot");
    }

    @Test
    void undoFailsIfThePeriodHasLostHistory() {
        create("evicted", Map.of("large", "x".repeat(100_000), "small", "1"));
        delete("evicted", "large");
        delete("evicted", "small");
        anvil("undo evicted/small --single-key --since 7d --keep-new --yes");
        delete("evicted", "small");
        anvil("admin buckets update evicted --quota-bytes 50KB --yes");
        put("evicted", "later", "2");
        await().atMost(Duration.ofMinutes(2))
                .until(() -> history("evicted").get("truncated").getAsBoolean());

        assertThat(anvil("history evicted")).contains("deleted early");
        assertThat(anvil("undo evicted --since 1h --keep-new --dry-run")).contains("no longer has the changes");
        assertThat(refused("undo evicted --since 1h --keep-new --yes")).contains("undone", "may be incomplete");
        assertThat(content("evicted")).containsOnlyKeys("small", "later");

        assertThat(refused("undelete evicted/folder/")).contains("add --recursive");
        assertThat(anvil("history evicted")).containsPattern("undelete +folder/ +changed nothing");
    }

    @Test
    void writerUndeletesButCannotPublish() {
        create("writable", Map.of());
        s3.putObject(put -> put.bucket("writable").key("own/a").acl("public-read"), RequestBody.fromString("1"));
        delete("writable", "own/a");
        JsonObject key = Json.parseObject(anvil("user create undeleter --write writable/own --json"));

        new Tool(up.data(), Map.of())
                .run(
                        "curl",
                        "--silent",
                        "--fail-with-body",
                        "--aws-sigv4",
                        "aws:amz:" + s3.serviceClientConfiguration().region() + ":s3",
                        "--user",
                        key.get("clientId").getAsString() + ":"
                                + key.get("clientSecret").getAsString(),
                        "-H",
                        "x-amz-content-sha256: UNSIGNED-PAYLOAD",
                        "--json",
                        "{\"prefix\": \"own/\"}",
                        s3.serviceClientConfiguration().endpointOverride().orElseThrow()
                                + "/writable?anvil-history=Undelete")
                .succeeded();

        assertThat(grants("writable", "own/a")).containsExactly("FULL_CONTROL");
    }

    @Test
    void writerWithTheNameOfAPartOfAnvilIsAnotherAuthor() {
        create("namesake", Map.of());
        try (S3Client user = clientOf(Json.parseObject(anvil("user create lifecycle --write namesake --json")))) {
            user.putObject(put -> put.bucket("namesake").key("a"), RequestBody.fromString("1"));
        }

        assertThat(refused("undo namesake --by lifecycle --yes")).contains("nothing to undo");
        assertThat(anvil("undo namesake")).containsPattern("uploads by \\d+:lifecycle");
    }

    @Test
    void restoreToAnUnknownSnapshotLeavesNoBucket() {
        create("unrestored", Map.of("a", "1"));
        assertThat(refused("restore unrestored --to missing --into never-created"))
                .contains("missing");
        assertThat(anvil("ls")).doesNotContain("never-created");
    }

    @Test
    void objectsAndBucketsAreUndeletedUnlessTheyWerePurged() {
        create("undeleted", Map.of("a", "1", "a.bak", "2", "folder/b", "3", "folder-old/c", "5", "personal", "4"));
        anvil("rm --recursive undeleted");
        anvil("undelete undeleted/a");
        assertThat(content("undeleted")).isEqualTo(Map.of("a", "1"));
        String folder = anvil("undelete --recursive undeleted/folder");
        assertThat(content("undeleted")).containsOnlyKeys("a", "folder/b");
        undo(folder);
        assertThat(content("undeleted")).isEqualTo(Map.of("a", "1"));

        assertThat(anvil("object purge undeleted/personal --yes"))
                .contains("1 version deleted for good", "Its bytes leave the drives by ");
        assertThat(refused("undelete undeleted/personal")).contains("no object undeleted/personal");

        delete("undeleted", "a");
        anvil("rb undeleted");
        for (String command : List.of("undelete undeleted/a", "undo undeleted", "restore undeleted --to 1s")) {
            assertThat(refused(command)).contains("bucket undelete undeleted");
        }
        assertThat(refused("undelete never-existed/a")).contains("unknown bucket");
        assertThat(anvil("bucket undelete")).contains("undeleted");
        assertThat(anvil("bucket undelete undeleted")).contains("replication or a snapshot schedule");
        assertThat(content("undeleted"))
                .isEqualTo(Map.of("a", "1", "a.bak", "2", "folder/b", "3", "folder-old/c", "5"));
    }

    @Test
    void purgeRemovesEncryptedCopiesInBranchesAndNamesEditedOnes() {
        create("customers", Map.of("4711", "personal"));
        anvil("branch create customers customers-encrypted");
        anvil("branch create customers customers-edited");
        s3.copyObject(copy -> copy.sourceBucket("customers-encrypted")
                .sourceKey("4711")
                .destinationBucket("customers-encrypted")
                .destinationKey("4711")
                .serverSideEncryption("AES256"));
        put("customers-edited", "4711", "personal, edited");

        assertThat(refused("object purge customers/4711 --yes"))
                .contains("2 versions deleted for good", "object purge customers-edited/4711")
                .doesNotContain("customers-encrypted");
        assertThat(content("customers-encrypted")).isEmpty();
        assertThat(refused("object purge customers/4711 --yes"))
                .contains("nothing was purged", "object purge customers-edited/4711");

        anvil("object purge customers-edited/4711 --yes");
        assertThat(refused("object purge customers/4711 --yes")).contains("nothing was purged");
    }

    @Test
    void lockedSnapshotKeepsItsObjects() {
        create("guarded", Map.of("a", "plain"));
        assertThat(anvil("snapshot create guarded clean")).contains("guarded--at-clean");
        anvil("snapshot lock guarded clean --until 1h");
        put("guarded", "a", "encrypted");
        assertThat(anvil("history guarded --retention off --yes")).containsPattern("retention +off");

        assertThat(refused("snapshot delete guarded clean --yes"))
                .contains("locked until")
                .doesNotContain("policy");
        assertThat(refused("snapshot delete guarded clean --dry-run")).contains("locked until");
        assertThat(refused("object purge guarded/a --dry-run")).contains("locked until");
        assertThat(refused("object purge guarded/a --yes")).contains("locked until");
        assertThat(anvil("diff guarded@clean guarded")).containsPattern("replaced +9 B +a");
        assertThat(content("guarded--at-clean")).isEqualTo(Map.of("a", "plain"));
        anvil("restore guarded --to clean --yes");
        assertThat(content("guarded")).isEqualTo(Map.of("a", "plain"));

        anvil("snapshot create guarded unlocked");
        anvil("snapshot delete guarded unlocked --yes");
        assertThat(anvil("snapshot list guarded")).contains("clean").doesNotContain("unlocked");
    }

    @Test
    void settingsAreStored() {
        create("scheduled", Map.of());
        anvil("snapshot schedule scheduled", "hourly for two days, daily for a month");
        anvil("history scheduled --retention 36h --yes");
        assertThat(anvil("history scheduled")).contains("36 hours", "hourly for 2 days, daily for 30 days");
        assertThat(anvil("history scheduled --retention default --yes")).contains("1 day (the default)");
        assertThat(anvil("snapshot schedule scheduled off")).contains(": off");
    }

    @Test
    void mergeWithConflictsIsRefusedUnlessTheBranchOverwrites() {
        create("published", Map.of("index", "old", "style", "old"));
        anvil("branch create published published-next");
        put("published-next", "index", "new");
        put("published-next", "news", "new");
        put("published", "index", "hotfix");
        assertThat(anvil("diff published published-next")).contains("1 added and 1 replaced");

        assertThat(refused("branch merge published-next --dry-run")).containsPattern("CONFLICT +3 B +index");
        assertThat(refused("branch merge published-next")).contains("conflict: index", "--overwrite");
        assertThat(content("published")).isEqualTo(Map.of("index", "hotfix", "style", "old"));

        String output = anvil("branch merge published-next --overwrite");
        assertThat(content("published")).isEqualTo(Map.of("index", "new", "news", "new", "style", "old"));
        undo(output);
        assertThat(content("published")).isEqualTo(Map.of("index", "hotfix", "style", "old"));

        assertThat(refused("history published --cancel")).contains("nothing was cancelled");
        assertThat(anvil("admin audit")).containsPattern("branch.merge +published +started from published-next, overw");
        assertThat(anvil("branch list published")).contains("published-next");
        anvil("branch delete published-next --yes");
        assertThat(anvil("branch list published")).startsWith("no branches");
    }

    @Test
    void printedCredentialsReachOnlyTheBranch() {
        create("dataset", Map.of("input", "rows"));
        String script = anvil("branch create dataset dataset-job --credentials --expires 2h --size-limit 1MiB");
        assertThat(script.lines()).allMatch(line -> line.startsWith("# ") || line.startsWith("export "));
        Map<String, String> variables = EXPORT.matcher(script)
                .results()
                .collect(Collectors.toMap(match -> match.group(1), match -> match.group(2)));

        try (S3Client job = S3Client.builder()
                .endpointOverride(URI.create(variables.getOrDefault("AWS_ENDPOINT_URL", "")))
                .region(s3.serviceClientConfiguration().region())
                .credentialsProvider(StaticCredentialsProvider.create(AwsSessionCredentials.create(
                        variables.get("AWS_ACCESS_KEY_ID"),
                        variables.get("AWS_SECRET_ACCESS_KEY"),
                        variables.get("AWS_SESSION_TOKEN"))))
                .httpClient(UrlConnectionHttpClient.create())
                .forcePathStyle(true)
                .build()) {
            job.putObject(put -> put.bucket("dataset-job").key("output"), RequestBody.fromString("sum"));
            assertThatThrownBy(() ->
                            job.deleteObject(delete -> delete.bucket("dataset").key("input")))
                    .isInstanceOfSatisfying(
                            S3Exception.class,
                            denied -> assertThat(denied.statusCode()).isEqualTo(403));
        }
        anvil("branch merge dataset-job");
        assertThat(content("dataset")).isEqualTo(Map.of("input", "rows", "output", "sum"));
    }
}
