package dev.anvil.catalogue;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Conditions on the current version, which are checked in the catalogue's transaction. Entity tags are without quotes;
 * "*" matches any.
 */
public record WritePreconditions(
        @Nullable String ifMatch,
        @Nullable String ifNoneMatch,
        @Nullable Instant ifModifiedSince,
        @Nullable Instant ifUnmodifiedSince,
        @Nullable Long ifSize) {
    public static final WritePreconditions NONE = new WritePreconditions(null, null, null, null, null);

    /** Returns these conditions, and those of the others that are of another kind. */
    public WritePreconditions or(WritePreconditions others) {
        return new WritePreconditions(
                ifMatch == null ? others.ifMatch : ifMatch,
                ifNoneMatch == null ? others.ifNoneMatch : ifNoneMatch,
                ifModifiedSince == null ? others.ifModifiedSince : ifModifiedSince,
                ifUnmodifiedSince == null ? others.ifUnmodifiedSince : ifUnmodifiedSince,
                ifSize == null ? others.ifSize : ifSize);
    }

    public static WritePreconditions onTag(@Nullable String ifMatch, @Nullable String ifNoneMatch) {
        return new WritePreconditions(ifMatch, ifNoneMatch, null, null, null);
    }
}
