package dev.anvil.gateway.background.replication;

import dev.anvil.catalogue.bucket.ReplicationTarget;
import dev.anvil.gateway.backend.outbound.OutboundHttpClient;
import dev.anvil.model.FailureMessage;
import dev.anvil.runtime.failure.ServiceFailure;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import org.apache.hc.client5.http.classic.methods.HttpGet;
import org.apache.hc.core5.http.HttpResponse;
import org.springframework.stereotype.Component;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.ObjectLockEnabled;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Checks that versions can be copied to a bucket of another store, and creates the bucket if it does not exist. */
@Component
public final class TargetBucketPreparer {
    private static final int OK = 200;
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;
    private static final Duration HEALTH_TIMEOUT = Duration.ofSeconds(10);

    private final TargetClients clients;

    TargetBucketPreparer(TargetClients clients) {
        this.clients = clients;
    }

    /**
     * Returns the target with what is known about the other store.
     *
     * @param lock whether the target needs object lock
     */
    public ReplicationTarget prepare(ReplicationTarget target, boolean lock) {
        S3Client client = clients.clientOf(target);
        try {
            if (!exists(client, target.bucket())) {
                client.createBucket(request -> request.bucket(target.bucket()).objectLockEnabledForBucket(lock));
                client.putBucketVersioning(request -> request.bucket(target.bucket())
                        .versioningConfiguration(versioning -> versioning.status(BucketVersioningStatus.ENABLED)));
            } else if (client.getBucketVersioning(request -> request.bucket(target.bucket()))
                            .status()
                    != BucketVersioningStatus.ENABLED) {
                throw ServiceFailure.invalid(
                        target + " has no versioning, which replication requires: enable it first");
            } else if (lock && !hasObjectLock(client, target.bucket())) {
                throw ServiceFailure.invalid(
                        target + " has no object lock, which copies of locked versions require: enable it first");
            }
            return new ReplicationTarget(
                    target.endpoint(),
                    target.bucket(),
                    target.region(),
                    target.accessKey(),
                    target.secretKey(),
                    keepsVersionIds(target.endpoint()));
        } catch (SdkException e) {
            throw ServiceFailure.invalid("cannot use " + target + ": " + ReplicationErrorClassifier.describe(e));
        }
    }

    private static boolean exists(S3Client client, String bucket) {
        try {
            var _ = client.headBucket(request -> request.bucket(bucket));
            return true;
        } catch (S3Exception e) {
            if (e.statusCode() == NOT_FOUND) {
                return false;
            }
            // The response to HEAD has no error code.
            if (e.statusCode() == FORBIDDEN) {
                throw ServiceFailure.invalid("the other store refuses access to bucket '" + bucket
                        + "': check the access key, its secret and its permissions");
            }
            throw e;
        }
    }

    private static boolean hasObjectLock(S3Client client, String bucket) {
        try {
            return client.getObjectLockConfiguration(request -> request.bucket(bucket))
                    .objectLockConfiguration()
                    .objectLockEnabled()
                    .equals(ObjectLockEnabled.ENABLED);
        } catch (S3Exception e) {
            if (e.statusCode() == NOT_FOUND) {
                return false;
            }
            throw e;
        }
    }

    /** Anvil and MinIO keep them. MinIO recognizes stores that do by the same request. */
    private boolean keepsVersionIds(URI endpoint) {
        try (OutboundHttpClient http = clients.newHttpClient(HEALTH_TIMEOUT)) {
            return http.send(new HttpGet(endpoint.resolve("/minio/health/live")), HttpResponse::getCode) == OK;
        } catch (IOException e) {
            throw ServiceFailure.invalid("cannot reach " + endpoint + ": " + FailureMessage.of(e));
        }
    }
}
