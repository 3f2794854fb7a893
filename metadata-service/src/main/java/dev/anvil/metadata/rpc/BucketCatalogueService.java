package dev.anvil.metadata.rpc;

import static dev.anvil.metadata.rpc.UnaryCalls.respond;
import static dev.anvil.runtime.failure.RequestArguments.read;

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
import dev.anvil.metadata.database.ConditionalOnGlobalDatabase;
import dev.anvil.metadata.database.DatabaseSpaceGuard;
import dev.anvil.metadata.v1.BucketCatalogueGrpc.BucketCatalogueImplBase;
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
import io.grpc.stub.StreamObserver;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.springframework.grpc.server.service.GrpcService;

@GrpcService
@ConditionalOnGlobalDatabase
final class BucketCatalogueService extends BucketCatalogueImplBase {

    private final BucketStore buckets;
    private final RegionName ownRegion;
    private final AuditLog audit;
    private final DatabaseSpaceGuard space;

    BucketCatalogueService(BucketStore buckets, RegionName ownRegion, AuditLog audit, DatabaseSpaceGuard space) {
        this.space = space;
        this.audit = audit;
        this.buckets = buckets;
        this.ownRegion = ownRegion;
    }

    @Override
    public void createBucket(CreateBucketRequest request, StreamObserver<dev.anvil.admin.v1.Bucket> observer) {
        respond(observer, () -> {
            space.requireForAddition();
            NewBucket newBucket = new NewBucket(
                    read(request.getName(), BucketName::new),
                    read(request.getTenantId(), TenantId::parse),
                    request.getRegion().isEmpty() ? ownRegion : read(request.getRegion(), RegionName::new),
                    read(request.getSettingsMap(), BucketSettingsValidator::requireValid));
            Bucket bucket = auditIfNamed("bucket.create", newBucket.name(), "created", () -> buckets.create(newBucket));
            return BucketProtoConverter.message(bucket);
        });
    }

    @Override
    public void lookUpBucket(LookUpBucketRequest request, StreamObserver<dev.anvil.admin.v1.Bucket> observer) {
        respond(observer, () -> BucketProtoConverter.message(buckets.get(read(request.getName(), BucketName::new))));
    }

    @Override
    public void deleteBucket(DeleteBucketRequest request, StreamObserver<DeleteBucketResponse> observer) {
        respond(observer, () -> {
            BucketName name = read(request.getName(), BucketName::new);
            TenantId owner = read(request.getTenantId(), TenantId::parse);
            DeleteBucketResponse response = auditIfNamed("bucket.delete", name, "deleted", () -> {
                buckets.delete(name, owner);
                return DeleteBucketResponse.getDefaultInstance();
            });
            return response;
        });
    }

    @Override
    public void listBuckets(ListBucketsRequest request, StreamObserver<ListBucketsResponse> observer) {
        respond(observer, () -> {
            Page<Bucket> page = buckets.list(
                    read(request.getTenantId(), TenantId::parse),
                    PostgresTextValidator.of("the prefix", request.getPrefix()),
                    PostgresTextValidator.of("the marker", request.getAfter()),
                    ClampedPageSize.of(request.getLimit(), BucketStore.MAX_PAGE));
            ListBucketsResponse.Builder response =
                    ListBucketsResponse.newBuilder().setMore(page.more());
            page.items().forEach(bucket -> response.addBuckets(BucketProtoConverter.message(bucket)));
            return response.build();
        });
    }

    @Override
    public void putBucketSetting(PutBucketSettingRequest request, StreamObserver<dev.anvil.admin.v1.Bucket> observer) {
        respond(observer, () -> changeSetting(request, _ -> true));
    }

    @Override
    public void replaceBucketSetting(
            ReplaceBucketSettingRequest request, StreamObserver<dev.anvil.admin.v1.Bucket> observer) {
        respond(observer, () -> {
            Optional<String> expected =
                    request.hasExpectedDocument() ? Optional.of(request.getExpectedDocument()) : Optional.empty();
            return changeSetting(request.getChange(), expected::equals);
        });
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

    @Override
    public void listAllBuckets(ListAllBucketsRequest request, StreamObserver<ListBucketsResponse> observer) {
        respond(observer, () -> {
            Page<Bucket> page = buckets.listAll(
                    PostgresTextValidator.of("the tenant", request.getTenant()),
                    PostgresTextValidator.of("the prefix", request.getPrefix()),
                    PostgresTextValidator.of("the marker", request.getAfter()),
                    ClampedPageSize.of(request.getLimit(), BucketStore.MAX_PAGE));
            ListBucketsResponse.Builder response =
                    ListBucketsResponse.newBuilder().setMore(page.more());
            page.items().forEach(bucket -> response.addBuckets(BucketProtoConverter.message(bucket)));
            return response.build();
        });
    }

    @Override
    public void updateBucket(UpdateBucketRequest request, StreamObserver<dev.anvil.admin.v1.Bucket> observer) {
        respond(observer, () -> {
            Bucket bucket = audit.change(
                    "bucket.update",
                    request.getName(),
                    changed -> "quota: " + changed.quotas().own(),
                    () -> buckets.setQuota(
                            read(request.getName(), BucketName::new),
                            quota -> QuotaProtoConverter.apply(request.getQuota(), quota)));
            return BucketProtoConverter.message(bucket);
        });
    }
}
