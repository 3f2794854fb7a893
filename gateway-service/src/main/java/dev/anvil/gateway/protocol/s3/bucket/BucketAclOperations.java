package dev.anvil.gateway.protocol.s3.bucket;

import static dev.anvil.gateway.protocol.s3.S3OperationHandler.onBucket;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.bucket.BucketSetting;
import dev.anvil.gateway.protocol.s3.S3Operation;
import dev.anvil.gateway.protocol.s3.S3OperationHandler;
import dev.anvil.gateway.protocol.s3.S3OperationProvider;
import dev.anvil.gateway.protocol.s3.S3Request;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.gateway.protocol.s3.acl.AclXml;
import dev.anvil.gateway.protocol.s3.acl.RequestedAclResolver;
import dev.anvil.gateway.security.acl.Acl;
import dev.anvil.gateway.security.acl.AclJsonCodec;
import dev.anvil.gateway.security.auth.BucketAccessControl;
import java.util.List;
import org.springframework.stereotype.Component;

/** Serves GetBucketAcl and PutBucketAcl. */
@Component
final class BucketAclOperations implements S3OperationProvider {
    private final BucketSettingStore settings;
    private final RequestedAclResolver acls;

    BucketAclOperations(BucketSettingStore settings, RequestedAclResolver acls) {
        this.settings = settings;
        this.acls = acls;
    }

    @Override
    public List<S3OperationHandler> handlers() {
        return List.of(
                onBucket(S3Operation.GET_BUCKET_ACL, this::get), onBucket(S3Operation.PUT_BUCKET_ACL, this::put));
    }

    /** If lists are disabled, the response grants full control to the bucket's owner. */
    private S3Response get(S3Request.OfBucket request) {
        Bucket bucket = settings.current(request);
        BucketAccessControl accessControl = BucketAccessControl.of(bucket);
        return AclXml.response(
                accessControl.ignoresAcls() ? Acl.privateTo(BucketAccessControl.owner(bucket)) : accessControl.acl());
    }

    private S3Response put(S3Request.OfBucket request) {
        settings.put(
                request, BucketSetting.ACL, AclJsonCodec.encode(acls.ofBucket(request.context(), request.bucket())));
        return S3Response.ok();
    }
}
