package dev.anvil.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.model.ShardId;
import dev.anvil.storage.engine.Shards.Shard;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class HangingDriveTest {
    private final CompletableFuture<Void> hanging = new CompletableFuture<>();
    private final CompletableFuture<Void> answering = new CompletableFuture<>();
    private final DriveOnFakeDisk on;

    HangingDriveTest() throws IOException {
        on = new DriveOnFakeDisk(DriveSettings.DEFAULTS);
    }

    private void hang() {
        hanging.complete(null);
        answering.join();
    }

    @AfterEach
    void answer() {
        answering.complete(null);
    }

    @Test
    void scrubThatHangsAloneIsAWarning() throws InterruptedException {
        on.sealed(100);
        on.disk.afterWrite(this::hang);
        Thread scrub = Thread.ofPlatform().start(on.drive::scrub);
        hanging.join();
        on.now = on.now.plusSeconds(600);
        assertThat(on.drive.status().warnings()).isEmpty();

        on.now = on.now.plusSeconds(1);
        assertThat(on.drive.status().warnings()).containsExactly("the scrub has made no progress for 10 minutes");
        assertThat(on.drive.status().failure()).isEmpty();

        answer();
        scrub.join();
        assertThat(on.drive.status().warnings()).isEmpty();
    }

    @Test
    void driveReportsThatItHangsAndRefusesWritesUntilItsDiskAnswers() throws InterruptedException {
        Shard earlier = on.sealed(100);
        on.disk.beforeSizeQuery(this::hang);
        Thread maintenance = Thread.ofPlatform().start(on.drive::maintain);
        hanging.join();
        assertThat(on.drive.status().failure()).isEmpty();
        assertThat(on.drive.status().usableBytes()).isPositive();

        on.now = on.now.plusSeconds(16);
        assertThat(on.drive.status().failure()).as("a disk that spins up").isEmpty();
        assertThatCode(() -> on.drive.deleteInSteps(List.of())).doesNotThrowAnyException();
        on.now = on.now.plusSeconds(5);
        assertThat(on.drive.status().failure()).hasValue("the disk has not answered for more than 20 seconds");
        assertThatThrownBy(() -> on.sealed(100)).isInstanceOf(StorageFailure.DriveBusy.class);

        answer();
        maintenance.join();
        assertThat(on.drive.status().failure()).isEmpty();
        on.assertReadable(List.of(earlier, on.sealed(100)));
    }

    @Test
    void abortDoesNotWaitForAWriteThatHangs() throws InterruptedException {
        ShardId open = ShardId.create(on.now);
        on.drive.append(open, UnitData.of(0, ByteBuffer.allocate(100)));
        on.disk.afterWrite(this::hang);
        Thread writer = Thread.ofPlatform().start(() -> on.sealed(100));
        hanging.join();

        on.drive.abort(open);

        answer();
        writer.join();
        on.drive.maintain();
        assertThat(on.drive.status().openShards()).isZero();
    }
}
