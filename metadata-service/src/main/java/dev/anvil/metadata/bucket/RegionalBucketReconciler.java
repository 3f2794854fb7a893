package dev.anvil.metadata.bucket;

import dev.anvil.catalogue.bucket.BucketSetting;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.metadata.Page;
import dev.anvil.metadata.audit.AuditLog;
import dev.anvil.metadata.database.ConditionalOnRegionalDatabase;
import dev.anvil.metadata.database.DatabaseWritabilityCheck;
import dev.anvil.metadata.database.Global;
import dev.anvil.metadata.database.GlobalComponent;
import dev.anvil.metadata.database.PageReader;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.invalidation.InvalidationNotifier;
import dev.anvil.model.BucketId;
import dev.anvil.model.RegionName;
import dev.anvil.runtime.credential.AuditActorContext;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionException;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Makes the buckets in the regional database equal to those in the global one, before objects are written. They differ
 * if one of the databases was restored from a backup, if a standby without the latest changes became the primary, or if
 * a change was interrupted between the databases.
 *
 * <p>The global database is right, with one exception: versioning that was enabled can only be suspended. So if a
 * bucket has versioning only in the region, the global database has lost the change.
 */
@GlobalComponent
@ConditionalOnRegionalDatabase
final class RegionalBucketReconciler implements DatabaseWritabilityCheck {
    private static final Logger LOG = LoggerFactory.getLogger(RegionalBucketReconciler.class);

    /** Repairs hold a lock for each bucket of a page. */
    private static final int PAGE_SIZE = 100;

    /** How long a server takes to restart while the other one is available again. */
    private static final Duration RESTART = Duration.ofSeconds(5);

    private static final int MAX_LOGGED_NAMES = 10;
    private static final String RECREATED =
            "missing in the regional database and now empty; a branch is now an ordinary bucket";
    private static final UUID START = new UUID(0, 0);

    /**
     * Differs after each restart, failover and restore. The path contains the ids of database and table, which differ
     * if a backup was loaded into a server that continued to run.
     */
    private static final String SERVER = "select pg_postmaster_start_time() || ' ' || pg_relation_filepath('bucket')";

    private static final String GLOBAL = """
            select b.bucket_id, b.name, b.settings ->> '%s' as versioning, b.settings ->> '%s' as notifications,
                (select %s from replication r where r.bucket_id = b.bucket_id) as replications
            from bucket b
            """.formatted(
                    BucketSetting.VERSIONING.documentName(),
                    BucketSetting.NOTIFICATION.documentName(),
                    RegionalDatabase.REPLICATIONS);

    private static final String REGIONAL = """
            select b.bucket_id, b.closed, b.versioning, b.notifications,
                (select %s from replicated_bucket r where r.bucket_id = b.bucket_id) as replications
            from bucket b where b.bucket_id = any (?)""".formatted(RegionalDatabase.REPLICATIONS);

    private final RegionName region;
    private final JdbcClient global;
    private final BucketRows rows;
    private final TransactionTemplate globalTransactions;
    private final InvalidationNotifier notifier;
    private final AuditLog audit;
    private final InstantSource clock;
    private String comparedServer = "";
    private @Nullable Instant failingSince;
    private boolean readsPermitted;

    RegionalBucketReconciler(
            RegionName region,
            @Global JdbcClient global,
            @Global TransactionTemplate globalTransactions,
            InvalidationNotifier notifier,
            AuditLog audit,
            InstantSource clock) {
        this.audit = audit;
        this.clock = clock;
        this.region = region;
        this.global = global;
        this.rows = new BucketRows(global);
        this.globalTransactions = globalTransactions;
        this.notifier = notifier;
    }

    /** What both databases store. */
    private record SharedState(
            Versioning versioning, @Nullable String notifications, String replications) {}

    private record GlobalBucket(UUID id, String name, SharedState state) {}

    private record RegionalBucket(boolean closed, SharedState state) {}

