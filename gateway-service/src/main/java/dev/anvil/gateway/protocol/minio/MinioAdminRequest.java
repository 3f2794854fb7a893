package dev.anvil.gateway.protocol.minio;

import dev.anvil.gateway.protocol.s3.RequestOrigin;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.s3.http.QueryParameters;
import dev.anvil.signature.AccessKey;
import java.time.Instant;

/**
 * A request to MinIO's administration API with a valid signature.
 *
 * @param operation the method and the path after the version, such as {@code PUT add-user}
 * @param key the access key that made the signature, with only the secret that it used
 */
@SuppressWarnings("ArrayRecordComponent") // requests are not compared
public record MinioAdminRequest(
        String requestId,
        Instant received,
        RequestOrigin origin,
        String operation,
        QueryParameters parameters,
        byte[] body,
        AccessKey<Caller.User> key) {}
