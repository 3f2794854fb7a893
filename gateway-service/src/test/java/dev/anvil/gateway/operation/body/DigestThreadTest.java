package dev.anvil.gateway.operation.body;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class DigestThreadTest {
    private static final class FailingDigest implements Digest {
        @Override
        public void allowBatching() {
            throw new IllegalStateException("injected");
        }

        @Override
        public void update(byte[] bytes, int offset, int length) {}

        @Override
        public byte[] finish() {
            return new byte[0];
        }
    }

    @Test
    void failureReachesTheUploadAndReleasesTheBlock() throws Exception {
        CountDownLatch released = new CountDownLatch(1);
        DigestBlock block = new DigestBlock(new byte[1], 1, _ -> released.countDown());
        DigestThread thread = DigestThread.start(new FailingDigest());

        thread.put(block);

        assertThat(released.await(10, TimeUnit.SECONDS)).isTrue();
        assertThatThrownBy(() -> {
                    thread.put(new DigestThread.End());
                    thread.awaitEnd();
                })
                .hasMessage("injected");
    }
}
