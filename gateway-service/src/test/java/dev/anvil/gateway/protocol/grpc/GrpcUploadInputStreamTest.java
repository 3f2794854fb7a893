package dev.anvil.gateway.protocol.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.anvil.api.v1.ObjectMetadata;
import dev.anvil.api.v1.PutObjectRequest;
import dev.anvil.gateway.security.admission.MinRate;
import dev.anvil.gateway.security.admission.SlowTransferDetector;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class GrpcUploadInputStreamTest {
    private int requested;
    private final GrpcUploadInputStream chunks = new GrpcUploadInputStream(
            () -> requested++, connection -> new SlowTransferDetector(MinRate.NONE, connection, System::nanoTime));

    @Test
    void anotherChunkIsRequestedOnlyWhileLittleIsBuffered() throws IOException {
        begin();
        assertThat(requested).isEqualTo(1);
        chunks.add(chunk(10));
        assertThat(requested).isEqualTo(2);
        chunks.add(chunk(4 << 20));
        assertThat(requested).isEqualTo(2);
        assertThat(chunks.readNBytes(10 + (4 << 20))).hasSize(10 + (4 << 20));
        assertThat(requested).isEqualTo(3);
    }

    /** A client that never sends chunks cannot fill the memory with other messages. */
    @Test
    void otherMessagesAreRequestedOnlyWhileLittleIsBuffered() {
        ObjectMetadata metadata =
                ObjectMetadata.newBuilder().setObjectKey("k".repeat(64 << 10)).build();
        for (int before = 0; before < requested || before == 0; before++) {
            chunks.add(PutObjectRequest.newBuilder().setMetadata(metadata).build());
        }
        assertThat(requested).isLessThanOrEqualTo(16);
    }

    private void begin() throws IOException {
        chunks.add(PutObjectRequest.newBuilder()
                .setMetadata(ObjectMetadata.getDefaultInstance())
                .build());
        chunks.begin();
    }

    private static PutObjectRequest chunk(int bytes) {
        return PutObjectRequest.newBuilder()
                .setChunk(ByteString.copyFrom(new byte[bytes]))
                .build();
    }

    @Test
    void uploadEndedInFavourOfAnotherRequestReturnsSlowDown() throws IOException {
        begin();
        chunks.transfer().abort();
        assertThatThrownBy(chunks::read)
                .isInstanceOfSatisfying(
                        S3ErrorException.class,
                        error -> assertThat(error.code()).isEqualTo(S3ErrorCode.SLOW_DOWN));
    }
}