    /** Compares the buckets if this process has not done so since the server started. */
    @Override
    public synchronized boolean permitsWrites(Connection connection) throws SQLException {
        SingleConnectionDataSource source = new SingleConnectionDataSource(connection, true);
        RegionalDatabase regional = new RegionalDatabase(
                JdbcClient.create(source), new TransactionTemplate(new JdbcTransactionManager(source)));
        String server = regional.value(String.class, SERVER);
        if (server.equals(comparedServer)) {
            return true;
        }
        try {
            compareAll(regional);
            new UnnamedBranchRecovery(rows, notifier, clock).run(regional);
        } catch (DataAccessException | TransactionException e) {
            return permitReads(e);
        }
        comparedServer = server;
        failingSince = null;
        readsPermitted = false;
        return true;
    }

    /** Returns false. Throws an exception for the first seconds, in which both databases may be restarting. */
    private boolean permitReads(RuntimeException failure) throws SQLException {
        Instant now = clock.instant();
        if (failingSince == null) {
            failingSince = now;
        }
        if (now.isBefore(failingSince.plus(RESTART))) {
            throw new SQLTransientConnectionException("the buckets cannot be compared yet", failure);
        }
        if (!readsPermitted) {
            LOG.warn("Changes of objects are refused until the buckets of both databases can be compared", failure);
            readsPermitted = true;
        }
        return false;
    }

    private void compareAll(RegionalDatabase regional) {
        List<String> repaired = new ArrayList<>();
        UUID last = START;
        Page<GlobalBucket> page;
        do {
            page = new PageReader(globalTransactions)
                    .read(
                            global.sql(GLOBAL + "where b.region = ? and b.bucket_id > ? order by b.bucket_id limit ?")
                                    .params(region.value(), last, PAGE_SIZE + 1),
                            PAGE_SIZE,
                            RegionalBucketReconciler::globalBucket);
            List<GlobalBucket> different = different(page.items(), regional);
            if (!different.isEmpty()) {
                repaired.addAll(repair(different, regional));
            }
            if (page.more()) {
                last = page.items().getLast().id();
            }
        } while (page.more());
        if (!repaired.isEmpty()) {
            LOG.warn(
                    "Buckets differed between the global and the regional database and were corrected: {}, such as {}",
                    repaired.size(),
                    repaired.subList(0, Math.min(repaired.size(), MAX_LOGGED_NAMES)));
        }
    }

    private static List<GlobalBucket> different(List<GlobalBucket> buckets, RegionalDatabase regional) {
        Map<UUID, RegionalBucket> known = regionalBuckets(buckets, regional);
        return buckets.stream()
                .filter(bucket -> {
                    RegionalBucket present = known.get(bucket.id());
                    return present == null
                            || (!present.closed() && !present.state().equals(bucket.state()));
                })
                .toList();
    }

    /** Returns the names of the repaired buckets. Changes of these buckets wait until the repair is complete. */
    private List<String> repair(List<GlobalBucket> suspects, RegionalDatabase regional) {
        return Objects.requireNonNull(globalTransactions.execute(_ -> {
            // Some of them may have been in the middle of a change, which is complete when the lock is granted. Only a
            // further statement sees its effect on other tables.
            global.sql("select 1 from bucket where bucket_id = any (?) order by bucket_id for no key update")
                    .param(ids(suspects))
                    .query((_, _) -> "")
                    .list();
            List<GlobalBucket> locked = global.sql(GLOBAL + "where b.bucket_id = any (?) order by b.bucket_id")
                    .param(ids(suspects))
                    .query(RegionalBucketReconciler::globalBucket)
                    .list();
            Map<UUID, RegionalBucket> known = regionalBuckets(locked, regional);
            List<GlobalBucket> corrected = different(locked, regional).stream()
                    .map(bucket -> withVersioningOf(known.get(bucket.id()), bucket))
                    .toList();
            reportRecreated(corrected.stream()
                    .filter(bucket -> !known.containsKey(bucket.id()))
                    .map(GlobalBucket::name)
                    .toList());
            store(corrected, regional);
            for (GlobalBucket bucket : corrected) {
                RegionalBucket former = known.get(bucket.id());
                String replications = bucket.state().replications();
                if (!replications.equals(former == null ? "[]" : former.state().replications())) {
                    boolean _ = regional.setReplications(bucket.id(), replications);
                }
            }
            return corrected.stream().map(GlobalBucket::name).toList();
        }));
    }

