package dev.anvil.gateway.protocol.s3.form;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.management.HotSpotDiagnosticMXBean;
import dev.anvil.gateway.memory.MemoryGateway;
import dev.anvil.gateway.security.auth.Caller;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

final class PostObjectOperationTest {
    private static final String TRUNCATED_FORM = """
            --b\r
            Content-Disposition: form-data; name="key"\r
            \r
            k\r
            --b\r
            Content-Disposition: form-data; name="file"; filename="f"\r
            \r
            abc""";

    @TempDir
    private Path folder;

    @Test
    @Timeout(300)
    void truncatedFormsLeaveNoDigestThreads() throws Exception {
        long before = digestThreads("before");
        try (MemoryGateway gateway = new MemoryGateway()) {
            gateway.send("PUT", "/drop", "x-amz-acl", "public-read-write");
            gateway.as(new Caller.Anonymous());
            for (int i = 0; i < 20; i++) {
                assertThat(gateway.send(
                                        "POST",
                                        "/drop",
                                        TRUNCATED_FORM,
                                        "content-type",
                                        "multipart/form-data; boundary=b")
                                .status())
                        .isEqualTo(400);
            }
        }
        // Interrupted threads end a moment later.
        AtomicInteger dumps = new AtomicInteger();
        await().until(() -> digestThreads("after" + dumps.incrementAndGet()) <= before);
    }

    @Test
    void onlyTheCommitOfAFormSaysSo() {
        try (MemoryGateway gateway = new MemoryGateway()) {
            gateway.send("PUT", "/drop", "x-amz-acl", "public-read-write");
            List<Boolean> byForm = new ArrayList<>();
            gateway.objects.beforeCommit(commit -> byForm.add(commit.byForm()));
            gateway.send("PUT", "/drop/put", "abc");
            gateway.send(
                    "POST",
                    "/drop",
                    TRUNCATED_FORM + "\r\n--b--\r\n",
                    "content-type",
                    "multipart/form-data; boundary=b");

            assertThat(byForm).containsExactly(false, true);
        }
    }

    /** Only a thread dump contains virtual threads. */
    private long digestThreads(String dumpName) throws IOException {
        Path dump = folder.resolve(dumpName);
        ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                .dumpThreads(dump.toString(), HotSpotDiagnosticMXBean.ThreadDumpFormat.TEXT_PLAIN);
        try (Stream<String> lines = Files.lines(dump)) {
            return lines.filter(line -> line.contains("\"digest\"")).count();
        }
    }
}
