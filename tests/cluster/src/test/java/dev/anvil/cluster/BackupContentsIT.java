package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import dev.anvil.datafolder.DataFolder;
import dev.anvil.model.crypto.Hashes;
import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.ChildProcess;
import dev.anvil.testkit.FreePorts;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Seed;
import dev.anvil.testkit.SeededTest;
import dev.anvil.testkit.Suite;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.ObjectLockEnabled;
import software.amazon.awssdk.services.s3.model.ObjectLockRetentionMode;
import software.amazon.awssdk.services.s3.model.ObjectVersion;
import software.amazon.awssdk.services.s3.model.ServerSideEncryption;

/** Backups with objects, and the stores that start from them, as docs/operations/backup.md describes them. */
@RunsIn(Level.BACKUPS)
class BackupContentsIT {
    private static final String BUCKET = "photos";
    private static final String KEY = "ANVIL_SECRET_ENCRYPTION_KEY";
    private static final String FORMER_KEYS = "ANVIL_SECRET_DECRYPTION_KEYS";
    private static final String MINIO = "minio-2025.01.20.14.49.07";
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final Pattern NAME = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\d{6}Z-[0-9a-f]{8}-[0-9a-f]{8}");

    /** Empty, copies, one stripe, and several extents of a pack. */
    private static final List<Integer> SIZES = List.of(0, 1_000, 70_000, 300_000, 9_000_001);

    /** Without a worker nothing is fetched, so every read comes from the backup. */
    private static final String NO_WORKER = "--roles=gateway,metadata,storage,membership";

    @TempDir
    private Path folder;

    @TempDir
    private Path place;

    private final List<String> snapshots = new ArrayList<>();
    private int changes;

    @Test
    void aDrillServesAtOnceFillsItsDrivesAndBecomesTheSuccessor() throws Exception {
        List<String> calls = new CopyOnWriteArrayList<>();
        HttpServer hook = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", exchange -> {
            calls.add(exchange.getRequestURI().getPath());
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        hook.start();
        try {
            String url = "http://127.0.0.1:" + hook.getAddress().getPort();
            Map<String, String> variables = new HashMap<>(Map.of(
                    "ANVIL_EVENTS_WEBHOOKS_0_NAME",
                    "hook",
                    "ANVIL_EVENTS_WEBHOOKS_0_TENANTS",
                    "*",
                    "ANVIL_EVENTS_WEBHOOKS_0_URL",
                    url + "/events",
                    "ANVIL_ALERT_URL",
                    url + "/alerts",
                    "ANVIL_ALERT_FORMAT",
                    "heartbeat",
                    "ANVIL_ALERT_DELAY",
                    "1s"));
            Map<String, String> moment;
            try (Instance up = Instance.up(folder.resolve("original"), variables, "--buckets", BUCKET);
                    S3Client s3 = up.client()) {
                variables.put(KEY, up.value(KEY));
                change(up, Seed.random());
                s3.putBucketNotificationConfiguration(request -> request.bucket(BUCKET)
                        .notificationConfiguration(rules -> rules.queueConfigurations(rule ->
                                rule.queueArn("arn:minio:sqs::hook:webhook").eventsWithStrings("s3:ObjectCreated:*"))));
                assertThat(up.anvil("backup", "create", "--to", place.toString())
                                .succeeded()
                                .output())
                        .contains("the backup needs about", "tested by a restore");
                moment = stateOf(up);
                assertThat(up.anvil("object", "purge", BUCKET + "/size-1000", "--yes")
                                .succeeded()
                                .output())
                        .contains("These backups still contain it")
                        .containsPattern(NAME);
            }
            Map<Path, Long> files = filesOfPlace();
            calls.clear();

            Path data = folder.resolve("drill");
            interruptAStart(data, variables);
            try (Instance drill = Instance.up(data, variables, "--from-backup", place.toString(), NO_WORKER);
                    S3Client s3 = drill.client()) {
                assertThat(stateOf(drill)).isEqualTo(moment);
                assertThat(s3.getObjectAsBytes(get ->
                                        get.bucket(BUCKET).key("encrypted").range("bytes=4194000-4195000"))
                                .asByteArray())
                        .isEqualTo(Arrays.copyOfRange(
                                s3.getObjectAsBytes(get -> get.bucket(BUCKET).key("encrypted"))
                                        .asByteArray(),
                                4_194_000,
                                4_195_001));
                assertThat(drill.anvil("status").output()).contains("only in the backup", "This store is a drill");
                assertThat(drill.anvil("admin", "verify").succeeded().output()).contains("0 lost", "only in a backup");
                assertThat(drill.anvil("admin", "verify", "--contents")
                                .succeeded()
                                .output())
                        .contains("0 lost", "only in a backup");
                Path away = Files.move(place, folder.resolve("away"));
                assertThatThrownBy(() -> digest(s3, BUCKET, "size-300000", null))
                        .hasMessageContaining("503");
                await().atMost(LIMIT)
                        .untilAsserted(() -> assertThat(drill.anvil("status").output())
                                .contains("a backup that cannot be read", "does not exist"));
                Files.move(away, place);
                assertThat(stateOf(drill)).isEqualTo(moment);
                await().atMost(LIMIT)
                        .untilAsserted(() ->
                                assertThat(drill.anvil("status").output()).contains("being fetched from the backup"));
                s3.putObject(put -> put.bucket(BUCKET).key("in-the-drill"), RequestBody.fromString("new"));
                moment = stateOf(drill);
                assertThat(drill.anvil("backup", "create", "--to", place.toString())
                                .output())
                        .contains("is a drill");
            }
            try (Instance drill = Instance.up(
                    data,
                    variables,
                    "--from-backup",
                    place.toString(),
                    "--roles=gateway,metadata,storage,membership,worker")) {
                awaitAllOnTheDrives(drill);
                assertThat(filesOfPlace()).isEqualTo(files);
                assertThat(calls).isEmpty();
                Path away = Files.move(place, folder.resolve("away"));
                assertThat(stateOf(drill)).isEqualTo(moment);
                Files.move(away, place);

                drill.anvil("backup", "take-over", "--yes").succeeded();

                await().atMost(LIMIT).until(() -> calls.contains("/events"));
                assertThat(drill.anvil("backup", "create", "--to", place.toString())
                                .succeeded()
                                .output())
                        .containsPattern("copying \\d+ B of new content");
                assertThat(drill.anvil("backup", "verify", "--from", place.toString())
                                .succeeded()
                                .output())
                        .contains("Read 2 backups");
            }
        } finally {
            hook.stop(0);
        }
    }

