package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.admin.v1.CountTasksRequest;
import dev.anvil.admin.v1.CountTasksResponse;
import dev.anvil.admin.v1.TaskState;
import dev.anvil.admin.v1.TaskType;
import dev.anvil.api.v1.PurgeObjectRequest;
import dev.anvil.client.CatalogueVerificationResult;
import dev.anvil.client.CatalogueVerifier;
import dev.anvil.client.GatewayConnection;
import dev.anvil.client.Listings;
import dev.anvil.client.MessageTimes;
import dev.anvil.cluster.peer.DriveStates;
import dev.anvil.status.NodeInfo;
import dev.anvil.status.TaskMessages;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Latency;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Seed;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.presigner.S3Presigner;

/**
 * Six drives with 4+2 in a running suite: drives are removed and returned, fail, become slow, and have corrupt data. No
 * client may get wrong data, no acknowledged object may be lost, and all shards must be repaired in the end.
 *
 * <p>By default the test uses some pairs of drives and some flipped bits. {@code -Danvil.faulty-drives=true} uses all
 * fifteen pairs and a thousand flipped bits.
 */
@Timeout(1_200)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SuppressWarnings("NullAway.Init") // set at every start and restart of the suite
@RunsIn(Level.DRIVES)
class FaultyDrivesIT {
    private static final boolean WHOLE = Boolean.getBoolean("anvil.faulty-drives");
    private static final int DRIVES = 6;
    private static final int PAIRS = WHOLE ? 15 : 2;
    private static final int FLIPS = WHOLE ? 1_000 : 60;
    private static final int[] SIZES = {1, 4_096, 65_536, 65_537, 300_000, 1 << 20, (2 << 20) + 11};
    private static final int OF_EACH = WHOLE ? 12 : 3;
    private static final Duration NOTICED = Duration.ofSeconds(5);
    private static final Duration REPAIRED = Duration.ofSeconds(30);

    private static final Map<String, String> SETTINGS = Map.of(
            "ANVIL_STORAGE_SEGMENT_SIZE",
            "1MB",
            "ANVIL_STORAGE_SCRUB_EVERY",
            "1s",
            "ANVIL_AUDIT_ASK_EVERY",
            "1s",
            "ANVIL_AUDIT_EVERY",
            "5s",
            "ANVIL_HISTORY_RETENTION",
            "0s",
            "ANVIL_RECLAIM_DELAY",
            "1s");

    @TempDir
    static Path folder;

    private static final StoredObjects OBJECTS = new StoredObjects("kept");
    private static final SplittableRandom RANDOM = random();
    private static FaultyFiles files;
    private static DriveFolders drives;
    private static Instance suite;
    private static S3Client s3;
    private static GatewayConnection server;
    private static Meters meters;
    private static DriveStates states;

    private static SplittableRandom random() {
        return new SplittableRandom(Seed.value());
    }

    @BeforeAll
    static void putObjects() {
        files = FaultyFiles.compiled(folder);
        drives = new DriveFolders(folder.resolve("data/drives"));
        start();
        s3.createBucket(b -> b.bucket("kept"));
        for (int size : SIZES) {
            for (int i = 0; i < OF_EACH; i++) {
                OBJECTS.put(s3, "size-" + size + "-" + i, size);
            }
        }
    }

    private static void start() {
        suite = Instance.up(folder.resolve("data"), files.environment(SETTINGS));
        s3 = suite.client();
        URI api = suite.apiEndpoint();
        server = new GatewayConnection(
                api.getHost(),
                api.getPort(),
                false,
                suite.value("AWS_ACCESS_KEY_ID"),
                suite.value("AWS_SECRET_ACCESS_KEY"));
        meters = new Meters(suite);
        states = new DriveStates(
                suite.variablesIn("services.env").getOrDefault("STORAGE_NODE", ""),
                suite.value("ANVIL_CLUSTER_SECRET"));
    }

    @AfterAll
    static void stop() {
        if (suite != null) {
            closeClients();
            suite.close();
        }
    }

    private static void closeClients() {
        states.close();
        meters.close();
        server.close();
        s3.close();
    }

    /** Undoes the faults of a test that failed, so that they do not affect the others. */
    @AfterEach
    void heal() {
        files.heal();
        drives.putAllBack();
    }

