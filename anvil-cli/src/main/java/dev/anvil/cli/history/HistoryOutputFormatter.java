package dev.anvil.cli.history;

import com.google.protobuf.Timestamp;
import dev.anvil.api.v1.Author;
import dev.anvil.api.v1.BucketChange;
import dev.anvil.client.MessageTimes;
import dev.anvil.client.history.DifferencePages;
import dev.anvil.model.HumanReadableBytes;
import dev.anvil.model.HumanReadableText;
import dev.anvil.model.PointInTime;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Formats times, counts and changes for the commands of this package. */
final class HistoryOutputFormatter {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss xxx", Locale.ROOT);

    private HistoryOutputFormatter() {}

    /** Formats a time in the local time zone, in a form that the options accept. */
    static String time(Instant time) {
        return TIME.format(time.atZone(ZoneId.systemDefault()));
    }

    /** Returns a hyphen for a field that is absent. */
    static String time(Timestamp time) {
        return time.equals(Timestamp.getDefaultInstance()) ? "-" : time(MessageTimes.instant(time));
    }

    /** Formats the beginning of a period. It is rounded up, so that the printed time is within the period. */
    static String earliestTime(Instant time) {
        return time(time.plusSeconds(1).minusNanos(1));
    }

    static String point(PointInTime point) {
        return switch (point) {
            case PointInTime.SnapshotName(String name) -> "snapshot " + name;
            case PointInTime.Time(Instant time) -> time(time);
        };
    }

    static String totals(BucketChange change) {
        Wording wording = change.getKind() == BucketChange.Kind.MERGE ? Wording.PAST : Wording.REVERTED;
        return totals(wording, change.getAdded(), change.getReplaced(), change.getDeleted(), change.getBytes());
    }

    static String totals(DifferencePages.Summary summary, Wording wording) {
        return totals(wording, summary.added(), summary.replaced(), summary.deleted(), summary.bytes())
                + (summary.deleted() == 0 ? "" : " (" + new HumanReadableBytes(summary.deletedBytes()) + ")");
    }

    private static String totals(Wording wording, long added, long replaced, long deleted, long bytes) {
        return String.format(Locale.ROOT, wording.totals, added, replaced, new HumanReadableBytes(bytes), deleted);
    }

    static String lowerCase(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    static String name(Author author) {
        return author.getName().isEmpty() ? "an unknown author" : author.getName();
    }

    /**
     * Returns a value of {@code --by} that selects this author and none of the others. A name would not do, because the
     * author may belong to another account.
     */
    static String filter(Author author, List<Author> all) {
        return Stream.of(author.getAccessKeyId())
                // An argument that begins with - is an option, and one with @ a file.
                .filter(text -> !text.isEmpty() && Character.isLetterOrDigit(text.charAt(0)))
                .filter(text -> all.stream()
                        .allMatch(
                                other -> other.equals(author) || !other.getId().contains(":" + text)))
                .findFirst()
                .orElse(author.getId());
    }

    /** Returns a further line about the conflicts of an undo, or nothing. */
    static String skipped(long objects) {
        return objects == 0
                ? ""
                : "\nleft alone because of later changes: " + HumanReadableText.count(objects, "object");
    }
}