    /** These buckets look like any empty one afterwards. Only the lost rows told which of them were branches. */
    private void reportRecreated(List<String> names) {
        if (!names.isEmpty()) {
            LOG.warn(
                    "Buckets were missing in the regional database and are now empty, branches as ordinary buckets: {}",
                    names);
        }
        names.forEach(name -> audit.addEntryAs(AuditActorContext.DEFAULT_ACTOR, "bucket.recreate", name, RECREATED));
    }

    /** Corrects the global database if it has lost that versioning was enabled. */
    private GlobalBucket withVersioningOf(@Nullable RegionalBucket present, GlobalBucket bucket) {
        if (present == null
                || bucket.state().versioning().wasEnabled()
                || !present.state().versioning().wasEnabled()) {
            return bucket;
        }
        Versioning versioning = present.state().versioning();
        boolean _ = rows.putSetting(
                new BucketId(bucket.id()), BucketSetting.VERSIONING.documentName(), versioning.document());
        notifier.bucketChanged(bucket.name());
        return new GlobalBucket(
                bucket.id(),
                bucket.name(),
                new SharedState(
                        versioning,
                        bucket.state().notifications(),
                        bucket.state().replications()));
    }

    private static void store(List<GlobalBucket> buckets, RegionalDatabase regional) {
        int _ = regional.transaction(jdbc -> {
            // Waits for the running commits of other processes, as every change of versioning does.
            jdbc.sql("select lock_bucket_exclusively(id) from unnest(?) as id order by id")
                    .param(ids(buckets))
                    .query((_, _) -> "")
                    .list();
            return jdbc.sql("""
                            insert into bucket (bucket_id, versioning, name, notifications)
                            select * from unnest(:ids, :versionings::smallint[], :names, :notifications)
                            on conflict (bucket_id) do update set
                                versioning = excluded.versioning, name = excluded.name,
                                notifications = excluded.notifications
                            where not bucket.closed""")
                    .param("ids", ids(buckets))
                    .param(
                            "versionings",
                            buckets.stream()
                                    .map(bucket -> RegionalBucketRows.number(
                                            bucket.state().versioning()))
                                    .toArray(Integer[]::new))
                    .param("names", buckets.stream().map(GlobalBucket::name).toArray(String[]::new))
                    .param(
                            "notifications",
                            buckets.stream()
                                    .map(bucket -> bucket.state().notifications())
                                    .toArray(String[]::new))
                    .update();
        });
    }

    private static UUID[] ids(List<GlobalBucket> buckets) {
        return buckets.stream().map(GlobalBucket::id).toArray(UUID[]::new);
    }

    private static GlobalBucket globalBucket(ResultSet row, int index) throws SQLException {
        String versioning = row.getString("versioning");
        return new GlobalBucket(
                row.getObject("bucket_id", UUID.class),
                row.getString("name"),
                new SharedState(
                        versioning == null ? Versioning.OFF : Versioning.ofDocument(versioning),
                        row.getString("notifications"),
                        row.getString("replications")));
    }

    private static Map<UUID, RegionalBucket> regionalBuckets(List<GlobalBucket> buckets, RegionalDatabase regional) {
        return regional.statement(jdbc -> jdbc.sql(REGIONAL).param(ids(buckets)).query(rows -> {
            Map<UUID, RegionalBucket> found = HashMap.newHashMap(buckets.size());
            while (rows.next()) {
                SharedState state = new SharedState(
                        RegionalBucketRows.versioning(rows.getInt("versioning")),
                        rows.getString("notifications"),
                        rows.getString("replications"));
                found.put(
                        rows.getObject("bucket_id", UUID.class), new RegionalBucket(rows.getBoolean("closed"), state));
            }
            return found;
        }));
    }
}
