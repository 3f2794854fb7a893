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
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** Formats times, counts and changes for the commands of this package. */
final class HistoryOutputFormatter {
    private HistoryOutputFormatter() {}

    /** Formats a time in the local time zone, in a form that the options accept. */
    static String time(Instant time) {
        return HumanReadableText.localTime(time);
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

    /** Returns the value for an option that selects exactly this point, which is in the syntax of the API. */
    static String argument(String point) {
        return PointInTime.parse(point) instanceof PointInTime.Time(Instant time)
                ? HumanReadableText.exactTime(time, ZoneId.systemDefault())
                : point;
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

    /** Returns whether a value of {@code --by} selects an author, for a caller of this account (SQL: is_by). */
    static boolean selects(String by, Author author, String account) {
        String id = author.getId();
        if (by.contains(":")) {
            return (id + ":").startsWith(by + ":") || id.startsWith(by + "/");
        }
        if (Set.of("anonymous", "lifecycle", "access-log").contains(by)) {
            return id.equals(":" + by + ":");
        }
        return by.equals(author.getAccessKeyId())
                || (author.getAccountId().equals(account) && (author.getName() + "/").startsWith(by + "/"));
    }

    /** Returns the most readable value of {@code --by} that selects this author and none of the others. */
    static String filter(Author author, List<Author> all, String account) {
        return Stream.of(author.getName(), author.getAccessKeyId())
                // An argument that begins with - is an option, and one with @ a file.
                .filter(by -> !by.isEmpty() && Character.isLetterOrDigit(by.charAt(0)))
                .filter(by -> all.stream().allMatch(other -> selects(by, other, account) == other.equals(author)))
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
