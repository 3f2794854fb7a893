package dev.anvil.metadata.bucket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.bucket.NewBucket;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.metadata.Page;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.metadata.audit.AuditLog;
import dev.anvil.metadata.blob.ShardAgeSettings;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.database.Schema;
import dev.anvil.metadata.database.TestPostgres;
import dev.anvil.metadata.invalidation.InvalidationNotifier;
import dev.anvil.model.BucketId;
import dev.anvil.model.BucketName;
import dev.anvil.model.RegionName;
import dev.anvil.model.TenantId;
import dev.anvil.runtime.setting.PostgresUrl;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** One of the databases is set back, as by a restore from a backup. */
class RegionalBucketReconcilerIT {
    private static final RegionName REGION = new RegionName("here-1");
    private static final String NOTIFICATIONS = "<NotificationConfiguration/>";
    private static final TestPostgres GLOBAL = TestPostgres.migrated(Schema.GLOBAL);
    private static final TestPostgres REGIONAL = TestPostgres.migrated(Schema.REGIONAL);
    private static final JdbcClient GLOBAL_JDBC = JdbcClient.create(GLOBAL.dataSource());
    private static final JdbcClient REGIONAL_JDBC = JdbcClient.create(REGIONAL.dataSource());
    private static final TenantId TENANT = TenantId.create();

    private Instant now = Instant.EPOCH;
    private final BucketStore buckets = new BucketStore(
            new BucketRows(GLOBAL_JDBC),
            new LocalRegion(
                    REGION,
                    Optional.of(new RegionalBucketRows(
                            new RegionalDatabase(REGIONAL_JDBC, transactions(REGIONAL.dataSource())),
                            new ShardAgeSettings(Duration.ofHours(24), Duration.ofHours(48), Duration.ofSeconds(30)),
                            RegionalCatalogue.WITHOUT_HISTORY))),
            transactions(GLOBAL.dataSource()),
            new InvalidationNotifier(GLOBAL_JDBC),
            InstantSource.system());

    @BeforeAll
    static void createTenant() {
        GLOBAL_JDBC
                .sql("insert into region values ('here-1', '', now()), ('there-1', '', now())")
                .update();
        GLOBAL_JDBC.sql("""
                        insert into tenant (tenant_id, name, display_name, email, canonical_id, account_id, created)
                        values (?, 'owner', 'Owner', '', repeat('0', 64), '', now())""").param(TENANT.value()).update();
    }

    @Test
    void regionGetsBackWhatItHasLost() throws SQLException {
        Bucket versioned = create("versioned", Map.of("versioning", "Enabled"));
        Bucket suspended = create("suspended", Map.of("versioning", "Suspended"));
        Bucket observed = create("observed", Map.of());
        buckets.putSetting(observed.name(), "notification", NOTIFICATIONS);
        Bucket plain = create("plain", Map.of());
        Bucket later = create("later", Map.of("versioning", "Enabled"));
        String original = stored();

        REGIONAL_JDBC
                .sql("update bucket set versioning = 0, name = null, notifications = null")
                .update();
        REGIONAL_JDBC
                .sql("update bucket set versioning = 1 where bucket_id = ?")
                .param(suspended.id().value())
                .update();
        REGIONAL_JDBC
                .sql("delete from bucket where bucket_id = ?")
                .param(later.id().value())
                .update();
        assertThat(compare(comparison(GLOBAL.dataSource()))).isTrue();

        assertThat(versioning(versioned.id())).isEqualTo(Versioning.ENABLED);
        assertThat(versioning(suspended.id())).isEqualTo(Versioning.SUSPENDED);
        assertThat(versioning(plain.id())).isEqualTo(Versioning.OFF);
        assertThat(versioning(later.id())).isEqualTo(Versioning.ENABLED);
        assertThat(REGIONAL_JDBC
                        .sql("select notifications from bucket where name = 'observed'")
                        .query(String.class)
                        .single())
                .isEqualTo(NOTIFICATIONS);
        assertThat(stored()).as("the global database").isEqualTo(original);
    }

    @Test
    void aBranchThatTheRegionHasLostIsReportedOnce() throws SQLException {
        Bucket base = create("lost-base", Map.of());
        Bucket branch = create("lost-branch", BranchSettings.of(base));
        REGIONAL_JDBC
                .sql("delete from bucket where bucket_id = ?")
                .param(branch.id().value())
                .update();
        REGIONAL_JDBC
                .sql("update bucket set notifications = '' where bucket_id = ?")
                .param(base.id().value())
                .update();

        for (int start = 0; start < 2; start++) {
            assertThat(compare(comparison(GLOBAL.dataSource()))).isTrue();
        }

        assertThat(GLOBAL_JDBC
                        .sql("select action || ' ' || subject from audit where subject like 'lost-%'")
                        .query(String.class)
                        .list())
                .containsExactly("bucket.recreate lost-branch");
    }

