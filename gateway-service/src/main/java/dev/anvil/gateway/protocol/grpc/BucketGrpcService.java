package dev.anvil.gateway.protocol.grpc;

import static dev.anvil.runtime.failure.RequestArguments.read;

import dev.anvil.admin.v1.Usage;
import dev.anvil.api.v1.BucketServiceGrpc.BucketServiceImplBase;
import dev.anvil.api.v1.CreateBucketRequest;
import dev.anvil.api.v1.CreateBucketResponse;
import dev.anvil.api.v1.DeleteBucketRequest;
import dev.anvil.api.v1.DeleteBucketResponse;
import dev.anvil.api.v1.DescribeBucketRequest;
import dev.anvil.api.v1.DescribeBucketResponse;
import dev.anvil.api.v1.ListAllowedFoldersRequest;
import dev.anvil.api.v1.ListAllowedFoldersResponse;
import dev.anvil.api.v1.ListBucketsRequest;
import dev.anvil.api.v1.ListBucketsResponse;
import dev.anvil.api.v1.SetPublicAccessRequest;
import dev.anvil.api.v1.SetPublicAccessResponse;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.bucket.BucketSetting;
import dev.anvil.catalogue.bucket.NewBucket;
import dev.anvil.gateway.backend.cache.InvalidationListeners;
import dev.anvil.gateway.backend.catalogue.BucketCatalogue;
import dev.anvil.gateway.backend.catalogue.BucketPage;
import dev.anvil.gateway.protocol.s3.header.PageTokenCodec;
import dev.anvil.gateway.security.admission.UsageReader;
import dev.anvil.gateway.security.auth.Authorizer;
import dev.anvil.gateway.security.auth.Resource;
import dev.anvil.gateway.security.auth.ShortAction;
import dev.anvil.model.BucketName;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.RegionName;
import dev.anvil.policy.PublicReadPolicyEditor;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.message.ProtoTimestamps;
import io.grpc.stub.StreamObserver;
import java.util.Arrays;
import java.util.Map;
import org.springframework.grpc.server.service.GrpcService;

/** Creates, lists and deletes buckets. */
@GrpcService
final class BucketGrpcService extends BucketServiceImplBase {
    private static final int MAX_PAGE = 1000;

    private final BucketCatalogue catalogue;
    private final AuthorizingBucketLookup buckets;
    private final Authorizer authorizer;
    private final InvalidationListeners listeners;
    private final UsageReader usage;
    private final RegionName region;

    BucketGrpcService(
            BucketCatalogue catalogue,
            AuthorizingBucketLookup buckets,
            Authorizer authorizer,
            InvalidationListeners listeners,
            UsageReader usage,
            RegionName region) {
        this.catalogue = catalogue;
        this.buckets = buckets;
        this.authorizer = authorizer;
        this.listeners = listeners;
        this.usage = usage;
        this.region = region;
    }

    @Override
    public void createBucket(CreateBucketRequest request, StreamObserver<CreateBucketResponse> observer) {
        GrpcResponses.respond(observer, () -> {
            ApiCaller caller = ApiCaller.current();
            BucketName name = read(request.getBucketName(), BucketName::new);
            caller.require(authorizer, ShortAction.BUCKET_CREATE, new Resource.NewBucket(name));
            requireLocalRegion(request.getRegion());
            catalogue.create(new NewBucket(name, caller.user().tenant().id(), region, Map.of()), caller.description());
            listeners.bucketChanged(name);
            return CreateBucketResponse.getDefaultInstance();
        });
    }

    private void requireLocalRegion(String requested) {
        if (!requested.isEmpty() && !requested.equals(region.value())) {
            throw ServiceFailure.invalid(
                    "this gateway creates buckets in region '" + region + "': use a gateway of '" + requested + "'");
        }
    }

    @Override
    public void deleteBucket(DeleteBucketRequest request, StreamObserver<DeleteBucketResponse> observer) {
        GrpcResponses.respond(observer, () -> {
            Bucket bucket =
                    buckets.authorizeBucket(ApiCaller.current(), ShortAction.BUCKET_DELETE, request.getBucketName());
            try {
                catalogue.delete(
                        bucket.name(), bucket.tenant(), ApiCaller.current().description());
            } finally {
                listeners.bucketChanged(bucket.name());
            }
            return DeleteBucketResponse.getDefaultInstance();
        });
    }

