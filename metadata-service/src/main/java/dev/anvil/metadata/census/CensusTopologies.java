package dev.anvil.metadata.census;

import dev.anvil.catalogue.peer.CensusProtoConverter;
import dev.anvil.catalogue.redundancy.DriveTopology;
import dev.anvil.catalogue.redundancy.Tolerance;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.model.DriveId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * The present state of the drives, compared with the states with which ranges were counted.
 *
 * @param id a hash of {@code present}
 * @param changes by the ids of the stored topologies
 */
record CensusTopologies(DriveTopology present, UUID id, Map<UUID, TopologyChange> changes) {
    /** Adds the lost drives that the catalogue knows to those that the caller has reported. */
    static CensusTopologies load(JdbcClient jdbc, DriveTopology reported) {
        Set<DriveId> lost = new HashSet<>(reported.lost());
        lost.addAll(jdbc.sql("select unnest(lost_drives) from census")
                .query((row, _) -> new DriveId(row.getObject(1, UUID.class)))
                .list());
        DriveTopology present = reported.withLost(lost);
        Map<UUID, TopologyChange> changes = new HashMap<>();
        jdbc.sql("select topology, drives from census_topology").query(row -> {
            changes.put(
                    row.getObject(1, UUID.class),
                    new TopologyChange(CensusProtoConverter.topology(row.getBytes(2)), present));
        });
        return new CensusTopologies(present, UUID.nameUUIDFromBytes(CensusProtoConverter.bytes(present)), changes);
    }

    /** Stores the present topology, and deletes those that are no longer used. Usually, this writes nothing. */
    void store(RegionalDatabase database) {
        UUID[] lost = present.lost().stream().map(DriveId::value).sorted().toArray(UUID[]::new);
        database.update("update census set lost_drives = ? where lost_drives <> ?", lost, lost);
        if (!changes.containsKey(id)) {
            database.update("""
                    delete from census_topology
                    where created < now() - interval '1 minute'
                        and topology <> all (array(select distinct topology from census_range where topology is not null))""");
            database.update(
                    "insert into census_topology (topology, drives) values (?, ?) on conflict do nothing",
                    id,
                    CensusProtoConverter.bytes(present));
        }
    }

    /** Returns the topologies with which complete blobs have the same count as with the present one. */
    UUID[] equivalent() {
        return changes.entrySet().stream()
                .filter(change -> change.getValue().sparesCompleteBlobs())
                .map(Map.Entry::getKey)
                .toArray(UUID[]::new);
    }

    /** Returns what blobs survive at least, if they survived {@code counted} with that topology. */
    Tolerance lowerBound(UUID topology, Tolerance counted) {
        TopologyChange change = changes.get(topology);
        return change == null ? counted.min(Tolerance.NONE) : change.lowerBound(counted);
    }
}
