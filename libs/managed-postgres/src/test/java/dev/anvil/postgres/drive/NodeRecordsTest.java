package dev.anvil.postgres.drive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.model.NodeId;
import dev.anvil.postgres.MemoryNodeSettings;
import dev.anvil.postgres.TestDrives;
import dev.anvil.postgres.TestSecrets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class NodeRecordsTest {
    private static final String OLD_KEY = "ab".repeat(32);
    private static final String NEW_KEY = "cd".repeat(32);
    private static final Duration LONG = Duration.ofMinutes(1);

    @TempDir
    private Path root;

    private final List<Path> drives = new ArrayList<>();

    @BeforeEach
    void recordTheOldKey() throws Exception {
        NodeId node = NodeId.create();
        for (String name : List.of("first", "second")) {
            drives.add(Files.createDirectory(root.resolve(name)));
            TestDrives.create(drives.getLast(), node);
        }
        records(OLD_KEY, TestDrives.ON_OWN_DISKS, LONG).update();
    }

    @Test
    void aDriveThatHangsDoesNotKeepTheNewKeyFromTheOthers() throws Exception {
        Semaphore answers = new Semaphore(0);
        TestDrives hanging = new TestDrives(path -> {
            if (path.equals(drives.getFirst())) {
                answers.acquireUninterruptibly();
            }
            return TestDrives.ON_OWN_DISKS.diskOf(path);
        });
        NodeRecords records = records(NEW_KEY, hanging, Duration.ofMillis(200));

        await().atMost(LONG).ignoreExceptions().untilAsserted(records::update);
        answers.release();

        RecoveryRecord stored = RecoveryRecord.read(drives.getLast().resolve(RecoveryRecord.FILE))
                .orElseThrow();
        assertThat(InstanceFiles.decrypt(stored.files(), NEW_KEY)).isPresent();
    }

    @Test
    void anUpdateThatNoDriveStoresFails() {
        // Each drive fails after it was read, and before it is written.
        TestDrives failing = new TestDrives(path -> {
            if (Files.deleteIfExists(path.resolve(RecoveryRecord.FILE))) {
                Files.createDirectory(path.resolve(RecoveryRecord.FILE));
            }
            return TestDrives.ON_OWN_DISKS.diskOf(path);
        });

        assertThatThrownBy(records(NEW_KEY, failing, LONG)::update).hasMessageContaining("no drive");
        assertThatThrownBy(records(NEW_KEY, TestDrives.ON_OWN_DISKS, LONG)::update)
                .hasMessageContaining("no drive");
    }

    private NodeRecords records(String key, TestDrives access, Duration timeout) {
        return new NodeRecords(
                MemoryNodeSettings.options(new DataFolder(root), List.of(), drives, access),
                new TestSecrets("password", key),
                timeout);
    }
}
