package dev.anvil.metadata.rpc;

import static dev.anvil.runtime.failure.IllegalArgumentExceptionTranslator.read;

import dev.anvil.admin.v1.DeleteBucketResponse;
import dev.anvil.admin.v1.ListAllBucketsRequest;
import dev.anvil.admin.v1.ListBucketsResponse;
import dev.anvil.admin.v1.LookUpBucketRequest;
import dev.anvil.admin.v1.UpdateBucketRequest;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.bucket.NewBucket;
import dev.anvil.catalogue.peer.BucketProtoConverter;
import dev.anvil.catalogue.peer.PostgresTextValidator;
import dev.anvil.metadata.Page;
import dev.anvil.metadata.audit.AuditLog;
import dev.anvil.metadata.bucket.BucketSettingsValidator;
import dev.anvil.metadata.bucket.BucketStore;
import dev.anvil.metadata.database.DatabaseSpaceGuard;
import dev.anvil.metadata.database.GlobalComponent;
import dev.anvil.metadata.v1.BucketCatalogueGrpc;
import dev.anvil.metadata.v1.CreateBucketRequest;
import dev.anvil.metadata.v1.DeleteBucketRequest;
import dev.anvil.metadata.v1.ListBucketsRequest;
import dev.anvil.metadata.v1.PutBucketSettingRequest;
import dev.anvil.metadata.v1.ReplaceBucketSettingRequest;
import dev.anvil.model.BucketName;
import dev.anvil.model.RegionName;
import dev.anvil.model.TenantId;
import dev.anvil.runtime.credential.AuditActorContext;
import dev.anvil.status.QuotaProtoConverter;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

@GlobalComponent
final class BucketCatalogueService extends UnaryGrpcService {

    private final BucketStore buckets;
    private final RegionName ownRegion;
    private final AuditLog audit;
    private final DatabaseSpaceGuard space;

    BucketCatalogueService(BucketStore buckets, RegionName ownRegion, AuditLog audit, DatabaseSpaceGuard space) {
        super(BucketCatalogueGrpc.getServiceDescriptor());
        this.space = space;
        this.audit = audit;
        this.buckets = buckets;
        this.ownRegion = ownRegion;
    }

    dev.anvil.admin.v1.Bucket createBucket(CreateBucketRequest request) {
        space.requireForAddition();
        NewBucket newBucket = new NewBucket(
                read(request.getName(), BucketName::new),
                read(request.getTenantId(), TenantId::parse),
                request.getRegion().isEmpty() ? ownRegion : read(request.getRegion(), RegionName::new),
                read(request.getSettingsMap(), BucketSettingsValidator::requireValid));
        Bucket bucket = auditIfNamed("bucket.create", newBucket.name(), "created", () -> buckets.create(newBucket));
        return BucketProtoConverter.message(bucket);
    }

    dev.anvil.admin.v1.Bucket lookUpBucket(LookUpBucketRequest request) {
        return BucketProtoConverter.message(buckets.get(read(request.getName(), BucketName::new)));
    }

    DeleteBucketResponse deleteBucket(DeleteBucketRequest request) {
        BucketName name = read(request.getName(), BucketName::new);
        TenantId owner = read(request.getTenantId(), TenantId::parse);
        DeleteBucketResponse response = auditIfNamed("bucket.delete", name, "deleted", () -> {
            buckets.delete(name, owner);
            return DeleteBucketResponse.getDefaultInstance();
        });
        return response;
    }

    ListBucketsResponse listBuckets(ListBucketsRequest request) {
        Page<Bucket> page = buckets.list(
                read(request.getTenantId(), TenantId::parse),
                PostgresTextValidator.of("the prefix", request.getPrefix()),
                PostgresTextValidator.of("the marker", request.getAfter()),
                ClampedPageSize.of(request.getLimit(), BucketStore.MAX_PAGE));
        ListBucketsResponse.Builder response = ListBucketsResponse.newBuilder().setMore(page.more());
        page.items().forEach(bucket -> response.addBuckets(BucketProtoConverter.message(bucket)));
        return response.build();
    }

    dev.anvil.admin.v1.Bucket putBucketSetting(PutBucketSettingRequest request) {
        return changeSetting(request, _ -> true);
    }

    dev.anvil.admin.v1.Bucket replaceBucketSetting(ReplaceBucketSettingRequest request) {
        Optional<String> expected =
                request.hasExpectedDocument() ? Optional.of(request.getExpectedDocument()) : Optional.empty();
        return changeSetting(request.getChange(), expected::equals);
    }

    private dev.anvil.admin.v1.Bucket changeSetting(
            PutBucketSettingRequest request, Predicate<Optional<String>> isExpected) {
        String setting = read(request.getSetting(), BucketSettingsValidator::requireValidName);
        String document = request.hasDocument() ? request.getDocument() : null;
        if (document != null) {
            space.requireForAddition();
            var _ = read(Map.of(request.getSetting(), document), BucketSettingsValidator::requireValid);
        }
        BucketName name = read(request.getName(), BucketName::new);
        TenantId tenant = request.getTenantId().isEmpty() ? null : read(request.getTenantId(), TenantId::parse);
        Supplier<Bucket> change = () -> buckets.putSetting(name, tenant, setting, document, isExpected);
        String detail = setting + (document == null ? " removed" : request.getPublicPolicy() ? " set, public" : " set");
        Bucket bucket = auditIfNamed("bucket.setting", name, detail, change);
        return BucketProtoConverter.message(bucket);
    }

    /** Changes of buckets consist of several transactions, which must not be joined. */
    private <T> T auditIfNamed(String action, BucketName bucket, String detail, Supplier<T> change) {
        return AuditActorContext.isNamed() ? audit.attempt(action, bucket.value(), detail, change) : change.get();
    }

    ListBucketsResponse listAllBuckets(ListAllBucketsRequest request) {
        Page<Bucket> page = buckets.listAll(
                PostgresTextValidator.of("the tenant", request.getTenant()),
                PostgresTextValidator.of("the prefix", request.getPrefix()),
                PostgresTextValidator.of("the marker", request.getAfter()),
                ClampedPageSize.of(request.getLimit(), BucketStore.MAX_PAGE));
        ListBucketsResponse.Builder response = ListBucketsResponse.newBuilder().setMore(page.more());
        page.items().forEach(bucket -> response.addBuckets(BucketProtoConverter.message(bucket)));
        return response.build();
    }

    dev.anvil.admin.v1.Bucket updateBucket(UpdateBucketRequest request) {
        Bucket bucket = audit.change(
                "bucket.update",
                request.getName(),
                changed -> "quota: " + changed.quotas().own(),
                () -> buckets.setQuota(
                        read(request.getName(), BucketName::new),
                        quota -> QuotaProtoConverter.apply(request.getQuota(), quota)));
        return BucketProtoConverter.message(bucket);
    }
}
