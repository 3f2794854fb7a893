package dev.anvil.metadata.blob;

import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.metadata.database.MessageColumns;
import dev.anvil.metadata.database.RegionalComponent;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.database.SqlValues;
import dev.anvil.metadata.v1.AdvanceLifecycleResponse;
import dev.anvil.metadata.v1.AdvanceSweepResponse;
import dev.anvil.metadata.v1.LifecycleProgress;
import dev.anvil.metadata.v1.ShardRange;
import dev.anvil.metadata.v1.SweepProgress;
import dev.anvil.model.BlobId;
import dev.anvil.model.BucketId;
import dev.anvil.model.DriveId;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardPlacement;
import dev.anvil.model.ShardSummary;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiConsumer;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Stores what the audit, the sweep and the lifecycle remember (ADR 76). The contract describes the calls. */
@RegionalComponent
public final class ScanStore {
    /** The ids of this many blobs with the widest scheme fit in a message. */
    private static final int RANGE_ROWS = 5_000;

    private final RegionalDatabase database;
    private final ShardAgeSettings ages;

    public ScanStore(RegionalDatabase database, ShardAgeSettings ages) {
        this.database = database;
        this.ages = ages;
    }

    /**
     * Only the summaries of closed ranges are stored. No commit can add a shard to them (rule C), so a drive that
     * matches an outdated summary still lacks nothing, and writers have nothing to invalidate.
     */
    public ShardRange summarize(long from, boolean refresh) {
        List<ShardRange> stored = refresh
                ? List.of()
                : database.list(
                        (row, _) -> MessageColumns.message(row, "summary", ShardRange.parser()),
                        "select summary from shard_summary where from_millis = ?"
                                + " and now() between computed and expires",
                        from);
        return stored.isEmpty() ? database.transaction(jdbc -> compute(jdbc, from)) : stored.getFirst();
    }

    private ShardRange compute(JdbcClient jdbc, long from) {
        ShardRange.Builder range = jdbc.sql("""
                        select until, until < extract(epoch from now() - ?::interval) * 1000 as closed
                        from end_of_shard_range(?, ?) as until""")
                .params(SqlValues.interval(ages.sweepAge()), from, RANGE_ROWS)
                .query((row, _) -> ShardRange.newBuilder()
                        .setFromMillis(from)
                        .setUntilMillis(row.getLong("until"))
                        .setClosed(row.getBoolean("closed")))
                .single();
        ShardRange.Builder stored = range.clone().setStored(true);
        shardsBetween(jdbc, from, range.getUntilMillis()).forEach((drive, shards) -> {
            ShardSummary summary = ShardSummary.of(shards);
            var onDrive =
                    ShardRange.OnDrive.newBuilder().setCount(summary.count()).setHash(summary.hash());
            stored.putDrives(drive.toString(), onDrive.build());
            range.putDrives(
                    drive.toString(),
                    onDrive.addAllShardIds(IdBytesConverter.ofShards(shards)).build());
        });
        if (range.getClosed()) {
            jdbc.sql("select store_shard_summary(?, ?, ?)")
                    .params(from, range.getUntilMillis(), stored.build().toByteArray())
                    .query(_ -> {});
        }
        return range.build();
    }

    /** A shard either has the time of its blob in its id, or a row in {@code stray_shard}. */
    private static Map<DriveId, List<ShardId>> shardsBetween(JdbcClient jdbc, long from, long until) {
        Map<DriveId, List<ShardId>> shards = new HashMap<>();
        BiConsumer<DriveId, ShardId> add = (drive, shard) ->
                shards.computeIfAbsent(drive, _ -> new ArrayList<>()).add(shard);
        jdbc.sql("""
                        select blob_id as id, placement, null::uuid as drive_id from blob
                        where blob_id >= first_id_at(:from) and blob_id < first_id_at(:until)
                        union all
                        select shard_id, null, drive_id from stray_shard
                        where shard_id >= first_id_at(:from) and shard_id < first_id_at(:until)""").param("from", from).param("until", until).query(row -> {
            UUID id = row.getObject("id", UUID.class);
            byte[] placement = row.getBytes("placement");
            if (placement == null) {
                add.accept(new DriveId(row.getObject("drive_id", UUID.class)), new ShardId(id));
                return;
            }
            BlobId blob = new BlobId(id);
            for (ShardPlacement slot :
                    ShardPlacementCodec.decode(blob, placement).values()) {
                if (slot.shard().isOf(blob)) {
                    add.accept(slot.drive(), slot.shard());
                }
            }
        });
        return shards;
    }

    public void saveSweep(DriveId drive, SweepProgress progress, long settled) {
        database.update("""
                with settled as (update abandoned_shards set shards = greatest(0, shards - ?) where drive_id = ?)
                insert into drive_sweep (drive_id, progress) values (?, ?)
                on conflict (drive_id) do update set progress = excluded.progress""", settled, drive.value(), drive.value(), progress.toByteArray());
    }

    public AdvanceSweepResponse sweep(DriveId drive) {
        return database.statement(jdbc -> jdbc.sql("""
                        select (select progress from drive_sweep where drive_id = :drive),
                            (select shards from abandoned_shards where drive_id = :drive)""")
                .param("drive", drive.value())
                .query((row, _) -> AdvanceSweepResponse.newBuilder()
                        .setProgress(MessageColumns.message(row, "progress", SweepProgress.parser()))
                        .setAbandoned(row.getLong("shards"))
                        .build())
                .single());
    }

    public void saveLifecycle(BucketId bucket, LifecycleProgress progress, Map<String, Long> dueMillis) {
        database.call(
                "select save_lifecycle(?, ?, ?, ?)",
                bucket.value(),
                progress.toByteArray(),
                dueMillis.keySet().toArray(String[]::new),
                dueMillis.values().toArray(Long[]::new));
    }

    public AdvanceLifecycleResponse lifecycle(BucketId bucket, long nowMillis) {
        return database.statement(jdbc -> jdbc.sql("""
                        select (select progress from lifecycle_scan where bucket_id = :bucket), array(
                            select key from lifecycle_key where bucket_id = :bucket and due_millis <= :now
                            order by due_millis limit 100) as keys""")
                .param("bucket", bucket.value())
                .param("now", nowMillis)
                .query((row, _) -> AdvanceLifecycleResponse.newBuilder()
                        .setProgress(MessageColumns.message(row, "progress", LifecycleProgress.parser()))
                        .addAllDueKeys(List.of((String[]) row.getArray("keys").getArray()))
                        .build())
                .single());
    }
}
