package dev.anvil.hostile;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import dev.anvil.api.v1.GetObjectRequest;
import dev.anvil.api.v1.ObjectServiceGrpc;
import dev.anvil.client.GatewayConnection;
import dev.anvil.testkit.FreePorts;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Latency;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Seed;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.cert.CertificateFactory;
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
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Gatherers;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.presigner.S3Presigner;

/** An instance with 2 GiB serves thousands of honest clients, and its account covers the heap that they use. */
@RunsIn(Level.CROWDS)
@ParameterizedClass
@CsvSource({"http, --s3", "https, --s3", "http, --api", "https, --api"})
@SuppressWarnings("NullAway.Init") // The static fields are set before each scheme and port.
class CrowdsIT {
    private static final String OK = "HTTP/1.1 200";
    private static final byte[] CONTENT = new byte[8 << 20];
    /** What a slow client transfers in a second. A crowd at this rate leaves time on two processors. */
    private static final int STEP_BYTES = 12 << 10;

    /** The rest of the 2 GiB is for PostgreSQL and the console. */
    private static final long MAX_RESIDENT_MIB = 1_700;

    /** Caches, metrics and the pools of buffers. */
    private static final long OTHER_HEAP_MIB = 32;

    private static Instance up;
    private static SocketFactory sockets;
    private static SigV4 user;
    private static Duration usual;
    private static long idleHeapMiB;

    @Parameter(0)
    String scheme = "";

    /** The option that sets the address of the port. */
    @Parameter(1)
    String port = "";

    private final CountDownLatch finish = new CountDownLatch(1);
    private final List<Future<?>> members = new ArrayList<>();

    /** The clients beyond the capacity pause until this is open. */
    private volatile CountDownLatch overload = new CountDownLatch(0);

    private interface Member {
        void run(int number) throws Exception;
    }

