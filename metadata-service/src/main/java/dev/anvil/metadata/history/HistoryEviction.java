package dev.anvil.metadata.history;

import dev.anvil.metadata.blob.DeletionHalt;
import dev.anvil.metadata.database.ConditionalOnRegionalDatabase;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.database.SqlValues;
import dev.anvil.metadata.usage.OwnedBucketRows;
import dev.anvil.metadata.v1.DropOldestHistoryResponse;
import dev.anvil.model.BucketId;
import dev.anvil.model.TenantId;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.stereotype.Component;
import org.springframework.transaction.TransactionException;

/**
 * Deletes history before its retention ends, when the drives or the database have little space. Each step takes the
 * oldest rows from the largest history of the tenant that has most history, so that a tenant cannot displace the
 * history of others with its own (max-min fairness).
 */
@Component
@ConditionalOnRegionalDatabase
public final class HistoryEviction {
    private static final Logger LOG = LoggerFactory.getLogger(HistoryEviction.class);

    /** More than the existing and the deleted buckets of one tenant. */
    private static final int MAX_BUCKETS = 30_000;

    private static final Duration GIVE_UP_TIME = Duration.ofSeconds(1);

    /** For the tasks that delete shards, for compaction, and for the next view. */
    private static final Duration REPORTING_DELAY = Duration.ofSeconds(15);

    /** Clients do not retry for longer. */
    private static final Duration SOON = Duration.ofMinutes(2);

    private enum ScarceSpace {
        DRIVES("history_bytes - snapshot_bytes"),
        DATABASE("history_metadata_bytes");

        private final String droppableSize;

        ScarceSpace(String droppableSize) {
            this.droppableSize = droppableSize;
        }
    }

    /** The history of a bucket that can be deleted, and the number of rows that its next step takes. */
    private record Candidate(BucketId bucket, long size, int rows) {}

    private static final class TenantHistory {
        private final Queue<Candidate> buckets =
                new PriorityQueue<>(Comparator.comparingLong(bucket -> -bucket.size()));
        private long size;

        void add(Candidate bucket) {
            buckets.add(bucket);
            size += bucket.size();
        }

        Candidate removeLargest() {
            Candidate largest = buckets.remove();
            size -= largest.size();
            return largest;
        }
    }

    private final RegionalDatabase database;
    private final HistoryExpiry expiry;
    private final Optional<OwnedBucketRows> owned;
    private final Optional<HistoryQuotaEnforcer> quotas;
    private final DeletionHalt deletionHalt;
    private Instant lastAddition = Instant.EPOCH;

    HistoryEviction(
            RegionalDatabase database,
            HistoryExpiry expiry,
            Optional<OwnedBucketRows> owned,
            Optional<HistoryQuotaEnforcer> quotas) {
        this.database = database;
        this.expiry = expiry;
        this.owned = owned;
        this.quotas = quotas;
        this.deletionHalt = new DeletionHalt(database);
    }

    /**
     * Sees to it that objects of this size give their space back, unless not even {@code minBytes} can. Deletes nothing
     * while the deletion of shards is halted, because no space would become free.
     */
    public DropOldestHistoryResponse makeRoom(long bytes, long minBytes) {
        if (deletionHalt.state().getHalted()) {
            return DropOldestHistoryResponse.getDefaultInstance();
        }
        record Eviction(long id, long missing, boolean helps) {}
        Duration untilFree = expiry.reclaimDelay().plus(REPORTING_DELAY);
        Eviction eviction = database.list(
                        (row, _) -> new Eviction(row.getLong(1), row.getLong(2), row.getBoolean(3)),
                        "select * from begin_eviction(?, ?, ?::interval)",
                        bytes,
                        minBytes,
                        SqlValues.interval(untilFree))
                .getFirst();
        if (eviction.missing() > 0) {
            database.update(
                    "update eviction set bytes = ? where id = ?", dropOldest(eviction.missing()), eviction.id());
        }
        return DropOldestHistoryResponse.newBuilder()
                .setFreeSoon(eviction.helps() && untilFree.compareTo(SOON) < 0)
                .build();
    }

    /**
     * Deletes history beyond quotas, then what only backups refer to, and then other history, for some seconds at
     * most. Returns the size of the blobs that are unused now.
     */
    long dropOldest(long bytes) {
        long excess = dropExcess();
        return excess >= bytes ? excess : excess + dropWithinQuotas(bytes - excess);
    }

    private long dropWithinQuotas(long bytes) {
        LoopDeadline limit = LoopDeadline.of(GIVE_UP_TIME);
        long givenUp = giveUpKeptBlobs(bytes, limit);
        if (givenUp >= bytes || (givenUp > 0 && limit.isReached())) {
            return givenUp;
        }
        long dropped = drop(ScarceSpace.DRIVES, bytes - givenUp, Long.MAX_VALUE);
        if (dropped > 0) {
            LOG.warn("The oldest history was deleted, because writes need its space: {} bytes", dropped);
            // The backups would keep the blobs of this history.
            long _ = giveUpKeptBlobs(dropped, LoopDeadline.of(GIVE_UP_TIME));
        }
        return givenUp + dropped;
    }

