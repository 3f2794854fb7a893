package dev.anvil.memorycatalogue;

import dev.anvil.catalogue.CommittedVersion;
import dev.anvil.catalogue.DeletionRefused;
import dev.anvil.catalogue.DeletionRequest;
import dev.anvil.catalogue.DeletionResult;
import dev.anvil.catalogue.DeletionSucceeded;
import dev.anvil.catalogue.ObjectCatalogue;
import dev.anvil.catalogue.ObjectCommit;
import dev.anvil.catalogue.ObjectCopyCommit;
import dev.anvil.catalogue.ObjectLockChange;
import dev.anvil.catalogue.ObjectPart;
import dev.anvil.catalogue.ObjectPartPage;
import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.Original;
import dev.anvil.catalogue.PartLayout;
import dev.anvil.catalogue.ResolvedVersion;
import dev.anvil.catalogue.UncommittedContent;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.attribute.AttributeChangeTimes;
import dev.anvil.catalogue.attribute.Encryption;
import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.attribute.Protection;
import dev.anvil.catalogue.attribute.Retention;
import dev.anvil.catalogue.attribute.StoredChecksum;
import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.catalogue.blob.BlobStatus;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.catalogue.listing.ListEntry;
import dev.anvil.catalogue.listing.ListQuery;
import dev.anvil.catalogue.listing.ObjectPage;
import dev.anvil.catalogue.listing.VersionPage;
import dev.anvil.catalogue.listing.VersionQuery;
import dev.anvil.memorycatalogue.StoredVersion.Content;
import dev.anvil.model.Author;
import dev.anvil.model.BlobId;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.BucketId;
import dev.anvil.model.ByteSelection;
import dev.anvil.model.Checksum;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.VersionId;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The versions of objects in memory. */
public final class MemoryObjects implements ObjectCatalogue {
    private record Deleted(BucketId bucket, ObjectKey key, VersionId id) {}

    /** The newest first. */
    private final Map<BucketId, List<StoredVersion>> versions = new HashMap<>();

    private final Map<VersionId, CommittedVersion> commits = new HashMap<>();
    private final Map<BlobId, Checksum> sha256OfBlobs = new HashMap<>();
    private final Map<Deleted, Instant> deletedForGood = new HashMap<>();
    private final Function<BucketId, Optional<Versioning>> buckets;
    private final InstantSource clock;
    private Consumer<ObjectCommit> beforeCommit = _ -> {};
    private Runnable afterLookUp = () -> {};

    /** @param buckets returns empty for a bucket that was deleted */
    public MemoryObjects(Function<BucketId, Optional<Versioning>> buckets, InstantSource clock) {
        this.buckets = buckets;
        this.clock = clock;
    }

    /** The step runs before each commit and may throw an exception. */
    public void beforeCommit(Consumer<ObjectCommit> step) {
        beforeCommit = step;
    }

    /** The step runs once: after the next look-up has read its result, and before it returns. */
    public void afterLookUp(Runnable step) {
        afterLookUp = () -> {
            afterLookUp = () -> {};
            step.run();
        };
    }

    /** Replaces the layout of the version. */
    public synchronized void moveTo(BucketId bucket, ObjectVersion version, List<PartLayout> parts) {
        StoredVersion stored = findObject(bucket, version.key(), version.version());
        Content old = stored.object();
        replace(bucket, stored, stored.with(new Content(old.size(), old.etag(), old.checksums(), parts, old.parts())));
    }

    public synchronized boolean isEmpty(BucketId bucket) {
        return in(bucket).isEmpty();
    }

    public synchronized void clear(BucketId bucket) {
        in(bucket).clear();
    }

    /** Adds the objects of a bucket without versioning to another one. */
    public synchronized void addAll(BucketId from, BucketId to, @Nullable Retention retention) {
        for (StoredVersion one : in(from)) {
            ObjectAttributes locked = one.attributes()
                    .with(new Protection(
                            retention, null, one.attributes().protection().encryption()));
            add(to, draft(one.key(), VersionId.create(now()), one.content(), locked), null);
        }
    }

