package dev.anvil.hostile;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import dev.anvil.api.v1.GetObjectRequest;
import dev.anvil.api.v1.ObjectServiceGrpc;
import dev.anvil.client.GatewayConnection;
import dev.anvil.testkit.FreePorts;
import dev.anvil.testkit.Latency;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Gatherers;
import javax.net.SocketFactory;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/** Crowds on each port of the gateway, including those that concern its own connections. */
@RunsIn(Level.CROWDS)
@ParameterizedClass
@CsvSource({"PLAIN, --s3", "TLS, --s3", "PLAIN, --api", "TLS, --api"})
class CrowdsIT extends Crowds {
    @Parameter(0)
    Transport transport = Transport.PLAIN;

    /** The option that sets the address of the port. */
    @Parameter(1)
    String port = "";

    /** The clients beyond the capacity pause until this is open. */
    private volatile CountDownLatch overload = new CountDownLatch(0);

    @BeforeParameterizedClassInvocation
    static void start(Transport transport, String port, @TempDir Path folder) throws Exception {
        Map<String, String> certificate = Map.of(
                "ANVIL_TLS_CERTIFICATE", SuiteCertificate.CERTIFICATE.toString(),
                "ANVIL_TLS_KEY", SuiteCertificate.KEY.toString());
        String address = "127.0.0.1:" + FreePorts.one();
        var _ = up(folder.resolve("data"), transport == Transport.TLS ? certificate : Map.of(), port, address);
        prepare(transport.uri(address), transport + " " + port);
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        up.close();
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
            wire.getOutputStream()
                    .write(Target.usesTls(user.endpoint()) ? headerOfLongRecord : "GET /".getBytes(UTF_8));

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
                    client.send(Target.usesTls(user.endpoint()) ? "\026" : "G");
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
        System.out.println(way + ": 1,000 GETs take " + best + ", and " + overloaded + " in an overload");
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
}