    @Test
    @Order(1)
    void slowDriveDoesNotDelayReads() {
        List<String> keys = keysOf(1 << 20);
        int calls = WHOLE ? 4_000 : 400;
        read(keys, calls / 4);
        Latencies well = read(keys, calls);
        files.delayReads(drives.folder(4), Duration.ofSeconds(2));
        Latencies slow = read(keys, calls);
        System.out.println("all drives well: " + well + "; one answers after 2 s: " + slow);
        Latency.assertAtMost(
                "The 99th percentile with a slow drive",
                slow.percentile(0.99),
                longer(well.percentile(0.99).multipliedBy(2), Duration.ofMillis(50)));
    }

    private static Latencies read(List<String> keys, int calls) {
        return Latencies.of(calls, 4, call -> OBJECTS.readBack(s3, keys.get(call % keys.size()), "while it is timed"));
    }

    /** With a lower limit the test would only measure delays of a busy machine. */
    private static Duration longer(Duration one, Duration other) {
        return one.compareTo(other) > 0 ? one : other;
    }

    @Test
    @Order(2)
    @RunsIn({Level.CI, Level.DRIVES})
    void anyTwoDrivesCanBeRemovedAndReturnedUnderLoad() {
        for (List<Integer> pair : somePairs()) {
            String when = "while drives " + pair + " are away";
            try (ClientLoad load = ClientLoad.start(2, this::readAndWrite)) {
                pair.forEach(drives::pull);
                await(DRIVES - 2, "drives " + pair + " are known to be away");
                OBJECTS.put(s3, "without-" + pair + "-small", 5_000);
                OBJECTS.put(s3, "without-" + pair, 1_500_000);
                OBJECTS.allReadBack(s3, when);
                pair.forEach(drives::putBack);
                await(DRIVES, "drives " + pair + " are back");
                load.awaitRounds(4);
                assertThat(load.failures()).as(when).isEmpty();
            }
            OBJECTS.allReadBack(s3, "after drives " + pair + " came back");
            // Otherwise the last pair would have to read all objects that the clients have written.
            OBJECTS.keys().stream().filter(key -> key.startsWith("client-")).forEach(key -> OBJECTS.delete(s3, key));
        }
    }

    private void readAndWrite(int client, int round) {
        List<String> keys = OBJECTS.keys();
        OBJECTS.readBack(s3, keys.get((round * 7 + client) % keys.size()), "at any time");
        OBJECTS.put(s3, "client-" + client + "-" + round % 10 + "-" + System.nanoTime(), 1 << 17);
    }

    @Test
    @Order(3)
    void readErrorsFailOnlyTheirDrive() {
        files.failReads(drives.folder(2));
        Waiting.until("the drive is reported as failed", NOTICED, () -> {
            OBJECTS.allReadBack(s3, "while a drive cannot be read");
            return up() == DRIVES - 1;
        });
        OBJECTS.put(s3, "beside-a-drive-that-cannot-be-read", 1_500_000);
        OBJECTS.allReadBack(s3, "while a drive cannot be read");
        files.heal();
        await(DRIVES, "the drive is read again");
        OBJECTS.allReadBack(s3, "after the failure");
    }

    @Test
    @Order(4)
    void writeErrorsFailOnlyTheirDrive() {
        files.failWrites(drives.folder(5));
        Waiting.until("the drive is reported as failed", NOTICED, () -> {
            OBJECTS.put(s3, "beside-a-drive-that-cannot-be-written-" + System.nanoTime(), 1_500_000);
            return up() == DRIVES - 1;
        });
        OBJECTS.allReadBack(s3, "while a drive cannot be written to");
        files.heal();
        await(DRIVES, "the drive is written to again");
        OBJECTS.allReadBack(s3, "after the failure");
    }

