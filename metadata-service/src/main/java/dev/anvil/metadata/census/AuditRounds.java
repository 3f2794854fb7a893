package dev.anvil.metadata.census;

import static dev.anvil.runtime.failure.RequestArguments.read;

import dev.anvil.catalogue.peer.CensusProtoConverter;
import dev.anvil.catalogue.redundancy.DriveTopology;
import dev.anvil.catalogue.redundancy.Tolerance;
import dev.anvil.metadata.database.MessageColumns;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.database.SqlValues;
import dev.anvil.metadata.v1.AuditRange;
import dev.anvil.model.DriveId;
import dev.anvil.runtime.message.UuidBytes;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * Records which ranges were compared with the drives. The census counts the shards that the catalogue lists, which is
 * too much after a restore, or if a drive has outdated content. Such drives count again after a whole round.
 */
public final class AuditRounds {
    private final RegionalDatabase database;

    /** The drives that do not count yet, and the share of the ranges in which they are verified. */
    record Unverified(int drives, double verifiedShare) {
        Tolerance subtractFrom(Tolerance counted) {
            return counted.isReadable()
                    ? new Tolerance(
                            Math.max(0, counted.disks() - drives),
                            Math.max(0, counted.nodes() - drives),
                            Math.max(0, counted.zones() - drives))
                    : counted;
        }
    }

    AuditRounds(RegionalDatabase database) {
        this.database = database;
    }

    public void begin() {
        database.call("select begin_audit_round()");
    }

    /** Further findings on the drive during its round do not begin another one. */
    public void beginFor(DriveId incomplete) {
        database.call("""
                select count(require_audit_of(id)) from (values (?::uuid)) as drive (id)
                where id not in (select drive_id from unverified_drives())""", incomplete.value());
    }

    /** Begins a round for those of these drives that were away during the one that they needed. */
    public void beginPostponed(DriveTopology present) {
        database.call(
                "select count(require_audit_of(drive_id)) from postponed_audits(?)",
                ids(present.byId().keySet()));
    }

    /** Returns a range that the present round lacks, or that no worker has taken within this interval. */
    public Optional<AuditRange> take(Duration interval) {
        return database.statement(jdbc -> jdbc.sql(
                        "select after_id, last_id, taken_round from take_audit_range(?::interval)")
                .param(SqlValues.interval(interval))
                .query((row, _) -> AuditRange.newBuilder()
                        .setAfter(MessageColumns.id(row, "after_id"))
                        .setLast(MessageColumns.id(row, "last_id"))
                        .setRound(row.getLong("taken_round"))
                        .build())
                .optional());
    }

    /** The range may have been split meanwhile. If it has absorbed another one, it stays unverified. */
    public void finish(AuditRange range) {
        database.call(
                "select postpone_audit_of(?)", ids(read(range.getAbsentDriveIdsList(), CensusProtoConverter::drives)));
        database.statement(jdbc -> jdbc.sql("""
                        update census_range set verified_round = :round
                        where after_id between :after and :last and last_id <= :last
                            and verified_round < :round and :round <= (select audit_round from census)""")
                .param("round", range.getRound())
                .param("after", read(range.getAfter(), UuidBytes::toUuid))
                .param("last", read(range.getLast(), UuidBytes::toUuid))
                .update());
    }

    /** Returns an array that counts as one parameter. */
    private static Object ids(Set<DriveId> drives) {
        return drives.stream().map(DriveId::value).toArray(UUID[]::new);
    }

    static Unverified unverified(JdbcClient jdbc, DriveTopology present) {
        return jdbc.sql("""
                        select *, (select avg((verified_round >= round)::integer) from census_range) as share
                        from (
                            select count(*) as drives, bool_or(drive_id = all_drives()) as is_all,
                                max(audit_round) as round
                            from (
                                select * from unverified_drives()
                                union all select drive_id, census.audit_round + 1 from postponed_audits(?), census
                            ) as drive) as unverified
                        where drives > 0""")
                .param(ids(present.byId().keySet()))
                .query((row, _) -> new Unverified(
                        row.getBoolean("is_all") ? Integer.MAX_VALUE : row.getInt("drives"), row.getDouble("share")))
                .optional()
                .orElse(new Unverified(0, 1));
    }
}
