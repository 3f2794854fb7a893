package dev.anvil.standalone.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HeapDumpsTest {
    private static final String OPTION = "HeapDumpOnOutOfMemoryError";

    private final HotSpotDiagnosticMXBean jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);

    @TempDir
    private Path folder;

    @AfterEach
    void disableDumps() {
        jvm.setVMOption(OPTION, "false");
    }

    @Test
    void atMostOneDumpADayIsWritten() throws Exception {
        HeapDumps dumps = new HeapDumps(folder);
        dumps.allowOnePerDay();
        assertThat(jvm.getVMOption(OPTION).getValue()).isEqualTo("true");

        Path dump = Files.createFile(folder.resolve("heap-20261224T000000Z.hprof"));
        dumps.allowOnePerDay();
        assertThat(jvm.getVMOption(OPTION).getValue()).isEqualTo("false");

        Files.setLastModifiedTime(dump, FileTime.from(Instant.now().minus(25, ChronoUnit.HOURS)));
        dumps.allowOnePerDay();
        assertThat(jvm.getVMOption(OPTION).getValue()).isEqualTo("true");
    }
}
