package dev.anvil.gateway.protocol.s3.bucket;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.bucket.BucketSetting;
import dev.anvil.gateway.protocol.s3.RequestGate;
import dev.anvil.gateway.protocol.s3.S3Request;
import dev.anvil.gateway.protocol.s3.S3RequestContext;
import dev.anvil.gateway.security.auth.Authorizer;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import org.springframework.stereotype.Component;

/**
 * For buckets with requester pays, refuses requests of other tenants without {@code x-amz-request-payer}. Nothing is
 * billed, but clients behave as on AWS.
 */
@Component
final class RequesterPaysGate implements RequestGate {
    static final String OWNER = "BucketOwner";
    static final String REQUESTER = "Requester";
    private static final String REQUEST_PAYER = "x-amz-request-payer";

    @Override
    public void check(S3Request request) {
        if (request instanceof S3Request.WithBucket target) {
            check(request.context(), target.bucket());
        }
    }

    static String payerOf(Bucket bucket) {
        return bucket.setting(BucketSetting.REQUEST_PAYMENT).orElse(OWNER);
    }

    private static void check(S3RequestContext context, Bucket bucket) {
        boolean accepted = context.header(REQUEST_PAYER)
                .or(() -> context.parameter(REQUEST_PAYER))
                .filter("requester"::equals)
                .isPresent();
        if (payerOf(bucket).equals(REQUESTER) && !Authorizer.isBucketOwner(context.caller(), bucket) && !accepted) {
            throw new S3ErrorException(
                    S3ErrorCode.ACCESS_DENIED,
                    "The requester pays for requests to this bucket. Confirm it with the header x-amz-request-payer: requester.");
        }
    }
}
