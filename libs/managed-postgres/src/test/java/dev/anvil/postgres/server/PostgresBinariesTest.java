package dev.anvil.postgres.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PostgresBinariesTest {
    @TempDir
    private Path cache;

    /** A base backup comes from another process, which could write any file through such a link. */
    @ParameterizedTest
    @ValueSource(strings = {"/etc", "..", ".", "base/../.."})
    void anArchiveCannotLinkToOtherFolders(String destination) throws IOException {
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(archive)) {
            TarArchiveEntry link = new TarArchiveEntry("link", TarConstants.LF_SYMLINK);
            link.setLinkName(destination);
            tar.putArchiveEntry(link);
            tar.closeArchiveEntry();
        }

        assertThatThrownBy(() -> PostgresBinaries.unpackTar(new ByteArrayInputStream(archive.toByteArray()), cache))
                .hasMessageContaining("outside its folder");
    }

    @RunsIn(Level.CI)
    @Test
    void concurrentFirstStartsShareTheUnpackedFolder() throws Exception {
        CyclicBarrier start = new CyclicBarrier(2);
        Callable<Path> unpack = () -> {
            start.await();
            return PostgresBinaries.of(Map.of("XDG_CACHE_HOME", cache.toString()))
                    .unpacked();
        };
        try (ExecutorService instances = Executors.newFixedThreadPool(2)) {
            Path home = null;
            for (Future<Path> unpacked : instances.invokeAll(List.of(unpack, unpack))) {
                home = unpacked.get();
                assertThat(home.resolve("bin/postgres")).isExecutable();
            }
            try (Stream<Path> left = Files.list(cache.resolve("anvil"))) {
                assertThat(left).containsExactly(home);
            }
        }
    }
}
