package dev.anvil.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.model.NodeId;
import dev.anvil.model.ShardId;
import dev.anvil.storage.engine.Shards.Shard;
import dev.anvil.storage.engine.disk.FileSystemDriveDirectory;
import dev.anvil.storage.engine.disk.FileSystemDriveDirectory.DirectIo;
import dev.anvil.storage.engine.disk.SharedFileSystemSpace;
import dev.anvil.testkit.Seed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A drive with its threads, real files and RocksDB, together with the shards that it must have. */
final class DriveInFolder implements AutoCloseable {
    private static final DriveSettings SETTINGS =
            new DriveSettings(1 << 20, 0, 1 << 20, 0, 4_096, Duration.ofMinutes(10), 0.5, Duration.ofMillis(50));

    private final Superblock superblock = Superblock.create(NodeId.create());
    private final Shards shards = new Shards(Seed.random());
    private final Path folder;
    private final FileSystemDriveDirectory directory;
    private final List<Shard> kept = new ArrayList<>();
    private final List<ShardId> deleted = new ArrayList<>();
    Drive drive;

    DriveInFolder(Path folder) throws IOException {
        this.folder = Files.createDirectories(folder);
        directory = new FileSystemDriveDirectory(folder, DirectIo.NONE, 1, new SharedFileSystemSpace());
        new SuperblockStore(directory).write(superblock);
        open(_ -> {});
    }

    void open(Consumer<LoadProgress> progress) throws IOException {
        drive = Drive.open(
                directory,
                superblock,
                SETTINGS,
                Duration.ZERO,
                progress,
                InstantSource.system(),
                new SplittableRandom(shards.id().hashCode()));
    }

    void write(int count, int... lengths) {
        List<Shard> added =
                Stream.generate(() -> shards.shard(lengths)).limit(count).toList();
        added.stream().map(shard -> Shards.write(drive, shard, false)).toList().forEach(CompletableFuture::join);
        kept.addAll(added);
    }

    void delete(int count, SplittableRandom random) {
        List<ShardId> ids = Stream.generate(
                        () -> kept.remove(random.nextInt(kept.size())).id())
                .limit(count)
                .toList();
        drive.delete(ids).join();
        deleted.addAll(ids);
    }

    void assertContent() {
        assertThat(drive.missing(deleted)).isEqualTo(deleted);
        Set<SealedShard> listed = Set.copyOf(drive.list(Optional.empty(), Integer.MAX_VALUE));
        for (Shard shard : kept) {
            assertThat(listed.contains(new SealedShard(shard.id(), shard.length())))
                    .isTrue();
            assertThat(Shards.read(drive, shard.id()).toArray(new byte[0][]))
                    .isDeepEqualTo(shard.units().toArray(new byte[0][]));
        }
    }

    List<Path> indexFiles() throws IOException {
        try (Stream<Path> files = Files.list(folder.resolve("index/" + superblock.drive()))) {
            return files.sorted().toList();
        }
    }

    @Override
    public void close() throws IOException {
        drive.close();
    }
}
