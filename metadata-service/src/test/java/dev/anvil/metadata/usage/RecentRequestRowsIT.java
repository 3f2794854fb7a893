package dev.anvil.metadata.usage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.api.v1.ListRequestsRequest;
import dev.anvil.api.v1.RecentRequest;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.database.Schema;
import dev.anvil.metadata.database.TestPostgres;
import dev.anvil.metadata.v1.FindRequestsRequest;
import dev.anvil.metadata.v1.ReportedRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

class RecentRequestRowsIT {
    private static final UUID ACME = new UUID(0, 1);
    private static final UUID OTHER = new UUID(0, 2);

    private final TestPostgres database = TestPostgres.migrated(Schema.REGIONAL);
    private final JdbcClient jdbc = JdbcClient.create(database.dataSource());
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private final RecentRequestRows rows = new RecentRequestRows(
            new RegionalDatabase(jdbc, new TransactionTemplate(new JdbcTransactionManager(database.dataSource()))),
            () -> now);

    private ReportedRequest row(@Nullable UUID tenant, String id, String user, int status) {
        now = now.plusMillis(1);
        return ReportedRequest.newBuilder()
                .setTenantId(Objects.toString(tenant, ""))
                .setRequest(RecentRequest.newBuilder()
                        .setEndedMillis(now.toEpochMilli())
                        .setRequestId(id)
                        .setUser(user)
                        .setBucket("photos")
                        .setStatus(status))
                .build();
    }

    private List<String> find(@Nullable UUID tenant, String id, String user, String bucket, int min, int max) {
        FindRequestsRequest request = FindRequestsRequest.newBuilder()
                .setTenantId(Objects.toString(tenant, ""))
                .setFilter(ListRequestsRequest.newBuilder()
                        .setRequestId(id)
                        .setUser(user)
                        .setBucket(bucket)
                        .setMinStatus(min)
                        .setMaxStatus(max))
                .build();
        return rows.find(request, 3).stream().map(RecentRequest::getRequestId).toList();
    }

    private long count() {
        return jdbc.sql("select count(*) from recent_request").query(Long.class).single();
    }

    @Test
    void findsTheNewestRequestsThatMatchAndForgetsThemAfterADay() {
        rows.store(List.of(row(ACME, "a", "Carla", 200), row(ACME, "b", "bob", 403)));
        rows.store(List.of(row(OTHER, "c", "carla", 403), row(null, "d", "", 403)));

        assertThat(find(null, "", "", "", 0, 999)).containsExactly("d", "c", "b");
        assertThat(find(ACME, "", "", "photos", 0, 999)).containsExactly("b", "a");
        assertThat(find(ACME, "", "carla", "", 0, 999)).containsExactly("a");
        assertThat(find(ACME, "", "", "", 403, 403)).containsExactly("b");
        assertThat(find(ACME, "c", "", "", 0, 999)).isEmpty();
        assertThat(find(ACME, "", "", "videos", 0, 999)).isEmpty();

        now = now.plus(Duration.ofHours(25));
        rows.store(List.of(row(ACME, "e", "bob", 200)));
        assertThat(count()).isOne();
    }

    @Test
    void oldestRequestsAreDeletedIfAllTenantsTogetherHaveTooMany() {
        jdbc.sql("""
                        insert into recent_request
                        select lpad(to_hex(n / 100), 32, 'f')::uuid, 0, ?::timestamptz - n * interval '1 ms', n, '', '', 200, ''
                        from generate_series(1, ?) as n""").params(now.toString(), RecentRequestRows.MAX_ROWS + 50).update();

        rows.store(List.of(row(ACME, "newest", "carla", 200)));

        assertThat(count()).isEqualTo(RecentRequestRows.MAX_ROWS);
        assertThat(find(ACME, "newest", "", "", 0, 999)).hasSize(1);
    }

    @Test
    void requestsDisplaceOnlyThoseOfTheSameKindAndTenant() {
        rows.store(List.of(row(ACME, "denied", "carla", 403), row(ACME, "oldest", "carla", 200)));
        int many = RecentRequestRows.MAX_PER_KIND + 10;
        rows.store(IntStream.range(0, many)
                .mapToObj(_ -> row(ACME, "x", "carla", 200))
                .toList());
        rows.store(
                IntStream.range(0, many).mapToObj(_ -> row(ACME, "x", "", 403)).toList());
        rows.store(IntStream.range(0, many)
                .mapToObj(_ -> row(OTHER, "x", "eve", 403))
                .toList());

        assertThat(find(ACME, "denied", "", "", 0, 999)).hasSize(1);
        assertThat(find(ACME, "oldest", "", "", 0, 999)).isEmpty();
        assertThat(count()).isEqualTo(3L * RecentRequestRows.MAX_PER_KIND + 1);
    }
}
