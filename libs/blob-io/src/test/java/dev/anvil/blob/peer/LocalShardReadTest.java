package dev.anvil.blob.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.blob.FetchedUnit;
import dev.anvil.blob.ShardException;
import dev.anvil.blob.ShardFailure;
import dev.anvil.blob.ShardRead;
import dev.anvil.blob.ShardUnitRange;
import dev.anvil.model.DriveId;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardPlacement;
import dev.anvil.model.Urgency;
import dev.anvil.runtime.channel.LocalShards;
import io.grpc.Status;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class LocalShardReadTest implements ShardRead.Listener {
    private final ShardUnitRange range =
            new ShardUnitRange(new ShardPlacement(DriveId.create(), ShardId.create(Instant.now())), 0, 3);
    private final LocalShardRead read = new LocalShardRead(range, this);
    private final List<FetchedUnit> units = new CopyOnWriteArrayList<>();
    private final List<ShardException> failures = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Thread> reader = new CompletableFuture<>();
    private final AtomicInteger stripes = new AtomicInteger();
    private final AtomicInteger released = new AtomicInteger();
    private final ByteBuffer memory = ByteBuffer.allocateDirect(1);

    @Override
    public void onUnit(FetchedUnit unit) {
        units.add(unit);
    }

    @Override
    public void onFailure(ShardException failure) {
        failures.add(failure);
    }

    private void start(LocalShards.Units drive) {
        LocalShards node = _ -> {
            reader.complete(Thread.currentThread());
            return drive;
        };
        read.start(node, Optional.empty(), Urgency.CLIENT);
    }

    private LocalShards.Unit nextUnit() {
        return new LocalShards.Unit(stripes.getAndIncrement(), memory, released::incrementAndGet);
    }

    @Test
    void readerGetsTheMemoryOfTheDriveAndReturnsItOnce() throws Exception {
        start(this::nextUnit);
        read.request(10);
        reader.get().join();
        assertThat(units).extracting(FetchedUnit::stripe).containsExactly(0, 1, 2);
        memory.put(0, (byte) 7);
        assertThat(units.getFirst().bytes().view().get()).isEqualTo((byte) 7);
        assertThat(released).hasValue(0);
        units.getFirst().bytes().release();
        units.getFirst().bytes().release();
        assertThat(released).hasValue(1);
    }

    @Test
    void driveReadsOnlyWhatWasRequestedAndStopsAtACancellation() throws Exception {
        start(this::nextUnit);
        read.request(2);
        Thread thread = reader.get();
        await().until(() -> units.size() == 2 && thread.getState() == Thread.State.WAITING);
        read.cancel();
        thread.join();
        assertThat(stripes).hasValue(2);
    }

    @Test
    void hangingDriveDoesNotBlockTheReaderAndItsLateUnitIsReleased() throws Exception {
        CompletableFuture<Void> hanging = new CompletableFuture<>();
        CompletableFuture<Void> recovered = new CompletableFuture<>();
        start(() -> {
            hanging.complete(null);
            recovered.join();
            return nextUnit();
        });
        read.request(2);
        hanging.get();
        read.cancel();
        recovered.complete(null);
        reader.get().join();
        assertThat(units).isEmpty();
        assertThat(released).hasValue(1);
    }

    @Test
    void failureOfTheDriveKeepsItsReason() throws Exception {
        start(() -> {
            throw Status.DATA_LOSS.asException();
        });
        read.request(2);
        reader.get().join();
        assertThat(failures).extracting(ShardException::failure).containsExactly(ShardFailure.CORRUPT);
    }
}
