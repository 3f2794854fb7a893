package dev.anvil.metadata.bucket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.bucket.NewBucket;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.metadata.database.Schema;
import dev.anvil.metadata.database.ServedDatabase;
import dev.anvil.metadata.invalidation.InvalidationNotifier;
import dev.anvil.model.BucketName;
import dev.anvil.model.RegionName;
import dev.anvil.model.TenantId;
import dev.anvil.model.task.TaskType;
import dev.anvil.runtime.failure.ServiceFailure;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Tests buckets with a real global database and a region in memory. */
class BucketStoreIT {
    private static final String VERSIONING = "versioning";

    /** Enough rounds for concurrent changes to overlap. */
    private static final int ROUNDS = 50;

    private static final RegionName REGION = new RegionName("here-1");
    private static final ServedDatabase DATABASE = new ServedDatabase(Schema.GLOBAL, 8);
    private static final JdbcClient JDBC = JdbcClient.create(DATABASE.dataSource());
    private static final AtomicLong ACCOUNTS = new AtomicLong();

    private final FakeRegionalBuckets regional = new FakeRegionalBuckets();
    private final TenantId tenant = newTenant();
    private final BucketStore buckets = new BucketStore(
            new BucketRows(JDBC),
            new LocalRegion(REGION, Optional.of(regional)),
            new TransactionTemplate(new JdbcTransactionManager(DATABASE.dataSource())),
            new InvalidationNotifier(JDBC),
            InstantSource.system());

    @AfterAll
    static void close() {
        DATABASE.close();
    }

    @BeforeAll
    static void regions() {
        JDBC.sql("insert into region values ('here-1', '', now()), ('there-1', '', now()) on conflict do nothing")
                .update();
    }

    @Test
    void bucketExistsInBothDatabases() {
        Bucket made = create("both", tenant);
        assertThat(buckets.get(new BucketName("both"))).isEqualTo(made);
        assertThat(made.ownerName()).startsWith("Owner");
        assertThat(regional.open).containsEntry(made.id(), Versioning.OFF);
    }

    @Test
    void listingsContainNoSettings() {
        BucketName name = create("listed-without-documents", tenant).name();
        assertThat(buckets.putSetting(name, "lifecycle", "<rules/>").settings()).isNotEmpty();
        assertThat(buckets.listAll("", name.value(), "", 10).items())
                .singleElement()
                .satisfies(bucket -> assertThat(bucket.settings()).isEmpty());
    }

    @Test
    void lateDeletionKeepsTheNameOfABucketThatIsBackWithObjects() {
        Bucket made = create("back-again", tenant);
        regional.afterClosing = () -> {
            regional.undelete(made.id());
            regional.full.add(made.id());
        };

        buckets.delete(made.name(), tenant);

        assertThat(buckets.get(made.name())).isEqualTo(made);
    }

    @Test
    void bucketCanBeCreatedWithVersioning() {
        Bucket made = buckets.create(new NewBucket(
                new BucketName("begins-versioned"), tenant, REGION, Map.of(VERSIONING, "Enabled", "cors", "<Cors/>")));
        assertThat(made.settings()).containsOnly(Map.entry(VERSIONING, "Enabled"), Map.entry("cors", "<Cors/>"));
        assertThat(regional.open).containsEntry(made.id(), Versioning.ENABLED);
    }

    @Test
    void bucketNameIsUniqueOverAllTenants() {
        create("taken", tenant);
        assertRefused("BUCKET_ALREADY_OWNED", () -> create("taken", tenant));
        assertRefused("BUCKET_EXISTS", () -> create("taken", newTenant()));
    }

