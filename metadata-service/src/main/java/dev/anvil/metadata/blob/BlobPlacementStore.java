package dev.anvil.metadata.blob;

import dev.anvil.catalogue.blob.BlobPlacement;
import dev.anvil.catalogue.blob.BlobStatus;
import dev.anvil.catalogue.blob.ShardReplacement;
import dev.anvil.metadata.database.RegionalComponent;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.database.RequestBatcher;
import dev.anvil.metadata.database.SqlValues;
import dev.anvil.model.BlobId;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.CatalogueStamp;
import dev.anvil.model.DriveId;
import dev.anvil.model.RedundancyScheme;
import dev.anvil.model.ShardId;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import java.sql.Array;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The catalogue of blobs and their shard placements, for background workers. */
@RegionalComponent
public final class BlobPlacementStore {
    private static final int MAX_SHARDS = 10_000;
    private static final int MAX_BLOBS = 1_000;
    private static final int MAX_REPLACEMENTS = 64;
    /** Many readers may report the same damage. Reports within this time cause one repair. */
    private static final Duration DAMAGE_REPORT_INTERVAL = Duration.ofMinutes(10);

    private final RegionalDatabase database;
    private final ShardAgeSettings settings;
    private final DeletionHalt deletionHalt;
    private final RequestBatcher<ShardReplacement, String> replacements =
            new RequestBatcher<>(MAX_REPLACEMENTS, this::replaceAll);

    public BlobPlacementStore(RegionalDatabase database, ShardAgeSettings settings) {
        this.database = database;
        this.settings = settings;
        this.deletionHalt = new DeletionHalt(database);
    }

    /** Returns the status of each blob, without unknown blobs. */
    public Map<BlobId, BlobStatus> lookUp(List<BlobId> blobs) {
        requireAtMost(MAX_BLOBS, blobs.size(), "blobs");
        Map<BlobId, BlobStatus> found = new HashMap<>();
        database.statement(jdbc -> jdbc.sql("""
                        select blob_id, state = blob_live() as live, placement_version, damaged_shards,
                            case when state <> blob_forgotten() then pack_blob(blob) end as packed,
                            case when state = blob_dead() then ceil(1000 * greatest(
                                extract(epoch from dead_at + :delay::interval - clock_timestamp()),
                                -- A task for a kept blob can come from a restored queue.
                                (select 86400 from kept_blob where kept_blob.blob_id = blob.blob_id),
                                -- Nothing is reclaimed while the sweep is halted.
                                (select case when halted_at is null then 0 else 60 end from catalogue)))
                            else 0 end as wait
                        from blob where blob_id = any (:blobs)""")
                .param("blobs", blobs.stream().map(BlobId::value).toArray(UUID[]::new))
                .param("delay", SqlValues.interval(settings.reclaimDelay()))
                .query((row, _) -> found.put(new BlobId(row.getObject("blob_id", UUID.class)), status(row)))
                .list());
        return found;
    }

    /** Returns those of the blobs of which a backup has an intact copy. */
    public List<BlobId> inBackup(List<BlobId> blobs) {
        return database.list(
                (row, _) -> new BlobId(row.getObject(1, UUID.class)),
                "select blobs_in_backup(array_agg(blob_id), array_agg(length)) from blob where blob_id = any (?)",
                (Object) blobs.stream().map(BlobId::value).toArray(UUID[]::new));
    }

    private static BlobStatus status(ResultSet row) throws SQLException {
        if (row.getBoolean("live")) {
            return live(row);
        }
        byte[] packed = row.getBytes("packed");
        return packed == null
                ? new BlobStatus.Unknown()
                : new BlobStatus.Dead(BlobLayoutParser.parseBlob(packed), Duration.ofMillis(row.getLong("wait")));
    }

    private static BlobStatus.Live live(ResultSet row) throws SQLException {
        BlobLayout layout = BlobLayoutParser.parseBlob(row.getBytes("packed"));
        Set<ShardId> reported = reportedShards(row);
        boolean damaged = layout.shards().values().stream().anyMatch(shard -> reported.contains(shard.shard()));
        return new BlobStatus.Live(layout, row.getInt("placement_version"), damaged);
    }

