package dev.anvil.metadata.history;

import static dev.anvil.runtime.message.ProtoTimestamps.instant;
import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.api.v1.BucketChange;
import dev.anvil.catalogue.DeletionRequest;
import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.UncommittedContent;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.catalogue.listing.CommonPrefix;
import dev.anvil.catalogue.listing.ListEntry;
import dev.anvil.catalogue.listing.ListQuery;
import dev.anvil.catalogue.listing.ObjectPage;
import dev.anvil.catalogue.listing.ObjectSummary;
import dev.anvil.catalogue.listing.Upload;
import dev.anvil.catalogue.multipart.CompletedPart;
import dev.anvil.catalogue.multipart.NewUpload;
import dev.anvil.catalogue.multipart.PartCommit;
import dev.anvil.catalogue.multipart.UploadCompletion;
import dev.anvil.catalogue.multipart.UploadRef;
import dev.anvil.metadata.Invariants;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.metadata.database.SqlValues;
import dev.anvil.model.Author;
import dev.anvil.model.BucketId;
import dev.anvil.model.ETag;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.PointInTime;
import dev.anvil.model.VersionId;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A catalogue with short methods for its history. Tests tell objects apart by their sizes. */
final class HistoryFixture implements AutoCloseable {
    final RegionalCatalogue catalogue;
    final ChangeExecutor changes;
    final BucketSnapshotStore snapshots;
    final BucketHistoryStore histories;

    HistoryFixture() {
        this(new RegionalCatalogue());
    }

    HistoryFixture(RegionalCatalogue catalogue) {
        this.catalogue = catalogue;
        changes = new ChangeExecutor(catalogue.database, RegionalCatalogue.RULES, Optional.empty());
        snapshots = new BucketSnapshotStore(catalogue.database, catalogue.feeds, InstantSource.system());
        histories =
                new BucketHistoryStore(catalogue.database, RegionalCatalogue.WITHOUT_HISTORY, RegionalCatalogue.RULES);
    }

    /** Returns a bucket that keeps its history for a day. */
    BucketId bucket(Versioning versioning) {
        BucketId bucket = catalogue.bucket(versioning);
        histories.setRetention(bucket, Duration.ofDays(1));
        return bucket;
    }

    BucketId branch(BucketId base) {
        BucketId branch = BucketId.create();
        catalogue.database.call(
                "select create_branch(?, ?, ?)", base.value(), SqlValues.pointInTime(base.at()), branch.value());
        return branch;
    }

    /** Returns a bucket for the files of an archive. */
    BucketId stagingBucket() {
        BucketId staging = BucketId.create();
        catalogue.database.call("select create_staging_bucket(?, null, '1 day')", staging.value());
        return staging;
    }

    void discard(BucketId branch) {
        catalogue.database.call("select discard_bucket(?)", branch.value());
    }

    /** Returns the bucket as it is in a new snapshot. */
    BucketId snapshot(BucketId bucket, String name) {
        PointInTime.SnapshotName snapshot = new PointInTime.SnapshotName(name);
        snapshots.create(bucket, snapshot, null);
        return bucket.at(snapshot);
    }

    /** Returns the bucket as it is now, for reading it later. */
    BucketId now(BucketId bucket) {
        return bucket.at(new PointInTime.Time(instant(histories.describe(bucket).getNow())));
    }

    void put(BucketId bucket, String key, long size, @Nullable Author author) {
        catalogue.commits.commit(RegionalCatalogue.commitBy(author, bucket, key, size));
    }

    void delete(BucketId bucket, String key, @Nullable VersionId version, @Nullable Author author) {
        catalogue.deletions.delete(
                bucket, new DeletionRequest(new ObjectKey(key), version, WritePreconditions.NONE).by(author));
    }

    void putMultipart(BucketId bucket, String key, long size) {
        putMultipart(bucket, key, size, null);
    }

    void putMultipart(BucketId bucket, String key, long size, @Nullable Author author) {
        ObjectKey name = new ObjectKey(key);
        Upload begun =
                catalogue.uploads.create(new NewUpload(bucket, name, ObjectAttributes.NONE, null, false, null, null));
        UploadRef upload = new UploadRef(bucket, name, begun.id());
        ETag etag = RegionalCatalogue.etag(size);
        catalogue.uploads.commitPart(
                new PartCommit(upload, 1, new UncommittedContent(size, etag, List.of(), RegionalCatalogue.blob(size))));
        catalogue.completions.complete(new UploadCompletion(
                upload,
                RegionalCatalogue.versionId(),
                List.of(new CompletedPart(1, etag, List.of())),
                WritePreconditions.NONE,
                List.of(),
                OptionalLong.empty(),
                author,
                null));
    }

    void tag(BucketId bucket, String key, String value) {
        tag(bucket, key, value, null);
    }

    void tag(BucketId bucket, String key, String value, @Nullable Author author) {
        catalogue.updates.putTags(bucket, new ObjectKey(key), null, null, List.of(new Tag("t", value)), author);
    }

    BucketChange run(ChangeRequest request) {
        BucketChange change = changes.await(request.target(), changes.start(request, null), Duration.ofMinutes(20));
        assertThat(ChangeExecutor.isRunning(change)).as("the change has ended").isFalse();
        return change;
    }

    BucketChange state(BucketId bucket, UUID change) {
        return changes.await(bucket, change, Duration.ZERO);
    }

    /** Executes steps of one key until the change has left this state. */
    BucketChange advanceWhile(BucketChange.State state, BucketId bucket, UUID change) {
        while (state(bucket, change).getState() == state) {
            changes.advance(change, 1, Duration.ZERO);
        }
        return state(bucket, change);
    }

    /** Returns the sizes of the objects by key. */
    SortedMap<String, Long> sizes(BucketId bucket) {
        return list(bucket, "", "", 1_000);
    }

    /** Lists in pages. A common prefix has the size -1. */
    SortedMap<String, Long> list(BucketId bucket, String prefix, String delimiter, int pageSize) {
        SortedMap<String, Long> sizes = new TreeMap<>();
        ObjectPage page = new ObjectPage(List.of(), true, "");
        while (page.more()) {
            page = catalogue.listings.objects(new ListQuery(bucket, prefix, delimiter, page.nextAfter(), pageSize));
            for (ListEntry entry : page.entries()) {
                Map.Entry<String, Long> next = switch (entry) {
                    case ObjectSummary object -> Map.entry(object.key().value(), object.size());
                    case CommonPrefix common -> Map.entry(common.prefix(), -1L);
                };
                assertThat(sizes.tailMap(next.getKey()))
                        .as("entries that are not before %s", next)
                        .isEmpty();
                sizes.put(next.getKey(), next.getValue());
            }
        }
        return sizes;
    }

    /** Returns empty also for a delete marker. */
    Optional<ObjectVersion> find(BucketId bucket, String key) {
        try {
            return catalogue.find(bucket, key) instanceof ObjectVersion object ? Optional.of(object) : Optional.empty();
        } catch (ServiceFailure e) {
            if (e.refusal() != RefusalReason.NO_SUCH_KEY) {
                throw e;
            }
            return Optional.empty();
        }
    }

    long count(String sql) {
        return catalogue.jdbc.sql(sql).query(Long.class).single();
    }

    @Override
    public void close() {
        try (catalogue) {
            Invariants.hold(catalogue);
        }
    }
}
