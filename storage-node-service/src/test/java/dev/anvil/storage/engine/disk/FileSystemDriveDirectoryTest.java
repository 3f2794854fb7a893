package dev.anvil.storage.engine.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.anvil.storage.engine.disk.FileSystemDriveDirectory.DirectIo;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Seed;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests files on a real file system, with and without direct I/O for large writes. */
class FileSystemDriveDirectoryTest {
    @TempDir
    Path folder;

    /** The page cache outlives a killed process, and the simulation has its own disk, so neither misses a sync. */
    @ParameterizedTest
    @EnumSource
    void syncsReachTheOperatingSystem(DirectIo directIo) throws IOException {
        var directory = new FileSystemDriveDirectory(folder, directIo, 1, new SharedFileSystemSpace());
        Path events = folder.resolve("events.jfr");
        try (Recording recording = new Recording();
                DriveFile file = directory.create("file")) {
            recording.enable("jdk.FileForce").withoutThreshold();
            recording.start();
            file.write(0, ByteBuffer.allocate(100));
            file.sync();
            directory.syncDirectory();
            recording.dump(events);
        }
        assertThat(RecordingFile.readAllEvents(events))
                .extracting(event -> event.getString("path"))
                .contains(folder.resolve("file").toString(), folder.toString());
    }