    private void interruptAStart(Path data, Map<String, String> variables) {
        Tool tool = new Tool(folder, variables);
        try (ChildProcess start =
                tool.start(List.of(Checkout.anvil(), "up", "--data=" + data, "--from-backup=" + place))) {
            await().atMost(LIMIT).until(() -> Files.exists(new DataFolder(data).restoring()));
            List<ProcessHandle> servers = start.process().descendants().toList();
            start.kill();
            servers.forEach(ProcessHandle::destroyForcibly);
        }
        assertThat(tool.run(List.of(Checkout.anvil(), "up", "--data=" + data)).output())
                .contains("was interrupted");
    }

    @Test
    void objectsWaitForAPackThatArrivesLateAndASuccessorLocksItsOriginalOutAtOnce() throws Exception {
        try (Instance original = Instance.up(folder.resolve("original"), Map.of(), "--buckets", BUCKET)) {
            change(original, Seed.random());
            Map<String, String> moment = stateOf(original);
            original.anvil("backup", "create", "--to", place.toString()).succeeded();
            Path pack = filesOfPlace().keySet().stream()
                    .filter(file -> Files.isRegularFile(file) && file.toString().contains("/packs-"))
                    .max(Comparator.comparingLong(file -> file.toFile().length()))
                    .orElseThrow();
            Path late = Files.move(pack, folder.resolve("late"));

            try (Instance drill = Instance.up(
                    folder.resolve("drill"),
                    Map.of(KEY, original.value(KEY)),
                    "--from-backup=" + place,
                    "--backup-to=" + place)) {
                assertThatThrownBy(() -> stateOf(drill)).hasMessageNotContaining("is lost");
                Files.move(late, pack);
                assertThat(stateOf(drill)).isEqualTo(moment);
                awaitAllOnTheDrives(drill);

                drill.anvil("backup", "take-over", "--yes").succeeded();

                await().atMost(LIMIT).until(() -> drill.log().contains("A backup was created"));
                assertThat(original.anvil("backup", "create", "--to", place.toString())
                                .output())
                        .contains("was declared the successor");
            }
        }
    }

