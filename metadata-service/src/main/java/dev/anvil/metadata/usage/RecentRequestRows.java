package dev.anvil.metadata.usage;

import static dev.anvil.runtime.failure.RequestArguments.read;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.anvil.api.v1.ListRequestsRequest;
import dev.anvil.api.v1.RecentRequest;
import dev.anvil.catalogue.peer.PostgresTextValidator;
import dev.anvil.metadata.database.ConditionalOnRegionalDatabase;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.v1.FindRequestsRequest;
import dev.anvil.metadata.v1.ReportedRequest;
import dev.anvil.model.TenantId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.stereotype.Component;

/**
 * Stores the newest requests of each tenant for a day. Successful, denied and otherwise failed requests are counted
 * separately, and so are anonymous ones, so that many requests of one kind do not displace those of another. The
 * table also has a limit for all tenants together.
 */
@Component
@ConditionalOnRegionalDatabase
public final class RecentRequestRows {
    static final int MAX_PER_KIND = 1_000;
    static final int MAX_ROWS = 100_000;

    /** Finding the surplus reads {@link #MAX_ROWS} rows, so it is done only after this many new ones. */
    private static final int ROWS_BETWEEN_TRIMS = 10_000;

    private static final Duration RETENTION = Duration.ofDays(1);
    private static final int MAX_EXPIRED_PER_REPORT = 10_000;
    private static final int MAX_STATUS = 999;
    private static final UUID NO_TENANT = new UUID(0, 0);

    private final RegionalDatabase database;
    private final InstantSource clock;
    private final AtomicInteger rowsUntilTrim = new AtomicInteger();

    public RecentRequestRows(RegionalDatabase database, InstantSource clock) {
        this.database = database;
        this.clock = clock;
    }

    public void store(List<ReportedRequest> reported) {
        List<RecentRequest> rows =
                reported.stream().map(ReportedRequest::getRequest).toList();
        rows.forEach(row -> requireStorable(row.getRequestId(), row.getUser(), row.getBucket()));
        UUID[] tenants =
                reported.stream().map(request -> tenant(request.getTenantId())).toArray(UUID[]::new);
        Integer[] kinds = rows.stream().map(RecentRequestRows::kind).toArray(Integer[]::new);
        int _ = database.transaction(jdbc -> {
            jdbc.sql("""
                            insert into recent_request (tenant_id, kind, ended, request_id, user_name, bucket, status, request)
                            select * from unnest(?::uuid[], ?::smallint[], ?::timestamptz[], ?::text[], ?::text[],
                                ?::text[], ?::integer[], ?::bytea[])""")
                    .params(
                            tenants,
                            kinds,
                            rows.stream()
                                    .map(row -> Instant.ofEpochMilli(row.getEndedMillis())
                                            .toString())
                                    .toArray(String[]::new),
                            rows.stream().map(RecentRequest::getRequestId).toArray(String[]::new),
                            rows.stream().map(row -> lowerCase(row.getUser())).toArray(String[]::new),
                            rows.stream().map(RecentRequest::getBucket).toArray(String[]::new),
                            rows.stream().map(RecentRequest::getStatus).toArray(Integer[]::new),
                            rows.stream().map(RecentRequest::toByteArray).toArray(byte[][]::new))
                    .update();
            // Rows that are locked are being deleted by the report of another gateway.
            return jdbc.sql("""
                            delete from recent_request where ctid = any (array(
                                select ctid from recent_request where ctid = any (
                                    array(select surplus.ctid
                                        from (select distinct * from unnest(?::uuid[], ?::smallint[])) as k (tenant_id, kind),
                                            lateral (select ctid from recent_request r
                                                where r.tenant_id = k.tenant_id and r.kind = k.kind
                                                order by ended desc offset ?) as surplus)
                                    || array(select ctid from recent_request where ended < ? order by ended limit ?))
                                for update skip locked))""")
                    .params(tenants, kinds, MAX_PER_KIND, oldest().atOffset(ZoneOffset.UTC), MAX_EXPIRED_PER_REPORT)
                    .update();
        });
        if (rowsUntilTrim.addAndGet(-rows.size()) < 0) {
            rowsUntilTrim.set(ROWS_BETWEEN_TRIMS);
            trim();
        }
    }

    private void trim() {
        int _ = database.statement(jdbc -> jdbc.sql("""
                        delete from recent_request where ctid = any (array(
                            select ctid from recent_request
                            where ended <= (select ended from recent_request order by ended desc offset ? limit 1)
                            for update skip locked))""").param(MAX_ROWS).update());
    }

    /** Returns the newest requests that match, the newest first. */
    public List<RecentRequest> find(FindRequestsRequest request, int limit) {
        ListRequestsRequest filter = request.getFilter();
        requireStorable(filter.getRequestId(), filter.getUser(), filter.getBucket());
        // Only the conditions that are given, so that each plan can use its index.
        String sql = "select request from recent_request where ended >= :since and status between :min and :max"
                + (request.getTenantId().isEmpty() ? "" : " and tenant_id = :tenant")
                + (filter.getRequestId().isEmpty() ? "" : " and request_id = :id")
                + (filter.getUser().isEmpty() ? "" : " and user_name = :user")
                + (filter.getBucket().isEmpty() ? "" : " and bucket = :bucket")
                + " order by ended desc limit :limit";
        return database.statement(jdbc -> jdbc.sql(sql)
                .param("since", oldest().atOffset(ZoneOffset.UTC))
                .param("min", filter.getMinStatus())
                .param("max", filter.getMaxStatus() == 0 ? MAX_STATUS : filter.getMaxStatus())
                .param("tenant", tenant(request.getTenantId()))
                .param("id", filter.getRequestId())
                .param("user", lowerCase(filter.getUser()))
                .param("bucket", filter.getBucket())
                .param("limit", limit)
                .query((row, _) -> parse(row.getBytes(1)))
                .list());
    }

    private static RecentRequest parse(byte[] stored) {
        try {
            return RecentRequest.parseFrom(stored);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("the table recent_request contains an invalid request", e);
        }
    }

    private static int kind(RecentRequest request) {
        int status = request.getStatus();
        return (status < 400 ? 0 : status == 403 ? 1 : 2) + (request.getUser().isEmpty() ? 3 : 0);
    }

    private static UUID tenant(String id) {
        return id.isEmpty() ? NO_TENANT : read(id, TenantId::parse).value();
    }

    private static void requireStorable(String id, String user, String bucket) {
        PostgresTextValidator.of("the request id", id);
        PostgresTextValidator.of("the user", user);
        PostgresTextValidator.of("the bucket", bucket);
    }

    private Instant oldest() {
        return clock.instant().minus(RETENTION);
    }

    /** The names of users are not case-sensitive. */
    private static String lowerCase(String name) {
        return name.toLowerCase(Locale.ROOT);
    }
}
