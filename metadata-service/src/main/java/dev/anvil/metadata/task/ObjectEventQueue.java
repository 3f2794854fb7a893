package dev.anvil.metadata.task;

import dev.anvil.catalogue.queue.ObjectEvent;
import dev.anvil.metadata.database.LongPoll;
import dev.anvil.metadata.database.RegionalComponent;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.database.SqlValues;
import dev.anvil.metadata.database.VersionUuidConverter;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.UserId;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

/** The events of the region that are still to be sent. */
@RegionalComponent
public final class ObjectEventQueue {
    public static final int MAX_LEASES = 100;
    public static final Duration MAX_WAIT = Duration.ofSeconds(20);
    public static final Duration MAX_LEASE = Duration.ofHours(1);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(1);

    private final RegionalDatabase database;

    public ObjectEventQueue(RegionalDatabase database) {
        this.database = database;
    }

    public List<ObjectEvent> lease(int limit, Duration lease, LongPoll poll) throws InterruptedException {
        return poll.poll(() -> lease(limit, lease), pause -> LongPoll.shorter(pause, LONGEST_PAUSE));
    }

    private List<ObjectEvent> lease(int limit, Duration lease) {
        return database.list(
                (row, _) -> event(row), "select * from lease_events(?, ?::interval)", limit, SqlValues.interval(lease));
    }

    /** The event was sent, or no webhook needs it. */
    public void complete(long event) {

        database.update("delete from event where event_id = ?", event);
    }

    public void retry(long event, Duration pause) {

        database.update(
                "update event set due = now() + ?::interval where event_id = ?", SqlValues.interval(pause), event);
    }

    private static ObjectEvent event(ResultSet row) throws SQLException {
        UUID writtenBy = row.getObject("written_by", UUID.class);
        return new ObjectEvent(
                row.getLong("event_id"),
                row.getString("type"),
                Objects.requireNonNullElse(row.getString("bucket_name"), ""),
                Objects.requireNonNullElse(row.getString("notifications"), ""),
                new ObjectKey(row.getString("key")),
                VersionUuidConverter.ofUuid(row.getObject("version_id", UUID.class)),
                row.getLong("size"),
                row.getString("etag"),
                writtenBy == null ? null : new UserId(writtenBy),
                row.getObject("occurred", OffsetDateTime.class).toInstant(),
                row.getInt("attempts"));
    }
}