    @Test
    void objectsReturnByThemselvesAfterTooManyDisksHaveDied() throws Exception {
        Path data = folder.resolve("data");
        Map<String, String> moment;
        try (Instance up = Instance.up(data, Map.of(), "--buckets", BUCKET)) {
            change(up, Seed.random());
            moment = stateOf(up);
        }
        try (Instance up = Instance.up(data, Map.of(), "--backup-to", place.toString())) {
            await().atMost(LIMIT).until(() -> up.log().contains("A backup was created"));
        }
        for (int drive = 1; drive <= 4; drive++) {
            FileSystemUtils.deleteRecursively(data.resolve("drives/drive-" + drive));
        }
        try (Instance up = Instance.up(data, Map.of())) {
            assertThat(stateOf(up)).isEqualTo(moment);
            awaitAllOnTheDrives(up);
            FileSystemUtils.deleteRecursively(place);
            Files.createDirectory(place);
            assertThat(stateOf(up)).isEqualTo(moment);
        }
    }

    @Test
    void aThiefOfTheMachineCannotDestroyBackupsUnderObjectLock() throws Exception {
        assumeTrue(Tool.isInstalled(MINIO), "MinIO is not installed");
        URI endpoint = URI.create("http://127.0.0.1:" + FreePorts.consecutive(1));
        Suite.Keys keys = new Suite.Keys("backups", "secret-of-the-backups");
        String address = endpoint + "/locked/anvil";
        Map<String, String> variables =
                new HashMap<>(Map.of("ANVIL_BACKUP_ACCESS_KEY", keys.id(), "ANVIL_BACKUP_SECRET_KEY", keys.secret()));
        Map<String, String> moment;
        Instant beforeTheAttack;
        try (ChildProcess _ = new Tool(
                        folder,
                        Map.of(
                                "MINIO_ROOT_USER",
                                keys.id(),
                                "MINIO_ROOT_PASSWORD",
                                keys.secret(),
                                "MINIO_BROWSER",
                                "off"))
                .start(List.of(MINIO, "server", "--address", endpoint.getAuthority(), place.toString()))) {
            try (Instance up = Instance.up(folder.resolve("stolen"), variables, "--buckets", BUCKET);
                    S3Client minio = up.client(endpoint, keys, "us-east-1")) {
                await().atMost(LIMIT)
                        .ignoreExceptions()
                        .untilAsserted(() -> minio.createBucket(
                                bucket -> bucket.bucket("locked").objectLockEnabledForBucket(true)));
                minio.putObjectLockConfiguration(request -> request.bucket("locked")
                        .objectLockConfiguration(lock -> lock.objectLockEnabled(ObjectLockEnabled.ENABLED)
                                .rule(rule -> rule.defaultRetention(retention -> retention
                                        .mode(ObjectLockRetentionMode.COMPLIANCE)
                                        .days(10)))));
                for (int backup = 0; backup < 2; backup++) {
                    change(up, Seed.random());
                    up.anvil(variables, "backup", "create", "--to", address, "--keep", "1")
                            .succeeded();
                }
                moment = stateOf(up);
                String listing =
                        up.anvil(variables, "backup", "list").succeeded().output();
                assertThat(listing.lines())
                        .filteredOn(line -> line.contains("locked until"))
                        .hasSize(2);
                assertThat(up.anvil(variables, "backup", "delete", firstName(listing), "--yes")
                                .output())
                        .contains("still protects");
                variables.put(KEY, up.value(KEY));
                beforeTheAttack = Instant.now();

                for (ObjectVersion file :
                        minio.listObjectVersions(list -> list.bucket("locked")).versions()) {
                    if (file.key().contains("/packs-")) {
                        assertThat(minio.headObject(
                                                head -> head.bucket("locked").key(file.key()))
                                        .objectLockRetainUntilDate())
                                .isAfter(Instant.now().plus(Duration.ofDays(12)));
                    }
                    minio.putObject(
                            put -> put.bucket("locked").key(file.key()).contentMD5("kAFQmDzST7DWlj99KOF/cg=="),
                            RequestBody.fromString("abc"));
                    minio.deleteObject(delete -> delete.bucket("locked").key(file.key()));
                }
            }
            Map<String, String> asOf = new HashMap<>(variables);
            asOf.put("ANVIL_BACKUP_AS_OF", beforeTheAttack.toString());
            job(asOf, "restore", "--new-store", "--from", address);
            try (Instance drill = Instance.up(folder.resolve("new"), variables, "--from-backup", address)) {
                assertThat(stateOf(drill)).isEqualTo(moment);
                awaitAllOnTheDrives(drill);
            }
        }
    }

