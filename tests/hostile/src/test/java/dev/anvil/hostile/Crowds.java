package dev.anvil.hostile;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Latency;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Seed;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import javax.net.SocketFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Configuration;
import software.amazon.awssdk.services.s3.presigner.S3Presigner;

/**
 * An instance with 2 GiB serves thousands of honest clients, and its account covers the heap that they use. These
 * crowds are the same with and without a proxy.
 */
@RunsIn(Level.CROWDS)
@SuppressWarnings("NullAway.Init") // The subclasses set the static fields before each way to the gateway.
abstract class Crowds {
    static final String OK = "HTTP/1.1 200";
    static final byte[] CONTENT = new byte[8 << 20];
    /** What a slow client transfers in a second. A crowd at this rate leaves time on two processors. */
    static final int STEP_BYTES = 12 << 10;

    /** The rest of the 2 GiB is for PostgreSQL and the console. */
    private static final long MAX_RESIDENT_MIB = 1_700;

    /** Caches, metrics and the pools of buffers. */
    private static final long OTHER_HEAP_MIB = 32;

    static Instance up;
    static SocketFactory sockets;
    static SigV4 user;
    static Duration usual;
    static String way;
    private static long idleHeapMiB;

    final CountDownLatch finish = new CountDownLatch(1);
    private final List<Future<?>> members = new ArrayList<>();

    interface Member {
        void run(int number) throws Exception;
    }

    static Instance up(Path data, Map<String, String> more, String... options) {
        Map<String, String> settings = new HashMap<>(more);
        settings.putAll(Map.of("ANVIL_MEMORY", "2GiB", "ANVIL_JAVA_OPTS", "-XX:MarkSweepDeadRatio=0"));
        up = Instance.up(data, settings, options);
        return up;
    }

    /** Creates the objects through this endpoint, which all crowds then use. */
    static void prepare(URI endpoint, String name) throws Exception {
        way = name;
        sockets = Target.usesTls(endpoint) ? SuiteCertificate.CONTEXT.getSocketFactory() : SocketFactory.getDefault();
        user = new SigV4(endpoint, up.keys().id(), up.keys().secret(), up.region());
        new Random(Seed.value()).nextBytes(CONTENT);
        change("PUT", "/crowd", "", new byte[0]);
        change("DELETE", "/crowd", "publicAccessBlock", new byte[0]);
        change("PUT", "/crowd", "policy", """
                {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Principal": "*",
                "Action": "s3:GetObject", "Resource": "arn:aws:s3:::crowd/*"}]}""".getBytes(UTF_8));
        change("PUT", "/crowd/small", "", new byte[4096]);
        change("PUT", "/crowd/large", "", CONTENT);
        var _ = smallGet(2_000);
        usual = smallGet(200);
        idleHeapMiB = Footprint.heapMiB(process()) - accountMiB("idle-shard-buffers");
    }

