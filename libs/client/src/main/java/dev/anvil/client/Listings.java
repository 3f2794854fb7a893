package dev.anvil.client;

import dev.anvil.admin.v1.AuditEntry;
import dev.anvil.admin.v1.Bucket;
import dev.anvil.admin.v1.GetTrafficRequest;
import dev.anvil.admin.v1.GetViewRequest;
import dev.anvil.admin.v1.ListAllBucketsRequest;
import dev.anvil.admin.v1.ListAuditRequest;
import dev.anvil.admin.v1.ListAuditResponse;
import dev.anvil.admin.v1.ListBucketsResponse;
import dev.anvil.admin.v1.ListReplicationTargetsRequest;
import dev.anvil.admin.v1.ListReplicationTargetsResponse;
import dev.anvil.admin.v1.ListReplicationsRequest;
import dev.anvil.admin.v1.ListReplicationsResponse;
import dev.anvil.admin.v1.ListTasksRequest;
import dev.anvil.admin.v1.ListTasksResponse;
import dev.anvil.admin.v1.ListTenantsRequest;
import dev.anvil.admin.v1.ListTenantsResponse;
import dev.anvil.admin.v1.ListUsersRequest;
import dev.anvil.admin.v1.ListUsersResponse;
import dev.anvil.admin.v1.Replication;
import dev.anvil.admin.v1.Task;
import dev.anvil.admin.v1.Tenant;
import dev.anvil.admin.v1.TenantReplicationTarget;
import dev.anvil.admin.v1.User;
import dev.anvil.api.v1.BucketServiceGrpc.BucketServiceBlockingStub;
import dev.anvil.api.v1.ListBucketsRequest;
import dev.anvil.model.LazyPages;
import dev.anvil.status.NodeInfo;
import dev.anvil.status.TrafficStatistics;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The lists that need more than a call of a stub, mostly because the server returns them page by page. */
public final class Listings {
    private static final int PAGE_SIZE = 1_000;

    private Listings() {}

    public static List<Tenant> tenants(AdminClient server) {
        var request = ListTenantsRequest.newBuilder().setLimit(PAGE_SIZE);
        return items(
                        () -> server.tenants().listTenants(request.build()),
                        ListTenantsResponse::getTenantsList,
                        ListTenantsResponse::getMore,
                        last -> request.setAfter(last.getName()))
                .toList();
    }

    /** Returns the names of the first tenants. */
    public static List<String> tenantNames(AdminClient server, int limit) {
        var page = server.tenants()
                .listTenants(ListTenantsRequest.newBuilder().setLimit(limit).build());
        return page.getTenantsList().stream().map(Tenant::getName).toList();
    }

    public static List<User> users(AdminClient server, String tenant) {
        var request = ListUsersRequest.newBuilder().setLimit(PAGE_SIZE).setTenant(tenant);
        return items(
                        () -> server.users().listUsers(request.build()),
                        ListUsersResponse::getUsersList,
                        ListUsersResponse::getMore,
                        last -> request.setAfter(last.getName()))
                .toList();
    }

    /** @param tenant empty for all tenants */
    public static List<Bucket> buckets(AdminClient server, String tenant, String prefix) {
        var request = ListAllBucketsRequest.newBuilder().setTenant(tenant).setPrefix(prefix);
        return items(
                        () -> server.buckets().listBuckets(request.build()),
                        ListBucketsResponse::getBucketsList,
                        ListBucketsResponse::getMore,
                        last -> request.setAfter(last.getName()))
                .toList();
    }

    /** Returns the buckets that the caller may list without an admin role. */
    public static Stream<dev.anvil.api.v1.Bucket> ownBuckets(BucketServiceBlockingStub server, String prefix) {
        var request = ListBucketsRequest.newBuilder().setPrefix(prefix).setPageSize(PAGE_SIZE);
        return LazyPages.of(
                        server.listBuckets(request.build()),
                        page -> !page.getNextPageToken().isEmpty(),
                        page -> server.listBuckets(
                                request.setPageToken(page.getNextPageToken()).build()))
                .flatMap(page -> page.getBucketsList().stream());
    }

    public static List<Replication> replications(AdminClient server) {
        var request = ListReplicationsRequest.newBuilder().setLimit(PAGE_SIZE);
        return items(
                        () -> server.replication().listReplications(request.build()),
                        ListReplicationsResponse::getReplicationsList,
                        ListReplicationsResponse::getMore,
                        last -> request.setAfter(last.getBucket()))
                .toList();
    }

    public static List<TenantReplicationTarget> replicationTargets(AdminClient server) {
        var request = ListReplicationTargetsRequest.newBuilder();
        return items(
                        () -> server.replication().listReplicationTargets(request.build()),
                        ListReplicationTargetsResponse::getTargetsList,
                        ListReplicationTargetsResponse::getMore,
                        last -> request.setAfterTenant(last.getTenant()).setAfterName(last.getName()))
                .toList();
    }

    /** Returns the oldest tasks. The limit of the filter may exceed a page, and 0 means one page. */
    public static List<Task> tasks(AdminClient server, ListTasksRequest filter) {
        var request = filter.toBuilder().setLimit(Math.min(PAGE_SIZE, filter.getLimit()));
        return items(
                        () -> server.tasks().listTasks(request.build()),
                        ListTasksResponse::getTasksList,
                        ListTasksResponse::getMore,
                        last -> request.setAfter(last.getTaskId()))
                .limit(filter.getLimit() > 0 ? filter.getLimit() : PAGE_SIZE)
                .toList();
    }

    /** Returns the newest entries. Further pages are requested while the stream is read. */
    public static Stream<AuditEntry> audit(AdminClient server, int limit) {
        var request = ListAuditRequest.newBuilder().setLimit(Math.min(PAGE_SIZE, limit));
        return items(
                        () -> server.audit().listAudit(request.build()),
                        ListAuditResponse::getEntriesList,
                        ListAuditResponse::getMore,
                        last -> request.setBefore(last.getAuditId()))
                .limit(limit);
    }

    public static List<NodeInfo> nodes(AdminClient server) {
        return NodeInfo.all(server.nodes().getClusterView(GetViewRequest.getDefaultInstance()));
    }

    public static List<NodeInfo> activeNodes(AdminClient server) {
        return NodeInfo.active(server.nodes().getClusterView(GetViewRequest.getDefaultInstance()));
    }

    /** Returns what the gateways of the region served in the last hour, in samples of ten seconds. */
    public static List<TrafficStatistics> traffic(AdminClient server, Instant after) {
        var request = GetTrafficRequest.newBuilder().setAfterMillis(after.toEpochMilli());
        return server.traffic().getTraffic(request.build()).getSamplesList().stream()
                .map(TrafficStatistics::of)
                .toList();
    }

    /** @param advance changes the request so that the next call continues after an item */
    private static <P, T> Stream<T> items(
            Supplier<P> call, Function<P, List<T>> items, Predicate<P> hasMore, Consumer<T> advance) {
        return LazyPages.of(
                        call.get(),
                        page -> hasMore.test(page) && !items.apply(page).isEmpty(),
                        page -> {
                            advance.accept(items.apply(page).getLast());
                            return call.get();
                        })
                .flatMap(page -> items.apply(page).stream());
    }
}
