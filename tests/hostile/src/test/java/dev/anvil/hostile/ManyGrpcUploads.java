package dev.anvil.hostile;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.anvil.api.v1.ObjectMetadata;
import dev.anvil.api.v1.ObjectServiceGrpc;
import dev.anvil.api.v1.PutObjectRequest;
import dev.anvil.api.v1.PutObjectResponse;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Starts many concurrent gRPC uploads with chunks of the maximum size, which stop before their end. */
final class ManyGrpcUploads implements Attack {
    private static final int UPLOADS = 80;
    private static final int CHUNKS = 4;
    private static final ByteString CHUNK = UnsafeByteOperations.unsafeWrap(new byte[4 << 20]);
    private static final Duration STEP = Duration.ofMillis(50);
    private static final Duration HELD = Duration.ofSeconds(30);

    /** The maximum size of the data that waits in the client for the server. */
    private static final int WAITING_BYTES = 5 << 20;

    private static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

    private final Target target;

    ManyGrpcUploads(Target target) {
        this.target = target;
    }

    /** One upload with the number of sent chunks. */
    private static final class Upload {
        private final ClientCall<PutObjectRequest, PutObjectResponse> call;
        private int sent;

        Upload(ClientCall<PutObjectRequest, PutObjectResponse> call) {
            this.call = call;
        }
    }

    @Override
    public void round(SplittableRandom random, Deadline deadline) throws IOException, InterruptedException {
        // Each upload uses its own connection, because uploads on one connection share its flow control.
        List<ManagedChannel> channels = new ArrayList<>();
        List<Upload> uploads = new ArrayList<>();
        try {
            Metadata headers = new Metadata();
            headers.put(AUTHORIZATION, "Bearer " + target.token());
            for (int i = 0; i < UPLOADS; i++) {
                ManagedChannel channel = Target.channel(target.api());
                channels.add(channel);
                uploads.add(begin(channel, headers, i));
            }
            Deadline end = Deadline.after(HELD);
            while (!end.hasPassed() && !deadline.hasPassed()) {
                for (Upload upload : uploads) {
                    if (upload.sent < CHUNKS && upload.call.isReady()) {
                        upload.call.sendMessage(
                                PutObjectRequest.newBuilder().setChunk(CHUNK).build());
                        upload.sent++;
                    }
                }
                deadline.pause(STEP);
            }
        } finally {
            for (Upload upload : uploads) {
                upload.call.cancel("the client goes away", null);
            }
            channels.forEach(ManagedChannel::shutdownNow);
        }
    }

    private static Upload begin(ManagedChannel channel, Metadata headers, int number) {
        ClientCall<PutObjectRequest, PutObjectResponse> call = channel.newCall(
                ObjectServiceGrpc.getPutObjectMethod(), CallOptions.DEFAULT.withOnReadyThreshold(WAITING_BYTES));
        Metadata own = new Metadata();
        own.merge(headers);
        call.start(new ClientCall.Listener<>() {}, own);
        call.request(1);
        call.sendMessage(PutObjectRequest.newBuilder()
                .setMetadata(ObjectMetadata.newBuilder()
                        .setBucketName(Target.PUBLIC_BUCKET)
                        .setObjectKey("unfinished-" + number))
                .build());
        return new Upload(call);
    }
}
