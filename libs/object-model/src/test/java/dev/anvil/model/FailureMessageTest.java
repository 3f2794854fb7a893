package dev.anvil.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.NoSuchFileException;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

class FailureMessageTest {
    @Test
    void wrappersAreLeftOut() {
        assertThat(FailureMessage.of(new CompletionException(new UncheckedIOException(new NoSuchFileException("/a")))))
                .isEqualTo("file not found: /a");
    }

    @Test
    void rootCauseIsAddedOnlyIfItSaysMore() {
        Exception refused = new ConnectException("Connection refused");
        assertThat(FailureMessage.of(new IllegalStateException("no database", new IOException("login", refused))))
                .isEqualTo("no database (Connection refused)");
        assertThat(FailureMessage.of(new IllegalStateException("no database: " + refused, refused)))
                .isEqualTo("no database: Connection refused");
    }

    @Test
    void exceptionsWithoutAMessageAreDescribedInWords() {
        assertThat(FailureMessage.of(new ClosedChannelException())).isEqualTo("closed channel");
        assertThat(FailureMessage.of(new ConnectException().initCause(new ClosedChannelException())))
                .isEqualTo("no connection");
    }

    @Test
    void namesOfHostsAndFilesRemain() {
        String message = "s3.example.com: cannot read logs.2026.Error.txt";
        assertThat(FailureMessage.of(new IOException(message))).isEqualTo(message);
    }

    @Test
    void messageIsOneShortLineEvenIfTheCausesFormACycle() {
        Exception first = new Exception("x".repeat(1_000) + "\nsecond line");
        first.initCause(new Exception("cause", first));
        assertThat(FailureMessage.of(first)).hasSizeLessThan(500).doesNotContain("\n");
    }
}
