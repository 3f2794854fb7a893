package dev.anvil.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.model.ShardId;
import dev.anvil.storage.engine.StorageFailure.DriveFailed;
import dev.anvil.storage.engine.segment.Segment;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Seed;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What happens to the files of RocksDB cannot harm a drive. */
@RunsIn(Level.CI)
class IndexFilesTest {
    private final SplittableRandom random = new SplittableRandom(Seed.value());
    private final Path folder;
    private final DriveInFolder on;

    IndexFilesTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        on = new DriveInFolder(folder);
    }

    @AfterEach
    void close() throws IOException {
        on.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {".sst", "MANIFEST", "CURRENT"})
    void flippedBitCausesARebuildAndNoWrongAnswer(String kindOfFile) throws IOException {
        on.write(500, 10);
        int rebuilds = 0;
        for (int round = 0; round < 8; round++) {
            on.write(20, 10);
            on.delete(5, random);
            on.close();
            List<Path> files = on.indexFiles().stream()
                    .filter(file -> file.toString().contains(kindOfFile))
                    .toList();
            Path file = files.get(random.nextInt(files.size()));
            byte[] bytes = Files.readAllBytes(file);
            bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(8));
            Files.write(file, bytes);

            on.open(_ -> {});
            try {
                on.assertContent();
                rebuilds += on.drive.rebuildReason().isPresent() ? 1 : 0;
            } catch (DriveFailed _) {
                on.close();
                on.open(_ -> {});
                on.assertContent();
                rebuilds++;
            }
        }
        assertThat(rebuilds).isPositive();
    }

    @Test
    void indexThatIsRemovedWhileItIsOpenIsNotTakenForAnEmptyOne() throws IOException {
        on.write(10, 10);
        on.close();
        on.open(_ -> {});
        removeIndex();

        assertThatThrownBy(() -> {
                    on.write(1, 10);
                    on.drive.checkpoint();
                })
                .hasMessageContaining("its index failed");

        on.close();
        on.open(_ -> {});
        on.assertContent();
    }

    @Test
    void interruptedRebuildContinuesFromItsLastCheckpoint() throws IOException {
        for (int i = 0; i < 20; i++) {
            on.write(4_000, 1);
        }
        on.close();
        removeIndex();
        List<LoadProgress> first = new ArrayList<>();
        assertThatThrownBy(() -> on.open(progress -> {
                    first.add(progress);
                    if (progress.percent() >= 90) {
                        throw new CancellationException();
                    }
                }))
                .isInstanceOf(CancellationException.class);
        assertThat(first)
                .allMatch(LoadProgress::rebuilding)
                .map(LoadProgress::percent)
                .isSorted();

        List<LoadProgress> second = new ArrayList<>();
        on.open(second::add);

        assertThat(second).hasSizeLessThan(first.size() / 2);
        assertThat(on.drive.status().shards()).isEqualTo(80_000);
        assertThat(on.drive.status().indexBytes()).isPositive();
    }

    private void removeIndex() throws IOException {
        for (Path file : on.indexFiles()) {
            Files.deleteIfExists(file);
        }
    }

    @Test
    void driveWithoutWritesLeavesTheFilesOfItsIndexAlone() throws IOException {
        on.write(10, 10);
        on.close();
        List<Path> before = on.indexFiles();

        on.open(_ -> {});
        on.assertContent();
        on.close();

        assertThat(on.indexFiles()).isEqualTo(before).noneMatch(file -> file.endsWith("LOG"));
    }

    @Test
    void segmentThatCannotBeOpenedCostsOnlyItsOwnShards() throws IOException {
        on.write(600, 4_000);
        on.close();
        // Like a file with a damaged inode, a link to itself is listed, and opening it fails.
        Path segment = folder.resolve(Segment.nameOf(1));
        Files.delete(segment);
        Files.createSymbolicLink(segment, segment);
        on.open(_ -> {});

        on.drive.scrub();

        List<ShardId> corrupt = on.drive.corrupt(600);
        assertThat(corrupt).hasSize(255);
        assertThat(on.drive.delete(corrupt).join()).isEqualTo(255);
        assertThat(on.drive.failure()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1, true, 345", "3, true, 510", "3, false, 510"})
    void segmentThatCannotBeOpenedBlocksNeitherAStartNorARebuild(int number, boolean withoutIndex, int remaining)
            throws IOException {
        on.write(600, 4_000);
        on.close();
        Path segment = folder.resolve(Segment.nameOf(number));
        Path content = Files.move(segment, folder.resolve("content"));
        Files.createSymbolicLink(segment, segment);
        if (withoutIndex) {
            removeIndex();
        }

        for (int start = 0; start < 2; start++) {
            on.open(_ -> {});
            assertThat(on.drive.status().shards()).isEqualTo(remaining + start);
            assertThat(on.drive.status().warnings()).singleElement().asString().contains(Segment.nameOf(number));
            on.write(1, 10);
            on.close();
        }

        Files.move(content, segment, StandardCopyOption.REPLACE_EXISTING);
        on.open(_ -> {});
        on.assertContent();
    }

    @Test
    void spareFileThatCannotBeOpenedDoesNotBlockAStart() throws IOException {
        on.close();
        Files.createSymbolicLink(folder.resolve("spare-99"), Path.of("spare-99"));

        on.open(_ -> {});

        on.write(1, 10);
        on.assertContent();
    }

    @Test
    void lackOfFileDescriptorsDoesNotDiscardTheIndex(@TempDir Path index) {
        new Tool(folder, Map.of("CLASSPATH", System.getProperty("java.class.path")))
                .run(
                        "prlimit",
                        "--nofile=512",
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        ProcessWithoutDescriptors.class.getName(),
                        index.toString())
                .succeeded();
    }
}
