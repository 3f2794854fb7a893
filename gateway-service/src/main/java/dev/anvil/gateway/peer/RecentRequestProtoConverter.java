package dev.anvil.gateway.peer;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.security.accesslog.GatewayAccessLogEntry;
import dev.anvil.gateway.security.accesslog.RecentRequest;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.gateway.security.auth.Denial;
import dev.anvil.gateway.security.auth.Resource;
import dev.anvil.metadata.v1.ReportedRequest;
import dev.anvil.model.BucketName;
import dev.anvil.model.TenantId;
import java.time.Instant;
import java.util.concurrent.TimeUnit;

/** Decides what the tenant of a request can see of it, and limits the size of what clients have chosen. */
final class RecentRequestProtoConverter {
    private static final int MAX_KEY = 1_024;
    private static final int MAX_TEXT = 500;
    private static final int MAX_STATEMENT = 2_000;
    private static final dev.anvil.api.v1.Denial OF_ANOTHER_TENANT = dev.anvil.api.v1.Denial.newBuilder()
            .setReason("the bucket belongs to another account, and both accounts must allow the request")
            .build();

    private RecentRequestProtoConverter() {}

    static ReportedRequest message(RecentRequest request, Instant ended) {
        GatewayAccessLogEntry entry = request.entry();
        ReportedRequest.Builder reported = ReportedRequest.newBuilder();
        var message = reported.getRequestBuilder()
                .setRequestId(cut(entry.id(), MAX_TEXT))
                .setEndedMillis(ended.toEpochMilli())
                .setClientAddress(cut(entry.client(), MAX_TEXT))
                .setOperation(known(entry.operation()))
                .setBucket(BucketName.isValid(request.bucketName()) ? request.bucketName() : "")
                .setKey(cut(request.key(), MAX_KEY))
                .setStatus(entry.status())
                .setRefusedAccessKey(cut(request.refusedAccessKey(), MAX_TEXT))
                .setErrorCode(known(entry.code()))
                // Messages about invalid requests can quote their headers.
                .setErrorMessage(entry.status() == 403 || entry.status() >= 500 ? cut(request.message(), MAX_TEXT) : "")
                .addAllIgnoredHeaders(request.ignoredHeaders())
                .setDurationMicros(TimeUnit.NANOSECONDS.toMicros(entry.nanos()));
        Bucket bucket = request.bucket();
        TenantId tenant = bucket == null ? null : bucket.tenant();
        if (request.caller() instanceof Caller.User user) {
            String role = user.principal().role();
            tenant = user.tenant().id();
            message.setTenant(user.tenant().name())
                    .setUser(role == null ? user.name() : role)
                    .setSession(role == null ? "" : user.name().substring(role.length() + 1));
        }
        if (tenant != null) {
            reported.setTenantId(tenant.toString());
        }
        Denial denial = entry.denial();
        if (denial != null) {
            // The source of a copy can belong to any tenant, also if the request is anonymous.
            message.setDenial(tenant == null || denial.isVisibleTo(tenant) ? message(denial) : OF_ANOTHER_TENANT);
        }
        return reported.build();
    }

    private static dev.anvil.api.v1.Denial message(Denial denial) {
        Resource resource = denial.resource();
        String prefix = resource instanceof Resource.OfPrefix listing ? listing.prefix() : "";
        return dev.anvil.api.v1.Denial.newBuilder()
                .setAction(denial.action())
                .setResource(cut(denial.arn(), MAX_KEY + MAX_TEXT))
                .setResourceIsPrefix(resource instanceof Resource.OfSomeKey
                        || resource instanceof Resource.OfAllKeys
                        || resource instanceof Resource.OfPrefixAsKey)
                .setListedPrefix(cut(prefix, MAX_KEY))
                .setReason(cut(denial.reason().text(), MAX_TEXT))
                .setStatement(cut(denial.reason().statement(), MAX_STATEMENT))
                .setAllowable(denial.allowable())
                .build();
    }

    private static String known(String value) {
        return value.equals(GatewayAccessLogEntry.UNKNOWN) ? "" : value;
    }

    private static String cut(String text, int length) {
        return text.length() <= length ? text : text.substring(0, length) + "…";
    }
}
