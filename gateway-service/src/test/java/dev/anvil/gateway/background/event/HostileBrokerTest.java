package dev.anvil.gateway.background.event;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.broker.Publisher;
import dev.anvil.gateway.backend.outbound.LocalAddressFilter;
import dev.anvil.gateway.backend.setting.StoredSetting;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.ApiVersionsResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.requests.ResponseHeader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A permitted broker can neither lead the gateway to a local address nor exhaust its memory. */
final class HostileBrokerTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Publisher.Message MESSAGE = new Publisher.Message("id", "key", "{}");

    private final ServerSocket broker = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final String servers = "127.0.0.1:" + broker.getLocalPort();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final CompletableFuture<String> advertisedHost = new CompletableFuture<>();
    private final Publishers publishers = new Publishers(
            new EventSettings(List.of(), ""),
            LocalAddressFilter.allowing(Set.of("127.0.0.1"), new SystemDefaultDnsResolver() {
                @Override
                public InetAddress[] resolve(String host) throws UnknownHostException {
                    if (!host.equals("127.0.0.1")) {
                        advertisedHost.complete(host);
                    }
                    return super.resolve(host);
                }
            }));

    private final ApiVersionsResponseData versions = new ApiVersionsResponseData();

    HostileBrokerTest() throws IOException {
        // This loads the classes of all of Kafka's requests, which can take longer than the gateway waits for a broker.
        versions.apiKeys().add(ApiVersionsResponse.toApiVersion(ApiKeys.METADATA));
    }

    @AfterEach
    void close() throws IOException {
        threads.shutdownNow();
        publishers.close();
        broker.close();
    }

    @Test
    void brokersThatKafkaAdvertisesPassTheFilter() {
        serve(this::advertiseLocalhost);
        publishToKafka("");

        assertThat(advertisedHost).succeedsWithin(TIMEOUT).isEqualTo("localhost");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "user-of-sasl"})
    void kafkaClientHangsUpOnALargeAnswer(String user) {
        AtomicInteger connections = new AtomicInteger();
        CompletableFuture<Boolean> answerWasRead = new CompletableFuture<>();
        serve(socket -> {
            var _ = readRequest(socket);
            boolean isProbe = connections.getAndIncrement() == 0;
            new DataOutputStream(socket.getOutputStream()).writeInt(isProbe ? 10 : 64 << 20);
            if (!isProbe) {
                answerWasRead.complete(accepts48MiB(socket));
            }
        });
        publishToKafka(user);

        assertThat(answerWasRead).succeedsWithin(TIMEOUT).isEqualTo(false);
    }

    @ParameterizedTest
    @ValueSource(strings = {"MSG a 1 67108864\r\n", "HMSG\ta 1 12 67108864\r\n", "INFO "})
    void natsClientHangsUpOnALargeAnswer(String start) {
        CompletableFuture<Boolean> answerWasRead = new CompletableFuture<>();
        serve(socket -> {
            socket.getOutputStream().write("INFO {\"headers\":true}\r\n".getBytes(StandardCharsets.UTF_8));
            var _ = socket.getInputStream().read();
            socket.getOutputStream().write(start.getBytes(StandardCharsets.UTF_8));
            answerWasRead.complete(accepts48MiB(socket));
        });
        publish(EventTarget.Nats.TYPE.parse(new StoredSetting("nats/a", Map.of("servers", servers, "subject", "s"))));

        assertThat(answerWasRead).succeedsWithin(TIMEOUT).isEqualTo(false);
    }

    /** This is more than the buffers of the operating system hold. */
    private static boolean accepts48MiB(Socket socket) {
        try {
            for (int i = 0; i < 48; i++) {
                socket.getOutputStream().write(new byte[1 << 20]);
            }
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    private void advertiseLocalhost(Socket socket) throws IOException {
        var metadata = new MetadataResponseData();
        metadata.brokers()
                .add(new MetadataResponseData.MetadataResponseBroker()
                        .setHost("localhost")
                        .setPort(1));
        DataOutputStream out = new DataOutputStream(socket.getOutputStream());
        while (true) {
            RequestHeader request = readRequest(socket);
            ResponseHeader header = request.toResponseHeader();
            ApiMessage body = request.apiKey() == ApiKeys.METADATA ? metadata : versions;
            ByteBuffer answer =
                    RequestUtils.serialize(header.data(), header.headerVersion(), body, request.apiVersion());
            byte[] bytes = new byte[answer.remaining()];
            answer.get(bytes);
            out.writeInt(bytes.length);
            out.write(bytes);
        }
    }

    private static RequestHeader readRequest(Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        return RequestHeader.parse(ByteBuffer.wrap(in.readNBytes(in.readInt())));
    }

    private void publishToKafka(String user) {
        publish(EventTarget.Kafka.TYPE.parse(new StoredSetting(
                "kafka/a", Map.of("servers", servers, "topic", "t", "user", user, "password", user))));
    }

    private void publish(EventTarget target) {
        var _ = threads.submit(() -> {
            publishers.publish(target, MESSAGE);
            return true;
        });
    }

    private interface Conversation {
        void run(Socket socket) throws IOException;
    }

    private void serve(Conversation conversation) {
        var _ = threads.submit(() -> {
            try (Socket socket = broker.accept()) {
                serve(conversation);
                conversation.run(socket);
            }
            return true;
        });
    }
}
