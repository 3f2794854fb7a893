package dev.anvil.gateway.memory;

import dev.anvil.catalogue.CommittedVersion;
import dev.anvil.catalogue.DeleteMarker;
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
import dev.anvil.catalogue.PartLayout;
import dev.anvil.catalogue.ReplicaSourceVersion;
import dev.anvil.catalogue.ResolvedVersion;
import dev.anvil.catalogue.UncommittedContent;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.attribute.ObjectLockAndEncryption;
import dev.anvil.catalogue.attribute.Retention;
import dev.anvil.catalogue.attribute.RetentionMode;
import dev.anvil.catalogue.attribute.StoredHttpHeader;
import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.catalogue.blob.BlobStatus;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.catalogue.listing.CommonPrefix;
import dev.anvil.catalogue.listing.ListEntry;
import dev.anvil.catalogue.listing.ListQuery;
import dev.anvil.catalogue.listing.ObjectPage;
import dev.anvil.catalogue.listing.ObjectSummary;
import dev.anvil.catalogue.listing.VersionPage;
import dev.anvil.catalogue.listing.VersionQuery;
import dev.anvil.gateway.encryption.EncryptedRangeCalculator;
import dev.anvil.model.BlobId;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.BucketId;
import dev.anvil.model.ByteSelection;
import dev.anvil.model.ETag;
import dev.anvil.model.ObjectBlobOffsets;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.VersionId;
import dev.anvil.runtime.failure.ServiceFailure;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The versions of objects, the newest first for each key. */
public final class MemoryObjects implements ObjectCatalogue {
    private static final int LAYOUTS = 2;

    private final Map<BucketId, NavigableMap<String, List<ResolvedVersion>>> versions = new HashMap<>();
    private final MemoryBuckets buckets;
    private final InstantSource clock;
    private Consumer<ObjectCommit> beforeCommit = _ -> {};
    private Runnable afterLookUp = () -> {};

