package dev.anvil.metadata.database;

import dev.anvil.model.redundancy.CatalogueCopies;
import dev.anvil.model.redundancy.CatalogueServer;
import dev.anvil.model.redundancy.CatalogueServer.Standby;
import dev.anvil.model.redundancy.LastBackup;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Asks PostgreSQL which copies of the catalogue exist. Only the included server has the setting {@code anvil.location},
 * which tells where it and its standbys are. Whether they confirm commits is read in the same way for every server.
 */
public final class CatalogueCopiesReader {
    private static final JsonMapper JSON = new JsonMapper();

    private static final String SERVER = """
            select pg_postmaster_start_time()::text as started,
                   pg_database_size(current_database()) as size,
                   coalesce(current_setting('anvil.location', true), '') as location,
                   case when current_setting('synchronous_commit') in ('off', 'local') then ''
                        else current_setting('synchronous_standby_names') end as standby_names""";

    /** Without the role pg_monitor, all columns but the name are null. Logical subscribers are not standbys. */
    private static final String STANDBYS = """
            select application_name, state, sync_state in ('sync', 'quorum') as confirms,
                   (greatest(pg_current_wal_flush_lsn(), replay_lsn) - replay_lsn)::bigint as lag,
                   client_port = -1 or client_addr << '127.0.0.0/8' or client_addr in ('::1', inet_server_addr())
                       as same_machine,
                   coalesce(slot_name, '') as slot,
                   abs(extract(epoch from reply_time - clock_timestamp()))::bigint as clock_difference
            from pg_stat_replication left join pg_replication_slots on active_pid = pid
            where slot_type is distinct from 'logical'
            order by application_name, backend_start desc""";

    private static final String BACKUP = """
            select b.started, coalesce(b.place, '') as place, coalesce(s.failure, '') as failure,
                   coalesce((select max(finished) from backup) + e.every, e.scheduled) < now() - e.every
                       and not is_drill() as overdue,
                   b.generation is not null as has_contents, coalesce(s.warning, '') as warning, is_drill() as drill,
                   (select coalesce(min(read_failure), '') from backup_place) as read_failure,
                   are_all_backups_incomplete() as all_incomplete, e.every is not null as scheduled
            from backup_status s
            cross join lateral (
                select coalesce(s.every, nullif(:seconds, 0) * interval '1 second') as every,
                       coalesce(s.scheduled, cast(:started as timestamptz)) as scheduled) e
            left join (
                select * from backup where finished is not null
                order by is_complete(backup) desc, number desc limit 1) b on true""";

    private final Map<Schema, DataSource> databases;
    private final Duration backupInterval;
    private final Instant started;

    /** @param started distinguishes servers that are behind the same address */
    private record Database(
            Schema schema,
            JdbcClient jdbc,
            String address,
            String started,
            long sizeBytes,
            String location,
            SynchronousStandbyNames standbyNames) {}

    /** @param clockDifferenceSeconds includes the age of the standby's last message, which has the time of its clock */
    private record Replication(Standby standby, String slot, long clockDifferenceSeconds) {}

    public CatalogueCopiesReader(Map<Schema, ? extends DataSource> databases) {
        this(databases, Duration.ZERO, Instant.EPOCH);
    }

    /**
     * @param backupInterval how often a scheduler outside of Anvil creates backups; zero if there is none
     * @param started from when the first of them is expected
     */
    CatalogueCopiesReader(Map<Schema, ? extends DataSource> databases, Duration backupInterval, Instant started) {
        this.backupInterval = backupInterval;
        this.started = started;
        this.databases = new LinkedHashMap<>(databases);
    }

    public CatalogueCopies read() {
        Map<List<?>, List<Database>> byServer = databases.entrySet().stream()
                .map(entry -> database(entry.getKey(), entry.getValue()))
                .collect(Collectors.groupingBy(
                        // Each database can have its own synchronous_commit.
                        database -> List.of(
                                database.address(),
                                database.started(),
                                database.standbyNames().quorum()),
                        LinkedHashMap::new,
                        Collectors.toList()));
        DataSource regional = databases.get(Schema.REGIONAL);
        return new CatalogueCopies(
                byServer.values().stream().map(CatalogueCopiesReader::server).toList(),
                regional == null ? LastBackup.NONE : lastBackup(regional));
    }

    private static Database database(Schema schema, DataSource source) {
        // The rest of the URL can contain passwords.
        ConnectionCallback<String> hosts =
                connection -> connection.getMetaData().getURL().split("[/?]", -1)[2];
        String address = new JdbcTemplate(source).execute(hosts);
        JdbcClient jdbc = JdbcClient.create(source);
        return jdbc.sql(SERVER)
                .query((row, _) -> new Database(
                        schema,
                        jdbc,
                        address,
                        row.getString("started"),
                        row.getLong("size"),
                        row.getString("location"),
                        SynchronousStandbyNames.parse(row.getString("standby_names"))))
                .single();
    }

