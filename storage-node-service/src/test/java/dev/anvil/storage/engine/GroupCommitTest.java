package dev.anvil.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.model.DriveId;
import dev.anvil.storage.engine.StorageFailure.DriveFailed;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.Test;

class GroupCommitTest {
    private final DriveHealth health = new DriveHealth("drive");
    private final ReentrantLock lock = new ReentrantLock();
    private final GroupCommit commits;

    GroupCommitTest() {
        SplittableRandom random = new SplittableRandom(1);
        FakeDisk disk = new FakeDisk(random);
        DriveSettings settings = DriveSettings.DEFAULTS;
        SegmentTable segments = new SegmentTable();
        SpareSegments spares = new SpareSegments(disk, settings.segmentBytes(), 0);
        SegmentLog log = new SegmentLog(
                disk,
                DriveId.create(),
                settings,
                random,
                spares,
                segments,
                new SegmentFiles(disk),
                StoredNumber.newest(disk, disk.list()));
        commits = new GroupCommit(log, new ShardIndex(disk.index(), segments, health), health, lock, 1 << 20);
    }

    private CompletableFuture<Void> whenDurable(Runnable publish) {
        lock.lock();
        try {
            return commits.whenDurable(publish);
        } finally {
            lock.unlock();
        }
    }

    @Test
    void exceptionDuringPublicationFailsTheDriveAndReleasesAllWaitingThreads() throws Exception {
        List<CompletableFuture<Void>> waiting = List.of(
                whenDurable(() -> {}),
                whenDurable(() -> {
                    throw new IllegalStateException("injected");
                }),
                whenDurable(() -> {}));
        // As the thread of the drive does.
        Thread sync = Thread.ofPlatform().start(() -> {
            while (commits.awaitWork()) {
                commits.commit();
            }
        });

        assertThat(waiting)
                .allSatisfy(done -> assertThatThrownBy(() -> done.get(10, TimeUnit.SECONDS))
                        .hasCauseInstanceOf(DriveFailed.class)
                        .hasMessageContaining("injected"));
        assertThat(health.isFailed()).isTrue();
        assertThat(whenDurable(() -> {}))
                .as("a request that arrives after the failure")
                .failsWithin(Duration.ofSeconds(10));

        commits.close();
        assertThat(sync.join(Duration.ofSeconds(10))).isTrue();
    }
}