    @Test
    void concurrentCreationSucceedsOnce() throws Exception {
        int contenders = 16;
        List<Future<Bucket>> attempts = new ArrayList<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(contenders)) {
            for (int i = 0; i < contenders; i++) {
                TenantId contender = newTenant();
                attempts.add(threads.submit(() -> create("contended", contender)));
            }
        }
        List<Bucket> winners = attempts.stream()
                .filter(attempt -> attempt.state() == Future.State.SUCCESS)
                .map(Future::resultNow)
                .toList();
        assertThat(winners).hasSize(1);
        assertThat(attempts.stream()
                        .filter(attempt -> attempt.state() == Future.State.FAILED)
                        .map(attempt -> ((ServiceFailure) attempt.exceptionNow()).reason()))
                .hasSize(contenders - 1)
                .containsOnly("BUCKET_EXISTS");
        assertThat(regional.open.keySet()).containsExactly(winners.getFirst().id());
    }

    @Test
    void numberOfBucketsPerTenantIsLimited() {
        JDBC.sql("""
                        insert into bucket (bucket_id, name, tenant_id, region, created)
                        select gen_random_uuid(), 'many-' || number, ?, 'here-1', now()
                        from generate_series(1, ?) as number""").params(tenant.value(), BucketStore.MAX_BUCKETS_PER_TENANT).update();
        assertRefused("TOO_MANY_BUCKETS", () -> create("one-too-many", tenant));
        assertThat(regional.open).isEmpty();
        assertThat(buckets.list(tenant, "", "", BucketStore.MAX_PAGE).items()).hasSize(BucketStore.MAX_PAGE);
    }

    @Test
    void bucketNeedsAnExistingTenantAndRegion() {
        assertRefused("NOT_FOUND", () -> create("homeless", TenantId.create()));
        assertRefused("INVALID_ARGUMENT", () -> createIn("nowhere-1"));
        // The region exists, but this service has no connection to its database.
        assertRefused("INVALID_ARGUMENT", () -> createIn("there-1"));
    }

    @Test
    void listsBucketsOfOneTenantByPrefixInPages() {
        for (String name : List.of("logs-b", "logs-a", "photos", "logs-c", "logs.d")) {
            create("list-" + name, tenant);
        }
        create("list-logs-foreign", newTenant());
        assertThat(names("list-logs-", "", 10)).containsExactly("list-logs-a", "list-logs-b", "list-logs-c");
        assertThat(names("list-logs", "list-logs-a", 2)).containsExactly("list-logs-b", "list-logs-c");
        assertThat(buckets.list(tenant, "", "", 2).more()).isTrue();
        assertThat(buckets.list(tenant, "", "", 5).more()).isFalse();
    }

    @Test
    void onlyTheOwnerDeletesAnEmptyBucket() {
        Bucket bucket = create("deletable", tenant);
        BucketName name = bucket.name();
        regional.full.add(bucket.id());
        assertRefused("BUCKET_NOT_EMPTY", () -> buckets.delete(name, tenant));
        regional.full.clear();
        assertRefused("NO_SUCH_BUCKET", () -> buckets.delete(name, newTenant()));
        buckets.delete(name, tenant);
        assertRefused("NO_SUCH_BUCKET", () -> buckets.get(name));
        assertRefused("NO_SUCH_BUCKET", () -> buckets.delete(name, tenant));
        assertThat(create("deletable", newTenant()).id()).isNotEqualTo(bucket.id());
    }

    @Test
    void interruptedDeletionIsCompletedByTheNextCall() {
        Bucket deletedAgain = create("cut-short-1", tenant);
        Bucket madeAgain = create("cut-short-2", tenant);
        regional.markDeletedIfEmpty(deletedAgain.id());
        regional.markDeletedIfEmpty(madeAgain.id());
        regional.uploading.addAll(List.of(deletedAgain.id(), madeAgain.id()));

        buckets.delete(deletedAgain.name(), tenant);
        assertRefused("NO_SUCH_BUCKET", () -> buckets.get(deletedAgain.name()));

        TenantId other = newTenant();
        assertThat(create("cut-short-2", other).tenant()).isEqualTo(other);
        assertThat(regional.uploading).isEmpty();
    }

    @Test
    void unknownBucketKeepsItsName() {
        Bucket bucket = create("forgotten-there", tenant);
        regional.open.clear();
        assertRefused("BUCKET_EXISTS", () -> create("forgotten-there", newTenant()));
        assertThat(buckets.get(bucket.name())).isEqualTo(bucket);
    }

    @Test
    void settingsCanBeSetAndRemoved() {
        BucketName name = create("with-settings", tenant).name();
        String policy = "policy";
        String document = "{\"Statement\": \"it's \\\"quoted\\\" – ünïcode\"}";
        assertThat(buckets.putSetting(name, policy, document).settings()).containsOnly(Map.entry(policy, document));
        assertThat(buckets.putSetting(name, policy, "{}").settings()).containsOnly(Map.entry(policy, "{}"));
        assertThat(buckets.putSetting(name, policy, null).settings()).isEmpty();
        assertRefused("NO_SUCH_BUCKET", () -> buckets.putSetting(new BucketName("no-such-bucket"), policy, "{}"));
    }

    @Test
    void settingOfAnEarlierOwnerIsRefused() {
        BucketName name = create("recreated", tenant).name();
        buckets.delete(name, tenant);
        TenantId other = newTenant();
        create("recreated", other);
        String acl = "acl";
        assertRefused("NO_SUCH_BUCKET", () -> buckets.putSetting(name, tenant, acl, "{}"));
        assertThat(buckets.get(name).settings()).isEmpty();
        assertThat(buckets.putSetting(name, other, acl, "{}").settings()).containsOnly(Map.entry(acl, "{}"));
    }

    @Test
    void numberOfSettingsIsLimited() {
        BucketName name = create("many-settings", tenant).name();
        for (int i = 0; i < BucketSettingsValidator.MAX_SETTINGS; i++) {
            buckets.putSetting(name, "setting-" + i, "x");
        }
        assertRefused("LIMIT_EXCEEDED", () -> buckets.putSetting(name, "one-more", "x"));
        assertThat(buckets.putSetting(name, "setting-7", "y").settings()).containsEntry("setting-7", "y");
    }

    @Test
    void lifecycleCreatesATask() {
        BucketName name = create("with-lifecycle", tenant).name();
        buckets.putSetting(name, "lifecycle", "<LifecycleConfiguration/>");
        assertThat(JDBC.sql("select priority from task where type = 4 and subject = ?")
                        .param(name.value())
                        .query(Short.class)
                        .single())
                .isEqualTo(TaskType.EXPIRE.priority().number());
    }

    @Test
    void versioningIsPropagatedToTheRegion() {
        Bucket bucket = create("versioned", tenant);
        buckets.putSetting(bucket.name(), VERSIONING, "Enabled");
        assertThat(regional.open).containsEntry(bucket.id(), Versioning.ENABLED);
        buckets.putSetting(bucket.name(), VERSIONING, "Suspended");
        assertThat(regional.open).containsEntry(bucket.id(), Versioning.SUSPENDED);
        assertThatThrownBy(() -> buckets.putSetting(bucket.name(), VERSIONING, null))
                .isInstanceOf(ServiceFailure.class)
                .hasMessageContaining("suspended");
        assertThatThrownBy(() -> buckets.putSetting(bucket.name(), VERSIONING, "Off"))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void interruptedChangeOfVersioningKeepsVersions() {
        Bucket bucket = create("cut-short-versions", tenant);
        for (String document : List.of("Enabled", "Suspended", "Enabled", "Suspended")) {
            regional.answersAreLost = true;
            assertThatThrownBy(() -> buckets.putSetting(bucket.name(), VERSIONING, document))
                    .hasMessage("the response is lost");
            if (documentOf(bucket) == Versioning.ENABLED) {
                assertThat(regional.open).containsEntry(bucket.id(), Versioning.ENABLED);
            }
            regional.answersAreLost = false;
            buckets.putSetting(bucket.name(), VERSIONING, document);
            assertThat(documentOf(bucket)).isEqualTo(Versioning.ofDocument(document));
            assertThat(regional.open).containsEntry(bucket.id(), Versioning.ofDocument(document));
        }
    }

    @Test
    void concurrentChangesOfVersioningAreConsistent() throws Exception {
        Bucket bucket = create("contended-versions", tenant);
        for (int round = 0; round < ROUNDS; round++) {
            assertThat(atOnce(
                            () -> buckets.putSetting(bucket.name(), VERSIONING, "Enabled"),
                            () -> buckets.putSetting(bucket.name(), VERSIONING, "Suspended")))
                    .isEmpty();
            assertThat(regional.open).containsEntry(bucket.id(), documentOf(bucket));
        }
    }

    @Test
    void objectLockRequiresVersioning() throws Exception {
        BucketName unversioned = create("never-versioned", tenant).name();
        assertRefused("INVALID_BUCKET_STATE", () -> buckets.putSetting(unversioned, "object-lock", "<Lock/>"));
        for (int round = 0; round < ROUNDS; round++) {
            Bucket bucket = create("contended-lock-" + round, tenant);
            buckets.putSetting(bucket.name(), VERSIONING, "Enabled");
            assertThat(atOnce(
                            () -> buckets.putSetting(bucket.name(), "object-lock", "<Lock/>"),
                            () -> buckets.putSetting(bucket.name(), VERSIONING, "Suspended")))
                    .containsExactly("INVALID_BUCKET_STATE");
            assertThat(regional.open).containsEntry(bucket.id(), documentOf(bucket));
        }
    }

    @Test
    void versioningOfABucketThatReceivesReplicasCannotBeSuspended() {
        Bucket bucket = create("receives-replicas", tenant);
        buckets.putSetting(bucket.name(), VERSIONING, "Enabled");
        regional.receiving.add(bucket.id());
        assertRefused("INVALID_BUCKET_STATE", () -> buckets.putSetting(bucket.name(), VERSIONING, "Suspended"));
        assertThat(documentOf(bucket)).isEqualTo(Versioning.ENABLED);
        regional.receiving.clear();
        buckets.putSetting(bucket.name(), VERSIONING, "Suspended");
    }

    private Versioning documentOf(Bucket bucket) {
        return buckets.get(bucket.name()).versioning();
    }

    /** Runs both calls concurrently and returns the reasons of those that were refused. */
    private static List<String> atOnce(Callable<Bucket> one, Callable<Bucket> other) throws InterruptedException {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            return threads.invokeAll(List.of(one, other)).stream()
                    .filter(change -> change.state() == Future.State.FAILED)
                    .map(change -> ((ServiceFailure) change.exceptionNow()).reason())
                    .toList();
        }
    }

    private Bucket create(String name, TenantId owner) {
        return buckets.create(new NewBucket(new BucketName(name), owner, REGION, Map.of()));
    }

    private Bucket createIn(String region) {
        return buckets.create(new NewBucket(new BucketName("elsewhere"), tenant, new RegionName(region), Map.of()));
    }

    private List<String> names(String prefix, String after, int limit) {
        return buckets.list(tenant, prefix, after, limit).items().stream()
                .map(bucket -> bucket.name().value())
                .toList();
    }

    private static TenantId newTenant() {
        TenantId id = TenantId.create();
        JDBC.sql("""
                        insert into tenant (tenant_id, name, display_name, email, canonical_id, account_id, created)
                        values (:id, :name, 'Owner', '', encode(sha256(:name::bytea), 'hex'), :account, now())""")
                .param("id", id.value())
                .param("name", id.toString())
                .param("account", "%012d".formatted(ACCOUNTS.incrementAndGet()))
                .update();
        return id;
    }

    private static void assertRefused(String reason, ThrowingCallable call) {
        assertThat(catchThrowableOfType(ServiceFailure.class, call).reason()).isEqualTo(reason);
    }
}