    private static Set<ShardId> reportedShards(ResultSet row) throws SQLException {
        Array reports = row.getArray("damaged_shards");
        return reports == null
                ? Set.of()
                : Stream.of((UUID[]) reports.getArray()).map(ShardId::new).collect(Collectors.toSet());
    }

    /**
     * Postpones the deletion of dead blobs that are still being read, by {@link #reclaimDelay()}. Returns the dead
     * blobs among those given.
     */
    public List<BlobId> postponeDeletion(List<BlobId> blobs) {
        requireAtMost(MAX_BLOBS, blobs.size(), "blobs");
        if (blobs.isEmpty()) {
            return List.of();
        }
        return database.statement(jdbc -> jdbc.sql("""
                        with held as (
                            select blob_id from blob where blob_id = any (?) and is_dead(state)
                            order by blob_id for no key update)
                        update blob set dead_at = clock_timestamp() from held where blob.blob_id = held.blob_id
                        returning blob.blob_id""")
                .param(blobs.stream().map(BlobId::value).toArray(UUID[]::new))
                .query((row, _) -> new BlobId(row.getObject(1, UUID.class)))
                .list());
    }

    /** How long a dead blob is kept for running reads. */
    public Duration reclaimDelay() {
        return settings.reclaimDelay();
    }

    /**
     * Records deleted shards of many blobs in one transaction. Returns the blobs that were removed from the catalogue.
     */
    public List<BlobId> forgetShards(Map<BlobId, ? extends Collection<ShardId>> deletedShards) {
        requireAtMost(MAX_BLOBS, deletedShards.size(), "blobs");
        List<UUID> blobIds = new ArrayList<>();
        List<UUID> shards = new ArrayList<>();
        deletedShards.forEach((blob, deleted) -> deleted.forEach(shard -> {
            blobIds.add(blob.value());
            shards.add(shard.value());
        }));
        return database.list(
                (row, _) -> new BlobId(row.getObject(1, UUID.class)),
                "select * from forget_shards(?, ?, ?)",
                deletedShards.keySet().stream().map(BlobId::value).toArray(UUID[]::new),
                blobIds.toArray(UUID[]::new),
                shards.toArray(UUID[]::new));
    }

    private static void requireAtMost(int max, int count, String items) {
        if (count > max) {
            throw ServiceFailure.invalid("at most " + max + " " + items + " are allowed per request");
        }
    }

    /** Returns false if the blob is not live or its placement has changed. Concurrent calls share a transaction. */
    public boolean replaceShards(ShardReplacement replacement) {
        String outcome = replacements.execute(replacement);
        if ("LOST".equals(outcome)) {
            return false;
        }
        RefusalReason.throwUnlessOk(outcome);
        return true;
    }

    /** Returns the outcomes in the order of the batch. It is executed in the order in which blobs must be locked. */
    List<String> replaceAll(List<ShardReplacement> batch) {
        return database.list(
                (row, _) -> row.getString("outcome"),
                """
                with replaced as materialized (
                    select batch_index, replace_shards(
                        shards::new_blob, version, lost::integer[], retired, space, ?::interval, ?::interval) as outcome
                    from (
                        select * from unnest(?::text[], ?::integer[], ?::text[], ?::uuid[], ?::boolean[])
                            with ordinality as given (shards, version, lost, retired, space, batch_index)
                        order by (shards::new_blob).blob_id, batch_index) as sorted)
                select outcome from replaced order by batch_index""",
                SqlValues.interval(settings.commitAge()),
                SqlValues.interval(settings.reclaimDelay()),
                batch.stream()
                        .map(one -> BlobSqlParameters.newBlob(one.shards()).literal())
                        .toArray(String[]::new),
                batch.stream().map(ShardReplacement::placementVersion).toArray(Integer[]::new),
                batch.stream()
                        .map(one -> one.lostSlots().toString().replace('[', '{').replace(']', '}'))
                        .toArray(String[]::new),
                batch.stream()
                        .map(one -> one.shards().shards().values().iterator().next())
                        .map(any -> BlobId.create(any.shard().createdAt()).value())
                        .toArray(UUID[]::new),
                batch.stream().map(ShardReplacement::needsSpace).toArray(Boolean[]::new));
    }