    @Override
    public synchronized CommittedVersion commit(ObjectCommit commit) {
        beforeCommit.accept(commit);
        UncommittedContent content = commit.content();
        noteSha256(content);
        BlobLayout blob = content.blob();
        List<PartLayout> layouts = blob == null ? List.of() : List.of(new PartLayout(0, 0, blob));
        Content stored = new Content(content.size(), content.etag(), content.checksums(), layouts, List.of());
        return commit(
                commit.bucket(),
                draft(commit.key(), commit.version(), stored, commit.attributes()),
                commit.preconditions(),
                commit.original());
    }

    synchronized CommittedVersion commit(
            BucketId bucket, StoredVersion draft, WritePreconditions conditions, @Nullable Original original) {
        boolean versioned = versioning(bucket).wasEnabled();
        return commits.computeIfAbsent(draft.id(), _ -> {
            require(conditions, find(bucket, draft.key(), null), null);
            return add(bucket, draft, original).committed(versioned);
        });
    }

    /** Returns a version with the id of its commit and the present time. */
    StoredVersion draft(ObjectKey key, VersionId commit, @Nullable Content content, ObjectAttributes attributes) {
        return new StoredVersion(key, commit, now(), content, attributes);
    }

    private StoredVersion add(BucketId bucket, StoredVersion draft, @Nullable Original original) {
        if (original != null) {
            return addReplica(bucket, draft, original);
        }
        boolean enabled = versioning(bucket) == Versioning.ENABLED;
        Instant modified = find(bucket, draft.key(), null)
                .map(current -> current.modified().plusMillis(enabled ? 1 : 0))
                .filter(draft.modified()::isBefore)
                .orElse(draft.modified());
        StoredVersion version = new StoredVersion(
                draft.key(), enabled ? draft.id() : VersionId.NULL, modified, draft.content(), draft.attributes());
        find(bucket, version.key(), version.id()).ifPresent(in(bucket)::remove);
        in(bucket).addFirst(version);
        return version;
    }

    /** Follows {@code check_replica}, except that it remembers the deletions of all buckets with versioning. */
    private StoredVersion addReplica(BucketId bucket, StoredVersion draft, Original original) {
        Versioning versioning = versioning(bucket);
        boolean withoutId = original.id().isNull();
        if (versioning != Versioning.ENABLED && (versioning.wasEnabled() || !withoutId || draft.isMarker())) {
            throw RefusalReason.INVALID_BUCKET_STATE.failure();
        }
        Instant modified = Objects.requireNonNullElse(original.modified(), draft.modified());
        StoredVersion stored = find(bucket, draft.key(), original.id()).orElse(null);
        Instant deleted = deletedForGood.get(new Deleted(bucket, draft.key(), original.id()));
        if (stored != null && original.lostBlob() != null) {
            if (stored.layouts().stream().noneMatch(part -> part.blob().blob().equals(original.lostBlob()))
                    || (withoutId && !modified.equals(stored.modified()))
                    || !mayRepair(stored, draft)) {
                throw RefusalReason.PRECONDITION_FAILED.failure();
            }
            Content lost = stored.object();
            return replace(
                    bucket,
                    stored,
                    stored.with(
                            new Content(lost.size(), lost.etag(), lost.checksums(), draft.layouts(), lost.parts())));
        } else if (stored != null && (!withoutId || !modified.isAfter(stored.modified()))) {
            throw (draft.isMarker() ? RefusalReason.PRECONDITION_FAILED : RefusalReason.CONFLICT).failure();
        } else if (stored != null) {
            settings(stored).requireDeletable(false);
        }
        if (deleted != null && !original.restores() && (!withoutId || !modified.isAfter(deleted))) {
            throw RefusalReason.PRECONDITION_FAILED.failure();
        }
        StoredVersion replica =
                new StoredVersion(draft.key(), original.id(), modified, draft.content(), draft.attributes());
        List<StoredVersion> all = in(bucket);
        all.remove(stored);
        Optional<StoredVersion> newer = all.stream()
                .filter(one -> one.key().equals(replica.key()) && one.modified().isAfter(modified))
                .reduce((_, older) -> older);
        all.add(newer.map(one -> all.indexOf(one) + 1).orElse(0), replica);
        return replica;
    }

