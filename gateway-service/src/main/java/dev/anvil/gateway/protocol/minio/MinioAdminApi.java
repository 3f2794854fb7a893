package dev.anvil.gateway.protocol.minio;

import dev.anvil.gateway.protocol.s3.S3Response;

/** MinIO's administration API. */
public interface MinioAdminApi {
    /** Returns whether there is an operation with this method and path, such as {@code PUT add-user}. */
    boolean supports(String operation);

    /**
     * Executes an operation.
     *
     * @throws MinioAdminException if the request is refused
     */
    S3Response execute(MinioAdminRequest request);
}
