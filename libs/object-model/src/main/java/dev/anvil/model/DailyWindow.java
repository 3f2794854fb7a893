package dev.anvil.model;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;

/**
 * The time of day at which all periodic work on the disks begins, so that it wakes them only once (ADR 76). Work that
 * has begun runs until it is done, and work that has missed its window is due at once. Intervals of less than a day are
 * taken literally.
 */
public record DailyWindow(ZoneId zone) {
    public static final DailyWindow LOCAL = new DailyWindow(ZoneId.systemDefault());

    private static final LocalTime START = LocalTime.of(2, 0);

    /** Work that was done shortly before a window counts for that window. */
    private static final Duration LEAD = Duration.ofHours(1);

    /** Returns when work is due again: in the last window within its interval. */
    public Instant next(Instant last, Duration every) {
        return every.toDays() == 0
                ? last.plus(every)
                : startOn(dayOf(last.plus(LEAD)).plusDays(every.toDays()));
    }

    /** Returns the age above which work is due now, for callers that do not know when it was last done. */
    public Duration maxAge(Instant now, Duration every) {
        return every.toDays() == 0
                ? every
                : Duration.between(startOn(dayOf(now).minusDays(every.toDays() - 1)), now)
                        .plus(LEAD);
    }

    /** Returns the day of the last window that has begun by then. */
    private LocalDate dayOf(Instant time) {
        LocalDate day = LocalDate.ofInstant(time, zone);
        return startOn(day).isAfter(time) ? day.minusDays(1) : day;
    }

    private Instant startOn(LocalDate day) {
        return day.atTime(START).atZone(zone).toInstant();
    }
}
