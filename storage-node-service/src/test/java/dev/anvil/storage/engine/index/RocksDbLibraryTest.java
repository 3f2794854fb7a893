package dev.anvil.storage.engine.index;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.AbstractEventListener;
import org.rocksdb.FlushJobInfo;
import org.rocksdb.FlushOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.util.Environment;

class RocksDbLibraryTest {
    private static final int EXIT_CODE = 7;

    @TempDir
    private Path folder;

    @Test
    void processHaltsBesideAHungFlushAndLeavesNoCopyOfTheLibrary() throws Exception {
        Path temporary = Files.createDirectory(folder.resolve("tmp"));
        assertEnds("halt", temporary);
        assertThat(temporary).isEmptyDirectory();
    }

    @Test
    void processWithAnInstalledLibraryNeedsNoTemporaryFolderAndExitsBesideAHungFlush() throws Exception {
        String file = Environment.getJniLibraryFileName("rocksdb");
        try (InputStream library = RocksDB.class.getResourceAsStream("/" + file)) {
            Files.copy(library, folder.resolve(file));
        }
        assertEnds("exit", folder.resolve("missing"));
    }

    private void assertEnds(String method, Path temporary) throws IOException, InterruptedException {
        Path output = folder.resolve("output");
        Process process = new ProcessBuilder(
                        ProcessHandle.current().info().command().orElseThrow(),
                        "-Djava.io.tmpdir=" + temporary,
                        "-Djava.library.path=" + folder,
                        "-cp",
                        System.getProperty("java.class.path"),
                        HungFlush.class.getName(),
                        folder.resolve("index").toString(),
                        method)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(process.waitFor(1, TimeUnit.MINUTES)).as("has ended").isTrue();
        } finally {
            process.destroyForcibly();
        }
        assertThat(process.exitValue()).as(Files.readString(output)).isEqualTo(EXIT_CODE);
    }

    /** Ends its process while a thread of RocksDB is in a flush that never returns. */
    static final class HungFlush extends AbstractEventListener {
        private final CompletableFuture<Boolean> hangs = new CompletableFuture<>();

        @Override
        public void onFlushBegin(RocksDB database, FlushJobInfo flush) {
            hangs.complete(true);
            new CompletableFuture<Void>().join();
        }

        public static void main(String[] arguments) throws RocksDBException {
            RocksDbLibrary.load();
            HungFlush flush = new HungFlush();
            RocksDB database =
                    RocksDB.open(new Options().setCreateIfMissing(true).setListeners(List.of(flush)), arguments[0]);
            database.put(new byte[1], new byte[1]);
            database.flush(new FlushOptions().setWaitForFlush(false));
            flush.hangs.join();
            if (arguments[1].equals("halt")) {
                Runtime.getRuntime().halt(EXIT_CODE);
            }
            System.exit(EXIT_CODE);
        }
    }
}
