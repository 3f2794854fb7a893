package dev.anvil.gateway.peer;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.anvil.admin.v1.LookUpBucketRequest;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.bucket.BucketSetting;
import dev.anvil.catalogue.bucket.NewBucket;
import dev.anvil.catalogue.peer.BucketProtoConverter;
import dev.anvil.catalogue.peer.CatalogueCallExecutor;
import dev.anvil.gateway.backend.catalogue.BucketCatalogue;
import dev.anvil.gateway.backend.catalogue.BucketPage;
import dev.anvil.gateway.backend.sharedcache.SharedCache;
import dev.anvil.metadata.v1.BucketCatalogueGrpc;
import dev.anvil.metadata.v1.BucketCatalogueGrpc.BucketCatalogueBlockingStub;
import dev.anvil.metadata.v1.CreateBucketRequest;
import dev.anvil.metadata.v1.DeleteBucketRequest;
import dev.anvil.metadata.v1.ListBucketsRequest;
import dev.anvil.metadata.v1.PutBucketSettingRequest;
import dev.anvil.metadata.v1.ReplaceBucketSettingRequest;
import dev.anvil.model.BucketName;
import dev.anvil.model.TenantId;
import dev.anvil.policy.PublicReadPolicyEditor;
import dev.anvil.runtime.credential.AuditActorContext;
import dev.anvil.runtime.failure.ServiceFailure;
import io.grpc.Channel;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Accesses buckets through the metadata service. */
@Component
final class GrpcBucketCatalogue implements BucketCatalogue {
    private final BucketCatalogueBlockingStub stub;
    private final SharedCache sharedCache;

    GrpcBucketCatalogue(Channel channel, @Nullable SharedCache sharedCache) {
        this.sharedCache = Objects.requireNonNullElse(sharedCache, SharedCache.NONE);
        this.stub = BucketCatalogueGrpc.newBlockingStub(channel);
    }

    @Override
    public Bucket create(NewBucket bucket, String caller) {
        var request = CreateBucketRequest.newBuilder()
                .setName(bucket.name().value())
                .setTenantId(bucket.tenant().toString())
                .setRegion(bucket.region().value())
                .putAllSettings(bucket.settings());
        return BucketProtoConverter.bucket(
                CatalogueCallExecutor.callOnce(() -> stubFor(caller).createBucket(request.build())));
    }

    @Override
    public Optional<Bucket> find(BucketName name) {
        LookUpBucketRequest request =
                LookUpBucketRequest.newBuilder().setName(name.value()).build();
        try {
            byte[] response = sharedCache.find(
                    SharedCache.Kind.BUCKET,
                    name.value(),
                    () -> CatalogueCallExecutor.callWithRetries(() -> stub.lookUpBucket(request))
                            .toByteArray());
            return Optional.of(BucketProtoConverter.bucket(dev.anvil.admin.v1.Bucket.parseFrom(response)));
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("invalid bucket in the response of the metadata service", e);
        } catch (ServiceFailure e) {
            if (e.kind() == ServiceFailure.Kind.NOT_FOUND) {
                return Optional.empty();
            }
            throw e;
        }
    }

    @Override
    public void delete(BucketName name, TenantId tenant, String caller) {
        DeleteBucketRequest request = DeleteBucketRequest.newBuilder()
                .setName(name.value())
                .setTenantId(tenant.toString())
                .build();
        CatalogueCallExecutor.callOnce(() -> stubFor(caller).deleteBucket(request));
    }

    @Override
    public BucketPage list(TenantId tenant, String prefix, String after, int limit) {
        ListBucketsRequest request = ListBucketsRequest.newBuilder()
                .setTenantId(tenant.toString())
                .setPrefix(prefix)
                .setAfter(after)
                .setLimit(limit)
                .build();
        var response = CatalogueCallExecutor.callWithRetries(() -> stub.listBuckets(request));
        return new BucketPage(
                response.getBucketsList().stream()
                        .map(BucketProtoConverter::bucket)
                        .toList(),
                response.getMore());
    }

    @Override
    public Bucket putSetting(
            BucketName name, TenantId tenant, BucketSetting setting, @Nullable String document, String caller) {
        PutBucketSettingRequest request = change(name, tenant, setting, document);
        return BucketProtoConverter.bucket(
                CatalogueCallExecutor.callOnce(() -> stubFor(caller).putBucketSetting(request)));
    }

    @Override
    public Bucket replaceSetting(Bucket read, BucketSetting setting, @Nullable String document, String caller) {
        var request = ReplaceBucketSettingRequest.newBuilder()
                .setChange(change(read.name(), read.tenant(), setting, document));
        read.setting(setting).ifPresent(request::setExpectedDocument);
        return BucketProtoConverter.bucket(
                CatalogueCallExecutor.callOnce(() -> stubFor(caller).replaceBucketSetting(request.build())));
    }

    private static PutBucketSettingRequest change(
            BucketName name, TenantId tenant, BucketSetting setting, @Nullable String document) {
        var request = PutBucketSettingRequest.newBuilder()
                .setName(name.value())
                .setTenantId(tenant.toString())
                .setSetting(setting.documentName());
        if (document != null) {
            request.setDocument(document)
                    .setPublicPolicy(
                            setting == BucketSetting.POLICY && PublicReadPolicyEditor.isPublic(document, name));
        }
        return request.build();
    }

    private BucketCatalogueBlockingStub stubFor(String caller) {
        return stub.withInterceptors(AuditActorContext.clientInterceptor(caller));
    }
}
