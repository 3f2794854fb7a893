package dev.anvil.gateway.protocol.s3.gate;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.backend.catalogue.Tenant;
import dev.anvil.gateway.backend.catalogue.TenantSource;
import dev.anvil.gateway.protocol.s3.RequestGate;
import dev.anvil.gateway.protocol.s3.S3Request;
import dev.anvil.gateway.protocol.s3.S3RequestContext;
import dev.anvil.gateway.protocol.s3.TenantBucketName;
import dev.anvil.model.PointInTime;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/** Verifies the tenant in bucket names of the form {@code TENANT:BUCKET}. */
@Component
@Order(0)
final class TenantQualifiedBucketGate implements RequestGate {
    private final TenantSource tenants;

    TenantQualifiedBucketGate(TenantSource tenants) {
        this.tenants = tenants;
    }

    @Override
    public void check(S3Request request) {
        switch (request) {
            case S3Request.OfAccount _ -> {}
            case S3Request.OfNewBucket newBucketRequest -> {
                String tenant = tenant(newBucketRequest.context());
                if (!tenant.isEmpty()
                        && !tenant.equals(
                                newBucketRequest.context().user().tenant().name())) {
                    throw new S3ErrorException(S3ErrorCode.ACCESS_DENIED);
                }
            }
            case S3Request.WithBucket target -> check(request.context(), target.bucket());
        }
    }

    private void check(S3RequestContext context, Bucket bucket) {
        String host = context.origin().host();
        if (host.startsWith(bucket.name() + ".") || host.startsWith(bucket.name() + PointInTime.SEPARATOR)) {
            // The host contains the bucket, so the path is a key.
            return;
        }
        String tenant = tenant(context);
        boolean isOwner = tenant.isEmpty()
                || tenants.findByCanonicalId(bucket.ownerId())
                        .map(Tenant::name)
                        .filter(tenant::equals)
                        .isPresent();
        if (!isOwner) {
            throw new S3ErrorException(S3ErrorCode.NO_SUCH_BUCKET).with("BucketName", tenant + ":" + bucket.name());
        }
    }

    /** Returns the tenant in the path, or an empty text. Only decodes paths that can contain a colon. */
    private static String tenant(S3RequestContext context) {
        String path = context.origin().path();
        boolean possible = path.indexOf(':') >= 0 || path.contains("%3A") || path.contains("%3a");
        return possible ? TenantBucketName.of(context).tenant() : "";
    }
}
