package dev.anvil.select.sql;

import java.time.OffsetDateTime;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/** A part of a time, as the date functions name it. */
enum DatePart {
    YEAR(ChronoField.YEAR, ChronoUnit.YEARS),
    MONTH(ChronoField.MONTH_OF_YEAR, ChronoUnit.MONTHS),
    DAY(ChronoField.DAY_OF_MONTH, ChronoUnit.DAYS),
    HOUR(ChronoField.HOUR_OF_DAY, ChronoUnit.HOURS),
    MINUTE(ChronoField.MINUTE_OF_HOUR, ChronoUnit.MINUTES),
    SECOND(ChronoField.SECOND_OF_MINUTE, ChronoUnit.SECONDS),
    TIMEZONE_HOUR(ChronoField.OFFSET_SECONDS, null),
    TIMEZONE_MINUTE(ChronoField.OFFSET_SECONDS, null);

    private static final int SECONDS_PER_MINUTE = 60;
    private static final int MINUTES_PER_HOUR = 60;

    private final ChronoField field;
    /** Null for the parts that can only be extracted. */
    final @Nullable ChronoUnit unit;

    DatePart(ChronoField field, @Nullable ChronoUnit unit) {
        this.field = field;
        this.unit = unit;
    }

    int of(OffsetDateTime time) {
        int value = time.get(field);
        return switch (this) {
            case TIMEZONE_HOUR -> value / SECONDS_PER_MINUTE / MINUTES_PER_HOUR;
            case TIMEZONE_MINUTE -> value / SECONDS_PER_MINUTE % MINUTES_PER_HOUR;
            default -> value;
        };
    }
}
