package dev.anvil.metadata.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.metadata.invalidation.InvalidationHub;
import dev.anvil.metadata.v1.Invalidation;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class InvalidationStreamTest {
    /** A call whose client is connected, but to which no message can be sent. */
    private static final class BrokenCall extends ServerCallStreamObserver<Invalidation> {
        private final List<Status.Code> ends = new ArrayList<>();

        @Override
        public void onNext(Invalidation change) {
            throw new IllegalArgumentException("injected");
        }

        @Override
        public void onError(Throwable failure) {
            ends.add(Status.fromThrowable(failure).getCode());
        }

        @Override
        public void onCompleted() {
            ends.add(Status.Code.OK);
        }

        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void setOnCancelHandler(Runnable handler) {}

        @Override
        public void setCompression(String compression) {}

        @Override
        public void setOnReadyHandler(Runnable handler) {}

        @Override
        public void disableAutoInboundFlowControl() {}

        @Override
        public void request(int count) {}

        @Override
        public void setMessageCompression(boolean enable) {}
    }

    @Test
    void callEndsIfAChangeCannotBeSent() {
        BrokenCall call = new BrokenCall();
        new InvalidationStream(call, new InvalidationHub(), new ShutdownSignal()).open();
        assertThat(call.ends).as("the watcher learns that it misses changes").containsExactly(Status.Code.INTERNAL);
    }
}
