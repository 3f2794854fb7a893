package dev.anvil.gateway.operation.content;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class ContentPipeTest {
    @Test
    void readerReceivesTheProducedBytes() throws IOException {
        byte[] bytes = new byte[1_000_000];
        new Random(1).nextBytes(bytes);
        try (InputStream pipe = ContentPipe.start(out -> {
            for (int at = 0; at < bytes.length; at += 10_000) {
                out.write(bytes, at, 10_000);
            }
        })) {
            assertThat(pipe.readAllBytes()).isEqualTo(bytes);
        }
    }

    @Test
    void failingProducerFailsTheReader() throws IOException {
        try (InputStream pipe = ContentPipe.start(out -> {
            out.write(1);
            throw new IOException("broken");
        })) {
            assertThatThrownBy(pipe::readAllBytes)
                    .isInstanceOf(IOException.class)
                    .hasRootCauseMessage("broken");
            assertThatThrownBy(pipe::read, "a second read").hasRootCauseMessage("broken");
        }
    }

    @Test
    void outOfMemoryErrorOfTheProducerFailsTheReader() throws IOException {
        try (InputStream pipe = ContentPipe.start(_ -> {
            throw new OutOfMemoryError("Java heap space");
        })) {
            assertThatThrownBy(pipe::readAllBytes)
                    .isInstanceOf(IOException.class)
                    .hasRootCauseInstanceOf(OutOfMemoryError.class);
        }
    }

    @Test
    void closedReaderStopsTheProducer() throws Exception {
        CountDownLatch stopped = new CountDownLatch(1);
        try (InputStream pipe = ContentPipe.start(out -> {
            try {
                while (true) {
                    out.write(new byte[1000], 0, 1000);
                }
            } finally {
                stopped.countDown();
            }
        })) {
            assertThat(pipe.read()).isZero();
        }
        assertThat(stopped.await(10, TimeUnit.SECONDS)).isTrue();
    }
}
