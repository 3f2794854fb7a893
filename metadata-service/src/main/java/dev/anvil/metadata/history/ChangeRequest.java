package dev.anvil.metadata.history;

import dev.anvil.api.v1.BucketChange;
import dev.anvil.metadata.database.SqlValues;
import dev.anvil.model.Author;
import dev.anvil.model.BucketId;
import dev.anvil.model.PointInTime;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link BucketChange} is to do.
 *
 * @param target the bucket that changes. Only a preview accepts one with a point in time
 * @param source the state that its keys get; of an undeletion, the time after which they were deleted
 * @param singleKey whether the prefix is a whole key
 * @param overwrite whether the source wins in conflicts
 * @param author the caller that starts the change
 * @param filter only of an undo
 */
public record ChangeRequest(
        BucketChange.Kind kind,
        BucketId target,
        BucketId source,
        String prefix,
        boolean singleKey,
        boolean overwrite,
        List<Restriction> restrictions,
        @Nullable Author author,
        @Nullable UndoFilter filter) {
    /** The request as an argument of an SQL function. */
    static final String SQL = "row(?, ?, ?, ?, ?, ?, ?, ?, ?::text[], ?, ?, ?)::change_request";

    /** What the settings of the target do not allow for new objects. Named as in the SQL and in the contract. */
    public enum Restriction {
        NO_PLAIN_TEXT,
        NO_CUSTOMER_KEYS,
        NO_PUBLIC_ACLS,
        NO_ACLS,

        /** The caller may not set access control lists. */
        NO_GRANTS,

        /** The caller may not dismiss a mass deletion, so its removals count towards one, and it yields to repairs. */
        NO_SILENT_REMOVALS,

        /** Not a setting, but the wish of the caller that a restore keeps new objects. */
        NO_DELETIONS
    }

    /**
     * The edits that an undo takes back.
     *
     * @param by a filter as the SQL function {@code is_by} takes it, or null for all authors
     * @param since exclusive; null is the beginning of the history
     * @param until inclusive; null is the present
     */
    public record UndoFilter(
            @Nullable String by,
            @Nullable PointInTime since,
            @Nullable PointInTime until) {
        @Override
        public String toString() {
            return "by " + (by == null ? "all authors" : by) + (since == null ? "" : " since " + since)
                    + (until == null ? "" : " until " + until);
        }
    }

    /** The source is a bucket at a point in time. */
    public static ChangeRequest restore(BucketId target, BucketId source, String prefix, boolean singleKey) {
        return new ChangeRequest(
                BucketChange.Kind.RESTORE, target, source, prefix, singleKey, true, List.of(), null, null);
    }

    public static ChangeRequest undelete(
            BucketId bucket, @Nullable PointInTime deletedAfter, String prefix, boolean singleKey) {
        BucketId source = new BucketId(bucket.value(), deletedAfter);
        return new ChangeRequest(
                BucketChange.Kind.UNDELETE, bucket, source, prefix, singleKey, true, List.of(), null, null);
    }

    public static ChangeRequest undo(BucketId bucket, UndoFilter filter, String prefix, boolean singleKey) {
        BucketId source = new BucketId(bucket.value(), filter.since());
        return new ChangeRequest(
                BucketChange.Kind.UNDO, bucket, source, prefix, singleKey, false, List.of(), null, filter);
    }

    public static ChangeRequest merge(BucketId target, BucketId branch, boolean overwrite) {
        return new ChangeRequest(BucketChange.Kind.MERGE, target, branch, "", false, overwrite, List.of(), null, null);
    }

    public static ChangeRequest extract(BucketId target, BucketId stagingBucket) {
        return new ChangeRequest(
                BucketChange.Kind.EXTRACT, target, stagingBucket, "", false, true, List.of(), null, null);
    }

    public ChangeRequest with(List<Restriction> further) {
        List<Restriction> all =
                Stream.concat(restrictions.stream(), further.stream()).toList();
        return new ChangeRequest(kind, target, source, prefix, singleKey, overwrite, all, author, filter);
    }

    public ChangeRequest by(@Nullable Author other) {
        return new ChangeRequest(kind, target, source, prefix, singleKey, overwrite, restrictions, other, filter);
    }

    /** Returns the parameters of {@link #SQL}. */
    List<@Nullable Object> parameters() {
        return Arrays.<@Nullable Object>asList(
                kind.name(),
                target.value(),
                SqlValues.pointInTime(target.at()),
                source.value(),
                SqlValues.pointInTime(source.at()),
                prefix,
                singleKey,
                overwrite,
                restrictions.stream().map(Restriction::name).toArray(String[]::new),
                Author.idOf(author),
                filter == null ? null : filter.by(),
                filter == null ? null : SqlValues.pointInTime(filter.until()));
    }
}
