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
}