    private static CatalogueServer server(List<Database> databases) {
        Database first = databases.getFirst();
        List<String> names = databases.stream()
                .map(database -> database.schema().name().toLowerCase(Locale.ROOT))
                .toList();
        long size = databases.stream().mapToLong(Database::sizeBytes).sum();
        int quorum = first.standbyNames().quorum();
        List<Replication> replications = first.jdbc()
                .sql(STANDBYS)
                .query((row, _) -> new Replication(
                        standby(row, first.standbyNames()), row.getString("slot"), row.getLong("clock_difference")))
                .list();
        List<Standby> connected =
                replications.stream().map(Replication::standby).toList();
        if (first.location().isEmpty()) {
            return new CatalogueServer(names, first.address(), "", size, null, quorum, Math.max(1, quorum), connected);
        }
        JsonNode location = JSON.readTree(first.location());
        boolean hasMembers = location.has("members");
        Stream<Standby> standbys = hasMembers
                ? location.path("members").valueStream().map(member -> member(member, replications))
                : location.path("standbys").valueStream().map(standby -> standbyOnDrive(standby, connected));
        return new CatalogueServer(
                names,
                location.required("host").asString(),
                location.path("address").asString(""),
                location.required("folder").asString(),
                size,
                location.required("freeBytes").asLong(),
                quorum,
                location.required("wantedStandbys").asInt(),
                standbys.toList(),
                location.path("primaryProblem").asString(""));
    }

    private static Standby standby(ResultSet row, SynchronousStandbyNames synchronous) throws SQLException {
        String name = row.getString("application_name");
        boolean named = synchronous.includes(name);
        Standby.State state = switch (row.getString("state")) {
            case null -> named ? Standby.State.CONNECTED : Standby.State.ASYNCHRONOUS;
            case "streaming" ->
                named && row.getBoolean("confirms") ? Standby.State.SYNCHRONOUS : Standby.State.ASYNCHRONOUS;
            default -> Standby.State.BEHIND;
        };
        return new Standby(name, "", state, row.getObject("lag", Long.class), row.getBoolean("same_machine"));
    }

    private static Standby standbyOnDrive(JsonNode location, List<Standby> connected) {
        String name = location.required("name").asString();
        String folder = location.required("folder").asString();
        String progress = location.path("progress").asString("");
        Standby.State unconnected = progress.isEmpty() ? Standby.State.FAILED : Standby.State.BEHIND;
        return connected.stream()
                .filter(standby -> standby.name().equals(name))
                .findFirst()
                .map(standby -> new Standby(name, folder, standby.state(), standby.lagBytes(), true))
                .orElseGet(() -> new Standby(name, folder, unconnected, null, true, null, progress));
    }

    /** All members connect from 127.0.0.1 and with the same name, so only the slot tells them apart. */
    private static Standby member(JsonNode location, List<Replication> replications) {
        String slot = location.required("slot").asString();
        String failure = location.required("failure").asString();
        Optional<Replication> connected =
                replications.stream().filter(found -> found.slot().equals(slot)).findFirst();
        // PostgreSQL still lists a standby that hangs as synchronous.
        Optional<Replication> current =
                connected.filter(_ -> location.required("current").asBoolean());
        String copying = location.required("copying").asString();
        boolean catchesUp = failure.isEmpty() || !copying.isEmpty();
        String note = failure.isEmpty() ? copying : failure;
        return new Standby(
                location.required("host").asString(),
                "",
                current.map(found -> found.standby().state())
                        .orElse(catchesUp ? Standby.State.BEHIND : Standby.State.FAILED),
                connected.map(found -> found.standby().lagBytes()).orElse(null),
                false,
                new Standby.Member(
                        location.required("address").asString(),
                        role(location),
                        note.isEmpty() && location.path("starting").asBoolean(false) ? "it is still starting" : note,
                        current.map(Replication::clockDifferenceSeconds).orElse(0L)));
    }

    private static Standby.Role role(JsonNode member) {
        if (member.required("learner").asBoolean()) {
            return Standby.Role.LEARNER;
        }
        return member.required("leaving").asBoolean() ? Standby.Role.LEAVING : Standby.Role.VOTER;
    }

    private LastBackup lastBackup(DataSource regional) {
        return JdbcClient.create(regional)
                .sql(BACKUP)
                .param("seconds", backupInterval.toSeconds())
                .param("started", started.atOffset(ZoneOffset.UTC))
                .query((row, _) -> {
                    OffsetDateTime time = row.getObject("started", OffsetDateTime.class);
                    return new LastBackup(
                            time == null ? null : time.toInstant(),
                            row.getString("place"),
                            row.getBoolean("overdue"),
                            row.getString("failure"),
                            row.getBoolean("all_incomplete"),
                            row.getBoolean("scheduled"),
                            row.getBoolean("has_contents"),
                            row.getString("warning"),
                            row.getString("read_failure"),
                            row.getBoolean("drill"));
                })
                .single();
    }
}
