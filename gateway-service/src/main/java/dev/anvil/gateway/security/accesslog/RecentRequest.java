package dev.anvil.gateway.security.accesslog;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.security.auth.Caller;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What is known about a completed request. It has neither the values of headers nor the query, which can contain
 * credentials.
 *
 * @param caller null if the signature was not accepted
 * @param refusedAccessKey the id of the key whose signature was not accepted, or empty
 * @param bucket the bucket, if it was looked up
 * @param bucketName as the client sent it, or empty
 * @param key the key of the object or the prefix of a listing, or empty
 * @param message the message of the error, or empty
 * @param ignoredHeaders the names of the headers that had no effect
 */
public record RecentRequest(
        GatewayAccessLogEntry entry,
        @Nullable Caller caller,
        String refusedAccessKey,
        @Nullable Bucket bucket,
        String bucketName,
        String key,
        String message,
        List<String> ignoredHeaders) {}
