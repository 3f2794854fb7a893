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

    public static WritePreconditions onTag(@Nullable String ifMatch, @Nullable String ifNoneMatch) {
        return new WritePreconditions(ifMatch, ifNoneMatch, null, null, null);
    }
}
