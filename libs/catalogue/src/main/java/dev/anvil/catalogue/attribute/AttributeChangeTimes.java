package dev.anvil.catalogue.attribute;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * When clients changed the settings of a version, so that sites that replicate to each other agree on the latest ones.
 * Null: never since the version was written.
 */
public record AttributeChangeTimes(
        @Nullable Instant tags,
        @Nullable Instant retention,
        @Nullable Instant legalHold) {
    public static final AttributeChangeTimes NONE = new AttributeChangeTimes(null, null, null);

    /** Earlier than any change, and than any time that another store may send. */
    private static final Instant LOCAL_DEFAULT = Instant.EPOCH;

    /**
     * Marks the retention of a replica as the default of its bucket. No client has chosen it for the version, so it is
     * never sent to another store, where it would lock the original. The next change of the retention ends the mark.
     */
    public AttributeChangeTimes withLocalRetention() {
        return new AttributeChangeTimes(tags, LOCAL_DEFAULT, legalHold);
    }

    public boolean hasLocalRetention() {
        return LOCAL_DEFAULT.equals(retention);
    }
}
