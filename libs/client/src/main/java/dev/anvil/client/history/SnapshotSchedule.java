package dev.anvil.client.history;

import dev.anvil.api.v1.History;
import dev.anvil.api.v1.SnapshotSchedules;
import dev.anvil.client.MessageTimes;
import dev.anvil.model.HistoryLimits;
import dev.anvil.model.HumanDurationFormat;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Creates snapshots regularly, and deletes them later.
 *
 * @param locked whether the snapshots cannot be deleted for as long as they are kept
 */
public record SnapshotSchedule(Duration every, Duration keep, boolean locked) implements HistoryLimits.Schedule {
    private static final Map<String, Duration> INTERVALS = Map.of(
            "hourly", Duration.ofHours(1),
            "daily", Duration.ofDays(1),
            "weekly", Duration.ofDays(7),
            "monthly", Duration.ofDays(30));
    private static final Pattern FORMAT = Pattern.compile("(?:every (.+?)|([a-z]+)) for (.+?)( locked)?");

    /** Parses a text such as {@code hourly for 2 days, daily for a month locked}, or {@code off} for no schedule. */
    public static List<SnapshotSchedule> parseAll(String text) {
        String schedules = text.strip().toLowerCase(Locale.ROOT).replaceAll("\\s+", " ");
        return schedules.equals("off")
                ? List.of()
                : Arrays.stream(schedules.split(",", -1))
                        .map(each -> parse(each.strip()))
                        .toList();
    }

    private static SnapshotSchedule parse(String text) {
        Matcher parts = FORMAT.matcher(text);
        if (!parts.matches()) {
            throw invalid(text);
        }
        String interval = parts.group(1);
        Duration every = (interval == null
                        ? Optional.ofNullable(INTERVALS.get(parts.group(2)))
                        : HumanDurationFormat.parse(interval).or(() -> HumanDurationFormat.parse("1 " + interval)))
                .filter(Duration::isPositive)
                .orElseThrow(() -> invalid(text));
        Duration keep = HumanDurationFormat.parse(parts.group(3)).orElseThrow(() -> invalid(text));
        if (keep.compareTo(every) < 0) {
            throw new IllegalArgumentException("with '" + text + "' each snapshot would be deleted before the next one"
                    + " exists: keep them for at least " + HumanDurationFormat.format(every));
        }
        return new SnapshotSchedule(every, keep, parts.group(4) != null);
    }

    private static IllegalArgumentException invalid(String text) {
        return new IllegalArgumentException("'" + text + "' is not a schedule: write for example"
                + " 'hourly for 2 days, daily for a month', 'every 15m for 6h', 'daily for 30 days locked' or 'off'");
    }

    /** Returns a text that {@link #parseAll} accepts. */
    public static String format(List<SnapshotSchedule> schedules) {
        return schedules.isEmpty()
                ? "off"
                : schedules.stream().map(SnapshotSchedule::format).collect(Collectors.joining(", "));
    }

    private String format() {
        String interval = INTERVALS.entrySet().stream()
                .filter(entry -> entry.getValue().equals(every))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseGet(() -> "every " + HumanDurationFormat.format(every));
        return interval + " for " + HumanDurationFormat.format(keep) + (locked ? " locked" : "");
    }

    public static List<SnapshotSchedule> of(History history) {
        return history.getSchedulesList().stream()
                .map(each -> new SnapshotSchedule(
                        MessageTimes.duration(each.getEvery()),
                        MessageTimes.duration(each.getKeep()),
                        each.getLocked()))
                .toList();
    }

    public static SnapshotSchedules message(List<SnapshotSchedule> schedules) {
        SnapshotSchedules.Builder message = SnapshotSchedules.newBuilder();
        schedules.forEach(each -> message.addSchedulesBuilder()
                .setEvery(MessageTimes.message(each.every))
                .setKeep(MessageTimes.message(each.keep))
                .setLocked(each.locked));
        return message.build();
    }
}
