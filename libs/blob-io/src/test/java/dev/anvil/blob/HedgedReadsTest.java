package dev.anvil.blob;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.erasure.CodingKernelType;
import dev.anvil.erasure.ErasureCoding;
import dev.anvil.model.BlobId;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.ByteRange;
import dev.anvil.model.DriveId;
import dev.anvil.model.RedundancyScheme;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardPlacement;
import dev.anvil.testkit.Latency;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Six drives with a short delay for every read, until one or all of them become slower. */
@Timeout(300)
@RunsIn(Level.CI)
final class HedgedReadsTest {
    private static final int READS = 500;
    private static final Duration USUAL = Duration.ofMillis(4);
    private static final Duration SLOW = Duration.ofSeconds(2);
    private static final int CLIENTS = 200;

    private final FakeDrives memory = new FakeDrives();
    private final DelayingDrives drives = new DelayingDrives(memory);
    private final BlobIo io = on(drives, BlobIoSettings.DEFAULT);
    private final byte[] body = new byte[300_000];

    @Test
    @RunsIn(Level.LATENCY)
    void slowDriveAtMostDoublesThe99thPercentile() throws IOException {
        new Random(1).nextBytes(body);
        List<DriveId> six = memory.add(6);
        BlobLayout blob = io.writer()
                .write(
                        BlobId.create(InstantSource.system().instant()),
                        new RedundancyScheme(4, 2),
                        six,
                        new ByteArrayInputStream(body));
        long[] well = read(blob);
        drives.delays.put(six.get(1), SLOW);
        long[] slow = read(blob);
        System.out.println("p99 with all well " + percentile(well, 0.99) + ", with one slow " + percentile(slow, 0.99)
                + ", longest " + percentile(slow, 1));
        // Hedged requests are not sent before the minimum delay, even if the drives are fast.
        Duration hedgedAtOnce = percentile(well, 0.99).plus(BlobIoSettings.DEFAULT.minHedge());
        Duration doubled = percentile(well, 0.99).multipliedBy(2);
        Latency.assertAtMost(
                "The 99th percentile",
                percentile(slow, 0.99),
                doubled.compareTo(hedgedAtOnce) > 0 ? doubled : hedgedAtOnce);
        Latency.assertAtMost("The slowest read", percentile(slow, 1), SLOW.dividedBy(2));
    }

    /** The higher value exceeds the maximum delay before a hedged request. */
    @ParameterizedTest
    @ValueSource(ints = {80, 700})
    void slowDrivesGetHardlyMoreRequestsThanUsual(int millis) throws Exception {
        BlobLayout blob = write(4 << 10);
        readByAll(blob, 10);
        List<DriveId> copies =
                blob.shards().values().stream().map(ShardPlacement::drive).toList();
        copies.forEach(drive -> drives.delays.put(drive, Duration.ofMillis(millis)));
        drives.reads.set(0);

        readByAll(blob, 5);

        System.out.println("with drives that need " + millis + " ms, " + drives.reads + " copies were read "
                + 5 * CLIENTS + " times");
        assertThat(drives.reads.get()).isLessThan(7 * CLIENTS);
    }

    /** The budget for hedged requests was used while all drives were slow. */
    @Test
    void hangingDriveDoesNotBlockConcurrentReaders() throws Exception {
        BlobLayout blob = write(body.length);
        readByAll(blob, 1);
        Duration well = readByAll(blob, 1);
        blob.shards().values().forEach(shard -> drives.delays.put(shard.drive(), Duration.ofMillis(700)));
        readByAll(blob, 1);
        drives.delays.clear();
        drives.delays.put(driveOf(blob, 1), Duration.ofHours(1));
        Duration hanging = readByAll(blob, 1);
        System.out.println("all well: " + well + ", one drive hangs: " + hanging);
        assertThat(hanging).isLessThan(well.multipliedBy(2).plusSeconds(5));
    }

    /**
     * One of four drives hangs, and another one fails later. The replacement for the failed one has not answered when
     * the read of the first one times out.
     */
    @Test
    void replacementShardHasItsFullTimeout() throws IOException {
        new Random(1).nextBytes(body);
        BlobLayout blob = write(body.length);
        Duration hour = Duration.ofHours(1);
        Duration readTimeout = Duration.ofSeconds(2);
        Duration mostOfIt = Duration.ofMillis(1200);
        drives.delays.put(driveOf(blob, 0), hour);
        drives.delays.put(driveOf(blob, 1), mostOfIt);
        memory.get(driveOf(blob, 1)).trouble = FakeDrives.Trouble.DEAD;
        drives.delays.put(driveOf(blob, 4), mostOfIt);
        ByteArrayOutputStream out = new ByteArrayOutputStream(body.length);

        on(drives, withTimeouts(readTimeout, hour))
                .reader()
                .read(blob, ByteRange.whole(body.length), BlobSink.to(out), _ -> {});

        assertThat(out.toByteArray()).isEqualTo(body);
    }

