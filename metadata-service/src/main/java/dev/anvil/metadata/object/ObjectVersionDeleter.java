package dev.anvil.metadata.object;

import dev.anvil.catalogue.DeletionRefused;
import dev.anvil.catalogue.DeletionRequest;
import dev.anvil.catalogue.DeletionResult;
import dev.anvil.catalogue.DeletionSucceeded;
import dev.anvil.catalogue.Original;
import dev.anvil.metadata.blob.BlobSqlParameters;
import dev.anvil.metadata.database.ChangedKey;
import dev.anvil.metadata.database.RegionalComponent;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.database.SqlRecord;
import dev.anvil.metadata.database.VersionUuidConverter;
import dev.anvil.metadata.secret.DigestCipher;
import dev.anvil.model.Author;
import dev.anvil.model.BucketId;
import dev.anvil.model.VersionId;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.springframework.dao.ConcurrencyFailureException;

/**
 * Deletes objects as S3 defines it: a given version permanently; otherwise the null version, or by creating a delete
 * marker.
 */
@RegionalComponent
public final class ObjectVersionDeleter {
    private static final String DELETE = "select * from delete_objects(:writes::deletion[], :reclaimDelay::interval)";

    /** The number of concurrent transactions of one request, so that a large one does not occupy all connections. */
    private static final int MAX_CONCURRENT = 4;

    private record Deletion(BucketId bucket, DeletionRequest request) {}

    private final DigestCipher digests;
    private final InstantSource clock;
    private final WriteBatcher<Deletion, DeletionSucceeded> deletions;

    public ObjectVersionDeleter(
            RegionalDatabase database, DigestCipher digests, BlobSqlParameters blobs, InstantSource clock) {
        this.digests = digests;
        this.clock = clock;
        this.deletions = new WriteBatcher<>(
                database,
                DELETE,
                deletion -> new ChangedKey(deletion.bucket(), deletion.request().key()),
                this::toRecord,
                blobs.ageLimits(),
                (row, _) -> succeeded(row));
    }

    public DeletionSucceeded delete(BucketId bucket, DeletionRequest deletion) {
        return deletions.execute(new Deletion(bucket, deletion));
    }

    private SqlRecord toRecord(Deletion deletion) {
        DeletionRequest request = deletion.request();
        Original original = request.original();
        VersionId marker = original == null ? VersionId.create(clock.instant()) : original.id();
        return new SqlRecord(SqlRecord.Type.DELETION)
                .with("bucket_id", deletion.bucket().value())
                .with("key", request.key().value())
                .with("version_id", request.version() == null ? null : VersionUuidConverter.toUuid(request.version()))
                .with("bypass_governance", request.bypassGovernance())
                .with("if_match", digests.encryptTag(request.preconditions().ifMatch()))
                .with("if_unmodified_since", request.preconditions().ifUnmodifiedSince())
                .with("if_size", request.preconditions().ifSize())
                .with("marker_id", VersionUuidConverter.toUuid(marker))
                .with("original_modified", original == null ? null : original.modified())
                .with("restores", original == null ? null : original.restores())
                .with("author", Author.idOf(request.author()));
    }

    private static DeletionSucceeded succeeded(ResultSet row) throws SQLException {
        UUID version = row.getObject("version_id", UUID.class);
        return new DeletionSucceeded(
                version == null ? null : VersionUuidConverter.ofUuid(version),
                row.getBoolean("delete_marker"),
                row.getBoolean("existed"),
                row.getBoolean("versioned"));
    }

    /** Deletes objects independently of each other. The results are in the order of the requests. */
    public List<DeletionResult> deleteAll(BucketId bucket, List<DeletionRequest> requests) {
        List<Deletion> all =
                requests.stream().map(request -> new Deletion(bucket, request)).toList();
        DeletionResult[] results = new DeletionResult[all.size()];
        AtomicInteger next = new AtomicInteger();
        try (ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<?>> running = new ArrayList<>();
            for (int worker = 0; worker < Math.min(MAX_CONCURRENT, results.length); worker++) {
                running.add(executor.submit(() -> {
                    for (int from = next.getAndAdd(WriteBatcher.MAX_BATCH_SIZE);
                            from < results.length;
                            from = next.getAndAdd(WriteBatcher.MAX_BATCH_SIZE)) {
                        int to = Math.min(from + WriteBatcher.MAX_BATCH_SIZE, results.length);
                        List<DeletionResult> deleted = deleteBatch(all.subList(from, to));
                        for (int i = from; i < to; i++) {
                            results[i] = deleted.get(i - from);
                        }
                    }
                }));
            }
            for (Future<?> worker : running) {
                await(worker);
            }
        }
        return List.of(results);
    }

    private List<DeletionResult> deleteBatch(List<Deletion> batch) {
        if (batch.size() == 1) {
            return List.of(result(() -> deletions.execute(batch.getFirst())));
        }
        List<WriteBatcher.Outcome<DeletionSucceeded>> outcomes = deletions.executeBatch(batch);
        return IntStream.range(0, batch.size())
                .mapToObj(i -> result(() -> deletions.complete(batch.get(i), outcomes.get(i))))
                .toList();
    }

    private static DeletionResult result(Supplier<DeletionSucceeded> deletion) {
        try {
            return deletion.get();
        } catch (ServiceFailure e) {
            return new DeletionRefused(e.refusal(), e.message());
        } catch (ConcurrencyFailureException _) {
            return new DeletionRefused(
                    RefusalReason.CONFLICT, RefusalReason.CONFLICT.failure().message());
        }
    }

    private static void await(Future<?> worker) {
        try {
            worker.get();
        } catch (ExecutionException e) {
            // The database is not available. Some objects may have been deleted; the whole batch can be repeated.
            if (e.getCause() instanceof RuntimeException failure) {
                throw failure;
            }
            throw new IllegalStateException(e.getCause());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted while deleting");
        }
    }
}
