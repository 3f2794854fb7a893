package dev.anvil.blob.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import com.google.protobuf.ByteString;
import dev.anvil.blob.ShardException;
import dev.anvil.blob.SilenceTimer;
import dev.anvil.model.CatalogueStamp;
import dev.anvil.model.DriveId;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.storage.v1.Unit;
import dev.anvil.storage.v1.WriteAnswer;
import dev.anvil.storage.v1.WriteFrame;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class DriveWriteStreamTest {
    private final DriveId drive = DriveId.create();
    private final DriveCircuitBreaker circuitBreaker = new DriveCircuitBreaker(drive, new HostPort("127.0.0.1", 1));
    private final FakeCall call = new FakeCall();
    private final AtomicLong nanos = new AtomicLong();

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
    void streamEndsWithItsCatalogueButNotWithItsEpoch() {
        UUID catalogue = new UUID(0, 1);
        DriveWriteStream stream = new DriveWriteStream(
                drive, Optional.of(new CatalogueStamp(catalogue, 1)), circuitBreaker, false, nanos::get);
        stream.start(call);

        stream.closeUnlessFor(Optional.of(new CatalogueStamp(catalogue, 2)));
        assertThat(stream.isClosed()).isFalse();

        stream.closeUnlessFor(Optional.of(new CatalogueStamp(new UUID(0, 2), 1)));
        assertThat(stream.isClosed()).isTrue();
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
        DriveWriteStream stream = stream();
        stream.start(call);
        for (int delivered = 1; delivered <= 3 << 20; delivered++) {
            stream.onMessage(WriteAnswer.getDefaultInstance());
            if (call.requested <= delivered) {
                fail("no response is requested after " + delivered);
            }
        }
        assertThat(call.requested).as("requested in batches").isEqualTo(5 << 20);
    }

    @Test
    void aFewSmallFramesAreQueuedForABusyLocalDrive() {
        assertThat(framesSentToABusyDrive(stream(true), 10)).isEqualTo(16);
    }

    @Test
    void noFrameIsQueuedBehindALargeOne() {
        assertThat(framesSentToABusyDrive(stream(true), 256 << 10)).isEqualTo(1);
    }

    @Test
    void noFrameIsQueuedForARemoteDriveBecauseItsArrayIsNotCopied() {
        assertThat(framesSentToABusyDrive(stream(false), 10)).isEqualTo(1);
    }

    @Test
    void nothingIsQueuedForALocalDriveThatHangs() {
        DriveWriteStream stream = stream(true);
        stream.start(call);
        stream.send(frame(10), Duration.ZERO, SilenceTimer.unlimited());

        nanos.addAndGet(Duration.ofSeconds(1).toNanos());

        assertThatThrownBy(() -> stream.awaitReady(Duration.ZERO, SilenceTimer.unlimited()))
                .isInstanceOf(ShardException.class);
        assertThat(stream.isClosed()).isTrue();
    }

    @Test
    void theQueueIsFreeAgainWhenTheDriveHasCaughtUp() {
        DriveWriteStream stream = stream(true);
        stream.start(call);
        for (int i = 0; i < 100; i++) {
            call.ready = i % 16 == 0;
            stream.send(frame(10), Duration.ZERO, SilenceTimer.unlimited());
        }
        assertThat(call.sent).isEqualTo(100);
    }

    private int framesSentToABusyDrive(DriveWriteStream stream, int bytes) {
        stream.start(call);
        assertThatThrownBy(() -> {
                    for (int i = 0; i < 100; i++) {
                        stream.send(frame(bytes), Duration.ZERO, SilenceTimer.unlimited());
                    }
                })
                .hasMessageContaining("accepted no data");
        return call.sent;
    }

    private static WriteFrame.Builder frame(int bytes) {
        return WriteFrame.newBuilder().setUnit(Unit.newBuilder().setData(ByteString.copyFrom(new byte[bytes])));
    }

    private DriveWriteStream stream() {
        return stream(false);
    }

    private DriveWriteStream stream(boolean local) {
        return new DriveWriteStream(drive, Optional.empty(), circuitBreaker, local, nanos::get);
    }

    /** Is busy after each frame, as a call in the same process. */
    private static final class FakeCall extends ClientCall<WriteFrame, WriteAnswer> {
        private boolean ready = true;
        private long requested;
        private int sent;

        @Override
        public void start(Listener<WriteAnswer> listener, Metadata headers) {}

        @Override
        public void request(int messages) {
            requested += messages;
        }

        @Override
        public void cancel(@Nullable String message, @Nullable Throwable cause) {}

        @Override
        public void halfClose() {}

        @Override
        public boolean isReady() {
            return ready;
        }

        @Override
        public void sendMessage(WriteFrame frame) {
            sent++;
            ready = false;
        }
    }
}
