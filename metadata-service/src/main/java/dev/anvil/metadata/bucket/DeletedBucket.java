package dev.anvil.metadata.bucket;

import dev.anvil.model.BucketName;
import java.time.Instant;

/**
 * A bucket that was deleted.
 *
 * @param expires until then it can be brought back
 */
public record DeletedBucket(BucketName name, Instant deleted, Instant expires) {}
