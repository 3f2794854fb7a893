package dev.anvil.model.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import org.junit.jupiter.api.Test;

class LimitedInputStreamTest {
    @Test
    void readsUpToTheLimit() throws IOException {
        assertThat(limitedToTen(10).readAllBytes()).hasSize(10);
        assertThatThrownBy(() -> limitedToTen(11).readAllBytes()).hasMessage("too long");
    }

    @Test
    void countsSingleAndSkippedBytes() throws IOException {
        InputStream in = limitedToTen(11);
        in.skipNBytes(9);
        assertThat(in.read()).isZero();
        assertThatThrownBy(in::read).hasMessage("too long");
    }

    private static InputStream limitedToTen(int length) {
        return new LimitedInputStream(
                new ByteArrayInputStream(new byte[length]), 10, () -> new IllegalStateException("too long"));
    }
}
