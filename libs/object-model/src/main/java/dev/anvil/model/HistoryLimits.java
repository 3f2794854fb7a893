package dev.anvil.model;

import java.time.Duration;
import java.util.List;

/** The limits of the history of every bucket. The methods throw an IllegalArgumentException. */
public final class HistoryLimits {
    public static final Duration MAX_RETENTION = Duration.ofDays(3_660);

    private static final int MAX_SCHEDULES = 10;

    /** Below the limit in {@code create_snapshot}, because the oldest one expires after the next one was created. */
    private static final int MAX_SCHEDULED_SNAPSHOTS = 450;

    private static final Duration MIN_INTERVAL = Duration.ofMinutes(1);

    /** A schedule of snapshots. */
    public interface Schedule {
        Duration every();

        Duration keep();
    }

    private HistoryLimits() {}

    public static void requireValidSchedule(Duration every, Duration keep) {
        if (every.compareTo(MIN_INTERVAL) < 0 || keep.compareTo(every) < 0 || keep.compareTo(MAX_RETENTION) > 0) {
            throw new IllegalArgumentException("a schedule needs an interval of at least a minute, and keeps its"
                    + " snapshots for at least that interval and at most 10 years");
        }
    }

    /** Returns the schedules if one bucket can have all of them. */
    public static <T extends Schedule> List<T> requireValidSchedules(List<T> schedules) {
        schedules.forEach(schedule -> requireValidSchedule(schedule.every(), schedule.keep()));
        long kept = schedules.stream()
                .mapToLong(schedule -> schedule.keep().dividedBy(schedule.every()))
                .sum();
        if (schedules.size() > MAX_SCHEDULES
                || schedules.stream().map(Schedule::every).distinct().count() < schedules.size()) {
            throw new IllegalArgumentException(
                    "a bucket can have " + MAX_SCHEDULES + " schedules, with different intervals");
        } else if (kept > MAX_SCHEDULED_SNAPSHOTS) {
            throw new IllegalArgumentException("the schedules would keep " + kept + " snapshots, and at most "
                    + MAX_SCHEDULED_SNAPSHOTS + " are possible");
        }
        return schedules;
    }
}
