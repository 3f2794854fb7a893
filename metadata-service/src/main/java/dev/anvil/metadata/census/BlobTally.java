package dev.anvil.metadata.census;

import dev.anvil.catalogue.peer.CensusProtoConverter;
import dev.anvil.catalogue.redundancy.BlobCount;
import dev.anvil.catalogue.redundancy.DriveTopology;
import dev.anvil.catalogue.redundancy.Tolerance;
import dev.anvil.metadata.blob.ShardPlacementCodec;
import dev.anvil.metadata.database.SqlValues;
import dev.anvil.metadata.v1.CensusGroup;
import dev.anvil.metadata.v1.CensusGroup.Condition;
import dev.anvil.model.BlobId;
import dev.anvil.model.DriveId;
import dev.anvil.model.ShardPlacement;
import java.sql.Array;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Reads blobs and adds up what they survive with the given drives. */
final class BlobTally {
    private static final String COLUMNS = "blob_id, state = blob_live() as live, placement, data, length,"
            + " damaged_shards, placement_version, repair_noted";
    private static final int PAGE = 2_000;

    private final Map<DriveId, DriveTopology.Member> readable;
    private final Set<DriveId> lost;
    private final long writableDrives;
    private final Consumer<RepairWindow.Candidate> repairs;
    private final Map<Integer, BlobCount> groups = new TreeMap<>();
    private final Set<DriveId> neededDrives = new HashSet<>();
    private final Map<DriveId, BlobCount> shardsByDrive = new HashMap<>();

    /** The blobs of the current page that cannot be read even if all absent drives return. */
    private final Map<UUID, RepairWindow.Candidate> lostBlobs = new LinkedHashMap<>();

    private int rows;

    /** @param repairs receives the blobs for which a repair could achieve something */
    BlobTally(DriveTopology topology, Consumer<RepairWindow.Candidate> repairs) {
        this.readable = topology.byId();
        this.lost = topology.lost();
        this.writableDrives = topology.readable().stream()
                .filter(DriveTopology.Member::writable)
                .count();
        this.repairs = repairs;
    }

    /** Returns false if it has stopped because this tally has read {@code maxRows} rows. */
    boolean addRange(JdbcClient jdbc, BlobIdRange range, int maxRows) {
        return addPages(
                jdbc,
                jdbc.sql("select " + COLUMNS
                                + " from blob where blob_id > :after and blob_id <= :last order by blob_id limit :page")
                        .param("last", range.last().value()),
                range.after().value(),
                maxRows);
    }

    /** Like {@link #addRange}, for the blobs that have changed since their ranges were counted. */
    boolean addChanged(JdbcClient jdbc, int maxRows) {
        return addPages(jdbc, jdbc.sql("""
                select found.*
                from (select distinct blob_id as id from changed_blob where blob_id > :after order by id) as changed,
                    lateral (select %s from blob where blob_id = id offset 0) as found
                order by id limit :page""".formatted(COLUMNS)), new UUID(0, 0), maxRows);
    }

    private boolean addPages(JdbcClient jdbc, JdbcClient.StatementSpec query, UUID start, int maxRows) {
        UUID after = start;
        while (rows < maxRows) {
            int limit = Math.min(PAGE, maxRows - rows);
            List<UUID> page = query.param("after", after)
                    .param("page", limit)
                    .query((row, _) -> add(row))
                    .list();
            addLostBlobs(jdbc);
            rows += page.size();
            if (page.size() < limit) {
                return true;
            }
            after = page.getLast();
        }
        return false;
    }

    private UUID add(ResultSet row) throws SQLException {
        UUID id = row.getObject("blob_id", UUID.class);
        if (!row.getBoolean("live")) {
            return id;
        }
        int needed = row.getShort("data");
        long length = row.getLong("length");
        Array damaged = row.getArray("damaged_shards");
        Shards shards = examine(
                new BlobId(id),
                row.getBytes("placement"),
                new BlobCount(1, length / needed),
                damaged == null ? List.of() : List.of((UUID[]) damaged.getArray()));
        Condition condition = condition(shards, needed);
        if (condition == Condition.COMPLETE) {
            count(Tolerance.of(shards.intact(), needed), condition, length);
            return id;
        }
        RepairWindow.Candidate candidate = new RepairWindow.Candidate(
                id,
                row.getInt("placement_version"),
                length,
                shards.intact().size() - needed,
                shards.damaged() > 0,
                SqlValues.instantOrNull(row, "repair_noted"));
        if (shards.intact().size() + shards.absent() < needed) {
            lostBlobs.put(id, candidate);
            return id;
        }
        count(Tolerance.of(shards.intact(), needed), condition, length);
        if (condition == Condition.REPAIRING || candidate.damaged()) {
            repairs.accept(candidate);
        }
        return id;
    }

