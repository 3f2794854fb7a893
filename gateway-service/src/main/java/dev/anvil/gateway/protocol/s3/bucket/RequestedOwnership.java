package dev.anvil.gateway.protocol.s3.bucket;

import dev.anvil.catalogue.bucket.BucketSetting;
import dev.anvil.gateway.protocol.s3.S3RequestContext;
import dev.anvil.gateway.security.acl.ObjectOwnership;
import dev.anvil.s3.error.S3ErrorException;
import java.util.Map;
import java.util.Optional;

/** The object ownership that a request to create a bucket specifies. */
public final class RequestedOwnership {
    private static final String HEADER = "x-amz-object-ownership";

    private RequestedOwnership() {}

    public static Map<BucketSetting, String> of(S3RequestContext context) {
        String ownership = context.headers().get(HEADER);
        if (ownership == null) {
            return Map.of();
        }
        if (!OwnershipValidator.VALUES.contains(ownership)) {
            throw S3ErrorException.invalidArgument("Invalid " + HEADER + " header: " + ownership, HEADER, ownership);
        }
        return Map.of(BucketSetting.OWNERSHIP, OwnershipValidator.document(ownership));
    }

    /** Returns empty if the request does not specify it. */
    public static Optional<ObjectOwnership> ownership(S3RequestContext context) {
        return context.header(HEADER).flatMap(ObjectOwnership::of);
    }
}