    @Test
    void backupsMoveBetweenSeparateServicesAndOneProcess() throws Exception {
        Map<String, String> moment;
        Map<String, String> key = new HashMap<>();
        try (SeparateProcesses services = SeparateProcesses.start(folder.resolve("services"), Map.of());
                S3Client s3 = services.client()) {
            s3.createBucket(bucket -> bucket.bucket(BUCKET));
            change(services, Seed.random());
            moment = stateOf(services);
            key.put(KEY, services.environment().getOrDefault(KEY, ""));
            job(services.environment(), "create", "--to", place.toString());
        }
        try (Instance up = Instance.up(folder.resolve("one"), key, "--from-backup", place.toString())) {
            assertThat(stateOf(up)).isEqualTo(moment);
            up.anvil("backup", "take-over", "--yes").succeeded();
            change(up, Seed.random());
            moment = stateOf(up);
            up.anvil("backup", "create", "--to", place.toString()).succeeded();
        }
        try (SeparateProcesses services = SeparateProcesses.start(
                folder.resolve("again"),
                Map.of(),
                variables -> job(variables, "restore", "--new-store", "--from", place.toString()))) {
            assertThat(stateOf(services)).isEqualTo(moment);
            awaitAllOnTheDrives(services);
        }
    }

    @Test
    void aBackupOfJoinedNodesIsCompleteWithoutOneOfThem() {
        StoredObjects objects = new StoredObjects(BUCKET);
        Map<String, String> key;
        try (JoinedCluster cluster = new JoinedCluster(folder, "")) {
            ClusterNode node = cluster.add().node();
            cluster.addTwo();
            cluster.awaitHealthy();
            try (S3Client s3 = node.client()) {
                objects.createBucket(s3);
                SIZES.forEach(size -> objects.put(s3, "size-" + size, size));
            }
            cluster.machines().getLast().node().close();
            key = Map.of(KEY, node.value(KEY));
            assertThat(node.run("backup", "create", "--to", place.toString())
                            .succeeded()
                            .output())
                    .doesNotContain("WARNING");
        }
        try (Instance up = Instance.up(folder.resolve("one"), key, "--from-backup", place.toString());
                S3Client s3 = up.client()) {
            objects.allReadBack(s3, "in one process");
            awaitAllOnTheDrives(up);
        }
    }

    /** Runs a command as the CronJob of the chart does, with a data folder that has nothing. */
    private void job(Map<String, String> variables, String... arguments) {
        List<String> command = new ArrayList<>(List.of(Checkout.anvil(), "backup"));
        command.addAll(List.of(arguments));
        command.add("--data=" + folder.resolve("job-" + changes++));
        new Tool(folder, variables).run(command).succeeded();
    }

    /**
     * Each store is destroyed at a random moment of a backup, which also prunes, and in every other round during a
     * rotation too. The next store starts from the place, and may be destroyed before it has fetched everything.
     */
    @SeededTest
    void everyMachineIsDestroyedAtARandomMoment(long seed) throws Exception {
        Random random = new Random(seed);
        Map<String, String> keys = new HashMap<>();
        String finished = "";
        List<Map<String, String>> possible = List.of();
        for (int round = 0; round <= Integer.getInteger("anvil.backups.rounds", 2); round++) {
            Path data = folder.resolve("store-" + round);
            try (Instance up = Instance.up(data, keys, round == 0 ? "--buckets=" + BUCKET : "--from-backup=" + place)) {
                if (round > 0) {
                    String started = Files.readString(data.resolve("started-from-backup"))
                            .strip();
                    Map<String, String> expected = started.equals(finished) ? possible.getFirst() : possible.getLast();
                    snapshots.removeIf(name -> !expected.containsKey("snapshot " + name));
                    assertThat(stateOf(up))
                            .as("round %s, from %s", round, started)
                            .isEqualTo(expected);
                    up.anvil("backup", "take-over", "--yes").succeeded();
                }
                change(up, random);
                long began = System.nanoTime();
                String output = up.anvil("backup", "create", "--to", place.toString(), "--keep", "1")
                        .succeeded()
                        .output();
                Duration backupTime = Duration.ofNanos(System.nanoTime() - began);
                assertThat(output).doesNotContain("WARNING");
                finished = firstName(output);
                Map<String, String> before = stateOf(up);
                change(up, random);
                possible = List.of(before, stateOf(up));
                destroy(
                        up,
                        round % 2 == 1,
                        backupTime.multipliedBy(random.nextInt(30, 110)).dividedBy(100));
                Map<String, String> secrets = up.variablesIn("secrets.env");
                keys.put(KEY, secrets.getOrDefault(KEY, ""));
                keys.put(FORMER_KEYS, secrets.getOrDefault(FORMER_KEYS, ""));
            }
            FileSystemUtils.deleteRecursively(data);
        }
    }