    private void addLostBlobs(JdbcClient jdbc) {
        if (lostBlobs.isEmpty()) {
            return;
        }
        Set<UUID> inBackup = jdbc.sql("select blobs_in_backup(?, ?)")
                .param(lostBlobs.keySet().toArray(UUID[]::new))
                .param(lostBlobs.values().stream()
                        .mapToLong(RepairWindow.Candidate::length)
                        .toArray())
                .query((row, _) -> row.getObject(1, UUID.class))
                .set();
        for (RepairWindow.Candidate blob : lostBlobs.values()) {
            if (inBackup.contains(blob.blob())) {
                count(Tolerance.NONE, Condition.IN_BACKUP, blob.length());
                repairs.accept(blob.withBackup());
            } else {
                count(Tolerance.UNREADABLE, Condition.UNREADABLE, blob.length());
                // The reports that make a blob unreadable may be wrong, which a repair finds out.
                if (blob.damaged()) {
                    repairs.accept(blob);
                }
            }
        }
        lostBlobs.clear();
    }

    private void count(Tolerance survives, Condition condition, long length) {
        groups.merge(key(survives, condition), new BlobCount(1, length), BlobCount::plus);
    }

    /** Returns whether repairs of such blobs are running or will follow. */
    static boolean isUnderRepair(Condition condition) {
        return condition == Condition.REPAIRING || condition == Condition.IN_BACKUP;
    }

    /** @param lost the shards that were never written, or are on lost drives */
    private record Shards(List<DriveTopology.Member> intact, int damaged, int lost, int absent) {}

    private Shards examine(BlobId blob, byte[] placement, BlobCount oneShard, List<UUID> damagedShards) {
        int slots = ShardPlacementCodec.slots(placement);
        List<DriveTopology.Member> intact = new ArrayList<>(slots);
        int damaged = 0;
        int absent = 0;
        for (ShardPlacement shard : ShardPlacementCodec.decode(blob, placement).values()) {
            DriveId id = shard.drive();
            shardsByDrive.merge(id, oneShard, BlobCount::plus);
            DriveTopology.Member drive = readable.get(id);
            if (drive == null) {
                neededDrives.add(id);
                absent += lost.contains(id) ? 0 : 1;
            } else if (damagedShards.contains(shard.shard().value())) {
                damaged++;
            } else {
                intact.add(drive);
            }
        }
        return new Shards(intact, damaged, slots - intact.size() - damaged - absent, absent);
    }

    private Condition condition(Shards shards, int needed) {
        if (shards.intact().size() < needed) {
            return Condition.UNREADABLE;
        }
        if (shards.damaged() + shards.lost() == 0) {
            return shards.absent() == 0 ? Condition.COMPLETE : Condition.DRIVE_ABSENT;
        }
        long targets = writableDrives;
        for (DriveTopology.Member occupied : shards.intact()) {
            targets -= occupied.writable() ? 1 : 0;
        }
        return targets > 0 ? Condition.REPAIRING : Condition.NO_TARGET;
    }

    /** One byte for each number, so that the weakest groups have the lowest keys. */
    private static int key(Tolerance survives, Condition condition) {
        return (survives.disks() << 24)
                | ((survives.nodes() & 0xff) << 16)
                | ((survives.zones() & 0xff) << 8)
                | condition.getNumber();
    }

    static CensusGroup group(int key, BlobCount count) {
        return CensusGroup.newBuilder()
                .setSurvives(CensusProtoConverter.message(tolerance(key)))
                .setConditionValue(key & 0xff)
                .setBlobs(count.blobs())
                .setBytes(count.bytes())
                .build();
    }

    static Tolerance tolerance(int key) {
        return new Tolerance(key >> 24, (byte) (key >> 16), (byte) (key >> 8));
    }

    /** Returns the histogram by the keys that {@link #group} understands. */
    Map<Integer, BlobCount> groups() {
        return groups;
    }

    long blobs(Predicate<Condition> filter) {
        return groups.entrySet().stream()
                .map(entry -> group(entry.getKey(), entry.getValue()))
                .filter(group -> filter.test(group.getCondition()))
                .mapToLong(CensusGroup::getBlobs)
                .sum();
    }

    Set<DriveId> neededDrives() {
        return neededDrives;
    }

    Map<DriveId, BlobCount> shardsByDrive() {
        return shardsByDrive;
    }

    int rows() {
        return rows;
    }
}