    public MemoryObjects(MemoryBuckets buckets, InstantSource clock) {
        this.buckets = buckets;
        this.clock = clock;
        buckets.judgeEmptinessBy(id -> in(id).isEmpty());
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
    public void moveTo(BucketId bucket, ObjectVersion version, List<PartLayout> parts) {
        in(bucket)
                .put(
                        version.key().value(),
                        new ArrayList<>(List.of(new ObjectVersion(
                                version.key(),
                                version.version(),
                                true,
                                version.size(),
                                version.etag(),
                                version.modified(),
                                version.checksums(),
                                version.attributes(),
                                parts,
                                ObjectBlobOffsets.NONE,
                                version.partCount()))));
    }

    /** Removes all objects of a bucket, and returns them. */
    Map<String, List<ResolvedVersion>> removeAll(BucketId bucket) {
        Map<String, List<ResolvedVersion>> removed = in(bucket);
        versions.remove(bucket);
        return removed;
    }

    private NavigableMap<String, List<ResolvedVersion>> in(BucketId bucket) {
        return versions.computeIfAbsent(bucket, _ -> new TreeMap<>());
    }

    @Override
    public synchronized CommittedVersion commit(ObjectCommit commit) {
        beforeCommit.accept(commit);
        UncommittedContent content = commit.content();
        BlobLayout blob = content.blob();
        ReplicaSourceVersion original = commit.original();
        Instant modified = original == null ? null : original.modified();
        ObjectVersion version = new ObjectVersion(
                commit.key(),
                original == null ? commit.version() : original.id(),
                true,
                content.size(),
                content.etag(),
                modified == null ? clock.instant() : modified,
                content.checksums(),
                commit.attributes(),
                blob == null ? List.of() : List.of(new PartLayout(0, 0, blob)),
                ObjectBlobOffsets.NONE,
                0);
        return add(commit.bucket(), version, commit.preconditions());
    }

    CommittedVersion add(BucketId id, ObjectVersion requested, WritePreconditions conditions) {
        Bucket bucket = buckets.get(id);
        List<ResolvedVersion> all = in(id).computeIfAbsent(requested.key().value(), _ -> new ArrayList<>());
        try {
            judge(all.isEmpty() ? null : all.getFirst(), conditions);
        } finally {
            in(id).values().removeIf(List::isEmpty);
        }
        boolean enabled = bucket.versioning() == Versioning.ENABLED;
        ObjectVersion version = new ObjectVersion(
                requested.key(),
                enabled ? requested.version() : VersionId.NULL,
                true,
                requested.size(),
                requested.etag(),
                requested.modified(),
                requested.checksums(),
                requested.attributes(),
                requested.parts(),
                ObjectBlobOffsets.NONE,
                requested.partCount());
        if (!enabled) {
            all.removeIf(other -> id(other).isNull());
        }
        all.addFirst(version);
        in(id).put(requested.key().value(), all);
        return new CommittedVersion(
                version.version(),
                version.modified(),
                version.etag(),
                version.size(),
                bucket.versioning().wasEnabled(),
                version.checksums());
    }

    private static void judge(@Nullable ResolvedVersion current, WritePreconditions conditions) {
        ETag tag = current instanceof ObjectVersion version ? version.etag() : null;
        if (conditions.ifMatch() != null) {
            if (tag == null) {
                throw refused(ServiceFailure.Kind.NOT_FOUND, "NO_SUCH_KEY");
            }
            if (!conditions.ifMatch().equals("*") && !conditions.ifMatch().equals(tag.value())) {
                throw refused(ServiceFailure.Kind.PRECONDITION, "PRECONDITION_FAILED");
            }
        }
        Instant since = conditions.ifUnmodifiedSince();
        if (conditions.ifMatch() == null
                && since != null
                && current != null
                && tag != null
                && current.modified().truncatedTo(ChronoUnit.SECONDS).isAfter(since)) {
            throw refused(ServiceFailure.Kind.PRECONDITION, "PRECONDITION_FAILED");
        }
        String none = conditions.ifNoneMatch();
        if (none != null && tag != null && (none.equals("*") || none.equals(tag.value()))) {
            throw refused(ServiceFailure.Kind.PRECONDITION, "PRECONDITION_FAILED");
        }
    }

    private static ServiceFailure refused(ServiceFailure.Kind kind, String reason) {
        return new ServiceFailure(kind, reason, reason);
    }

    private static VersionId id(ResolvedVersion resolved) {
        return resolved.version();
    }

    @Override
    public ResolvedVersion lookUp(
            BucketId bucket, ObjectKey key, @Nullable VersionId version, @Nullable ByteSelection bytes) {
        ResolvedVersion found = find(bucket, key, version);
        boolean latest = version == null || found.equals(find(bucket, key, null));
        afterLookUp.run();
        return found instanceof ObjectVersion object ? select(latest ? object : former(object), bytes) : found;
    }

    private static ObjectVersion former(ObjectVersion version) {
        return new ObjectVersion(
                version.key(),
                version.version(),
                false,
                version.size(),
                version.etag(),
                version.modified(),
                version.checksums(),
                version.attributes(),
                version.parts(),
                version.remainingBlobs(),
                version.partCount());
    }

    /** Returns few layouts at once, so that small multipart objects need several pages. */
    private static ObjectVersion select(ObjectVersion version, @Nullable ByteSelection bytes) {
        List<PartLayout> selected = bytes == null
                ? List.of()
                : version.parts().stream()
                        .filter(part -> !version.isMultipart() || isSelected(part, version, bytes))
                        .toList();
        List<PartLayout> later = selected.stream().skip(LAYOUTS).toList();
        ByteBuffer packed = ByteBuffer.allocate(later.size() * 24);
        later.forEach(part -> packed.putLong(part.offset())
                .putLong(part.blob().blob().value().getMostSignificantBits())
                .putLong(part.blob().blob().value().getLeastSignificantBits()));
        return with(
                version,
                version.attributes(),
                selected.stream().limit(LAYOUTS).toList(),
                new ObjectBlobOffsets(packed.flip()));
    }

    private static boolean isSelected(PartLayout part, ObjectVersion version, ByteSelection bytes) {
        long size = version.size();
        if (bytes.part() > 0) {
            return part.number() == bytes.part();
        }
        long from = bytes.offset() < 0 ? Math.max(0, size + bytes.offset()) : bytes.offset();
        long to = bytes.length() == 0 || bytes.length() > size - from ? size : from + bytes.length();
        return part.offset() + EncryptedRangeCalculator.contentLength(part.blob(), version.isEncrypted()) > from
                && part.offset() < to;
    }

    private static ObjectVersion with(
            ObjectVersion version, ObjectAttributes attributes, List<PartLayout> parts, ObjectBlobOffsets later) {
        return new ObjectVersion(
                version.key(),
                version.version(),
                version.latest(),
                version.size(),
                version.etag(),
                version.modified(),
                version.checksums(),
                attributes,
                parts,
                later,
                version.partCount());
    }

    @Override
    public Map<BlobId, BlobStatus.Known> layouts(List<BlobId> blobs) {
        Map<BlobId, BlobStatus.Known> found = new HashMap<>();
        versions.values().stream()
                .flatMap(bucket -> bucket.values().stream())
                .flatMap(List::stream)
                .filter(ObjectVersion.class::isInstance)
                .flatMap(version -> ((ObjectVersion) version).parts().stream())
                .map(PartLayout::blob)
                .filter(blob -> blobs.contains(blob.blob()))
                .forEach(blob -> found.put(blob.blob(), new BlobStatus.Live(blob, 0)));
        return found;
    }

    private ResolvedVersion find(BucketId bucket, ObjectKey key, @Nullable VersionId version) {
        buckets.get(bucket);
        List<ResolvedVersion> all = in(bucket).getOrDefault(key.value(), List.of());
        if (version == null) {
            if (all.isEmpty()) {
                throw refused(ServiceFailure.Kind.NOT_FOUND, "NO_SUCH_KEY");
            }
            return all.getFirst();
        }
        return all.stream()
                .filter(one -> id(one).equals(version))
                .findFirst()
                .orElseThrow(() -> refused(ServiceFailure.Kind.NOT_FOUND, "NO_SUCH_VERSION"));
    }

    @Override
    public DeletionSucceeded delete(BucketId id, DeletionRequest deletion) {
        Bucket bucket = buckets.get(id);
        Versioning versioning = bucket.versioning();
        List<ResolvedVersion> all = in(id).computeIfAbsent(deletion.key().value(), _ -> new ArrayList<>());
        DeletionSucceeded deleted;
        VersionId named = deletion.version();
        for (ResolvedVersion one : all) {
            if (named == null ? one == all.getFirst() : id(one).equals(named)) {
                judge(one, deletion.preconditions());
            }
        }
        if (named != null || !versioning.wasEnabled()) {
            VersionId gone = named == null ? VersionId.NULL : named;
            ResolvedVersion found =
                    all.stream().filter(one -> id(one).equals(gone)).findFirst().orElse(null);
            if (found instanceof ObjectVersion version
                    && version.attributes().protection().retention() instanceof Retention retention
                    && !(retention.mode() == RetentionMode.GOVERNANCE && deletion.bypassGovernance())) {
                throw refused(ServiceFailure.Kind.DENIED, "OBJECT_LOCKED");
            }
            all.remove(found);
            deleted =
                    new DeletionSucceeded(gone, found instanceof DeleteMarker, found != null, versioning.wasEnabled());
        } else {
            VersionId marker = versioning == Versioning.ENABLED ? VersionId.create(clock.instant()) : VersionId.NULL;
            all.removeIf(one -> marker.isNull() && id(one).isNull());
            all.addFirst(new DeleteMarker(deletion.key(), marker, true, clock.instant()));
            deleted = new DeletionSucceeded(marker, true, true, true);
        }
        in(id).values().removeIf(List::isEmpty);
        return deleted;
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
    public CommittedVersion copy(ObjectCopyCommit copy) {
        if (!(find(copy.sourceBucket(), copy.sourceKey(), copy.sourceVersion()) instanceof ObjectVersion source)) {
            throw refused(ServiceFailure.Kind.NOT_FOUND, "NO_SUCH_KEY");
        }
        judge(source, copy.sourcePreconditions());
        ObjectAttributes attributes = copy.attributes();
        return add(
                copy.bucket(),
                new ObjectVersion(
                        copy.key(),
                        copy.version(),
                        true,
                        source.size(),
                        source.etag(),
                        clock.instant(),
                        source.checksums(),
                        attributes == null ? source.attributes() : encryptedAs(source, attributes),
                        source.parts(),
                        ObjectBlobOffsets.NONE,
                        source.partCount()),
                copy.preconditions());
    }

    @Override
    public VersionId changeObjectLock(
            BucketId bucket, ObjectKey key, @Nullable VersionId version, ObjectLockChange change) {
        if (!(find(bucket, key, version) instanceof ObjectVersion found)) {
            throw refused(ServiceFailure.Kind.NOT_FOUND, "NO_SUCH_KEY");
        }
        ObjectLockAndEncryption old = found.attributes().protection();
        ObjectLockAndEncryption held = switch (change) {
            case ObjectLockChange.LegalHoldChange legalHold ->
                new ObjectLockAndEncryption(old.retention(), legalHold.on(), old.encryption());
            case ObjectLockChange.RetentionChange retention ->
                new ObjectLockAndEncryption(retention.retention(), old.legalHold(), old.encryption());
        };
        replace(bucket, found, found.attributes().with(held));
        return found.version();
    }

    private void replace(BucketId bucket, ObjectVersion found, ObjectAttributes attributes) {
        in(bucket)
                .getOrDefault(found.key().value(), new ArrayList<>())
                .replaceAll(one -> one == found ? with(found, attributes, found.parts(), ObjectBlobOffsets.NONE) : one);
    }

    /** A copy refers to the data of its source, so it has the same encryption. */
    private static ObjectAttributes encryptedAs(ObjectVersion source, ObjectAttributes attributes) {
        return attributes.with(
                attributes.protection().with(source.attributes().protection().encryption()));
    }

    private ObjectVersion findUnchanged(BucketId bucket, ObjectVersion version) {
        if (find(bucket, version.key(), version.version()) instanceof ObjectVersion found
                && found.content().equals(version.content())) {
            return found;
        }
        throw refused(ServiceFailure.Kind.CONFLICT, "CONFLICT");
    }

    @Override
    public VersionId putTags(BucketId bucket, ObjectVersion version, List<Tag> tags) {
        ObjectVersion found = findUnchanged(bucket, version);
        replace(bucket, found, found.attributes().withTags(tags));
        return found.version();
    }

    /** Accepts all settings of the replica, except that it cannot remove a retention without the permission. */
    @Override
    public void mergeReplica(
            BucketId bucket, ObjectVersion stored, ObjectAttributes replica, boolean bypassGovernance) {
        ObjectVersion found = findUnchanged(bucket, stored);
        if (found.attributes().protection().retention() != null
                && replica.protection().retention() == null
                && !bypassGovernance) {
            throw refused(ServiceFailure.Kind.DENIED, "OBJECT_LOCKED");
        }
        ObjectLockAndEncryption protection =
                replica.protection().with(found.attributes().protection().encryption());
        replace(
                bucket,
                found,
                found.attributes().withTags(replica.tags()).with(protection).with(replica.times()));
    }

    @Override
    public VersionId putAcl(BucketId bucket, ObjectVersion version, @Nullable String acl) {
        ObjectVersion found = findUnchanged(bucket, version);
        replace(bucket, found, found.attributes().withAcl(acl));
        return found.version();
    }

    /** The parts of multipart objects. */
    private final Map<VersionId, List<ObjectPart>> parts = new HashMap<>();

    void remember(VersionId version, List<ObjectPart> of) {
        parts.put(version, of);
    }

    @Override
    public ObjectPartPage parts(BucketId bucket, ObjectKey key, @Nullable VersionId version, int after, int limit) {
        List<ObjectPart> rest = parts.getOrDefault(version == null ? VersionId.NULL : version, List.of()).stream()
                .filter(part -> part.number() > after)
                .toList();
        return new ObjectPartPage(rest.stream().limit(limit).toList(), rest.size() > limit);
    }

    @Override
    public ObjectPage list(ListQuery query) {
        buckets.get(query.bucket());
        Set<String> prefixes = new LinkedHashSet<>();
        List<ListEntry> entries = new ArrayList<>();
        String last = "";
        for (List<ResolvedVersion> all : in(query.bucket()).values()) {
            if (!(all.getFirst() instanceof ObjectVersion version)) {
                continue;
            }
            String key = version.key().value();
            String place = commonPrefix(key, query);
            if (!key.startsWith(query.prefix()) || place.compareTo(query.after()) <= 0 || prefixes.contains(place)) {
                continue;
            }
            if (entries.size() == query.limit()) {
                return new ObjectPage(entries, true, last);
            }
            last = place;
            if (place.equals(key)) {
                entries.add(summary(version, true));
            } else {
                prefixes.add(place);
                entries.add(new CommonPrefix(place));
            }
        }
        return new ObjectPage(entries, false, "");
    }

    private static String commonPrefix(String key, ListQuery query) {
        if (query.delimiter().isEmpty() || !key.startsWith(query.prefix())) {
            return key;
        }
        int at = key.indexOf(query.delimiter(), query.prefix().length());
        return at < 0 ? key : key.substring(0, at + query.delimiter().length());
    }

    @Override
    public VersionPage listVersions(VersionQuery query) {
        buckets.get(query.bucket());
        List<ListEntry> entries = new ArrayList<>();
        for (List<ResolvedVersion> all : in(query.bucket()).values()) {
            for (ResolvedVersion one : all) {
                entries.add(summary(one, one == all.getFirst()));
            }
        }
        return new VersionPage(entries, false, "", "");
    }

    private static ObjectSummary summary(ResolvedVersion resolved, boolean latest) {
        return switch (resolved) {
            case ObjectVersion version ->
                new ObjectSummary(
                        version.key(),
                        version.version(),
                        latest,
                        false,
                        version.size(),
                        version.etag(),
                        version.modified(),
                        version.attributes().header(StoredHttpHeader.STORAGE_CLASS),
                        version.checksums().stream()
                                .map(stored -> stored.checksum().algorithm())
                                .toList(),
                        false);
            case DeleteMarker marker ->
                new ObjectSummary(
                        marker.key(),
                        marker.version(),
                        latest,
                        true,
                        0,
                        null,
                        marker.modified(),
                        null,
                        List.of(),
                        false);
        };
    }
}
