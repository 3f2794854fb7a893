package dev.anvil.catalogue;

import dev.anvil.model.ETag;
import java.time.Instant;

/**
 * Tells apart the writes of a bucket without versioning, which all have the same version id.
 *
 * @param modified in milliseconds
 */
public record VersionFingerprint(ETag etag, Instant modified) {}
