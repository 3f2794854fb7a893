package dev.anvil.blob.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import dev.anvil.blob.ShardException;
import dev.anvil.model.DriveId;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.storage.v1.WriteAnswer;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class DriveWriteStreamTest {
    private final DriveId drive = DriveId.create();
    private final DriveCircuitBreaker circuitBreaker = new DriveCircuitBreaker(drive, new HostPort("127.0.0.1", 1));

    @Test
    void brokenConnectionDoesNotOpenTheCircuitBreaker() {
        DriveWriteStream stream = stream();
        stream.onReady();
        stream.onClose(Status.UNAVAILABLE, new Metadata());
        assertThat(stream.isClosed()).isTrue();
        assertThat(circuitBreaker.isLikelyReachable()).isTrue();
        circuitBreaker.requirePermission();
    }

    @Test
    void circuitBreakerOpensAfterTwoFailedConnections() {
        stream().onClose(Status.UNAVAILABLE, new Metadata());
        assertThat(circuitBreaker.isLikelyReachable()).isTrue();
        stream().onClose(Status.UNAVAILABLE, new Metadata());
        assertThat(circuitBreaker.isLikelyReachable()).isFalse();
        assertThatThrownBy(circuitBreaker::requirePermission).isInstanceOf(ShardException.class);
    }

    @Test
    void circuitBreakerOpensForABlockedDrive() {
        DriveWriteStream stream = stream();
        stream.onReady();
        // The status that the client sets for a hanging drive.
        stream.onClose(Status.CANCELLED, new Metadata());
        assertThat(circuitBreaker.isLikelyReachable()).isFalse();
    }

    @Test
    void driveIsTriedAtOnceAfterAReset() {
        stream().onClose(Status.UNAVAILABLE, new Metadata());
        stream().onClose(Status.UNAVAILABLE, new Metadata());
        assertThatThrownBy(circuitBreaker::requirePermission)
                .isInstanceOfSatisfying(
                        ShardException.class,
                        refused -> assertThat(refused.wasTried()).isFalse());
        circuitBreaker.resetFailures();
        assertThat(circuitBreaker.isLikelyReachable()).isTrue();
        circuitBreaker.requirePermission();
    }

    @Test
    void responsesAreRequestedForAsLongAsTheStreamLives() {
        AtomicLong requested = new AtomicLong();
        DriveWriteStream stream = stream();
        stream.start(new ClientCall<>() {
            @Override
            public void start(Listener<WriteAnswer> listener, Metadata headers) {}

            @Override
            public void request(int messages) {
                requested.addAndGet(messages);
            }

            @Override
            public void cancel(@Nullable String message, @Nullable Throwable cause) {}

            @Override
            public void halfClose() {}

            @Override
            public void sendMessage(OutgoingShardWriteFrame frame) {}
        });
        for (int delivered = 1; delivered <= 3 << 20; delivered++) {
            stream.onMessage(WriteAnswer.getDefaultInstance());
            if (requested.get() <= delivered) {
                fail("no response is requested after " + delivered);
            }
        }
        assertThat(requested.get()).as("requested in batches").isEqualTo(5 << 20);
    }

    private DriveWriteStream stream() {
        return new DriveWriteStream(drive, Optional.empty(), circuitBreaker);
    }
}
