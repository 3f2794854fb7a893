package dev.anvil.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.anvil.api.v1.AuthServiceGrpc;
import dev.anvil.api.v1.GetAccessTokenRequest;
import dev.anvil.api.v1.ObjectMetadata;
import dev.anvil.api.v1.ObjectServiceGrpc;
import dev.anvil.api.v1.ObjectServiceGrpc.ObjectServiceStub;
import dev.anvil.api.v1.PutObjectRequest;
import dev.anvil.api.v1.PutObjectResponse;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.SharedInstance;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** More uploads at once than a process with 512 MiB for clients has memory for, by S3 and by gRPC. */
@ExtendWith(SharedInstance.class)
@Isolated("the shared instance refuses other requests meanwhile")
@RunsIn(Level.CI)
class ConcurrentUploadsIT {
    private static final String BUCKET = "crowded";
    private static final int UPLOADS = 70;
    /** The largest chunk, and as much of the next one as the gateway receives meanwhile. */
    private static final List<ByteString> CHUNKS =
            List.of(ByteString.copyFrom(new byte[4 << 20]), ByteString.copyFrom(new byte[1 << 20]));

    @Test
    void uploadsAreStoredOrRefusedWithSlowDown(Instance up) throws Exception {
        try (S3Client s3 = up.client();
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var ignored = s3.createBucket(create -> create.bucket(BUCKET));
            ManagedChannel[] channels = new ManagedChannel[UPLOADS];
            List<Future<Integer>> answers = new ArrayList<>();
            try {
                byte[] stripe = new byte[1 << 20];
                Metadata token = token(up);
                for (int i = 0; i < UPLOADS; i++) {
                    channels[i] = channel(up);
                    answers.add(upload(
                            ObjectServiceGrpc.newStub(channels[i])
                                    .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(token)),
                            "grpc-" + i));
                    String key = "s3-" + i;
                    answers.add(threads.submit(() -> put(s3, key, stripe)));
                }
                int stored = 0;
                for (Future<Integer> answer : answers) {
                    int status = answer.get();
                    assertThat(status).isIn(200, 503);
                    stored += status == 200 ? 1 : 0;
                }
                assertThat(stored).isPositive();
                assertThat(put(s3, "afterwards", new byte[10])).isEqualTo(200);
                // An exhausted buffer pool breaks connections, which clients cannot tell from a restart.
                assertThat(up.log()).doesNotContain("OutOf");
            } finally {
                for (ManagedChannel channel : channels) {
                    if (channel != null) {
                        channel.shutdownNow();
                    }
                }
            }
        }
    }

    private static int put(S3Client s3, String key, byte[] bytes) {
        try {
            return s3.putObject(put -> put.bucket(BUCKET).key(key), RequestBody.fromBytes(bytes))
                    .sdkHttpResponse()
                    .statusCode();
        } catch (S3Exception e) {
            return e.statusCode();
        }
    }

    private static Future<Integer> upload(ObjectServiceStub objects, String key) {
        CompletableFuture<Integer> status = new CompletableFuture<>();
        StreamObserver<PutObjectRequest> upload = objects.putObject(new StreamObserver<>() {
            @Override
            public void onNext(PutObjectResponse response) {
                status.complete(200);
            }

            @Override
            public void onError(Throwable failure) {
                Status.Code code = Status.fromThrowable(failure).getCode();
                status.complete(code == Status.Code.UNAVAILABLE || code == Status.Code.RESOURCE_EXHAUSTED ? 503 : 500);
            }

            @Override
            public void onCompleted() {}
        });
        upload.onNext(PutObjectRequest.newBuilder()
                .setMetadata(ObjectMetadata.newBuilder().setBucketName(BUCKET).setObjectKey(key))
                .build());
        CHUNKS.forEach(chunk ->
                upload.onNext(PutObjectRequest.newBuilder().setChunk(chunk).build()));
        upload.onCompleted();
        return status;
    }

    private static ManagedChannel channel(Instance up) throws Exception {
        return NettyChannelBuilder.forTarget(up.value("ANVIL_ENDPOINT").replaceFirst("^http://", ""))
                .usePlaintext()
                .build();
    }

    private static Metadata token(Instance up) throws Exception {
        ManagedChannel channel = channel(up);
        try {
            String token = AuthServiceGrpc.newBlockingStub(channel)
                    .getAccessToken(GetAccessTokenRequest.newBuilder()
                            .setClientId(up.value("AWS_ACCESS_KEY_ID"))
                            .setClientSecret(up.value("AWS_SECRET_ACCESS_KEY"))
                            .build())
                    .getAccessToken();
            Metadata headers = new Metadata();
            headers.put(Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER), "Bearer " + token);
            return headers;
        } finally {
            channel.shutdownNow();
        }
    }
}