    @Test
    @Order(5)
    void threeLostDrivesFailFastUntilOneReturns() throws IOException, InterruptedException {
        // Objects that were written while a drive had failed lack a shard until it is repaired.
        awaitRepairs();
        List<Integer> lost = List.of(1, 3, 6);
        for (int drive : lost) {
            files.failReads(drives.folder(drive));
            files.failWrites(drives.folder(drive));
        }
        await(DRIVES - 3, "three drives are known to have failed");
        int unreadable = 0;
        try (HttpClient http = HttpClient.newHttpClient();
                S3Presigner presigner = suite.presigner()) {
            for (String key : OBJECTS.keys()) {
                long begun = System.nanoTime();
                HttpResponse<String> answer = http.send(
                        HttpRequest.newBuilder(URI.create(presigned(presigner, key)))
                                .build(),
                        HttpResponse.BodyHandlers.ofString(StandardCharsets.ISO_8859_1));
                Duration took = Duration.ofNanos(System.nanoTime() - begun);
                assertThat(answer.statusCode()).as(key).isIn(200, 503);
                if (answer.statusCode() == 200) {
                    OBJECTS.readBack(s3, key, "though three drives are away");
                } else {
                    unreadable++;
                    assertThat(answer.body())
                            .contains("<Code>ServiceUnavailable</Code>", "Too few drives of this object are readable");
                    Latency.assertAtMost("The failed read of " + key, took, Duration.ofSeconds(2));
                }
            }
        }
        assertThat(unreadable).as("4+2 does not survive three").isPositive();
        OBJECTS.put(s3, "with-three-drives", 1_500_000);
        OBJECTS.readBack(s3, "with-three-drives", "with three drives left");
        files.heal(drives.folder(3));
        await(DRIVES - 2, "one is back");
        OBJECTS.allReadBack(s3, "with two missing drives");
        files.heal();
        await(DRIVES, "all drives are up");
    }

    private static String presigned(S3Presigner presigner, String key) {
        return presigner
                .presignGetObject(sign -> sign.signatureDuration(Duration.ofMinutes(5))
                        .getObjectRequest(get -> get.bucket("kept").key(key)))
                .url()
                .toString();
    }

    @Test
    @Order(6)
    @RunsIn({Level.CI, Level.DRIVES})
    void damagedFilesAreDetectedAndRepaired() {
        OBJECTS.allReadBack(s3, "before");
        drives.truncate(3, 0);
        drives.zero(3, 1);
        // The scrubber may find the damage first, and the repair may end before a client reads the shard.
        Awaitility.await("a reader reports a corrupt shard").until(() -> {
            drives.flipBits(3, FLIPS, RANDOM);
            OBJECTS.allReadBack(s3, "after drive 3 was damaged");
            return meters.sum("anvil_blob_damages_total", "failure=\"corrupt\"") > 0;
        });
        assertThat(meters.sum("anvil_storage_drive_corruptions_total", ""))
                .as("corrupt records that the drives have counted")
                .isPositive();
        awaitScrub();
        awaitRepairs();
        assertReadable(1, 2);
    }

    @Test
    @Order(7)
    void damageIsDetectedAndRepairedAfterARestart() {
        closeClients();
        suite.kill();
        drives.flipBits(3, FLIPS, RANDOM);
        drives.zero(3, 2);
        drives.truncate(3, 3);
        start();
        OBJECTS.allReadBack(s3, "after a start with a damaged drive");
        awaitScrub();
        awaitRepairs();
        assertReadable(5, 6);
    }

    /** A drive begins to wipe when it is opened, so the restart saves the wait for the next pass. */
    @Test
    @Order(8)
    void purgedContentLeavesTheFilesOfAllDrivesAlsoOfOneThatWasAway() {
        String marker = "content that must be purged";
        for (int repeats : List.of(1, 10_000)) {
            s3.putObject(put -> put.bucket("kept").key("personal"), RequestBody.fromString(marker.repeat(repeats)));
            OBJECTS.put(s3, "beside-personal-" + repeats, 5 << 20);
        }
        int away = IntStream.rangeClosed(1, DRIVES)
                .filter(drive -> contains(drive, marker.repeat(2)))
                .findFirst()
                .orElseThrow();
        drives.pull(away);
        await(DRIVES - 1, "the drive is known to be away");

        assertThat(MessageTimes.instant(server.history()
                        .purgeObject(PurgeObjectRequest.newBuilder()
                                .setBucket("kept")
                                .setKey("personal")
                                .build())
                        .getWipedBy()))
                .isBetween(Instant.now(), Instant.now().plus(Duration.ofMinutes(61)));

        Waiting.until("the deletion waits for the drive", REPAIRED, FaultyDrivesIT::isReclaiming);
        drives.putBack(away);
        await(DRIVES, "the drive is back");
        Waiting.until("the shards are deleted", REPAIRED.multipliedBy(3), () -> !isReclaiming());
        assertThat(IntStream.rangeClosed(1, DRIVES)).anyMatch(drive -> contains(drive, marker));
        closeClients();
        suite.kill();
        start();
        Waiting.until(
                "no file has the content",
                REPAIRED,
                () -> IntStream.rangeClosed(1, DRIVES).noneMatch(drive -> contains(drive, marker)));
        OBJECTS.allReadBack(s3, "after their neighbour was wiped");
    }

