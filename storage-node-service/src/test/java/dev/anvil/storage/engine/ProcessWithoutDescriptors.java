package dev.anvil.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.storage.engine.index.IndexStore;
import dev.anvil.storage.engine.index.RocksDbStore;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;

/** Uses up its file descriptors, and releases them one by one until an index can be opened and written. */
final class ProcessWithoutDescriptors {
    private ProcessWithoutDescriptors() {}

    static void main(String[] arguments) throws IOException {
        Path folder = Path.of(arguments[0]);
        assertThat(write(folder, 1) && write(folder, 2)).isTrue();
        List<FileChannel> taken = new ArrayList<>();
        try {
            while (true) {
                taken.add(FileChannel.open(folder));
            }
        } catch (IOException _) {
            do {
                taken.removeLast().close();
            } while (!write(folder, 3));
        }
        try (IndexStore store = new RocksDbStore(folder)) {
            assertThat(store.scan(new byte[] {1}, new byte[] {4}, 3)).hasSize(3);
        }
    }

    private static boolean write(Path folder, int key) {
        NavigableMap<byte[], byte[]> rows = IndexStore.newRows();
        rows.put(new byte[] {(byte) key}, new byte[1]);
        try (IndexStore store = new RocksDbStore(folder)) {
            return store.write(rows);
        } catch (IOException _) {
            return false;
        }
    }
}
