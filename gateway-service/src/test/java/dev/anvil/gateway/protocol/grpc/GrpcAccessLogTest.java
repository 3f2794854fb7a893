package dev.anvil.gateway.protocol.grpc;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.spi.ILoggingEvent;
import com.google.protobuf.ByteString;
import dev.anvil.api.v1.AuthServiceGrpc;
import dev.anvil.api.v1.BucketServiceGrpc;
import dev.anvil.api.v1.CreateBucketRequest;
import dev.anvil.api.v1.GetAccessTokenRequest;
import dev.anvil.api.v1.GetObjectRequest;
import dev.anvil.api.v1.HeadObjectRequest;
import dev.anvil.api.v1.ObjectMetadata;
import dev.anvil.api.v1.ObjectServiceGrpc;
import dev.anvil.api.v1.PutObjectRequest;
import dev.anvil.api.v1.PutObjectResponse;
import dev.anvil.gateway.memory.MemoryGateway;
import dev.anvil.gateway.security.accesslog.AccessLines;
import dev.anvil.model.AdminRole;
import dev.anvil.model.ShortPolicy;
import dev.anvil.runtime.request.RequestIdContext;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.AbstractStub;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The access log contains the request id that the client received, whichever threads served the call. */
class GrpcAccessLogTest {
    private static final String USER = "LOGGEDLOGGEDLOGGEDLO";
    private static final Metadata.Key<String> ID =
            Metadata.Key.of("anvil-request-id", Metadata.ASCII_STRING_MARSHALLER);

    private final MemoryApi api = new MemoryApi();
    private final AccessLines lines = new AccessLines();
    private final AtomicReference<@Nullable Metadata> trailers = new AtomicReference<>();

    @BeforeEach
    void makeBucket() {
        api.credentials.put(USER, MemoryGateway.credential("acme", USER, AdminRole.NONE, new ShortPolicy("*", "*")));
        var _ = with(BucketServiceGrpc.newBlockingStub(api.channel))
                .createBucket(
                        CreateBucketRequest.newBuilder().setBucketName("photos").build());
    }

    @AfterEach
    void stop() {
        lines.close();
        api.close();
    }

    @Test
    void logContainsTheRequestIdOfTransfers() throws Exception {
        put("a\ncat", new byte[1_000]).get(30, TimeUnit.SECONDS);
        assertThat(line())
                .matches("[0-9A-F]{16} - acme/\\S+ gRPC /photos/a%0Acat PutObject 200 - 10\\d\\d \\d+ \\d+ us");

        with(ObjectServiceGrpc.newBlockingStub(api.channel))
                .getObject(GetObjectRequest.newBuilder()
                        .setBucketName("photos")
                        .setObjectKey("a\ncat")
                        .build())
                .forEachRemaining(_ -> {});
        assertThat(line()).contains(" gRPC /photos/a%0Acat GetObject 200 - ");

        assertThat(bytes("anvil.grpc.received", "PutObject")).isBetween(1_000.0, 1_100.0);
        assertThat(bytes("anvil.grpc.sent", "GetObject")).isBetween(1_000.0, 1_200.0);
    }

    @Test
    void logContainsRefusedCalls() {
        HeadObjectRequest nothing = HeadObjectRequest.newBuilder()
                .setBucketName("photos")
                .setObjectKey("none")
                .build();
        assertThatThrownBy(() ->
                        with(ObjectServiceGrpc.newBlockingStub(api.channel)).headObject(nothing))
                .isInstanceOf(StatusRuntimeException.class);
        assertThat(line()).contains(" acme/").contains(" gRPC /photos/none HeadObject 404 NoSuchKey ");

        assertThatThrownBy(() -> listening(ObjectServiceGrpc.newBlockingStub(api.channel))
                        .headObject(nothing))
                .isInstanceOf(StatusRuntimeException.class);
        assertThat(line()).contains(" - - gRPC - HeadObject 401 InvalidToken ");
    }

    /** Returns the only line of the last call. Checks that the id is also in the MDC, which the JSON format uses. */
    private String line() {
        String id = requireNonNull(requireNonNull(trailers.get()).get(ID));
        assertThat(lines.of(id)).hasSize(1);
        ILoggingEvent line = lines.of(id).getFirst();
        assertThat(line.getMDCPropertyMap()).containsEntry(RequestIdContext.KEY, id);
        return line.getFormattedMessage();
    }

    private double bytes(String name, String operation) {
        return api.meters.get(name).tag("operation", operation).counter().count();
    }

    private CompletableFuture<PutObjectResponse> put(String key, byte[] bytes) {
        CompletableFuture<PutObjectResponse> answer = new CompletableFuture<>();
        StreamObserver<PutObjectRequest> request = with(ObjectServiceGrpc.newStub(api.channel))
                .putObject(new StreamObserver<>() {
                    private @Nullable PutObjectResponse put;

                    @Override
                    public void onNext(PutObjectResponse response) {
                        put = response;
                    }

                    @Override
                    public void onError(Throwable failure) {
                        answer.completeExceptionally(failure);
                    }

                    @Override
                    public void onCompleted() {
                        answer.complete(put);
                    }
                });
        request.onNext(PutObjectRequest.newBuilder()
                .setMetadata(ObjectMetadata.newBuilder().setBucketName("photos").setObjectKey(key))
                .build());
        request.onNext(PutObjectRequest.newBuilder()
                .setChunk(ByteString.copyFrom(bytes))
                .build());
        request.onCompleted();
        return answer;
    }

    private <S extends AbstractStub<S>> S with(S stub) {
        Metadata headers = new Metadata();
        headers.put(
                BearerInterceptor.AUTHORIZATION,
                "Bearer "
                        + AuthServiceGrpc.newBlockingStub(api.channel)
                                .getAccessToken(GetAccessTokenRequest.newBuilder()
                                        .setClientId(USER)
                                        .setClientSecret("secret")
                                        .build())
                                .getAccessToken());
        return listening(stub).withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    private <S extends AbstractStub<S>> S listening(S stub) {
        return stub.withInterceptors(MetadataUtils.newCaptureMetadataInterceptor(new AtomicReference<>(), trailers));
    }
}
