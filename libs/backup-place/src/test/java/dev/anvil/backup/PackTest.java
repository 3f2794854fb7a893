package dev.anvil.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.model.ByteRange;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PackTest {
    private static final UUID CATALOGUE = new UUID(1, 1);
    private static final UUID BLOB = new UUID(2, 2);
    private static final int CHUNK = Pack.CHUNK_BYTES;

    private final Pack pack = new Pack(new UUID(-1, 3), new byte[Pack.KEY_BYTES]);

    @ParameterizedTest
    @ValueSource(ints = {1, CHUNK - 1, CHUNK, CHUNK + 1, 3 * CHUNK + 7})
    void everyRangeIsReadFromItsOwnChunks(int length) throws IOException {
        Pack.Extent extent = new Pack.Extent(BLOB, 2, 100, length);
        byte[] file = store(extent);
        for (int from : new int[] {0, length / 2, length - 1}) {
            for (int to : new int[] {from + 1, (from + length + 1) / 2, length}) {
                ByteRange range = new ByteRange(from, to - from);
                ByteRange stored = extent.storedRange(range);
                byte[] fetched = Arrays.copyOfRange(file, (int) stored.offset(), (int) stored.end());

                assertThat(pack.decrypt(extent, range, fetched, stored.offset()).orElseThrow())
                        .isEqualTo(Arrays.copyOfRange(content(length), from, to));
                assertThat(stored.length()).isLessThan(range.length() + 3L * CHUNK);
            }
        }
    }

    @Test
    void changedAndShortenedPacksYieldNothing() throws IOException {
        Pack.Extent extent = new Pack.Extent(BLOB, 0, 0, 20);
        byte[] file = store(extent);
        for (int position = 0; position < file.length; position++) {
            byte[] changed = file.clone();
            changed[position] ^= 1;
            assertThat(pack.decrypt(extent, ByteRange.whole(20), changed, 0)).isEmpty();
            assertThat(pack.decrypt(extent, ByteRange.whole(20), Arrays.copyOf(file, position), 0))
                    .isEmpty();
        }
    }

    @Test
    void anExtentCannotPassForAnother() throws IOException {
        byte[] file = store(new Pack.Extent(BLOB, 0, 0, 20));
        for (Pack.Extent other : List.of(new Pack.Extent(BLOB, 1, 0, 20), new Pack.Extent(CATALOGUE, 0, 0, 20))) {
            assertThat(pack.decrypt(other, ByteRange.whole(20), file, 0)).isEmpty();
        }
    }

    @Test
    void neighboursShareARequest(@TempDir Path folder) throws IOException {
        List<Pack.Extent> extents = Stream.of(0, 1_000, 2_000, 2_000_000)
                .map(position -> new Pack.Extent(new UUID(2, position), 0, position, 500))
                .toList();
        byte[] file = store(extents.toArray(Pack.Extent[]::new));
        BackupPlace place = new BackupFolder(folder);
        var _ = place.write(Pack.path(CATALOGUE, pack.id()), file, file.length);
        AtomicInteger requests = new AtomicInteger();
        BackupPlace counted = (BackupPlace) java.lang.reflect.Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {BackupPlace.class}, (_, method, arguments) -> {
                    requests.incrementAndGet();
                    return method.invoke(place, arguments);
                });
        List<byte[]> contents = new ArrayList<>();

        new PackReader(counted, CATALOGUE)
                .read(
                        extents.reversed().stream()
                                .map(extent -> new PackReader.Wanted(pack, "", extent, ByteRange.whole(500)))
                                .toList(),
                        (_, content) -> contents.add(content.orElseThrow()));

        assertThat(contents)
                .hasSize(4)
                .allSatisfy(content -> assertThat(content).isEqualTo(content(500)));
        assertThat(requests).hasValue(2);
    }

    private byte[] store(Pack.Extent... extents) throws IOException {
        Pack.Extent last = extents[extents.length - 1];
        byte[] file = new byte[last.position() + Pack.storedBytes(last.length())];
        for (Pack.Extent extent : extents) {
            try (WritableByteChannel out = pack.writer(extent, file)) {
                byte[] content = content(extent.length());
                out.write(ByteBuffer.wrap(content, 0, content.length / 3));
                assertThat(out.isOpen()).isTrue();
                out.write(ByteBuffer.wrap(content, content.length / 3, content.length - content.length / 3));
                assertThat(out.isOpen()).isFalse();
            }
        }
        return file;
    }

    private static byte[] content(int length) {
        byte[] content = new byte[length];
        for (int i = 0; i < length; i++) {
            content[i] = (byte) (i % 251);
        }
        return content;
    }
}