    @AfterEach
    void allMemoryIsReleased() {
        members.forEach(member -> member.cancel(true));
        await().untilAsserted(() -> assertThat(accountMiB("requests")).isZero());
        assertThat(up.log()).doesNotContain(" ERROR ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"signed", "anonymous", "put"})
    void aBurstOfTwoThousandRequestsIsServed(String kind) throws Exception {
        CountDownLatch connected = new CountDownLatch(2_000);
        gather(2_000, number -> {
            String request = kind.equals("put") ? put("/crowd/burst-" + number, 4) + "data" : get(kind, "small");
            try (CrowdClient client = connect()) {
                assertThat(client.send(anonymous("/ready")).response()).startsWith(OK);
                connected.countDown();
                finish.await();
                assertThat(client.send(request).response()).startsWith(OK);
            }
        });
        awaitArrival(connected);
        disperse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"signed", "presigned", "anonymous"})
    void twoThousandSlowDownloadsAreServed(String kind) throws Exception {
        String request = get(kind, "large");
        long servedBefore = servedDownloads();
        Semaphore starting = new Semaphore(200);
        CountDownLatch running = new CountDownLatch(2_000);
        gather(2_000, number -> {
            starting.acquire();
            try (CrowdClient client = connect()) {
                assertThat(client.send(request).head()).startsWith(OK);
                starting.release();
                running.countDown();
                // Some clients pause, and then read to the end.
                boolean pauses = number % 100 == 0;
                if (pauses) {
                    finish.await();
                }
                for (int at = 0;
                        at < CONTENT.length && (pauses || !finish.await(1, TimeUnit.SECONDS));
                        at += STEP_BYTES) {
                    int count = Math.min(STEP_BYTES, CONTENT.length - at);
                    assertThat(Arrays.mismatch(client.read(count), 0, count, CONTENT, at, at + count))
                            .isNegative();
                }
            }
        });
        awaitArrival(running);
        await().untilAsserted(() -> assertThat(servedDownloads() - servedBefore).isGreaterThanOrEqualTo(2_000));
        measure(kind + " downloads");
        disperse();
    }

    @Test
    void aThousandSlowUploadsAreStored() throws Exception {
        int length = 1_200_000;
        String etag = HexFormat.of().formatHex(MessageDigest.getInstance("MD5").digest(Arrays.copyOf(CONTENT, length)));
        Semaphore starting = new Semaphore(200);
        CountDownLatch running = new CountDownLatch(slowUploads());
        gather(slowUploads(), number -> {
            starting.acquire();
            try (CrowdClient client = connect()) {
                client.send(put("/crowd/upload-" + number, length));
                for (int at = 0; at < length; at += STEP_BYTES) {
                    client.send(CONTENT, at, Math.min(STEP_BYTES, length - at));
                    var _ = finish.await(1, TimeUnit.SECONDS);
                    starting.release(at == 0 ? 1 : 0);
                    if (at == 12 * STEP_BYTES) {
                        running.countDown();
                    }
                }
                assertThat(client.response()).startsWith(OK).contains(etag);
                if (number % 50 == 0) {
                    assertThat(client.send(get("signed", "upload-" + number)).head())
                            .startsWith(OK);
                    assertThat(Arrays.mismatch(client.read(length), CONTENT)).isEqualTo(length);
                }
            }
        });
        awaitArrival(running);
        awaitParked(slowUploads());
        measure("uploads");
        disperse();
    }

    @Test
    void fiveThousandWatchersGetTheEvent() throws Exception {
        String request = user.head("GET", "/crowd", "events=s3%3AObjectCreated%3A%2A&prefix=news", Map.of());
        Semaphore starting = new Semaphore(16);
        CountDownLatch watching = new CountDownLatch(5_000);
        gather(5_000, _ -> {
            starting.acquire();
            try (CrowdClient client = connect()) {
                assertThat(client.send(request).head()).startsWith(OK);
                starting.release();
                watching.countDown();
                finish.await();
                String line = "";
                while (!line.contains("news")) {
                    line = client.line();
                }
            }
        });
        awaitArrival(watching);
        measure("watchers");
        change("PUT", "/crowd/news", "", new byte[1]);
        disperse();
    }

    void gather(int count, Member member) {
        for (int i = 0; i < count; i++) {
            int number = i;
            FutureTask<Boolean> task = new FutureTask<>(() -> {
                member.run(number);
                return true;
            });
            members.add(task);
            Thread.startVirtualThread(task);
        }
    }

    void awaitArrival(CountDownLatch arrivals) throws Exception {
        while (!arrivals.await(1, TimeUnit.SECONDS)) {
            for (Future<?> member : members) {
                if (member.isDone()) {
                    member.get();
                }
            }
        }
    }

    /** A client would notice an abort only after it has read what the system has buffered. */
    static void awaitParked(long transfers) {
        await().untilAsserted(() -> assertThat(parked()).isGreaterThanOrEqualTo(transfers));
    }

    static long parked() throws IOException {
        return WatchersIT.metric(up, "anvil_s3_requests_parked");
    }

    /** Counts the slow downloads that the gateway has not aborted. */
    long servedDownloads() throws IOException {
        return parked();
    }

    int slowUploads() {
        return 1_000;
    }

    void measure(String crowd) throws Exception {
        Duration beside = smallGet(500);
        long heap = Footprint.heapMiB(process())
                - idleHeapMiB
                - accountMiB("idle-shard-buffers")
                - accountMiB("idle-body-buffers");
        long charged = accountMiB("requests");
        long resident = Footprint.of(process()).residentMiB();
        System.out.printf(
                "%s, %d %s: %d MiB of heap, %d charged, %d resident; a small GET takes %s instead of %s%n",
                way, members.size(), crowd, heap, charged, resident, beside, usual);
        assertThat(heap).as(() -> Footprint.largestClasses(process())).isLessThan(charged + OTHER_HEAP_MIB);
        assertThat(resident).isLessThan(MAX_RESIDENT_MIB);
        Latency.assertAtMost("A small GET beside the " + crowd, beside, limitBesideACrowd());
    }

    Duration limitBesideACrowd() {
        return usual.multipliedBy(5);
    }

    void disperse() throws Exception {
        finish.countDown();
        for (Future<?> member : members) {
            member.get();
        }
    }

    /** Returns the median. */
    static Duration smallGet(int count) throws IOException {
        String request = get("signed", "small");
        List<Long> nanos = new ArrayList<>();
        while (nanos.size() < count) {
            try (CrowdClient client = connect()) {
                for (String response = ""; nanos.size() < count && !response.contains("Connection: close"); ) {
                    long start = System.nanoTime();
                    response = client.send(request).response();
                    nanos.add(System.nanoTime() - start);
                    assertThat(response).startsWith(OK);
                }
            }
        }
        return Duration.ofNanos(nanos.stream().sorted().toList().get(count / 2));
    }

    static String get(String kind, String key) {
        return switch (kind) {
            case "signed" -> user.head("GET", "/crowd/" + key, "", Map.of());
            case "presigned" -> anonymous(presign(key));
            default -> anonymous("/crowd/" + key);
        };
    }

    private static String presign(String key) {
        try (S3Presigner presigner = S3Presigner.builder()
                .endpointOverride(user.endpoint())
                .serviceConfiguration(
                        S3Configuration.builder().pathStyleAccessEnabled(true).build())
                .region(Region.of(user.region()))
                .credentialsProvider(
                        StaticCredentialsProvider.create(AwsBasicCredentials.create(user.keyId(), user.secret())))
                .build()) {
            return presigner
                    .presignGetObject(url -> url.signatureDuration(Duration.ofHours(1))
                            .getObjectRequest(get -> get.bucket("crowd").key(key)))
                    .url()
                    .getFile();
        }
    }

    static String anonymous(String target) {
        return "GET " + target + " HTTP/1.1\r\nHost: " + user.endpoint().getAuthority() + "\r\n\r\n";
    }

    private static String put(String path, int length) {
        return user.head("PUT", path, "", Map.of("content-length", String.valueOf(length)));
    }

    private static void change(String method, String path, String query, byte[] body) throws IOException {
        try (CrowdClient client = connect()) {
            client.send(user.head(method, path, query, Map.of("content-length", String.valueOf(body.length))));
            assertThat(client.send(body, 0, body.length).response()).startsWith("HTTP/1.1 20");
        }
    }

    static CrowdClient connect() throws IOException {
        return new CrowdClient(sockets, user.endpoint());
    }

    private static ProcessHandle process() {
        return up.process().process().toHandle();
    }

    static long accountMiB(String name) throws IOException {
        return WatchersIT.metric(up, "anvil_memory_account_used_bytes{account=\"" + name + "\"") >> 20;
    }
}
