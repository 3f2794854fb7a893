package dev.anvil.standalone.output;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.LoggerContext;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class BatchingFileAppenderTest {
    @Test
    void virtualThreadsNeverWaitForTheDiskThemselves() throws Exception {
        ByteArrayOutputStream file = new ByteArrayOutputStream() {
            @Override
            public synchronized void write(byte[] bytes, int offset, int length) {
                assertThat(Thread.currentThread().isVirtual()).isFalse();
                super.write(bytes, offset, length);
            }
        };
        BatchingFileAppender appender = new BatchingFileAppender(new LoggerContext());
        appender.setOutputStream(file);
        FutureTask<String> written = new FutureTask<>(() -> {
            appender.getOutputStream().write("a line".getBytes(StandardCharsets.UTF_8));
            appender.getOutputStream().flush();
            return file.toString(StandardCharsets.UTF_8);
        });

        Thread.startVirtualThread(written);

        assertThat(written.get()).isEqualTo("a line");
    }
}