    synchronized void noteSha256(UncommittedContent content) {
        BlobLayout blob = content.blob();
        if (blob != null) {
            Stream.concat(
                            Stream.ofNullable(content.sha256()),
                            content.checksums().stream().map(StoredChecksum::checksum))
                    .filter(checksum -> checksum.algorithm() == Checksum.Algorithm.SHA256)
                    .findFirst()
                    .ifPresent(sha256 -> sha256OfBlobs.put(blob.blob(), sha256));
        }
    }

    /** Follows {@code restore_content}. */
    private boolean mayRepair(StoredVersion stored, StoredVersion replica) {
        Protection protection = stored.attributes().protection();
        Retention retention = protection.retention();
        boolean held = Boolean.TRUE.equals(protection.legalHold())
                || (retention != null && retention.until().isAfter(now()));
        boolean same = stored.object().size() == replica.object().size()
                && stored.object().etag().equals(replica.object().etag())
                && Objects.equals(encryption(stored), encryption(replica));
        for (int i = 0; same && i < stored.layouts().size(); i++) {
            PartLayout lost = stored.layouts().get(i);
            PartLayout sent = replica.layouts().get(i);
            Checksum sha256 = sha256OfBlobs.get(lost.blob().blob());
            same = lost.number() == sent.number()
                    && (sha256 == null
                            ? !held
                            : sha256.equals(sha256OfBlobs.get(sent.blob().blob())));
        }
        return same;
    }

    private static @Nullable Encryption encryption(StoredVersion version) {
        return version.attributes().protection().encryption();
    }

    /** @param modifiedSince only the source of a copy has this condition */
    private static void require(
            WritePreconditions conditions, Optional<StoredVersion> current, @Nullable Instant modifiedSince) {
        StoredVersion object = current.filter(version -> !version.isMarker()).orElse(null);
        String match = conditions.ifMatch();
        String noneMatch = conditions.ifNoneMatch();
        if (object == null && match != null) {
            throw RefusalReason.NO_SUCH_KEY.failure();
        } else if (object == null) {
            return;
        }
        Instant modified = object.modified().truncatedTo(ChronoUnit.SECONDS);
        Instant unmodifiedSince = conditions.ifUnmodifiedSince();
        if ((match != null ? !matches(object, match) : unmodifiedSince != null && modified.isAfter(unmodifiedSince))
                || (noneMatch != null
                        ? matches(object, noneMatch)
                        : modifiedSince != null && !modified.isAfter(modifiedSince))) {
            throw RefusalReason.PRECONDITION_FAILED.failure();
        }
    }

    private static boolean matches(StoredVersion object, String etag) {
        return etag.equals("*") || etag.equals(object.object().etag().value());
    }

    @Override
    public ResolvedVersion lookUp(
            BucketId bucket, ObjectKey key, @Nullable VersionId version, @Nullable ByteSelection bytes) {
        ResolvedVersion found = resolve(bucket, key, version, bytes);
        afterLookUp.run();
        return found;
    }

    private synchronized ResolvedVersion resolve(
            BucketId bucket, ObjectKey key, @Nullable VersionId version, @Nullable ByteSelection bytes) {
        StoredVersion found = find(bucket, key, version).orElseThrow(() -> notFound(version));
        return version == null
                ? found.with(found.attributes().with(AttributeChangeTimes.NONE)).resolve(true, bytes)
                : found.resolve(isLatest(bucket, found), bytes);
    }

    @Override
    public synchronized Map<BlobId, BlobStatus.Known> layouts(List<BlobId> blobs) {
        Map<BlobId, BlobStatus.Known> found = new HashMap<>();
        versions.values().stream()
                .flatMap(List::stream)
                .flatMap(version -> version.layouts().stream())
                .map(PartLayout::blob)
                .filter(blob -> blobs.contains(blob.blob()))
                .forEach(blob -> found.put(blob.blob(), new BlobStatus.Live(blob, 0)));
        return found;
    }

