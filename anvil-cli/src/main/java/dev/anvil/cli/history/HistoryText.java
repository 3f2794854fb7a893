package dev.anvil.cli.history;

import dev.anvil.cli.output.HumanReadableBytes;
import dev.anvil.client.history.BucketChangeInfo;
import dev.anvil.client.history.DifferencePages;
import dev.anvil.model.PointInTime;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Formats times, counts and changes for the commands of this package. */
final class HistoryText {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss xxx", Locale.ROOT);

    private HistoryText() {}

    /** Formats a time in the local time zone, in a form that the options accept. */
    static String time(@Nullable Instant time) {
        return time == null ? "-" : TIME.format(time.atZone(ZoneId.systemDefault()));
    }

    static String point(PointInTime point) {
        return switch (point) {
            case PointInTime.SnapshotName(String name) -> "snapshot " + name;
            case PointInTime.Time(Instant time) -> time(time);
        };
    }

    static String count(long number, String noun) {
        return String.format(Locale.ROOT, "%,d %s%s", number, noun, number == 1 ? "" : "s");
    }

    static String totals(BucketChangeInfo change) {
        return totals(change.added(), change.replaced(), change.deleted(), change.bytes());
    }

    static String totals(DifferencePages.Summary summary) {
        return totals(summary.added(), summary.replaced(), summary.deleted(), summary.bytes())
                + (summary.deleted() == 0 ? "" : " (" + new HumanReadableBytes(summary.deletedBytes()) + ")");
    }

    private static String totals(long added, long replaced, long deleted, long bytes) {
        return String.format(
                Locale.ROOT,
                "%,d added and %,d replaced (%s), %,d deleted",
                added,
                replaced,
                new HumanReadableBytes(bytes),
                deleted);
    }

    static String lowerCase(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    /** Other clients choose the keys, and control characters in them could hide lines of a review in a terminal. */
    static String key(String key) {
        StringBuilder text = new StringBuilder();
        key.chars().forEach(c -> text.append(Character.isISOControl(c) ? String.format("\\x%02x", c) : (char) c));
        return text.toString();
    }
}