    @BeforeParameterizedClassInvocation
    static void start(String scheme, String port, @TempDir Path folder) throws Exception {
        Map<String, String> settings =
                new HashMap<>(Map.of("ANVIL_MEMORY", "2GiB", "ANVIL_JAVA_OPTS", "-XX:MarkSweepDeadRatio=0"));
        sockets = scheme.equals("https") ? useTls(folder, settings) : SocketFactory.getDefault();
        String address = "127.0.0.1:" + FreePorts.one();
        up = Instance.up(folder.resolve("data"), settings, port, address);
        user = new SigV4(
                URI.create(scheme + "://" + address), up.keys().id(), up.keys().secret(), up.region());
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

    private static SocketFactory useTls(Path folder, Map<String, String> settings) throws Exception {
        Path certificate = folder.resolve("certificate.pem");
        Path key = folder.resolve("key.pem");
        String request = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=localhost"
                + " -addext subjectAltName=DNS:localhost,IP:127.0.0.1 -keyout key.pem -out certificate.pem";
        assertThat(new ProcessBuilder(request.split(" ", -1))
                        .directory(folder.toFile())
                        .start()
                        .waitFor())
                .isZero();
        settings.putAll(Map.of("ANVIL_TLS_CERTIFICATE", certificate.toString(), "ANVIL_TLS_KEY", key.toString()));
        KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
        trusted.load(null, null);
        try (InputStream pem = Files.newInputStream(certificate)) {
            trusted.setCertificateEntry(
                    "anvil", CertificateFactory.getInstance("X.509").generateCertificate(pem));
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context.getSocketFactory();
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        up.close();
    }

    @AfterEach
    void allMemoryIsReleased() {
        members.forEach(member -> member.cancel(true));
        await().untilAsserted(() -> assertThat(accountMiB("requests")).isZero());
        assertThat(up.log()).doesNotContain(" ERROR ");
    }

    @Test
    void tenThousandIdleConnectionsStayUsable() throws Exception {
        Semaphore active = new Semaphore(16);
        CountDownLatch idle = new CountDownLatch(10_000);
        gather(10_000, _ -> {
            active.acquire();
            try (CrowdClient client = connect()) {
                // The server closes a connection after 75 idle seconds.
                String request = anonymous("/ready");
                assertThat(client.send(request).response()).startsWith(OK);
                active.release();
                idle.countDown();
                for (boolean last = false; !last; active.release()) {
                    last = finish.await(45, TimeUnit.SECONDS);
                    active.acquire();
                    assertThat(client.send(request).response()).startsWith(OK);
                }
            }
        });
        awaitArrival(idle);
        measure("idle connections");
        disperse();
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

    @Test
    void aSecondRequestThatTricklesInIsEnded() throws Exception {
        URI server = user.endpoint();
        try (Socket wire = new Socket(server.getHost(), server.getPort())) {
            Socket client = sockets instanceof SSLSocketFactory tls
                    ? tls.createSocket(wire, server.getHost(), server.getPort(), false)
                    : wire;
            client.getOutputStream().write(anonymous("/ready").getBytes(UTF_8));
            assertThat(client.getInputStream().readNBytes(OK.length()))
                    .asString()
                    .isEqualTo(OK);

            byte[] headerOfLongRecord = {23, 3, 3, 16, 0};
            wire.getOutputStream().write(scheme.equals("https") ? headerOfLongRecord : "GET /".getBytes(UTF_8));

            // A head may take a minute.
            await().atMost(Duration.ofSeconds(80))
                    .pollInterval(Duration.ofMillis(500))
                    .untilAsserted(() -> assertThatIOException()
                            .isThrownBy(() -> wire.getOutputStream().write('a')));
        }
    }

    /** A head with a session token needs several packets. */
    @Test
    void aBurstOfHeadsInTwoPartsIsServed() throws Exception {
        String request = get("signed", "small");
        CountDownLatch connected = new CountDownLatch(1_000);
        CountDownLatch begun = new CountDownLatch(1_000);
        gather(1_000, _ -> {
            try (CrowdClient client = connect()) {
                assertThat(client.send(request).response()).startsWith(OK);
                connected.countDown();
                finish.await();
                client.send(request.substring(0, 100));
                begun.countDown();
                begun.await();
                assertThat(client.send(request.substring(100)).response()).startsWith(OK);
            }
        });
        awaitArrival(connected);
        disperse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"signed", "presigned", "anonymous"})
    void twoThousandSlowDownloadsAreServed(String kind) throws Exception {
        String request = get(kind, "large");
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
        awaitParked(2_000);
        measure(kind + " downloads");
        disperse();
    }

    @Test
    void aCrowdAtTheRateOfAVideoReadsEachUnitAboutOnce() throws Exception {
        String request = get("signed", "large");
        AtomicLong received = new AtomicLong();
        Semaphore starting = new Semaphore(200);
        CountDownLatch running = new CountDownLatch(1_000);
        gather(1_000, _ -> {
            starting.acquire();
            try (CrowdClient client = connect()) {
                assertThat(client.send(request).head()).startsWith(OK);
                starting.release();
                running.countDown();
                running.await();
                for (int at = 0; at < CONTENT.length && !finish.await(330, TimeUnit.MILLISECONDS); at += 32 << 10) {
                    received.addAndGet(client.read(32 << 10).length);
                }
            }
        });
        awaitArrival(running);
        await().until(() -> received.get() > 500 << 20);
        long readBefore = bytesRead();
        received.set(0);

        Duration beside = smallGet(500);
        await().until(() -> received.get() > 800 << 20);

        assertThat(bytesRead() - readBefore).isLessThan(received.get() * 3 / 2);
        Latency.assertAtMost("A small GET beside the videos", beside, usual.multipliedBy(5));
        disperse();
    }

    private static long bytesRead() throws IOException {
        String first = Files.readAllLines(Path.of("/proc/" + up.pid() + "/io")).getFirst();
        return Long.parseLong(first.substring("rchar: ".length()));
    }

    @Test
    void connectionsThatSendOneByteDoNotFillTheMemory() throws Exception {
        long limit = WatchersIT.metric(up, "anvil_memory_account_limit_bytes{account=\"requests\"") >> 20;
        List<CrowdClient> flood = new ArrayList<>();
        try {
            while (flood.size() < 7_000) {
                flood.add(new CrowdClient(SocketFactory.getDefault(), user.endpoint()));
            }
            for (List<CrowdClient> group :
                    flood.stream().gather(Gatherers.windowFixed(500)).toList()) {
                for (CrowdClient client : group) {
                    client.send(scheme.equals("https") ? "\026" : "G");
                }
                var _ = smallGet(3);
                assertThat(accountMiB("requests")).isLessThan(limit * 2 / 3);
            }
        } finally {
            for (CrowdClient client : flood) {
                client.close();
            }
        }
    }

    @Test
    void slowDownloadsByGrpcDoNotDisplaceEachOther() throws Exception {
        URI api = up.apiEndpoint();
        Metadata headers = new Metadata();
        try (var login = new GatewayConnection("127.0.0.1", api.getPort(), false, user.keyId(), user.secret())) {
            headers.put(
                    Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER),
                    "Bearer " + login.token(List.of()).getAccessToken());
        }
        int count = (int) WatchersIT.metric(up, "anvil_s3_requests_limit") * 7 / 8;
        CountDownLatch running = new CountDownLatch(count);
        gather(count, number -> {
            ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", api.getPort())
                    .usePlaintext()
                    .flowControlWindow(64 << 10)
                    .intercept(MetadataUtils.newAttachHeadersInterceptor(headers))
                    .build();
            try {
                var messages = ObjectServiceGrpc.newBlockingStub(channel)
                        .getObject(GetObjectRequest.newBuilder()
                                .setBucketName("crowd")
                                .setObjectKey("large")
                                .build());
                int bytes = messages.next().getChunk().size()
                        + messages.next().getChunk().size();
                running.countDown();
                finish.await();
                if (number == 0) {
                    // A client that leaves must not cause an error in the log.
                    return;
                }
                while (messages.hasNext()) {
                    bytes += messages.next().getChunk().size();
                }
                assertThat(bytes).isEqualTo(CONTENT.length);
            } finally {
                channel.shutdownNow();
            }
        });
        awaitArrival(running);
        // Half of the third chunk of each download does not fit into the window of its client.
        await().until(() -> accountMiB("unread-responses") >= count / 16);
        disperse();
    }

    @Test
    void aThousandSlowUploadsAreStored() throws Exception {
        int length = 1_200_000;
        String etag = HexFormat.of().formatHex(MessageDigest.getInstance("MD5").digest(Arrays.copyOf(CONTENT, length)));
        Semaphore starting = new Semaphore(200);
        CountDownLatch running = new CountDownLatch(1_000);
        gather(1_000, number -> {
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
        awaitParked(1_000);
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

    @Test
    void tenTimesTheCapacityCompletesMostOfTheBestRate() throws Exception {
        int permits = (int) WatchersIT.metric(up, "anvil_s3_requests_limit");
        String request = get("signed", "small");
        AtomicLong completed = new AtomicLong();
        CountDownLatch running = new CountDownLatch(10 * permits);
        gather(10 * permits, number -> {
            for (boolean first = true; finish.getCount() > 0; first = false) {
                try (CrowdClient client = connect()) {
                    String response = client.send(request).response();
                    if (first) {
                        running.countDown();
                    }
                    while (finish.getCount() > 0 && !response.contains("Connection: close")) {
                        assertThat(response).startsWith(OK);
                        completed.incrementAndGet();
                        if (number >= permits) {
                            overload.await();
                        }
                        response = client.send(request).response();
                    }
                }
            }
        });
        awaitArrival(running);
        await("the warm-up").atMost(Duration.ofMinutes(5)).until(() -> completed.get() > 100_000);
        // The speed of a virtual machine varies by more than the overload costs, so the loads take many short turns.
        int turns = 20;
        Duration best = Duration.ZERO;
        Duration overloaded = Duration.ZERO;
        for (int turn = 0; turn < turns; turn++) {
            overload = new CountDownLatch(1);
            best = best.plus(timePerThousand(completed, 20 * permits).dividedBy(turns));
            overload.countDown();
            overloaded =
                    overloaded.plus(timePerThousand(completed, 20 * permits).dividedBy(turns));
        }
        disperse();
        System.out.println(
                scheme + " " + port + ": 1,000 GETs take " + best + ", and " + overloaded + " in an overload");
        Latency.assertAtMost(
                "1,000 GETs in an overload", overloaded, best.multipliedBy(10).dividedBy(8));
    }

    @Test
    void requestsBeyondTheMemoryGetSlowDown() throws Exception {
        String request = get("anonymous", "large");
        AtomicLong refused = new AtomicLong();
        AtomicLong steps = new AtomicLong();
        Semaphore starting = new Semaphore(500);
        CountDownLatch answered = new CountDownLatch(4_000);
        gather(4_000, _ -> {
            starting.acquire();
            try (CrowdClient client = connect()) {
                boolean served = client.send(request).head().startsWith(OK);
                starting.release();
                answered.countDown();
                if (!served) {
                    assertThat(client.body()).contains("SlowDown");
                    refused.incrementAndGet();
                }
                while (served && !finish.await(1, TimeUnit.SECONDS)) {
                    client.read(STEP_BYTES);
                    steps.incrementAndGet();
                }
            }
        });
        awaitArrival(answered);
        // Newcomers look for stalled downloads. The first ones still read what their sockets took before the crowd.
        long end = steps.get() + 30 * (4_000 - refused.get());
        await().atMost(Duration.ofMinutes(3)).until(() -> {
            try (CrowdClient newcomer = connect()) {
                newcomer.send(request).head();
            }
            return steps.get() > end;
        });
        awaitParked(4_000 - refused.get());
        var _ = smallGet(10);
        disperse();
        assertThat(refused).hasValueBetween(1, 2_000);
    }

    /** @param skipped the number of requests after which the previous load has no effect any more */
    private static Duration timePerThousand(AtomicLong completed, int skipped) {
        long settled = completed.get() + skipped;
        await().until(() -> completed.get() > settled);
        long start = System.nanoTime();
        long before = completed.get();
        await().until(() -> completed.get() > before + 5_000);
        return Duration.ofNanos((System.nanoTime() - start) * 1_000 / (completed.get() - before));
    }

    private void gather(int count, Member member) {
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

    private void awaitArrival(CountDownLatch arrivals) throws Exception {
        while (!arrivals.await(1, TimeUnit.SECONDS)) {
            for (Future<?> member : members) {
                if (member.isDone()) {
                    member.get();
                }
            }
        }
    }

    /** A client would notice an abort only after it has read what the system has buffered. */
    private static void awaitParked(long transfers) {
        await().untilAsserted(() ->
                assertThat(WatchersIT.metric(up, "anvil_s3_requests_parked")).isGreaterThanOrEqualTo(transfers));
    }

    private void measure(String crowd) throws Exception {
        Duration beside = smallGet(500);
        long heap = Footprint.heapMiB(process())
                - idleHeapMiB
                - accountMiB("idle-shard-buffers")
                - accountMiB("idle-body-buffers");
        long charged = accountMiB("requests");
        long resident = Footprint.of(process()).residentMiB();
        System.out.printf(
                "%s, %d %s: %d MiB of heap, %d charged, %d resident; a small GET takes %s instead of %s%n",
                scheme + " " + port, members.size(), crowd, heap, charged, resident, beside, usual);
        assertThat(heap).as(() -> Footprint.largestClasses(process())).isLessThan(charged + OTHER_HEAP_MIB);
        assertThat(resident).isLessThan(MAX_RESIDENT_MIB);
        Latency.assertAtMost("A small GET beside the " + crowd, beside, usual.multipliedBy(5));
    }

    private void disperse() throws Exception {
        finish.countDown();
        for (Future<?> member : members) {
            member.get();
        }
    }

    /** Returns the median. */
    private static Duration smallGet(int count) throws IOException {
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

    private static String get(String kind, String key) {
        return switch (kind) {
            case "signed" -> user.head("GET", "/crowd/" + key, "", Map.of());
            case "presigned" -> anonymous(presign(key));
            default -> anonymous("/crowd/" + key);
        };
    }

    private static String presign(String key) {
        try (S3Presigner presigner = S3Presigner.builder()
                .endpointOverride(user.endpoint())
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

    private static String anonymous(String target) {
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

    private static CrowdClient connect() throws IOException {
        return new CrowdClient(sockets, user.endpoint());
    }

    private static ProcessHandle process() {
        return up.process().process().toHandle();
    }

    private static long accountMiB(String name) throws IOException {
        return WatchersIT.metric(up, "anvil_memory_account_used_bytes{account=\"" + name + "\"") >> 20;
    }
}