    /**
     * Appends of all sizes and alignments to a new and to a reused file, with zeros written ahead. The data is read
     * back in between.
     */
    @ParameterizedTest
    @CsvSource({"true, 0", "false, 0", "true, 20000001", "false, 20000001"})
    void appendedDataIsReadable(boolean pastTheCache, int bytesOfEarlier) throws IOException {
        long seed = Seed.value();
        SplittableRandom random = new SplittableRandom(seed);
        byte[] expected = new byte[48 << 20];
        int end = 0;
        byte[] earlier = new byte[bytesOfEarlier];
        random.nextBytes(earlier);
        Files.write(folder.resolve("file"), earlier);
        try (DriveFile file = new FileSystemDriveDirectory(
                        folder,
                        pastTheCache ? DirectIo.READS_AND_WRITES : DirectIo.NONE,
                        1,
                        new SharedFileSystemSpace())
                .reopen("file")) {
            while (end < expected.length - (3 << 20)) {
                if (random.nextInt(8) == 0) {
                    file.prepare(end, ByteBuffer.allocateDirect(random.nextInt(1 << 20)));
                }
                int length = 1 + random.nextInt(random.nextBoolean() ? 9_000 : 2_500_000);
                byte[] bytes = new byte[length];
                random.nextBytes(bytes);
                file.write(end, cut(bytes, random));
                System.arraycopy(bytes, 0, expected, end, length);
                end += length;
                if (random.nextInt(4) == 0) {
                    file.sync();
                }
                int from = random.nextInt(end);
                ByteBuffer read = ByteBuffer.allocate(random.nextInt(Math.min(end - from, 300_000) + 1));
                file.read(from, read);
                assertThat(read.flip())
                        .as("seed %d, from %d", seed, from)
                        .isEqualTo(ByteBuffer.wrap(expected, from, read.limit()));
            }
            file.truncate(end);
            file.sync();
        }
        assertThat(ByteBuffer.wrap(Files.readAllBytes(folder.resolve("file"))))
                .as("seed %d", seed)
                .isEqualTo(ByteBuffer.wrap(expected, 0, end));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void readsFromAnyPosition(boolean pastTheCache) throws IOException {
        byte[] content = new byte[2_500_007];
        new SplittableRandom(5).nextBytes(content);
        Files.write(folder.resolve("file"), content);
        try (ReadableFile stored = new FileSystemDriveDirectory(
                        folder,
                        pastTheCache ? DirectIo.READS_AND_WRITES : DirectIo.NONE,
                        1,
                        new SharedFileSystemSpace())
                .openUncached("file")) {
            for (int from : new int[] {0, 1, 4_096, 1_048_575, 2_499_000, content.length - 1, content.length}) {
                ByteBuffer read = ByteBuffer.allocate(1_100_000);
                stored.read(from, read);
                int length = Math.min(read.capacity(), content.length - from);
                assertThat(read.flip()).as("from %d", from).isEqualTo(ByteBuffer.wrap(content, from, length));
            }
        }
    }

    /** Otherwise each of the small writes that follow would wait until the drive has read its page. */
    @Test
    @RunsIn(Level.CI)
    void overwritesWithoutReadingFirst() throws Exception {
        FileSystemDriveDirectory directory =
                new FileSystemDriveDirectory(folder, DirectIo.READS_AND_WRITES, 1, new SharedFileSystemSpace());
        try (DriveFile file = directory.create("spare")) {
            file.write(0, ByteBuffer.allocateDirect(4 << 20));
            file.sync();
        }
        assumeTrue(cachedOf("spare") == 0, "the file system has no writes past the page cache");
        byte[] bytes = new byte[5_000];
        Arrays.fill(bytes, (byte) 7);
        try (DriveFile file = directory.reopen("spare")) {
            long before = bytesReadFromDrives();
            for (int i = 0; i < 200; i++) {
                file.write(i * 5_000L, ByteBuffer.wrap(bytes));
            }
            file.sync();
            assertThat(bytesReadFromDrives() - before).isLessThan(200 << 10);
            ByteBuffer all = ByteBuffer.allocate(200 * 5_000 + 5_000);
            file.read(0, all);
            assertThat(all.get(200 * 5_000 - 1)).isEqualTo((byte) 7);
            assertThat(all.get(200 * 5_000)).isZero();
            assertThat(file.size()).isEqualTo(4 << 20);
        }
    }

    @Test
    @RunsIn(Level.CI)
    void allocatedFileHasItsSpaceBeforeItIsWritten() throws Exception {
        FileSystemDriveDirectory directory =
                new FileSystemDriveDirectory(folder, DirectIo.READS_AND_WRITES, 1, new SharedFileSystemSpace());
        assumeTrue(directory.allocate("allocated", 4 << 20), "the file system cannot allocate space");
        assertThat(numberFrom("stat --format %b '" + folder.resolve("allocated") + "'"))
                .as("blocks of 512 bytes")
                .isGreaterThanOrEqualTo((4 << 20) / 512);
    }

    /** The caller then uses a file that grows. */
    @Test
    @RunsIn(Level.CI)
    void fileThatIsLargerThanTheFileSystemIsNotCreated() throws Exception {
        FileSystemDriveDirectory directory =
                new FileSystemDriveDirectory(folder, DirectIo.READS_AND_WRITES, 1, new SharedFileSystemSpace());
        assertThat(directory.allocate("allocated", 1L << 60)).isFalse();
        List<String> names = new ArrayList<>();
        directory.forEachName(names::add);
        assertThat(names).isEmpty();
    }

    @Test
    void readErrorDuringAListingIsAnIoError() {
        IOException error = new IOException("Input/output error");
        Stream<Path> files = Stream.generate(() -> {
            throw new UncheckedIOException(error);
        });
        assertThatThrownBy(() -> FileSystemDriveDirectory.forEachName(files, _ -> {}))
                .isSameAs(error);
    }

    private static long bytesReadFromDrives() throws IOException {
        Path counters = Path.of("/proc/self/io");
        assumeTrue(Files.isReadable(counters), "no counters of this process");
        return Files.readAllLines(counters).stream()
                .filter(line -> line.startsWith("read_bytes: "))
                .mapToLong(line -> Long.parseLong(line.substring(line.indexOf(' ') + 1)))
                .sum();
    }

    private static ByteBuffer[] cut(byte[] bytes, SplittableRandom random) {
        List<ByteBuffer> parts = new ArrayList<>();
        for (int at = 0; at < bytes.length; ) {
            int count = Math.min(bytes.length - at, 1 + random.nextInt(700_000));
            parts.add(ByteBuffer.wrap(bytes, at, count).slice());
            at += count;
        }
        return parts.toArray(ByteBuffer[]::new);
    }

    @Test
    @RunsIn(Level.CI)
    void largeWritesBypassThePageCache() throws Exception {
        Path file = folder.resolve("file");
        Files.createFile(file);
        try (DirectWriter direct = DirectWriter.open(file, new StagingBuffers())) {
            assumeTrue(direct != null, "the file system of " + folder + " has no writes past the page cache");
        }
        assertThat(cachedAfterWriting(true)).isLessThan(1 << 20);
        assertThat(cachedAfterWriting(false)).isGreaterThan(7 << 20);
    }

    /** Otherwise each of the small writes that follow would wait until the drive has read its page. */
    @Test
    @RunsIn(Level.CI)
    void preallocatedPagesStayInThePageCache() throws Exception {
        try (DriveFile file = new FileSystemDriveDirectory(
                        folder, DirectIo.READS_AND_WRITES, 1, new SharedFileSystemSpace())
                .create("prepared")) {
            file.prepare(100, ByteBuffer.allocate(4 << 20));
            file.sync();
        }
        assertThat(cachedOf("prepared")).isGreaterThan(4 << 20);
    }

    private long cachedAfterWriting(boolean pastTheCache) throws Exception {
        String name = "cached-" + pastTheCache;
        try (DriveFile file = new FileSystemDriveDirectory(
                        folder,
                        pastTheCache ? DirectIo.READS_AND_WRITES : DirectIo.NONE,
                        1,
                        new SharedFileSystemSpace())
                .create(name)) {
            file.write(0, ByteBuffer.allocate(100));
            for (int i = 0; i < 32; i++) {
                file.write(100 + i * (256L << 10), ByteBuffer.allocate(256 << 10));
            }
            file.sync();
        }
        return cachedOf(name);
    }

    /** Returns how many bytes of the file are in the page cache, as reported by util-linux. */
    private long cachedOf(String name) throws Exception {
        return numberFrom("fincore --bytes --noheadings --output RES '" + folder.resolve(name) + "'");
    }

    /** Runs a command in a shell, so that the test is also skipped if the command does not exist. */
    private static long numberFrom(String command) throws Exception {
        Process process = new ProcessBuilder("sh", "-c", command)
                .redirectErrorStream(true)
                .start();
        String text = new String(process.getInputStream().readAllBytes()).strip();
        assumeTrue(process.waitFor() == 0, text);
        return Long.parseLong(text);
    }
}
