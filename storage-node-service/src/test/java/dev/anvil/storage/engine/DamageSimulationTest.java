package dev.anvil.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.model.NodeId;
import dev.anvil.model.ShardId;
import dev.anvil.storage.engine.Shards.Shard;
import dev.anvil.storage.engine.segment.RecordHeader;
import dev.anvil.storage.engine.segment.Segment;
import dev.anvil.storage.engine.segment.SegmentEntry;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Seed;
import dev.anvil.testkit.SeededTest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Damages a drive between crashes, and gives its background work weeks to make that worse. Every unit of an
 * acknowledged shard must stay readable, unless the damage itself has hit its record.
 */
@RunsIn({Level.CI, Level.MODELS})
class DamageSimulationTest {
    private static final int RUNS = Integer.getInteger("anvil.simulation.runs", 200) / 4;
    private static final int ROUNDS = 10;
    private static final int SECTOR = 512;
    private static final DriveSettings SETTINGS =
            new DriveSettings(64 << 10, 4 << 10, 32 << 10, 0, 64, Duration.ofSeconds(30), 0.3, Duration.ofSeconds(1));

    @SeededTest(regressions = 881)
    void intactUnitsSurviveAnyDamageAroundThem(long first) {
        Seed.simulate(first, RUNS, seed -> new Simulation(seed).run());
    }

    private record Unit(ShardId shard, int stripe) {}

    private static final class Simulation {
        private final SplittableRandom random;
        private final Shards shards;
        private final Superblock superblock = Superblock.create(NodeId.create());
        private final List<Shard> live = new ArrayList<>();
        private final Set<Unit> hit = new HashSet<>();
        private Instant now = Instant.parse("2026-01-01T00:00:00Z");
        private FakeDisk disk;
        private Drive drive;

        Simulation(long seed) throws IOException {
            random = new SplittableRandom(seed);
            shards = new Shards(random);
            disk = new FakeDisk(random);
            new SuperblockStore(disk).write(superblock);
            drive = open();
        }

        void run() throws IOException {
            for (int round = 0; round < ROUNDS; round++) {
                work();
                stop();
                for (int left = random.nextInt(4); left > 0; left--) {
                    damage();
                }
                if (random.nextInt(3) == 0) {
                    startWithoutSomeFiles();
                }
                drive = open();
                check();
                age();
                check();
            }
            deleteEverything();
        }

        private Drive open() throws IOException {
            if (random.nextInt(4) == 0) {
                disk.index().discard();
            }
            return Drive.openWithoutThreads(disk, superblock, SETTINGS, () -> now, random);
        }

        private void work() {
            for (int step = random.nextInt(30); step > 0; step--) {
                switch (random.nextInt(10)) {
                    case 0, 1, 2, 3, 4 -> write();
                    case 5, 6, 7 -> deleteOne();
                    case 8 -> drive.maintain();
                    default -> drive.checkpoint();
                }
            }
        }

        private void write() {
            Shard shard =
                    shards.shard(random.ints(random.nextInt(1, 9), 1, 4_000).toArray());
            var durable = Shards.write(drive, shard, random.nextBoolean());
            drive.commit();
            assertThat(durable).isCompleted();
            live.add(shard);
        }

        private void deleteOne() {
            if (!live.isEmpty()) {
                var _ = drive.delete(
                        List.of(live.remove(random.nextInt(live.size())).id()));
                drive.commit();
            }
        }

        private void stop() throws IOException {
            if (random.nextInt(3) == 0) {
                drive.close();
            } else {
                var _ = Shards.write(drive, shards.shard(3_000, 3_000), false);
            }
            disk = disk.afterPowerLoss();
        }

        private void age() {
            settle();
            now = now.plus(Duration.ofDays(random.nextInt(12))).plusSeconds(1_000);
            settle();
        }