    @Test
    void comparisonContinuesAfterPagesThatEndAtASize() throws SQLException {
        for (int i = 0; i < 5; i++) {
            Bucket bucket = create("talkative-" + i, Map.of());
            buckets.putSetting(bucket.name(), "notification", NOTIFICATIONS + " ".repeat(Page.MAX_BYTES / 2));
        }
        REGIONAL_JDBC
                .sql("update bucket set notifications = null where name like 'talkative-%'")
                .update();
        assertThat(compare(comparison(GLOBAL.dataSource()))).isTrue();
        assertThat(REGIONAL_JDBC
                        .sql("select count(notifications) from bucket where name like 'talkative-%'")
                        .query(Long.class)
                        .single())
                .isEqualTo(5);
    }

    @Test
    void enabledVersioningIsNotLostWithTheGlobalDatabase() throws SQLException {
        Bucket bucket = create("enabled-later", Map.of());
        buckets.putSetting(bucket.name(), "versioning", "Enabled");
        GLOBAL_JDBC
                .sql("update bucket set settings = '{}' where name = 'enabled-later'")
                .update();

        assertThat(compare(comparison(GLOBAL.dataSource()))).isTrue();

        assertThat(buckets.get(bucket.name()).versioning()).isEqualTo(Versioning.ENABLED);
        assertThat(versioning(bucket.id())).isEqualTo(Versioning.ENABLED);
    }

    @Test
    void deletedBucketsStayDeletedAndOtherRegionsAreIgnored() throws SQLException {
        Bucket deleted = create("deleted", Map.of("versioning", "Enabled"));
        REGIONAL_JDBC
                .sql("update bucket set closed = true, versioning = 0 where bucket_id = ?")
                .param(deleted.id().value())
                .update();
        Bucket elsewhere = create("elsewhere", Map.of());
        GLOBAL_JDBC
                .sql("update bucket set region = 'there-1' where name = 'elsewhere'")
                .update();
        REGIONAL_JDBC
                .sql("delete from bucket where bucket_id = ?")
                .param(elsewhere.id().value())
                .update();

        assertThat(compare(comparison(GLOBAL.dataSource()))).isTrue();

        assertThat(REGIONAL_JDBC
                        .sql("select closed from bucket where bucket_id = ?")
                        .param(deleted.id().value())
                        .query(Boolean.class)
                        .single())
                .isTrue();
        assertThat(REGIONAL_JDBC
                        .sql("select count(*) from bucket where bucket_id = ?")
                        .param(elsewhere.id().value())
                        .query(Integer.class)
                        .single())
                .isZero();
    }

    @Test
    void branchesThatOnlyTheRegionHasGetAName() throws SQLException {
        Bucket base = create("base", Map.of());
        // The inner branch is found first.
        UUID outer = branch(base.id().value(), new UUID(2, 0), null);
        UUID inner = branch(outer, new UUID(1, 0), "1 day");
        UUID beingCreated = branch(base.id().value(), new UUID(3, 0), "10 minutes");

        assertThat(compare(comparison(GLOBAL.dataSource()))).isTrue();

        assertThat(buckets.list(TENANT, "recovered-", "", 10).items())
                .extracting(bucket -> bucket.id().value())
                .containsExactly(inner, outer)
                .doesNotContain(beingCreated);
        assertThat(buckets.get(new BucketName("recovered-" + outer)).settings()).containsOnlyKeys("ownership");
        buckets.delete(new BucketName("recovered-" + inner), TENANT);
        buckets.delete(new BucketName("recovered-" + outer), TENANT);
        assertThat(compare(comparison(GLOBAL.dataSource()))).isTrue();
        assertThat(buckets.list(TENANT, "recovered-", "", 10).items()).isEmpty();
    }

    private static UUID branch(UUID base, UUID branch, @Nullable String lifetime) {
        REGIONAL_JDBC
                .sql("select create_branch(?, null, ?)")
                .params(base, branch)
                .query((_, _) -> "")
                .list();
        REGIONAL_JDBC
                .sql("update bucket set expires = now() + ?::interval where bucket_id = ?")
                .param(lifetime)
                .param(branch)
                .update();
        return branch;
    }

    @Test
    void anUndeletionThatTheRegionHasLostCanBeRepeated() {
        Bucket bucket = create("undeleted", Map.of("versioning", "Enabled"));
        REGIONAL_JDBC
                .sql("update bucket set closed = true, history_retention = '1 day' where bucket_id = ?")
                .param(bucket.id().value())
                .update();

        assertThat(buckets.undelete(bucket.name(), TENANT)).isEqualTo(bucket);

        assertThat(REGIONAL_JDBC
                        .sql("select closed from bucket where bucket_id = ?")
                        .param(bucket.id().value())
                        .query(Boolean.class)
                        .single())
                .isFalse();
    }

    @Test
    void replicationStartsAndStopsAsInTheGlobalDatabase() throws SQLException {
        Bucket replicated = create("replicated", Map.of("versioning", "Enabled"));
        replicate(replicated);
        Bucket stopped = create("stopped", Map.of("versioning", "Enabled"));
        REGIONAL_JDBC
                .sql("select start_replication(?, false, 0)")
                .param(stopped.id().value())
                .query(Boolean.class)
                .single();

        assertThat(compare(comparison(GLOBAL.dataSource()))).isTrue();

        assertThat(replicatedInRegion())
                .contains(replicated.id().value())
                .doesNotContain(stopped.id().value());
    }

