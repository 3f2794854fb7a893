package dev.anvil.signature;

import org.jspecify.annotations.Nullable;

/** Finds the secrets of an access key and its owner, of type {@code O}. */
public interface AccessKeyLookup<O> {
    /**
     * @param token the session token of the request, if there is one
     * @throws dev.anvil.s3.error.S3ErrorException if the key or the token is unknown
     */
    AccessKey<O> find(String accessKeyId, @Nullable String token);
}
