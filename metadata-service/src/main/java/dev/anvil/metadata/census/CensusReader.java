package dev.anvil.metadata.census;

import dev.anvil.catalogue.peer.CensusProtoConverter;
import dev.anvil.catalogue.redundancy.BlobCount;
import dev.anvil.catalogue.redundancy.DriveTopology;
import dev.anvil.catalogue.redundancy.Tolerance;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.v1.CensusGroup;
import dev.anvil.metadata.v1.GetCensusResponse;
import dev.anvil.model.DriveId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * Tells what the blobs survive now, from one snapshot of the catalogue. Every live blob is in one of three sets:
 *
 * <ul>
 *   <li>It is part of the count of a settled range. The drives that have failed since then are subtracted.
 *   <li>It has changed since that count, and is read now.
 *   <li>Its range is not settled, like that of the newest blobs, and is read now.
 * </ul>
 *
 * <p>If there is too much to read, the answer promises nothing. It therefore does not depend on running workers.
 */
public final class CensusReader {
    /** The second condition matters after the clock was set back. */
    static final String SETTLED = "(settled and last_id < (select late_blob_bound(now())))";

    /** An incomplete count is never rounded up to 100 %. */
    private static final double ALMOST_COUNTED = 0.99;

    private final RegionalDatabase database;
    private final int maxRows;

    private record StoredGroup(UUID topology, int key, BlobCount count) {}

    private record RepairStart(long mostRepairs, Duration age) {}

    CensusReader(RegionalDatabase database, int maxRows) {
        this.database = database;
        this.maxRows = maxRows;
    }

    /** Promises no more than {@code ofNewBlobs}, which is empty if no blob can be written. */
    public GetCensusResponse read(DriveTopology drives, Optional<Tolerance> ofNewBlobs) {
        return database.transaction(jdbc -> {
            jdbc.sql("set transaction isolation level repeatable read, read only")
                    .update();
            return read(jdbc, CensusTopologies.load(jdbc, drives), ofNewBlobs);
        });
    }

    private GetCensusResponse read(JdbcClient jdbc, CensusTopologies topologies, Optional<Tolerance> ofNewBlobs) {
        List<StoredGroup> stored = storedGroups(jdbc);
        BlobTally unsettled = new BlobTally(topologies.present(), _ -> {});
        BlobTally changed = new BlobTally(topologies.present(), _ -> {});
        boolean hasReadAll = changed.addChanged(jdbc, maxRows);
        for (BlobIdRange range : unsettledRanges(jdbc)) {
            hasReadAll &= unsettled.addRange(jdbc, range, maxRows);
        }

        List<Tolerance> bounds = new ArrayList<>(hasReadAll ? List.of() : List.of(Tolerance.NONE));
        ofNewBlobs.ifPresent(bounds::add);
        Map<Integer, BlobCount> counts = new TreeMap<>(unsettled.groups());
        for (StoredGroup group : stored) {
            counts.merge(group.key(), group.count(), BlobCount::plus);
            Tolerance counted = BlobTally.tolerance(group.key());
            bounds.add(topologies.lowerBound(group.topology(), counted));
        }
        // Most changed blobs are in some group already, so they are not added, but no group may hide them.
        changed.groups().forEach((key, count) -> counts.merge(key, count, (a, b) -> a.blobs() < b.blobs() ? b : a));
        List<CensusGroup> histogram = counts.entrySet().stream()
                .map(entry -> BlobTally.group(entry.getKey(), entry.getValue()))
                .toList();
        counts.keySet().forEach(key -> bounds.add(BlobTally.tolerance(key)));
        Tolerance survives = bounds.stream().reduce(Tolerance::min).orElse(Tolerance.NONE);
        AuditRounds.Unverified unverified = AuditRounds.unverified(jdbc, topologies.present());
        double share = Math.min(unverified.verifiedShare(), countedShare(jdbc, topologies, hasReadAll));
        return withProgress(jdbc, unverified.subtractFrom(survives), histogram, share).toBuilder()
                .addAllNeededDrives(neededDrives(jdbc, List.of(unsettled, changed)))
                .build();
    }

    private static List<String> neededDrives(JdbcClient jdbc, List<BlobTally> tallies) {
        Set<DriveId> needed = new HashSet<>(
                jdbc.sql("select distinct unnest(needed_drives) from census_range where degraded and " + SETTLED)
                        .query((row, _) -> new DriveId(row.getObject(1, UUID.class)))
                        .list());
        tallies.forEach(tally -> needed.addAll(tally.neededDrives()));
        return CensusProtoConverter.texts(needed);
    }

    private static List<StoredGroup> storedGroups(JdbcClient jdbc) {
        return jdbc.sql("""
                        select topology, key, sum(blobs) as blobs, sum(bytes) as bytes
                        from (
                            select topology, unnest(group_keys) as key, unnest(group_blobs) as blobs,
                                unnest(group_bytes) as bytes
                            from census_range where %s) as groups
                        group by topology, key""".formatted(SETTLED))
                .query((row, _) -> new StoredGroup(
                        row.getObject("topology", UUID.class),
                        row.getInt("key"),
                        new BlobCount(row.getLong("blobs"), row.getLong("bytes"))))
                .list();
    }

    private static List<BlobIdRange> unsettledRanges(JdbcClient jdbc) {
        return jdbc.sql("select after_id, last_id from census_range where not " + SETTLED)
                .query((row, _) -> CensusCounter.ids(row))
                .list();
    }

    /** The number of rows that were not read is estimated from the statistics of PostgreSQL. */
    private static double countedShare(JdbcClient jdbc, CensusTopologies topologies, boolean hasReadAll) {
        return jdbc.sql("""
                        select sum(row_count) filter (where is_current(r, ?, ?)) as counted, sum(row_count) as settled,
                            (select reltuples from pg_class where oid = 'blob'::regclass) as estimated
                        from census_range r where\s""" + SETTLED)
                .param(topologies.id())
                .param(topologies.equivalent())
                .query((row, _) -> {
                    long counted = row.getLong("counted");
                    long settled = row.getLong("settled");
                    double all = Math.max((double) settled, hasReadAll ? 0 : row.getDouble("estimated"));
                    return hasReadAll && counted == settled ? 1 : Math.min(ALMOST_COUNTED, counted / Math.max(1, all));
                })
                .single();
    }

    private static GetCensusResponse withProgress(
            JdbcClient jdbc, Tolerance survives, List<CensusGroup> histogram, double countedShare) {
        RepairStart start = jdbc.sql(
                        "select most_repairs, (1000 * date_part('epoch', now() - repair_started))::bigint from census")
                .query((row, _) -> new RepairStart(row.getLong(1), Duration.ofMillis(row.getLong(2))))
                .single();
        long remaining = histogram.stream()
                .filter(group -> BlobTally.isUnderRepair(group.getCondition()))
                .mapToLong(CensusGroup::getBlobs)
                .sum();
        long repaired = remaining == 0 ? 0 : Math.max(0, start.mostRepairs() - remaining);
        GetCensusResponse.Builder census = GetCensusResponse.newBuilder()
                .setSurvives(CensusProtoConverter.message(survives))
                .addAllHistogram(histogram)
                .setCountedShare(countedShare)
                .setRepairedBlobs(repaired);
        if (repaired > 0 && countedShare >= 1 && !start.age().isNegative()) {
            census.setRepairMillisLeft(
                    start.age().multipliedBy(remaining).dividedBy(repaired).toMillis());
        }
        return census.build();
    }
}
