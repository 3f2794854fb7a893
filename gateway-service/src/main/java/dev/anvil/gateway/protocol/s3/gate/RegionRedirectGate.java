package dev.anvil.gateway.protocol.s3.gate;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.backend.catalogue.RegionDirectory;
import dev.anvil.gateway.protocol.s3.RequestGate;
import dev.anvil.gateway.protocol.s3.S3Operation;
import dev.anvil.gateway.protocol.s3.S3Request;
import dev.anvil.model.RegionName;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/**
 * Redirects requests for buckets of other regions, except for GetBucketLocation and preflight requests. RegionForwarder
 * runs earlier, so this gate receives only the requests that it does not forward.
 */
@Component
@Order(1)
final class RegionRedirectGate implements RequestGate {
    private final RegionName localRegion;
    private final RegionDirectory regions;

    RegionRedirectGate(RegionName localRegion, RegionDirectory regions) {
        this.localRegion = localRegion;
        this.regions = regions;
    }

    @Override
    public void check(S3Request request) {
        if (request instanceof S3Request.WithBucket target) {
            check(request.context().operation(), target.bucket());
        }
    }

    private void check(S3Operation operation, Bucket bucket) {
        if (bucket.region().equals(localRegion) || operation.isAnsweredInAnyRegion()) {
            return;
        }
        S3ErrorException redirect = new S3ErrorException(S3ErrorCode.PERMANENT_REDIRECT)
                .with("Bucket", bucket.name().value())
                .withHeader("x-amz-bucket-region", bucket.region().value());
        regions.endpointOf(bucket.region()).ifPresent(endpoint -> redirect.with("Endpoint", endpoint));
        throw redirect;
    }
}
