package dev.anvil.metadata.database;

import dev.anvil.model.PointInTime;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import org.jspecify.annotations.Nullable;
import org.springframework.lang.Contract;

/** Converts times and durations to the parameters of statements, and from the columns of results. */
public final class SqlValues {
    private SqlValues() {}

    /** For parameters with the cast {@code ::interval}. */
    @Contract("!null -> !null")
    public static @Nullable String interval(@Nullable Duration duration) {
        return duration == null ? null : duration.toMillis() + " milliseconds";
    }

    /** For parameters with the cast {@code ::timestamptz}. */
    public static @Nullable String timestamp(@Nullable Instant time) {
        return time == null ? null : time.toString();
    }

    /** For the parameters that {@code resolve_time} interprets. */
    public static @Nullable String pointInTime(@Nullable PointInTime at) {
        return switch (at) {
            case null -> null;
            case PointInTime.SnapshotName name -> name.value();
            case PointInTime.Time time -> time.value().toString();
        };
    }

    public static Instant instant(ResultSet row, String column) throws SQLException {
        return row.getObject(column, OffsetDateTime.class).toInstant();
    }

    public static @Nullable Instant instantOrNull(ResultSet row, String column) throws SQLException {
        OffsetDateTime time = row.getObject(column, OffsetDateTime.class);
        return time == null ? null : time.toInstant();
    }
}
