package dev.anvil.metadata.census;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.anvil.catalogue.peer.BlobRedundancy;
import dev.anvil.catalogue.redundancy.DriveTopology;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.metadata.v1.CensusGroup.Condition;
import dev.anvil.metadata.v1.CensusStep;
import dev.anvil.model.BlobId;
import dev.anvil.model.DriveId;
import dev.anvil.model.ShardId;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Prints what the census and the sweep cost with {@code anvil.census.blobs} generated blobs of 4+2. */
@RunsIn(Level.BY_HAND)
class CensusSpeedIT {
    private static final int BLOBS = Integer.getInteger("anvil.census.blobs", 2_000_000);
    private static final int BATCH = 20_000;
    private static final int DRIVES = 12;
    private static final int WORKERS = 2;

    @Test
    void countAfterTheLossOfADrive() {
        try (RegionalCatalogue catalogue = new RegionalCatalogue()) {
            generate(catalogue);
            CensusCounter counter = new CensusConfiguration().censusCounter(catalogue.database);
            CensusReader reader = new CensusConfiguration().censusReader(catalogue.database);
            DriveTopology degraded = drivesFrom(1).withLost(Set.of(drive(0)));
            measure("first count", BLOBS, _ -> countAll(counter, drivesFrom(0)));
            measure("count after a loss", BLOBS, _ -> countAll(counter, degraded));
            assertThat(new BlobRedundancy(reader.read(degraded, Optional.empty()))
                            .in(Condition.REPAIRING)
                            .blobs())
                    .isCloseTo(BLOBS / 2L, within((long) DRIVES));
            measure("sweep, catalogue only", BLOBS / 2, worker -> sweep(catalogue, worker));
            fastest("answer", () -> reader.read(degraded, Optional.empty()));

            countAll(counter, drivesFrom(0));
            catalogue.database.update("""
                    insert into census_range (
                        after_id, last_id, settled, row_count, topology, counted, group_keys, group_blobs, group_bytes)
                    select id, id, true, row_count, topology, now(), group_keys, group_blobs, group_bytes
                    from (select * from census_range where settled limit 1) as model, generate_series(1, 50000) as n,
                        cast(lpad(to_hex(n), 12, '0') || '70008000000000000000' as uuid) as id""");
            fastest("answer with the ranges of a billion blobs", () -> reader.read(degraded, Optional.empty()));
            fastest("idle step with those ranges", () -> counter.advance(drivesFrom(0)));
        }
    }

    /** Blob n is created in the millisecond 2^40 + n, and has its shards on the drives n, n + 1, and so on. */
    private static void generate(RegionalCatalogue catalogue) {
        for (int first = 0; first < BLOBS; first += BATCH) {
            catalogue.database.update("""
                    insert into blob (blob_id, length, born, refs, unit_bytes, data, parity, state, placement)
                    select (millis || '70008000000000000000')::uuid, 100000, now(), 1, 262144, 4, 2, 1, (
                        select decode(string_agg(lpad(to_hex((n + slot) % ? + 1), 32, '0')
                            || millis || '700' || slot || '8000000000000000', ''), 'hex')
                        from generate_series(0, 5) as slot)
                    from generate_series(?, ?) as n, lpad(to_hex((1::bigint << 40) + n), 12, '0') as millis""", DRIVES, first, Math.min(BLOBS, first + BATCH) - 1);
        }
    }

    private static void countAll(CensusCounter counter, DriveTopology drives) {
        CensusStep step;
        do {
            step = counter.advance(drives);
        } while (step.getMore());
    }

    /** The workers check alternate ranges of the shards of one drive. */
    private static void sweep(RegionalCatalogue catalogue, int worker) {
        for (int first = worker * 2_000; first < BLOBS; first += WORKERS * 2_000) {
            List<ShardId> shards = IntStream.range(first, Math.min(BLOBS, first + 2_000))
                    .filter(n -> Math.floorMod(-n, DRIVES) < 6)
                    .mapToObj(n -> ShardId.of(
                            new BlobId(new UUID((((1L << 40) + n) << 16) | 0x7000, Long.MIN_VALUE)),
                            Math.floorMod(-n, DRIVES)))
                    .toList();
            assertThat(catalogue.blobs.garbage(drive(0), shards)).isEmpty();
        }
    }

    private static void measure(String name, long items, IntConsumer work) {
        long start = System.nanoTime();
        IntStream.range(0, WORKERS)
                .mapToObj(worker -> CompletableFuture.runAsync(() -> work.accept(worker), Thread::startVirtualThread))
                .toList()
                .forEach(CompletableFuture::join);
        double seconds = (System.nanoTime() - start) / 1e9;
        System.out.printf("%s: %.1f s, or %.1f minutes per 100 million%n", name, seconds, seconds / items * 1e8 / 60);
    }

    private static void fastest(String name, Runnable work) {
        long fastest = Long.MAX_VALUE;
        for (int run = 0; run < 10; run++) {
            long start = System.nanoTime();
            work.run();
            fastest = Math.min(fastest, System.nanoTime() - start);
        }
        System.out.printf("%s: %.1f ms%n", name, fastest / 1e6);
    }

    private static DriveTopology drivesFrom(int first) {
        return new DriveTopology(
                IntStream.range(first, DRIVES)
                        .mapToObj(drive -> new DriveTopology.Member(drive(drive), drive, drive % 3, 0, true))
                        .toList(),
                Set.of());
    }

    private static DriveId drive(int number) {
        return new DriveId(new UUID(0, number + 1L));
    }
}