    private void destroy(Instance up, boolean rotates, Duration after) throws InterruptedException {
        Tool tool = new Tool(folder, Map.of());
        String data = "--data=" + up.data();
        try (ChildProcess backup =
                tool.start(List.of(Checkout.anvil(), "backup", "create", "--to=" + place, "--keep=1", data))) {
            Optional<ChildProcess> rotation = rotates
                    ? Optional.of(tool.start(List.of(Checkout.anvil(), "rotate", "encryption-key", data)))
                    : Optional.empty();
            boolean _ = backup.process().waitFor(after.toMillis(), TimeUnit.MILLISECONDS);
            List<ProcessHandle> servers = backup.process().descendants().toList();
            backup.kill();
            rotation.ifPresent(ChildProcess::kill);
            up.kill();
            servers.forEach(ProcessHandle::destroyForcibly);
            System.out.println("Destroyed after: " + backup.output().lines().reduce("", (_, last) -> last)
                    + rotation.map(process -> " | " + process.output().lines().reduce("", (_, last) -> last))
                            .orElse(""));
        }
    }

    /** Adds versions of every kind, a snapshot and a user, and deletes some versions for good. */
    private void change(Suite suite, Random random) {
        int number = changes++;
        try (S3Client s3 = suite.client()) {
            s3.putBucketVersioning(request -> request.bucket(BUCKET)
                    .versioningConfiguration(versioning -> versioning.status(BucketVersioningStatus.ENABLED)));
            for (int size : SIZES) {
                s3.putObject(
                        put -> put.bucket(BUCKET).key("size-" + size),
                        RequestBody.fromBytes(RandomBytes.of(random.nextInt(), size)));
            }
            s3.putObject(
                    put -> put.bucket(BUCKET).key("encrypted").serverSideEncryption(ServerSideEncryption.AES256),
                    RequestBody.fromBytes(RandomBytes.of(random.nextInt(), 5_000_000)));
            new StoredObjects(BUCKET).putInParts(s3, "parts");
            s3.deleteObject(delete -> delete.bucket(BUCKET).key("size-70000"));
            if (number < 3) {
                suite.anvil("snapshot", "create", BUCKET, "s" + number).succeeded();
                snapshots.add("s" + number);
            }
            if (number > 0) {
                for (String key : List.of("parts", "size-9000001")) {
                    suite.anvil("object", "purge", BUCKET + "/" + key, "--yes").succeeded();
                }
            }
            suite.anvil("user", "create", "user-" + number).succeeded();
        }
    }

    /** Returns the digests of all versions and of the objects in all snapshots, and the users. */
    private Map<String, String> stateOf(Suite suite) {
        Map<String, String> state = new TreeMap<>();
        try (S3Client s3 = suite.client()) {
            var listing = s3.listObjectVersions(list -> list.bucket(BUCKET));
            listing.versions()
                    .forEach(version -> state.put(
                            version.key() + " " + version.versionId(),
                            digest(s3, BUCKET, version.key(), version.versionId())));
            listing.deleteMarkers().forEach(marker -> state.put(marker.key() + " " + marker.versionId(), "deleted"));
            for (String snapshot : snapshots) {
                String bucket = BUCKET + "--at-" + snapshot;
                state.put(
                        "snapshot " + snapshot,
                        s3.listObjectsV2(list -> list.bucket(bucket)).contents().stream()
                                .map(object -> object.key() + " " + digest(s3, bucket, object.key(), null))
                                .collect(Collectors.joining(", ")));
            }
        }
        state.put(
                "users",
                Pattern.compile("user-\\d+")
                        .matcher(suite.anvil("user", "list").succeeded().output())
                        .results()
                        .map(MatchResult::group)
                        .sorted()
                        .distinct()
                        .collect(Collectors.joining(", ")));
        return state;
    }

    private static String digest(S3Client s3, String bucket, String key, @Nullable String version) {
        byte[] content = s3.getObjectAsBytes(get -> get.bucket(bucket).key(key).versionId(version))
                .asByteArrayUnsafe();
        return content.length + ":"
                + HexFormat.of().formatHex(Hashes.digest("SHA-256").digest(content));
    }

    private static void awaitAllOnTheDrives(Suite suite) {
        await().atMost(LIMIT)
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(() -> assertThat(
                                suite.anvil("admin", "verify", "--json").output())
                        .contains("\"reduced\": 0", "\"inBackup\": 0", "\"lost\": 0", "\"uncertain\": 0"));
    }

    private static String firstName(String output) {
        return NAME.matcher(output).results().findFirst().orElseThrow().group();
    }

    private Map<Path, Long> filesOfPlace() throws IOException {
        try (Stream<Path> files = Files.walk(place)) {
            return files.collect(
                    Collectors.toMap(file -> file, file -> file.toFile().lastModified()));
        }
    }
}