    @Override
    public synchronized DeletionSucceeded delete(BucketId bucket, DeletionRequest deletion) {
        Versioning versioning = versioning(bucket);
        boolean versioned = versioning.wasEnabled();
        if (deletion.original() != null && versioning != Versioning.ENABLED) {
            throw RefusalReason.INVALID_BUCKET_STATE.failure();
        }
        VersionId named = deletion.version();
        StoredVersion gone = find(bucket, deletion.key(), named).orElse(null);
        WritePreconditions conditions = deletion.preconditions();
        if (conditions.ifMatch() != null || conditions.ifUnmodifiedSince() != null || conditions.ifSize() != null) {
            if (gone == null) {
                return new DeletionSucceeded(named, false, false, versioned);
            } else if ((gone.isMarker() && named == null) || !allowDeletion(conditions, gone)) {
                throw RefusalReason.PRECONDITION_FAILED.failure();
            }
        }
        if (named == null && versioned) {
            StoredVersion marker = draft(deletion.key(), VersionId.create(now()), null, ObjectAttributes.NONE);
            return new DeletionSucceeded(
                    add(bucket, marker, deletion.original()).id(), true, gone != null && !gone.isMarker(), true);
        }
        if (gone != null) {
            settings(gone).requireDeletable(deletion.bypassGovernance());
            in(bucket).remove(gone);
        }
        if (named != null && versioned) {
            deletedForGood.put(new Deleted(bucket, deletion.key(), named), gone == null ? now() : gone.modified());
        }
        return gone == null
                ? new DeletionSucceeded(named, false, false, versioned)
                : new DeletionSucceeded(gone.id(), gone.isMarker(), true, versioned);
    }

    /** Unlike those of other changes, all conditions of a deletion must hold. */
    private static boolean allowDeletion(WritePreconditions conditions, StoredVersion version) {
        String match = conditions.ifMatch();
        Long size = conditions.ifSize();
        Instant since = conditions.ifUnmodifiedSince();
        return (match == null || (!version.isMarker() && matches(version, match)))
                && (size == null || (!version.isMarker() && version.object().size() == size))
                && (since == null
                        || !version.modified()
                                .truncatedTo(since.getNano() == 0 ? ChronoUnit.SECONDS : ChronoUnit.MILLIS)
                                .isAfter(since));
    }

    @Override
    public List<DeletionResult> deleteAll(BucketId bucket, List<DeletionRequest> deletions) {
        List<DeletionResult> results = new ArrayList<>();
        for (DeletionRequest deletion : deletions) {
            try {
                results.add(delete(bucket, deletion));
            } catch (ServiceFailure e) {
                results.add(new DeletionRefused(e.refusal(), e.message()));
            }
        }
        return results;
    }

    @Override
    public synchronized CommittedVersion copy(ObjectCopyCommit copy) {
        boolean versioned = versioning(copy.bucket()).wasEnabled();
        return commits.computeIfAbsent(copy.version(), _ -> {
            require(copy.preconditions(), find(copy.bucket(), copy.key(), null), null);
            StoredVersion source = findObject(copy.sourceBucket(), copy.sourceKey(), copy.sourceVersion());
            require(
                    copy.sourcePreconditions(),
                    Optional.of(source),
                    copy.sourcePreconditions().ifModifiedSince());
            ObjectAttributes attributes = Objects.requireNonNullElse(
                    copy.attributes(), source.attributes().with(Protection.NONE));
            Encryption requested = attributes.protection().encryption();
            attributes = attributes
                    .with(attributes.protection().with(requested == null ? encryption(source) : requested))
                    .withTags(Objects.requireNonNullElse(
                            copy.tags(), source.attributes().tags()))
                    .with(AttributeChangeTimes.NONE);
            return add(copy.bucket(), draft(copy.key(), copy.version(), source.content(), attributes), null)
                    .committed(versioned);
        });
    }

    @Override
    public synchronized VersionId changeObjectLock(
            BucketId bucket,
            ObjectKey key,
            @Nullable VersionId version,
            ObjectLockChange change,
            @Nullable Author author) {
        StoredVersion found = findObject(bucket, key, version);
        return replace(bucket, found, found.with(settings(found).lock(change))).id();
    }

    @Override
    public synchronized VersionId putTags(
            BucketId bucket, ObjectVersion version, List<Tag> tags, @Nullable Author author) {
        StoredVersion found = findUnchanged(bucket, version);
        return replace(bucket, found, found.with(settings(found).tag(tags))).id();
    }

    @Override
    public synchronized void mergeReplica(
            BucketId bucket,
            ObjectVersion stored,
            ObjectAttributes replica,
            boolean bypassGovernance,
            @Nullable Author author) {
        StoredVersion found = findUnchanged(bucket, stored);
        replace(bucket, found, found.with(settings(found).merge(replica, bypassGovernance)));
    }

