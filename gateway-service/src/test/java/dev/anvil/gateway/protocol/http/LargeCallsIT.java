package dev.anvil.gateway.protocol.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import dev.anvil.api.v1.BucketServiceGrpc;
import dev.anvil.api.v1.BucketServiceGrpc.BucketServiceBlockingStub;
import dev.anvil.api.v1.ListBucketsRequest;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** gRPC messages that are too large are refused before they are parsed. */
@RunsIn(Level.CI)
class LargeCallsIT {
    private static TestGateway gateway;
    private static ManagedChannel channel;
    private static BucketServiceBlockingStub buckets;

    @BeforeAll
    static void start() {
        gateway = TestGateway.start();
        channel = NettyChannelBuilder.forAddress("127.0.0.1", gateway.apiPort())
                .usePlaintext()
                .build();
        buckets = BucketServiceGrpc.newBlockingStub(channel);
    }

    @AfterAll
    static void stop() {
        channel.shutdownNow();
        gateway.close();
    }

    @Test
    void callAboveTheLimitOfItsMethodIsResetWithoutAffectingOthers() {
        ListBucketsRequest large = withUnknownField(TestGateway.MAX_CALL_BYTES);
        assertThat(refusal(buckets, large)).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
        assertThat(buckets.listBuckets(withToken("next")).getNextPageToken()).isEqualTo("next");
    }

    @Test
    void limitAppliesToTheUncompressedSizeOfMessages() {
        BucketServiceBlockingStub compressed = buckets.withCompression("gzip");
        assertThat(refusal(compressed, withUnknownField(TestGateway.MAX_CALL_BYTES)))
                .isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
        assertThat(compressed.listBuckets(withToken("next")).getNextPageToken()).isEqualTo("next");
    }

    /** What anybody can send as often as they like must not fill the log. */
    @Test
    void refusedRequestsAreNotLogged() throws IOException {
        Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        root.addAppender(log);
        BucketServiceBlockingStub compressed = buckets.withCompression("gzip");
        assertThat(refusal(compressed, withUnknownField(TestGateway.MAX_CALL_BYTES)))
                .isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
        try (RawClient client = new RawClient(gateway.managementPort())) {
            assertThat(client.exchange("GET /unknown HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n")
                            .status())
                    .isEqualTo(404);
        }
        root.detachAppender(log);
        assertThat(log.list).noneMatch(event -> event.getLevel().isGreaterOrEqual(ch.qos.logback.classic.Level.WARN));
    }

    @Test
    void unknownFieldsOfNewerClientsAreIgnored() {
        ListBucketsRequest newer =
                withUnknownField(10).toBuilder().setPageToken("next").build();
        assertThat(buckets.listBuckets(newer).getNextPageToken()).isEqualTo("next");
    }

    private static Status.Code refusal(BucketServiceBlockingStub stub, ListBucketsRequest request) {
        return catchThrowableOfType(StatusRuntimeException.class, () -> stub.listBuckets(request))
                .getStatus()
                .getCode();
    }

    private static ListBucketsRequest withToken(String token) {
        return ListBucketsRequest.newBuilder().setPageToken(token).build();
    }

    private static ListBucketsRequest withUnknownField(int bytes) {
        return ListBucketsRequest.newBuilder()
                .setUnknownFields(UnknownFieldSet.newBuilder()
                        .addField(
                                1_000,
                                UnknownFieldSet.Field.newBuilder()
                                        .addLengthDelimited(ByteString.copyFrom(new byte[bytes]))
                                        .build())
                        .build())
                .build();
    }
}
