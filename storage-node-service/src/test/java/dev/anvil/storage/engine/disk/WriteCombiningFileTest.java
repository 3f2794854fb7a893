package dev.anvil.storage.engine.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.anvil.testkit.Seed;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.opentest4j.TestAbortedException;

class WriteCombiningFileTest {
    private static final int ROOM = 8 << 20;

    @TempDir
    Path folder;

    private final ScarceStaging staging = new ScarceStaging();
    private DirectWriter direct;
    private WriteCombiningFile file;

    @BeforeEach
    void open() throws IOException {
        Path path = Files.write(folder.resolve("file"), new byte[ROOM]);
        DirectWriter blocks = DirectWriter.open(path, staging);
        if (blocks == null) {
            throw new TestAbortedException("the file system of " + folder + " has no writes past the page cache");
        }
        direct = blocks;
        FileChannel channel = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE);
        file = new WriteCombiningFile(ChannelFile.forOverwriting(channel, blocks), blocks, staging);
    }

    /** The last block is rewritten several times while concurrent readers read data that was already synced. */
    @Test
    void syncedDataIsVisibleToAllReaders() throws Exception {
        long seed = Seed.value();
        byte[] expected = new byte[ROOM + (1 << 20)];
        new SplittableRandom(seed).nextBytes(expected);
        AtomicInteger appended = new AtomicInteger();
        AtomicInteger synced = new AtomicInteger();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            List<Future<?>> all = new ArrayList<>();
            all.add(threads.submit(() -> {
                SplittableRandom random = new SplittableRandom(seed + 1);
                while (appended.get() < expected.length) {
                    int from = appended.get();
                    // Most writers wait for a sync. Some fill one or two buffers alone.
                    int max = random.nextInt(100) == 0 ? 2_500_000 : 9_000;
                    int length = Math.min(expected.length - from, 1 + random.nextInt(max));
                    file.write(from, ByteBuffer.wrap(expected, from, length));
                    appended.set(from + length);
                }
                return null;
            }));
            all.add(threads.submit(() -> {
                while (synced.get() < expected.length) {
                    int upTo = appended.get();
                    file.sync();
                    synced.set(upTo);
                }
                return null;
            }));
            for (int reader = 0; reader < 2; reader++) {
                SplittableRandom random = new SplittableRandom(seed + 2 + reader);
                all.add(threads.submit(() -> {
                    while (synced.get() < expected.length) {
                        int upTo = synced.get();
                        int from = Math.max(0, upTo - 1 - random.nextInt(20_000));
                        ByteBuffer read = ByteBuffer.allocate(upTo - from);
                        file.read(from, read);
                        assertThat(read.flip()).isEqualTo(ByteBuffer.wrap(expected, from, upTo - from));
                    }
                    return null;
                }));
            }
            for (Future<?> one : all) {
                one.get();
            }
        }
        file.truncate(expected.length);
        file.close();
        assertThat(Arrays.mismatch(Files.readAllBytes(folder.resolve("file")), expected))
                .as("the first wrong byte")
                .isEqualTo(-1);
    }

    /** The zeros are for the small writes that follow. Data in the same block may already be acknowledged. */
    @Test
    void zerosAheadLeaveDataIntact() throws IOException {
        SplittableRandom random = new SplittableRandom(Seed.value());
        byte[] expected = new byte[ROOM];
        random.nextBytes(expected);
        int end = 0;
        while (end < ROOM) {
            int length = Math.min(ROOM - end, 1 + random.nextInt(random.nextInt(20) == 0 ? 2_000_000 : 9_000));
            if (random.nextInt(3) == 0) {
                int ahead = Math.min(ROOM - end - length, random.nextInt(50_000));
                file.prepare(end + length, ByteBuffer.allocate(ahead));
            }
            file.write(end, ByteBuffer.wrap(expected, end, length));
            end += length;
            if (random.nextBoolean()) {
                file.sync();
            }
        }
        file.sync();
        file.close();
        assertThat(Arrays.mismatch(Files.readAllBytes(folder.resolve("file")), expected))
                .as("the first wrong byte")
                .isEqualTo(-1);
    }

    @Test
    void syncFailsAfterALostWrite() throws IOException {
        file.write(0, ByteBuffer.allocate(100));
        file.sync();
        file.write(100, ByteBuffer.allocate(100));
        direct.close();
        assertThatThrownBy(file::sync).isInstanceOf(IOException.class);
        assertThatThrownBy(file::sync).isInstanceOf(IOException.class).hasMessageContaining("lost");
        file.close();
    }

    /** Data that is written in the background has no waiting writer, so its loss must be reported by the next sync. */
    @Test
    void syncFailsAfterALostBackgroundWrite() throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(StagingBuffers.BYTES + 1);
        direct.close();
        file.write(0, bytes);
        assertThatThrownBy(file::sync).isInstanceOf(IOException.class);
        assertThatThrownBy(file::sync).isInstanceOf(IOException.class).hasMessageContaining("lost");
        assertThatThrownBy(() -> file.write(StagingBuffers.BYTES + 1, ByteBuffer.allocate(StagingBuffers.BYTES)))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("lost");
        file.close();
    }

    /** The memory for the next buffer is allocated after the previous buffer was handed over. */
    @Test
    void syncFailsAfterAnOutOfMemoryError() throws IOException {
        staging.max = staging.taken;
        assertThatThrownBy(() -> file.write(0, ByteBuffer.allocate(StagingBuffers.BYTES + 1)))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("no memory");
        staging.max = Integer.MAX_VALUE;
        assertThatThrownBy(file::sync).isInstanceOf(IOException.class).hasMessageContaining("lost");
        file.close();
    }

    @Test
    void syncFailsAfterAnOutOfMemoryErrorForTheLastBlock() throws IOException {
        file.write(0, ByteBuffer.allocate(100));
        staging.max = staging.taken;
        assertThatThrownBy(file::sync).isInstanceOf(IOException.class).hasMessageContaining("no memory");
        staging.max = Integer.MAX_VALUE;
        assertThatThrownBy(file::sync).isInstanceOf(IOException.class).hasMessageContaining("lost");
        file.close();
    }

    /** A sealed segment stays open for years, and an idle drive gives its buffers to the garbage collector. */
    @Test
    void completeFileKeepsNoDirectMemory() throws IOException {
        file.write(0, ByteBuffer.allocate(3 * StagingBuffers.BYTES + 100));
        file.truncate(3 * StagingBuffers.BYTES + 100);

        staging.dropUnused();

        await().pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
            System.gc();
            assertThat(staging.buffers).isNotEmpty().allMatch(buffer -> buffer.refersTo(null), "was collected");
        });
        file.read(0, ByteBuffer.allocate(100));
        file.close();
    }

    private static final class ScarceStaging extends StagingBuffers {
        private final List<WeakReference<ByteBuffer>> buffers = new CopyOnWriteArrayList<>();
        private int taken;
        private int max = Integer.MAX_VALUE;

        @Override
        ByteBuffer take(int blockBytes) {
            if (taken == max) {
                throw new OutOfMemoryError("no memory");
            }
            taken++;
            ByteBuffer buffer = super.take(blockBytes);
            buffers.add(new WeakReference<>(buffer));
            return buffer;
        }
    }
}