    private static boolean isReclaiming() {
        CountTasksResponse tasks = server.administration().tasks().countTasks(CountTasksRequest.getDefaultInstance());
        return tasks.getOutbox()
                        + TaskMessages.count(tasks, TaskType.TASK_TYPE_RECLAIM_BLOB, TaskState.TASK_STATE_PENDING)
                        + TaskMessages.count(tasks, TaskType.TASK_TYPE_RECLAIM_BLOB, TaskState.TASK_STATE_RUNNING)
                > 0;
    }

    private static boolean contains(int drive, String text) {
        return new Tool(folder, Map.of())
                        .run("grep", "-rqF", text, drives.folder(drive).toString())
                        .status()
                == 0;
    }

    @Test
    @Order(9)
    void twoHangingDrivesStopNeitherPutsNorTheHeartbeatNorTheShutdown() {
        files.hang(drives.folder(2));
        files.hang(drives.folder(5));

        Latencies puts = Latencies.of(
                40, 40, call -> OBJECTS.put(s3, "beside-hanging-" + call, call % 4 == 0 ? 200_000 : 5_000));
        assertThat(puts.percentile(0.99)).as("less than the timeout of a seal").isLessThan(Duration.ofSeconds(25));
        await(DRIVES - 2, "the node reports the drives that hang, and the others stay up");
        OBJECTS.put(s3, "large-beside-hanging", 1_500_000);
        OBJECTS.allReadBack(s3, "while two drives hang");

        closeClients();
        suite.anvil("down").succeeded();
        assertThat(suite.output()).contains("anvil stopped");
        files.heal();
        start();
        OBJECTS.allReadBack(s3, "after a stop with drives that hung");
    }

    /** Waits until every drive has completed a scrub that started after this call. */
    private static void awaitScrub() {
        // Drives report only the end of a scrub, and the first one may have passed the damaged places already.
        for (int scrub = 0; scrub < 2; scrub++) {
            long now = System.currentTimeMillis();
            Waiting.until("every drive was scrubbed", REPAIRED, () -> states.areScrubbedSince(now));
        }
    }

    /** The shards of a destroyed segment are unknown after a start, so that only the next audit misses them. */
    private static void awaitRepairs() {
        // A report that arrives during a repair of its blob takes effect only when the census repeats the request.
        Waiting.until("no shard is missing or corrupt", REPAIRED.multipliedBy(3), () -> {
            CatalogueVerificationResult.BlobCounts blobs = new CatalogueVerifier(server.administration(), 0, _ -> {})
                    .run()
                    .blobs();
            return blobs.fine() == blobs.total();
        });
    }

    /** Reads all objects without two other drives. With 4+2 this needs the shards on the third drive. */
    private static void assertReadable(int one, int other) {
        files.failReads(drives.folder(one));
        files.failReads(drives.folder(other));
        OBJECTS.allReadBack(s3, "without drives " + one + " and " + other);
        files.heal();
        await(DRIVES, "all drives are up");
    }

    private static void await(int upDrives, String what) {
        Waiting.until(what, NOTICED.multipliedBy(8), () -> up() == upDrives);
    }

    /** Returns the number of drives that are up in the cluster's view. */
    private static long up() {
        return Listings.nodes(server.administration()).stream()
                .flatMap(node -> node.drives().stream())
                .filter(drive -> drive.state() == NodeInfo.State.UP)
                .count();
    }

    private static List<String> keysOf(int size) {
        return OBJECTS.keys().stream()
                .filter(key -> key.startsWith("size-" + size + "-"))
                .toList();
    }

    private static List<List<Integer>> somePairs() {
        List<List<Integer>> pairs = new ArrayList<>();
        for (int first = 1; first <= DRIVES; first++) {
            for (int second = first + 1; second <= DRIVES; second++) {
                pairs.add(List.of(first, second));
            }
        }
        Collections.shuffle(pairs, new Random(RANDOM.nextLong()));
        return pairs.subList(0, PAIRS);
    }
}