    private static void replicate(Bucket bucket) {
        GLOBAL_JDBC.sql("""
                        insert into replication (
                            bucket_id, endpoint, target_bucket, region, access_key_id, secret, secret_key_id,
                            same_version_ids, replication_id)
                        values (?, 'https://other', 'replicated', 'there-1', 'key', '', '', true, 0)
                        """).param(bucket.id().value()).update();
    }

    private static List<UUID> replicatedInRegion() {
        return REGIONAL_JDBC
                .sql("select bucket_id from replicated_bucket")
                .query(UUID.class)
                .list();
    }

    @Test
    void replicationThatIsBeingDeletedDoesNotStartAgain() throws Exception {
        Bucket bucket = create("deleting", Map.of("versioning", "Enabled"));
        replicate(bucket);
        Future<Boolean> comparison = transactions(GLOBAL.dataSource()).execute(_ -> {
            buckets.lock(bucket.name());
            FutureTask<Boolean> running = new FutureTask<>(() -> compare(comparison(GLOBAL.dataSource())));
            Thread.ofPlatform().start(running);
            awaitWaitingTransaction();
            GLOBAL_JDBC
                    .sql("delete from replication where bucket_id = ?")
                    .param(bucket.id().value())
                    .update();
            return running;
        });
        assertThat(comparison.get(1, TimeUnit.MINUTES)).isTrue();
        assertThat(replicatedInRegion()).doesNotContain(bucket.id().value());
    }

    private static void awaitWaitingTransaction() {
        await("the comparison waits for the bucket")
                .until(() -> GLOBAL_JDBC
                                .sql("select count(*) from pg_locks where not granted")
                                .query(Integer.class)
                                .single()
                        > 0);
    }

    @Test
    void comparesOnceUntilTheDatabaseIsReplaced() throws SQLException {
        Bucket bucket = create("replaced", Map.of("versioning", "Enabled"));
        RegionalBucketReconciler comparison = comparison(GLOBAL.dataSource());
        assertThat(compare(comparison)).isTrue();
        REGIONAL_JDBC.sql("update bucket set versioning = 0").update();
        assertThat(compare(comparison)).isTrue();
        assertThat(versioning(bucket.id())).isEqualTo(Versioning.OFF);

        // A backup takes the place of the database while the server runs.
        String name = REGIONAL.url().substring(REGIONAL.url().lastIndexOf('/') + 1);
        GLOBAL_JDBC.sql("create database " + name + "_backup template " + name).update();
        PostgresUrl backup = PostgresUrl.parse("REGIONAL_DATABASE_URL", REGIONAL.url() + "_backup");
        try (Connection connection = DriverManager.getConnection(backup.jdbcUrl(), backup.user(), backup.password())) {
            assertThat(comparison.permitsWrites(connection)).isTrue();
            JdbcClient restored = JdbcClient.create(new SingleConnectionDataSource(connection, true));
            assertThat(restored.sql("select versioning from bucket where bucket_id = ?")
                            .param(bucket.id().value())
                            .query(Integer.class)
                            .single())
                    .isEqualTo(RegionalBucketRows.number(Versioning.ENABLED));
        }
    }

    @Test
    void writesAreNotPermittedWithoutTheGlobalDatabase() throws SQLException {
        DataSource unreachable = new DriverManagerDataSource("jdbc:postgresql://127.0.0.1:1/none");
        RegionalBucketReconciler comparison = comparison(unreachable);
        assertThatThrownBy(() -> compare(comparison))
                .as("both databases may be restarting")
                .isInstanceOf(SQLTransientConnectionException.class);
        now = now.plusSeconds(6);
        assertThat(compare(comparison)).isFalse();
    }

    private static boolean compare(RegionalBucketReconciler comparison) throws SQLException {
        try (Connection connection = REGIONAL.dataSource().getConnection()) {
            return comparison.permitsWrites(connection);
        }
    }

    private RegionalBucketReconciler comparison(DataSource global) {
        JdbcClient jdbc = JdbcClient.create(global);
        return new RegionalBucketReconciler(
                REGION,
                jdbc,
                transactions(global),
                new InvalidationNotifier(jdbc),
                new AuditLog(jdbc, transactions(global)),
                () -> now);
    }

    private static TransactionTemplate transactions(DataSource dataSource) {
        return new TransactionTemplate(new JdbcTransactionManager(dataSource));
    }

    private Bucket create(String name, Map<String, String> settings) {
        return buckets.create(new NewBucket(new BucketName(name), TENANT, REGION, settings));
    }

    private static Versioning versioning(BucketId bucket) {
        return RegionalBucketRows.versioning(REGIONAL_JDBC
                .sql("select versioning from bucket where bucket_id = ?")
                .param(bucket.value())
                .query(Integer.class)
                .single());
    }

    private static String stored() {
        return GLOBAL_JDBC
                .sql("select string_agg(bucket::text, ' ' order by name) from bucket")
                .query(String.class)
                .single();
    }
}
