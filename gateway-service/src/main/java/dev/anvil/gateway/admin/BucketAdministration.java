package dev.anvil.gateway.admin;

import dev.anvil.admin.v1.Bucket;
import dev.anvil.admin.v1.CreateTenantBucketRequest;
import dev.anvil.admin.v1.DeleteBucketResponse;
import dev.anvil.admin.v1.LookUpBucketRequest;
import dev.anvil.admin.v1.SetBucketPublicAccessRequest;
import dev.anvil.admin.v1.UpdateBucketRequest;
import dev.anvil.catalogue.bucket.BucketSetting;
import dev.anvil.gateway.backend.cache.InvalidationListeners;
import dev.anvil.metadata.v1.CreateBucketRequest;
import dev.anvil.metadata.v1.DeleteBucketRequest;
import dev.anvil.metadata.v1.PutBucketSettingRequest;
import dev.anvil.model.BucketName;
import dev.anvil.policy.PublicReadPolicyEditor;
import org.springframework.stereotype.Component;

/** Changes the buckets of any tenant, and removes them from the cache of this gateway. */
@Component
final class BucketAdministration {
    private final AdminBackendClients backends;
    private final InvalidationListeners listeners;

    BucketAdministration(AdminBackendClients backends, InvalidationListeners listeners) {
        this.backends = backends;
        this.listeners = listeners;
    }

    Bucket create(CreateTenantBucketRequest request) {
        return invalidate(backends.buckets()
                .createBucket(CreateBucketRequest.newBuilder()
                        .setName(request.getName())
                        .setTenantId(backends.tenant(request.getTenant()).getTenantId())
                        .setRegion(request.getRegion())
                        .build()));
    }

    Bucket update(UpdateBucketRequest request) {
        return invalidate(backends.buckets().updateBucket(request));
    }

    Bucket setPublicAccess(SetBucketPublicAccessRequest request) {
        Bucket bucket = backends.bucket(request.getName());
        String policy = PublicReadPolicyEditor.change(
                bucket.getSettingsMap().get(BucketSetting.POLICY.documentName()),
                new BucketName(bucket.getName()),
                request.getPublic());
        var setting = PutBucketSettingRequest.newBuilder()
                .setName(request.getName())
                .setSetting(BucketSetting.POLICY.documentName());
        if (policy != null) {
            setting.setDocument(policy).setPublicPolicy(request.getPublic());
        }
        return invalidate(backends.buckets().putBucketSetting(setting.build()));
    }

    Bucket deletePolicy(LookUpBucketRequest request) {
        return invalidate(backends.buckets()
                .putBucketSetting(PutBucketSettingRequest.newBuilder()
                        .setName(request.getName())
                        .setSetting(BucketSetting.POLICY.documentName())
                        .build()));
    }

    DeleteBucketResponse delete(LookUpBucketRequest request) {
        Bucket bucket = backends.buckets().lookUpBucket(request);
        DeleteBucketResponse response = backends.buckets()
                .deleteBucket(DeleteBucketRequest.newBuilder()
                        .setName(bucket.getName())
                        .setTenantId(bucket.getTenantId())
                        .build());
        invalidate(bucket);
        return response;
    }

    private Bucket invalidate(Bucket bucket) {
        listeners.bucketChanged(new BucketName(bucket.getName()));
        return bucket;
    }
}
