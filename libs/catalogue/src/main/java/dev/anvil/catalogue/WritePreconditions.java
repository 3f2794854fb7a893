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

    /**
     * Requires that a version is still the one that a listing has returned. The catalogue takes a whole second for the
     * time of a client, which would also match later versions of that second.
     */
    public static WritePreconditions unchanged(@Nullable String etag, Instant modified) {
        Instant time = modified.getNano() == 0 ? modified.plusMillis(1) : modified;
        return new WritePreconditions(etag, null, null, time, null);
    }
}