    /** Each shard costs a rotating disk one seek. */
    @ParameterizedTest
    @CsvSource({"65536, 1", "65537, 2", "262144, 2", "263168, 2", "263169, 4"})
    void shortBlobIsReadFromFewerDrivesAndSurvivesAsManyLosses(int length, int shardsRead) throws IOException {
        BlobLayout blob = write(length);

        on(drives, withTimeouts(Duration.ofMinutes(1), Duration.ofHours(1)))
                .reader()
                .read(blob, ByteRange.whole(length), _ -> {}, _ -> {});

        assertThat(drives.reads).hasValue(shardsRead);
        assertThat(blob.shards()).hasSize(shardsRead + 2);
        assertThat(blob.scheme()).isEqualTo(new RedundancyScheme(4, 2).forLength(length));
    }

    private static BlobIo on(DrivesClient drives, BlobIoSettings settings) {
        return new BlobIo(
                drives,
                ErasureCoding.choose(CodingKernelType.AUTO),
                settings,
                new BufferPool(1 << 24),
                InstantSource.system());
    }

    /** @param hedge longer than the timeout of a read, so that no hedged requests are sent */
    private static BlobIoSettings withTimeouts(Duration readTimeout, Duration hedge) {
        BlobIoSettings usual = BlobIoSettings.DEFAULT;
        return new BlobIoSettings(
                usual.unitBytes(),
                usual.smallBytes(),
                usual.hangTimeout(),
                usual.writeTimeout(),
                usual.sealTimeout(),
                usual.suspectTimeout(),
                readTimeout,
                readTimeout,
                hedge,
                hedge,
                usual.readAheadUnits());
    }

    private static DriveId driveOf(BlobLayout blob, int slot) {
        return Objects.requireNonNull(blob.shards().get(slot)).drive();
    }

    private Duration readByAll(BlobLayout blob, int times) throws Exception {
        long began = System.nanoTime();
        try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<?>> done = new ArrayList<>();
            for (int client = 0; client < CLIENTS; client++) {
                done.add(clients.submit(() -> {
                    for (int i = 0; i < times; i++) {
                        io.reader().read(blob, ByteRange.whole(blob.length()), _ -> {}, _ -> {});
                    }
                    return null;
                }));
            }
            for (Future<?> one : done) {
                one.get();
            }
        }
        return Duration.ofNanos(System.nanoTime() - began);
    }

    private BlobLayout write(int length) throws IOException {
        return io.writer()
                .write(
                        BlobId.create(InstantSource.system().instant()),
                        new RedundancyScheme(4, 2),
                        memory.add(6),
                        new ByteArrayInputStream(body, 0, length));
    }

    private long[] read(BlobLayout blob) throws IOException {
        long[] nanos = new long[READS];
        for (int i = 0; i < READS; i++) {
            long begun = System.nanoTime();
            ByteArrayOutputStream out = new ByteArrayOutputStream(body.length);
            io.reader().read(blob, ByteRange.whole(body.length), BlobSink.to(out), _ -> {});
            nanos[i] = System.nanoTime() - begun;
            assertThat(out.toByteArray()).isEqualTo(body);
        }
        Arrays.sort(nanos);
        return nanos;
    }

    private static Duration percentile(long[] sorted, double share) {
        return Duration.ofNanos(sorted[(int) Math.min(sorted.length - 1L, (long) (sorted.length * share))]);
    }

    /** Delays the answers of the drives. */
    private static final class DelayingDrives implements DrivesClient {
        private final DrivesClient behind;
        private final Map<DriveId, Duration> delays = new ConcurrentHashMap<>();
        private final AtomicInteger reads = new AtomicInteger();

        DelayingDrives(DrivesClient behind) {
            this.behind = behind;
        }

        @Override
        public boolean isLikelyReachable(DriveId drive) {
            return behind.isLikelyReachable(drive);
        }

        @Override
        public ShardWriter write(DriveId drive, ShardId shard, Duration timeout, SilenceTimer silenceTimer) {
            return behind.write(drive, shard, timeout, silenceTimer);
        }

        @Override
        public ShardRead read(ShardUnitRange range, ShardRead.Listener listener) {
            reads.incrementAndGet();
            Duration delay = delays.getOrDefault(range.shard().drive(), USUAL);
            return behind.read(range, new ShardRead.Listener() {
                @Override
                public void onUnit(FetchedUnit unit) {
                    pause();
                    listener.onUnit(unit);
                }

                @Override
                public void onFailure(ShardException failure) {
                    pause();
                    listener.onFailure(failure);
                }

                private void pause() {
                    try {
                        Thread.sleep(delay);
                    } catch (InterruptedException _) {
                        Thread.currentThread().interrupt();
                    }
                }
            });
        }

        @Override
        public void delete(DriveId drive, List<ShardId> shards, ShardDeletionReason reason, Duration timeout) {
            behind.delete(drive, shards, reason, timeout);
        }
    }
}