    @Override
    public synchronized VersionId putAcl(
            BucketId bucket, ObjectVersion version, @Nullable String acl, @Nullable Author author) {
        StoredVersion found = findUnchanged(bucket, version);
        return replace(bucket, found, found.with(found.attributes().withAcl(acl)))
                .id();
    }

    @Override
    public synchronized ObjectPartPage parts(
            BucketId bucket, ObjectKey key, @Nullable VersionId version, int after, int limit) {
        List<ObjectPart> rest = find(bucket, key, version).map(StoredVersion::content).stream()
                .flatMap(content -> content.parts().stream())
                .filter(part -> part.number() > after)
                .toList();
        return new ObjectPartPage(rest.stream().limit(limit).toList(), rest.size() > limit);
    }

    @Override
    public ObjectPage list(ListQuery query) {
        ListingPage<ListEntry> page = list(
                query.bucket(),
                false,
                new ListingPage.Query(query.prefix(), query.delimiter(), query.after(), "", query.limit()));
        return new ObjectPage(page.entries(), page.more(), page.nextKey());
    }

    @Override
    public VersionPage listVersions(VersionQuery query) {
        ListingPage<ListEntry> page = list(
                query.bucket(),
                true,
                new ListingPage.Query(
                        query.prefix(), query.delimiter(), query.keyMarker(), query.versionMarker(), query.limit()));
        return new VersionPage(page.entries(), page.more(), page.nextKey(), page.nextId());
    }

    private synchronized ListingPage<ListEntry> list(BucketId bucket, boolean allVersions, ListingPage.Query query) {
        List<ListingPage.Row<ListEntry>> rows = in(bucket).stream()
                .filter(one -> allVersions || (!one.isMarker() && isLatest(bucket, one)))
                .sorted(Comparator.comparing(one -> one.key().value(), ListingPage.KEY_ORDER))
                .map(one -> new ListingPage.Row<ListEntry>(
                        one.key().value(), one.id().value(), one.summary(isLatest(bucket, one))))
                .toList();
        return ListingPage.of(rows, query, prefix -> prefix);
    }

    Versioning versioning(BucketId bucket) {
        return buckets.apply(bucket).orElseThrow(RefusalReason.NO_SUCH_BUCKET::failure);
    }

    Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.MILLIS);
    }

    private List<StoredVersion> in(BucketId bucket) {
        var _ = versioning(bucket);
        return versions.computeIfAbsent(bucket, _ -> new ArrayList<>());
    }

    private Optional<StoredVersion> find(BucketId bucket, ObjectKey key, @Nullable VersionId version) {
        return in(bucket).stream()
                .filter(one ->
                        one.key().equals(key) && (version == null || one.id().equals(version)))
                .findFirst();
    }

    private boolean isLatest(BucketId bucket, StoredVersion version) {
        return find(bucket, version.key(), null).orElseThrow().id().equals(version.id());
    }

    private StoredVersion findObject(BucketId bucket, ObjectKey key, @Nullable VersionId version) {
        StoredVersion found = find(bucket, key, version).orElseThrow(() -> notFound(version));
        if (found.isMarker()) {
            throw (version == null ? RefusalReason.NO_SUCH_KEY : RefusalReason.METHOD_NOT_ALLOWED).failure();
        }
        return found;
    }

    private StoredVersion findUnchanged(BucketId bucket, ObjectVersion version) {
        StoredVersion found = findObject(bucket, version.key(), version.version());
        if (!found.object().etag().equals(version.etag()) || !found.modified().equals(version.modified())) {
            throw RefusalReason.CONFLICT.failure();
        }
        return found;
    }

    private static ServiceFailure notFound(@Nullable VersionId version) {
        return (version == null ? RefusalReason.NO_SUCH_KEY : RefusalReason.NO_SUCH_VERSION).failure();
    }

    private VersionSettings settings(StoredVersion version) {
        return new VersionSettings(version.attributes(), now());
    }

    private StoredVersion replace(BucketId bucket, StoredVersion old, StoredVersion changed) {
        in(bucket).set(in(bucket).indexOf(old), changed);
        return changed;
    }
}