        private void settle() {
            for (int rounds = 0; drive.maintain() || drive.wipe(); rounds++) {
                assertThat(rounds).as("rounds of maintenance").isLessThan(1_000);
            }
        }

        private void startWithoutSomeFiles() throws IOException {
            List<String> away =
                    segments().stream().filter(_ -> random.nextInt(3) == 0).toList();
            for (String name : away) {
                disk.rename(name, "away-" + name);
            }
            disk.syncDirectory();
            drive = open();
            work();
            age();
            stop();
            for (String name : away) {
                disk.rename("away-" + name, name);
            }
            disk.syncDirectory();
        }

        private List<String> segments() {
            return disk.list().stream()
                    .filter(name -> Segment.numberOf(name) > 0)
                    .toList();
        }

        /** Headers, footers and the end of the log are small, so they are hit on purpose. */
        private void damage() {
            List<String> files = segments();
            if (files.isEmpty()) {
                return;
            }
            String name = random.nextBoolean() ? files.getLast() : files.get(random.nextInt(files.size()));
            byte[] content = disk.content(name);
            if (content.length == 0) {
                return;
            }
            int at = switch (random.nextInt(4)) {
                case 0 -> random.nextInt(Math.min(content.length, 2 * RecordHeader.SIZE));
                case 1 -> content.length - 1 - random.nextInt(Math.min(content.length, 100));
                default -> random.nextInt(content.length);
            };
            if (random.nextBoolean()) {
                noteHits(content, at, at + 1);
                disk.flipBit(name, at);
            } else {
                int from = at / SECTOR * SECTOR;
                int upTo = Math.min(content.length, from + SECTOR * random.nextInt(1, 9));
                noteHits(content, from, upTo);
                disk.overwrite(name, from, new byte[upTo - from]);
            }
        }

        private void noteHits(byte[] content, int from, int upTo) {
            ByteBuffer bytes = ByteBuffer.wrap(content);
            for (int at = 0; at < upTo && at + RecordHeader.SIZE <= content.length; at += RecordHeader.SIZE) {
                RecordHeader header = RecordHeader.decode(bytes.position(at), RecordHeader.saltOf(bytes), at);
                if (header != null && header.length() > 0 && at + header.recordSize() > from) {
                    SegmentEntry entry = SegmentEntry.of(header, at);
                    live.stream()
                            .map(Shard::id)
                            .filter(id -> id.value().getLeastSignificantBits() == entry.idLow())
                            .forEach(id -> hit.add(new Unit(id, entry.number())));
                }
            }
        }

        private void check() {
            for (Shard shard : live) {
                for (int stripe = 0; stripe < shard.units().size(); stripe++) {
                    try {
                        assertThat(drive.read(shard.id(), stripe).buffer())
                                .isEqualTo(ByteBuffer.wrap(shard.units().get(stripe)));
                    } catch (StorageFailure.ShardCorrupt | StorageFailure.ShardNotFound e) {
                        assertThat(hit).as(e.message()).contains(new Unit(shard.id(), stripe));
                        assertThat(drive.missing(List.of(shard.id()))).hasSize(1);
                    }
                }
            }
        }

        /** The sweep can delete whatever a start has kept. */
        private void deleteEverything() {
            var _ = drive.delete(drive.list(Optional.empty(), 1_000_000).stream()
                    .map(SealedShard::id)
                    .toList());
            drive.commit();
            now = now.plus(HeldSegments.HOLD_TIME);
            for (int i = 0; i < 3 * ROUNDS; i++) {
                age();
            }
            // A segment that was dropped without its footer leaves deletion records behind until the next compaction.
            DriveStatus status = drive.status();
            assertThat(status.usedBytes() - status.garbageBytes())
                    .as("live bytes after everything was deleted")
                    .isEqualTo(RecordHeader.SIZE * (status.deletionRecords() + status.segments()));
            assertThat(status.wipedUntil()).as("no segment is held").isEqualTo(now);
        }
    }
}
