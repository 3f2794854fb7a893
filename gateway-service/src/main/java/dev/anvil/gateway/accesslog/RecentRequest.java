package dev.anvil.gateway.accesslog;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.auth.Caller;
import org.jspecify.annotations.Nullable;

/**
 * What is known about a completed request. It has neither headers nor the query, which can contain credentials.
 *
 * @param caller null if the signature was not accepted
 * @param bucket the bucket, if it was looked up
 * @param bucketName as the client sent it, or empty
 * @param key the key of the object or the prefix of a listing, or empty
 * @param message the message of the error, or empty
 */
public record RecentRequest(
        GatewayAccessLogEntry entry,
        @Nullable Caller caller,
        @Nullable Bucket bucket,
        String bucketName,
        String key,
        String message) {}