    private long dropExcess() {
        try {
            return quotas.map(HistoryQuotaEnforcer::enforceNow).orElse(0L);
        } catch (DataAccessException | TransactionException e) {
            LOG.warn("The quotas cannot be read, so history beyond them is not deleted first", e);
            return 0;
        }
    }

    private long giveUpKeptBlobs(long bytes, LoopDeadline limit) {
        long freed = 0;
        long step;
        do {
            step = database.value(Long.class, "select give_up_space(?, ?)", bytes - freed, HistoryExpiry.ROWS_PER_STEP);
            freed += step;
        } while (step > 0 && freed < bytes && !limit.isReached());
        if (freed > 0) {
            LOG.warn("Shards of backups are deleted, because writes need their space: {} bytes", freed);
        }
        return freed;
    }

    /**
     * Deletes as many rows as clients have added since the last call, so that deletions do not fill a database that is
     * nearly full. Deleting more would give no space back to the file system.
     */
    void makeRoomForDeletions() {
        record Added(long rows, @Nullable Instant until) {}
        Added added = database.statement(jdbc -> jdbc.sql(
                        "select sum(removed), max(changed) as until from usage_delta where changed > ?::timestamptz")
                .param(SqlValues.timestamp(lastAddition))
                .query((row, _) -> new Added(row.getLong(1), SqlValues.instantOrNull(row, "until")))
                .single());
        lastAddition = Objects.requireNonNullElse(added.until(), lastAddition);
        if (added.rows() > 0) {
            LOG.warn("The database is nearly full, so the oldest history is deleted early: {} rows", added.rows());
            var _ = drop(ScarceSpace.DATABASE, Long.MAX_VALUE, added.rows());
        }
    }

    private long drop(ScarceSpace space, long bytes, long maxRows) {
        Queue<TenantHistory> tenants = byTenant(candidates(space));
        LoopDeadline limit = LoopDeadline.of(HistoryExpiry.DROP_TIME);
        long remainingRows = maxRows;
        long examined = 0;
        long freed = 0;
        while (freed < bytes && remainingRows > 0 && !limit.isReached()) {
            TenantHistory tenant = tenants.poll();
            if (tenant == null) {
                break;
            }
            Candidate largest = tenant.removeLargest();
            HistoryExpiry.Step step = expiry.step(
                    largest.bucket().value(),
                    null,
                    (int) Math.min(largest.rows(), remainingRows),
                    // Rows whose blobs are shared free nothing, so the steps grow over them.
                    Math.max(bytes, examined) - freed,
                    HistoryExpiry.Cause.SPACE);
            examined += step.bytes();
            freed += step.freedBytes();
            remainingRows -= step.rows();
            long left = largest.size() - (space == ScarceSpace.DRIVES ? step.bytes() : step.metadataBytes());
            if (step.rows() > 0 && left > 0) {
                tenant.add(new Candidate(
                        largest.bucket(), left, Math.min(2 * largest.rows(), HistoryExpiry.ROWS_PER_STEP)));
            }
            if (tenant.size > 0) {
                tenants.add(tenant);
            }
        }
        return freed;
    }

    private List<Candidate> candidates(ScarceSpace space) {
        return database.list(
                (row, _) -> new Candidate(
                        new BucketId(row.getObject(1, UUID.class)), row.getLong(2), HistoryExpiry.FIRST_STEP),
                """
                select bucket_id, sum(size) from (
                    select bucket_id, %1$s as size from bucket_usage
                    union all select bucket_id, %1$s from usage_delta) as change
                group by bucket_id having sum(size) > 0 order by 2 desc limit ?""".formatted(space.droppableSize),
                MAX_BUCKETS);
    }

    /** The buckets whose owner is not known count as one tenant. */
    private Queue<TenantHistory> byTenant(List<Candidate> candidates) {
        Map<BucketId, TenantId> owners =
                owners(candidates.stream().map(Candidate::bucket).toList());
        Map<Optional<TenantId>, TenantHistory> tenants = new HashMap<>();
        for (Candidate candidate : candidates) {
            tenants.computeIfAbsent(Optional.ofNullable(owners.get(candidate.bucket())), _ -> new TenantHistory())
                    .add(candidate);
        }
        Queue<TenantHistory> largestFirst = new PriorityQueue<>(Comparator.comparingLong(tenant -> -tenant.size));
        largestFirst.addAll(tenants.values());
        return largestFirst;
    }

    private Map<BucketId, TenantId> owners(List<BucketId> buckets) {
        try {
            return owned.map(rows -> rows.owners(buckets)).orElse(Map.of());
        } catch (DataAccessException e) {
            LOG.warn("The owners of buckets cannot be read, so the largest histories are shortened first", e);
            return Map.of();
        }
    }
}
