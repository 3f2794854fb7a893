package dev.anvil.gateway.protocol.s3.bucket;

import static dev.anvil.gateway.protocol.s3.S3OperationHandler.onBucket;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.bucket.BucketSetting;
import dev.anvil.gateway.protocol.s3.S3Operation;
import dev.anvil.gateway.protocol.s3.S3OperationHandler;
import dev.anvil.gateway.protocol.s3.S3OperationProvider;
import dev.anvil.gateway.protocol.s3.S3Request;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.gateway.security.auth.BucketAccessControl;
import dev.anvil.policy.MalformedPolicyException;
import dev.anvil.policy.Policy;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.springframework.stereotype.Component;

/** Serves GetBucketPolicy, PutBucketPolicy, DeleteBucketPolicy and GetBucketPolicyStatus. */
@Component
final class BucketPolicyOperations implements S3OperationProvider {
    private final BucketSettingStore settings;

    BucketPolicyOperations(BucketSettingStore settings) {
        this.settings = settings;
    }

    @Override
    public List<S3OperationHandler> handlers() {
        return List.of(
                onBucket(S3Operation.GET_BUCKET_POLICY, this::get),
                onBucket(S3Operation.PUT_BUCKET_POLICY, this::put),
                onBucket(S3Operation.DELETE_BUCKET_POLICY, this::delete),
                onBucket(S3Operation.GET_BUCKET_POLICY_STATUS, this::getStatus));
    }

    /** Returns the policy exactly as it was set. */
    private S3Response get(S3Request.OfBucket request) {
        String policy = settings.require(request, BucketSetting.POLICY, S3ErrorCode.NO_SUCH_BUCKET_POLICY);
        return S3Response.ok().header("Content-Type", "application/json").text(policy);
    }

    /** Checks the policy against the public access block. */
    private S3Response put(S3Request.OfBucket request) {
        String document = new String(settings.body(request), StandardCharsets.UTF_8);
        Bucket bucket = settings.current(request);
        Policy policy = parse(document, bucket);
        if (BucketAccessControl.of(bucket).publicAccessBlock().blockPublicPolicy() && policy.isPublic()) {
            throw new S3ErrorException(
                    S3ErrorCode.ACCESS_DENIED,
                    "The policy would make the bucket public, but its public access block does not allow this.");
        }
        settings.put(request, BucketSetting.POLICY, document);
        return S3Response.noContent();
    }

    static Policy parse(String document, Bucket bucket) {
        try {
            return Policy.ofBucket(document, bucket.name().value());
        } catch (MalformedPolicyException e) {
            throw new S3ErrorException(S3ErrorCode.MALFORMED_POLICY, e.explanation());
        }
    }

    /** Succeeds if there is no policy. */
    private S3Response delete(S3Request.OfBucket request) {
        settings.remove(request, BucketSetting.POLICY);
        return S3Response.noContent();
    }

    /** Returns whether the bucket is public by its policy or its access control list. */
    private S3Response getStatus(S3Request.OfBucket request) {
        boolean isPublic = BucketAccessControl.of(settings.current(request)).isPublic();
        return S3Response.ok()
                .xml(xml -> xml.openRoot("PolicyStatus")
                        .element("IsPublic", isPublic)
                        .close());
    }
}