    /** The live blobs after {@code after} and up to {@code last}, ordered by id. */
    public List<BlobStatus> liveBlobs(BlobId after, BlobId last, int limit) {
        return database.list((row, _) -> live(row), """
                        select placement_version, damaged_shards, pack_blob(blob) as packed from blob
                        where state = blob_live() and blob_id > ? and blob_id <= ? order by blob_id limit ?""", after.value(), last.value(), limit);
    }

    /** Records that shards of a drive are corrupt. Returns how many of them were not known. */
    public int noteBrokenShards(DriveId drive, List<ShardId> shards) {
        requireAtMost(MAX_SHARDS, shards.size(), "shards");
        return database.value(
                Integer.class,
                "select note_broken_shards(?, ?, ?::interval)",
                drive.value(),
                shards.stream().map(ShardId::value).toArray(UUID[]::new),
                SqlValues.interval(DAMAGE_REPORT_INTERVAL));
    }

    /** Withdraws the reports of damage for shards that were read completely. */
    public void noteIntactShards(BlobId blob, List<ShardId> shards) {
        requireAtMost(RedundancyScheme.MAX_SHARDS, shards.size(), "shards");
        UUID[] ids = shards.stream().map(ShardId::value).toArray(UUID[]::new);
        database.update("""
                update blob set damaged_shards = array(select unnest(damaged_shards) except select unnest(?::uuid[]))
                where blob_id = ? and damaged_shards && ?::uuid[]""", ids, blob.value(), ids);
    }

    /** Placements of the live blobs after the given one, ordered by id. */
    public List<BlobPlacement> placements(@Nullable BlobId after, int limit) {
        return database.statement(jdbc -> jdbc.sql("""
                        select blob_id, placement, damaged_shards from blob
                        where state = blob_live() and blob_id > ? order by blob_id limit ?""")
                .params(after == null ? new UUID(0, 0) : after.value(), limit)
                .query((row, _) -> {
                    byte[] packed = row.getBytes("placement");
                    BlobId id = new BlobId(row.getObject("blob_id", UUID.class));
                    return new BlobPlacement(
                            id,
                            ShardPlacementCodec.slots(packed),
                            ShardPlacementCodec.decode(id, packed),
                            reportedShards(row));
                })
                .list());
    }

    /** Identifies this catalogue and its epoch. */
    public CatalogueStamp catalogueStamp() {
        return database.statement(jdbc -> jdbc.sql("select catalogue_id, epoch from catalogue")
                .query((row, _) -> new CatalogueStamp(row.getObject("catalogue_id", UUID.class), row.getLong("epoch")))
                .single());
    }

    /**
     * Returns the shards of a drive that nothing references and that are too old to be referenced by a running upload
     * (docs/PROTOCOL.md, rule S).
     */
    public List<ShardId> garbage(DriveId drive, List<ShardId> shards) {
        if (deletionHalt.state().getHalted()) {
            throw RefusalReason.SWEEP_HALTED.failure();
        }
        return unreferenced(drive, shards, settings.sweepAge());
    }

    /**
     * Returns the shards of a drive that nothing references now. New shards may still become referenced, so this is for
     * reports and never for deletion. It also works while the sweep is halted after a restore.
     */
    public List<ShardId> unreferenced(DriveId drive, List<ShardId> shards) {
        return unreferenced(drive, shards, Duration.ZERO);
    }

    private List<ShardId> unreferenced(DriveId drive, List<ShardId> shards, Duration age) {
        requireAtMost(MAX_SHARDS, shards.size(), "shards");
        UUID[] ids = shards.stream().map(ShardId::value).toArray(UUID[]::new);
        String births = Arrays.toString(shards.stream()
                .map(shard -> BlobSqlParameters.timestamp(shard.createdAt()))
                .toArray(OffsetDateTime[]::new));
        return database.list(
                (row, _) -> new ShardId(row.getObject(1, UUID.class)),
                "select * from garbage_shards(?, ?, ?::timestamptz[], ?::interval)",
                drive.value(),
                ids,
                births.replace('[', '{').replace(']', '}'),
                SqlValues.interval(age));
    }
}
