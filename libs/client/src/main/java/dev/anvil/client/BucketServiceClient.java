package dev.anvil.client;

import dev.anvil.api.v1.BucketServiceGrpc.BucketServiceBlockingStub;
import dev.anvil.api.v1.CreateBucketRequest;
import dev.anvil.api.v1.DeleteBucketRequest;
import dev.anvil.api.v1.DescribeBucketRequest;
import dev.anvil.api.v1.DescribeBucketResponse;
import dev.anvil.api.v1.ListAllowedFoldersRequest;
import dev.anvil.api.v1.ListBucketsRequest;
import dev.anvil.api.v1.SetPublicAccessRequest;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Calls for buckets. */
public final class BucketServiceClient {
    private static final long DEADLINE_SECONDS = 30;
    private static final int PAGE_SIZE = 1_000;

    private final BucketServiceBlockingStub stub;

    BucketServiceClient(BucketServiceBlockingStub stub) {
        this.stub = stub;
    }

    public void create(String name, String region) {
        var _ = withDeadline()
                .createBucket(CreateBucketRequest.newBuilder()
                        .setBucketName(name)
                        .setRegion(region)
                        .build());
    }

    public void setPublic(String name, boolean isPublic) {
        var _ = withDeadline()
                .setPublicAccess(SetPublicAccessRequest.newBuilder()
                        .setBucketName(name)
                        .setPublic(isPublic)
                        .build());
    }

    public void delete(String name) {
        var _ = withDeadline()
                .deleteBucket(
                        DeleteBucketRequest.newBuilder().setBucketName(name).build());
    }

    /** Returns whether the caller may create buckets, at least with some names. */
    public boolean mayCreate() {
        return withDeadline()
                .listBuckets(ListBucketsRequest.newBuilder().setPageSize(1).build())
                .getMayCreate();
    }

    /** Returns the usage of a bucket, and what the caller may do with new keys that begin with the prefix. */
    public BucketUsageAndPermissions describe(String name, String prefix) {
        DescribeBucketResponse response = withDeadline()
                .describeBucket(DescribeBucketRequest.newBuilder()
                        .setBucketName(name)
                        .setPrefix(prefix)
                        .build());
        return new BucketUsageAndPermissions(
                response.getObjects(),
                response.getBytes(),
                response.getPublic(),
                Set.copyOf(response.getAllowedActionsList()));
    }

    /** Returns up to 100 folders in which the caller may list or write, even if it may not list buckets. */
    public List<AllowedFolderInfo> allowedFolders() {
        return withDeadline()
                .listAllowedFolders(ListAllowedFoldersRequest.getDefaultInstance())
                .getFoldersList()
                .stream()
                .map(folder -> new AllowedFolderInfo(
                        folder.getBucketName(), folder.getPrefix(), folder.getMayList(), folder.getMayWrite()))
                .toList();
    }

    public List<BucketEntry> list(String prefix) {
        return stream(prefix, PAGE_SIZE).toList();
    }

    /** Returns the names of the first buckets that the caller may list. */
    public List<String> names(int limit) {
        return stream("", limit).limit(limit).map(BucketEntry::name).toList();
    }

    private Stream<BucketEntry> stream(String prefix, int pageSize) {
        ListBucketsRequest.Builder request =
                ListBucketsRequest.newBuilder().setPrefix(prefix).setPageSize(pageSize);
        return LazyPages.of(
                        withDeadline().listBuckets(request.build()),
                        page -> !page.getNextPageToken().isEmpty(),
                        page -> withDeadline()
                                .listBuckets(request.setPageToken(page.getNextPageToken())
                                        .build()))
                .flatMap(page -> page.getBucketsList().stream())
                .map(bucket -> new BucketEntry(
                        bucket.getName(), bucket.getRegion(), ObjectEntry.instant(bucket.getCreated())));
    }

    private BucketServiceBlockingStub withDeadline() {
        return stub.withDeadlineAfter(DEADLINE_SECONDS, TimeUnit.SECONDS);
    }
}