    @Override
    public void setPublicAccess(SetPublicAccessRequest request, StreamObserver<SetPublicAccessResponse> observer) {
        GrpcResponses.respond(observer, () -> {
            Bucket bucket =
                    buckets.authorizeBucket(ApiCaller.current(), ShortAction.BUCKET_WRITE, request.getBucketName());
            if (request.getPublic()
                    && authorizer.accessControlOf(bucket).publicAccessBlock().blockPublicPolicy()) {
                throw RefusalReason.ACCESS_DENIED.failure(
                        "the public access block of bucket '" + bucket.name() + "' does not allow public access");
            }
            try {
                // The cached bucket may have an earlier policy.
                String policy = catalogue
                        .find(bucket.name())
                        .flatMap(found -> found.setting(BucketSetting.POLICY))
                        .orElse(null);
                catalogue.putSetting(
                        bucket.name(),
                        bucket.tenant(),
                        BucketSetting.POLICY,
                        PublicReadPolicyEditor.change(
                                policy, bucket.name(), request.getPublic(), !request.getWithoutListing()),
                        ApiCaller.current().description());
            } finally {
                listeners.bucketChanged(bucket.name());
            }
            return SetPublicAccessResponse.getDefaultInstance();
        });
    }

    @Override
    public void describeBucket(DescribeBucketRequest request, StreamObserver<DescribeBucketResponse> observer) {
        GrpcResponses.respond(observer, () -> describe(ApiCaller.current(), request));
    }

    private DescribeBucketResponse describe(ApiCaller caller, DescribeBucketRequest request) {
        ObjectKey exampleKey = read(request.getPrefix() + "-", ObjectKey::new);
        Bucket bucket = buckets.authorizeView(caller, request.getBucketName(), request.getPrefix(), exampleKey);
        boolean mayList =
                caller.allows(authorizer, ShortAction.OBJECT_LIST, new Resource.OfPrefix(bucket, request.getPrefix()));
        Usage used = mayList ? usage.ofBucket(bucket.name()) : Usage.getDefaultInstance();
        return DescribeBucketResponse.newBuilder()
                .setObjects(used.getObjects())
                .setBytes(UsageReader.storedBytes(used))
                .setHistoryBytes(used.getHistoryBytes())
                .setSnapshotBytes(used.getSnapshotBytes())
                .setPublic(authorizer.accessControlOf(bucket).isPublic())
                .addAllAllowedActions(Arrays.stream(ShortAction.values())
                        .filter(action -> action == ShortAction.OBJECT_LIST
                                ? mayList
                                : caller.allows(
                                        authorizer,
                                        action,
                                        action.isObjectAction()
                                                ? new Resource.OfObject(bucket, exampleKey)
                                                : new Resource.OfBucket(bucket)))
                        .map(ShortAction::policyName)
                        .toList())
                .build();
    }

    @Override
    public void listAllowedFolders(
            ListAllowedFoldersRequest request, StreamObserver<ListAllowedFoldersResponse> observer) {
        GrpcResponses.respond(
                observer,
                () -> ListAllowedFoldersResponse.newBuilder()
                        .addAllFolders(new AllowedFolderFinder(catalogue, buckets::findLocal, authorizer)
                                .find(ApiCaller.current()))
                        .build());
    }

    @Override
    public void listBuckets(ListBucketsRequest request, StreamObserver<ListBucketsResponse> observer) {
        GrpcResponses.respond(observer, () -> list(ApiCaller.current(), request));
    }

    private ListBucketsResponse list(ApiCaller caller, ListBucketsRequest request) {
        caller.require(authorizer, ShortAction.BUCKET_LIST, new Resource.Account());
        int limit = request.getPageSize() <= 0 ? MAX_PAGE : Math.min(request.getPageSize(), MAX_PAGE);
        BucketPage page = catalogue.list(
                caller.user().tenant().id(), request.getPrefix(), PageTokenCodec.decode(request.getPageToken()), limit);
        var response = ListBucketsResponse.newBuilder()
                .setMayCreate(caller.allows(authorizer, ShortAction.BUCKET_CREATE, new Resource.Account()));
        for (Bucket bucket : page.buckets()) {
            if (caller.allows(authorizer, ShortAction.BUCKET_LIST, new Resource.OfBucket(bucket))) {
                response.addBuckets(dev.anvil.api.v1.Bucket.newBuilder()
                        .setName(bucket.name().value())
                        .setCreated(ProtoTimestamps.message(bucket.created()))
                        .setRegion(bucket.region().value()));
            }
        }
        if (page.more()) {
            response.setNextPageToken(
                    PageTokenCodec.encode(page.buckets().getLast().name().value()));
        }
        return response.build();
    }
}
