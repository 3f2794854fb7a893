package dev.anvil.metadata.census;

import dev.anvil.metadata.blob.ShardPlacementCodec;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.v1.MeasureBlobsResponse.Group;
import dev.anvil.model.BlobId;
import dev.anvil.model.DriveId;
import dev.anvil.model.ShardPlacement;
import dev.anvil.runtime.failure.ServiceFailure;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells what the live blobs have on some drives, for drains and removals. If that concerns many ranges of the census,
 * it reads only a few, and uses the stored counts of the others (ADR 37).
 */
public final class ShardCounter {
    private static final int MAX_DRIVES = 1_000;

    private final RegionalDatabase database;
    private final int sampledRanges;
    private final int pageRows;

    /** The shards and their bytes are those of the last count, which includes the blobs that have died since. */
    private record Range(BlobIdRange ids, boolean settled, Map<DriveId, Long> shards, long bytes) {}

    /** @param drives those of the request on which the blob has a shard */
    private record Row(BlobId id, int data, int parity, long length, List<DriveId> drives) {}

    ShardCounter(RegionalDatabase database, int sampledRanges, int pageRows) {
        this.database = database;
        this.sampledRanges = sampledRanges;
        this.pageRows = pageRows;
    }

    /** The counts of a large store can be outdated, but their sum is zero exactly if no live blob has a shard there. */
    public List<Long> count(List<DriveId> drives) {
        List<Range> ranges = rangesOn(drives);
        Map<DriveId, Long> counts = new HashMap<>();
        for (Range range : ranges) {
            if (counts.isEmpty() || !range.settled() || ranges.size() <= sampledRanges) {
                read(range, drives, row -> row.drives().forEach(drive -> counts.merge(drive, 1L, Long::sum)));
            } else {
                range.shards().forEach((drive, shards) -> counts.merge(drive, shards, Long::sum));
            }
        }
        return drives.stream().map(drive -> counts.getOrDefault(drive, 0L)).toList();
    }

    /**
     * Adds up the blobs by scheme. In a large store, adjacent ranges form strata with similar bytes, and the largest
     * range stands for its stratum. Unlike a sample of rows, this cannot miss a few large blobs among many small ones.
     */
    public List<Group> measure(List<DriveId> drives, long smallBytes) {
        List<Range> ranges = rangesOn(drives);
        long bytesPerStratum = 1 + bytesIn(ranges) / sampledRanges;
        List<List<Range>> strata = new ArrayList<>();
        Map<Long, List<Range>> sampled = new HashMap<>();
        long bytes = 0;
        for (Range range : ranges) {
            bytes += range.bytes();
            if (!range.settled() || ranges.size() <= sampledRanges) {
                strata.add(List.of(range));
            } else {
                sampled.computeIfAbsent(bytes / bytesPerStratum, _ -> new ArrayList<>())
                        .add(range);
            }
        }
        strata.addAll(sampled.values());
        return List.copyOf(strata.stream()
                .flatMap(stratum -> estimate(stratum, drives, smallBytes))
                .collect(Collectors.toMap(ShardCounter::kind, group -> group, ShardCounter::sum))
                .values());
    }

    private Stream<Group> estimate(List<Range> stratum, List<DriveId> drives, long smallBytes) {
        Range largest = Collections.max(stratum, Comparator.comparingLong(Range::bytes));
        Map<List<Object>, Group> sums = new HashMap<>();
        read(largest, drives, row -> {
            Group blob = Group.newBuilder()
                    .setData(row.data())
                    .setParity(row.parity())
                    .setSmall(row.length() <= smallBytes)
                    .setBlobs(1)
                    .setBytes(row.length())
                    .setBytesOnDrives(row.length() / row.data() * row.drives().size())
                    .build();
            sums.merge(kind(blob), blob, ShardCounter::sum);
        });
        double factor = largest.bytes() == 0 ? 1 : (double) bytesIn(stratum) / largest.bytes();
        return sums.values().stream()
                .map(group -> group.toBuilder()
                        .setBlobs(group.getBlobs() * stratum.size())
                        .setBytes(Math.round(group.getBytes() * factor))
                        .setBytesOnDrives(Math.round(group.getBytesOnDrives() * factor))
                        .build());
    }

    private static long bytesIn(List<Range> ranges) {
        return ranges.stream().mapToLong(Range::bytes).sum();
    }

    private static List<Object> kind(Group group) {
        return List.of(group.getData(), group.getParity(), group.getSmall());
    }

    private static Group sum(Group a, Group b) {
        return a.toBuilder()
                .setBlobs(a.getBlobs() + b.getBlobs())
                .setBytes(a.getBytes() + b.getBytes())
                .setBytesOnDrives(a.getBytesOnDrives() + b.getBytesOnDrives())
                .build();
    }

    /** Returns every range that can have such a shard, by the three sets that {@link CensusReader} describes. */
    private List<Range> rangesOn(List<DriveId> drives) {
        if (drives.size() > MAX_DRIVES) {
            throw ServiceFailure.invalid("at most " + MAX_DRIVES + " drives are allowed per request");
        }
        Object ids = drives.stream().map(DriveId::value).toArray(UUID[]::new);
        return database.list((row, _) -> range(row), """
                select after_id, last_id, %1$s as settled, stored.*
                from census_range, lateral (
                    select coalesce(array_agg(id), '{}') as drives, coalesce(array_agg(shards), '{}') as shards,
                        sum(bytes) as bytes
                    from unnest(drive_ids, drive_shards, drive_bytes) as drive (id, shards, bytes)
                    where id = any (?::uuid[])) as stored
                where stored.drives <> '{}' or not %1$s
                    or last_id >= (select blob_id from changed_blob where blob_id > after_id order by blob_id limit 1)
                order by after_id""".formatted(CensusReader.SETTLED), ids);
    }

    private static Range range(ResultSet row) throws SQLException {
        UUID[] drives = (UUID[]) row.getArray("drives").getArray();
        Long[] counts = (Long[]) row.getArray("shards").getArray();
        Map<DriveId, Long> shards = new HashMap<>();
        for (int i = 0; i < drives.length; i++) {
            shards.put(new DriveId(drives[i]), counts[i]);
        }
        return new Range(CensusCounter.ids(row), row.getBoolean("settled"), shards, row.getLong("bytes"));
    }

    private void read(Range range, List<DriveId> drives, Consumer<Row> onDrives) {
        Set<DriveId> asked = Set.copyOf(drives);
        List<Row> page = List.of();
        do {
            BlobId after = page.isEmpty() ? range.ids().after() : page.getLast().id();
            page = database.list(
                    (row, _) -> blob(row, asked),
                    """
                    select blob_id, data, parity, length, placement from blob
                    where state = blob_live() and blob_id > ? and blob_id <= ? order by blob_id limit ?""",
                    after.value(),
                    range.ids().last().value(),
                    pageRows);
            page.stream().filter(row -> !row.drives().isEmpty()).forEach(onDrives);
        } while (page.size() == pageRows);
    }

    private static Row blob(ResultSet row, Set<DriveId> asked) throws SQLException {
        BlobId id = new BlobId(row.getObject("blob_id", UUID.class));
        List<DriveId> drives = ShardPlacementCodec.decode(id, row.getBytes("placement")).values().stream()
                .map(ShardPlacement::drive)
                .filter(asked::contains)
                .toList();
        return new Row(id, row.getInt("data"), row.getInt("parity"), row.getLong("length"), drives);
    }
}
