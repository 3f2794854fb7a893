package dev.anvil.gateway.operation.object;

import dev.anvil.catalogue.CommittedVersion;
import dev.anvil.catalogue.ObjectCatalogue;
import dev.anvil.catalogue.ObjectCopyCommit;
import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.attribute.Encryption;
import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.attribute.StoredHttpHeader;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.operation.body.BodyBufferPool;
import dev.anvil.gateway.operation.bucket.CustomerKey;
import dev.anvil.gateway.operation.bucket.StaleBucketRetry;
import dev.anvil.gateway.security.admission.QuotaGuard;
import dev.anvil.gateway.security.auth.RequiredPermission;
import dev.anvil.model.ByteRange;
import dev.anvil.model.ByteSelection;
import dev.anvil.model.Checksum.Algorithm;
import dev.anvil.model.VersionId;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.io.IOException;
import java.io.InputStream;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Copies an object. If source and target have the same encryption, the copy refers to the same blobs and no data is
 * moved. Otherwise it is a get followed by a put.
 */
@Component
public final class ObjectCopy {
    /** The number of attempts if the source is overwritten during the copy. */
    private static final int MAX_ATTEMPTS = 5;

    /** @param conditions throws if the version that was found must not be copied */
    public record Source(ObjectGet.Target object, @Nullable CustomerKey key, Consumer<ObjectVersion> conditions) {}

    /** How a copy differs from its source. Metadata and tags are copied or replaced as a whole. */
    public record Directives(
            boolean replaceMetadata,
            boolean replaceTags,
            boolean setsStorageClass,
            @Nullable Algorithm checksum) {
        public static final Directives NONE = new Directives(false, false, false, null);
    }

    /** The version that was copied, and the new one. */
    public record Copied(VersionId source, ObjectPut.Stored copy) {}

    private final ObjectGet gets;
    private final ObjectPut puts;
    private final Replicas replicas;
    private final ObjectCatalogue objects;
    private final StaleBucketRetry bucketRetry;
    private final QuotaGuard quotas;
    private final BodyBufferPool buffers;
    private final InstantSource clock;

    ObjectCopy(
            ObjectGet gets,
            ObjectPut puts,
            Replicas replicas,
            ObjectCatalogue objects,
            StaleBucketRetry bucketRetry,
            QuotaGuard quotas,
            BodyBufferPool buffers,
            InstantSource clock) {
        this.gets = gets;
        this.puts = puts;
        this.replicas = replicas;
        this.objects = objects;
        this.bucketRetry = bucketRetry;
        this.quotas = quotas;
        this.buffers = buffers;
        this.clock = clock;
    }

    /** @param maxRewrittenBytes a larger object is refused unless the copy can share its blobs */
    public Copied copy(
            Requester requester, Source source, NewObject target, Directives directives, long maxRewrittenBytes)
            throws IOException {
        ObjectPut.Admitted admitted = puts.admit(requester, target, OptionalLong.empty());
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            ObjectVersion found = findSource(requester, source, target.bucket(), null);
            if (!directives.replaceTags() && !found.attributes().tags().isEmpty()) {
                requireCopyOfTags(requester, source.object(), found, target);
            }
            requireChange(source.object(), target, directives);
            ObjectPut.Admitted copy = admitted.with(attributes(found.attributes(), admitted.attributes(), directives));
            Optional<ObjectPut.Stored> stored =
                    canShare(found.attributes().protection().encryption(), copy.encryption())
                                    && hasChecksum(found, directives.checksum())
                            ? share(source, found, copy)
                            : rewrite(source, found, copy, directives.checksum(), maxRewrittenBytes);
            if (stored.isPresent()) {
                return new Copied(found.version(), stored.get());
            }
        }
        throw RefusalReason.CONFLICT.failure("the source object is being overwritten repeatedly: try again later");
    }

    /** Returns the object that an upload must begin with, so that its copied parts give the same result as one copy. */
    public NewObject targetOfParts(Requester requester, Source source, NewObject target) {
        ObjectVersion found = findSource(requester, source, target.bucket(), null);
        if (!found.attributes().tags().isEmpty()) {
            requireCopyOfTags(requester, source.object(), found, target);
        }
        return new NewObject(
                target.bucket(), target.key(), attributes(found.attributes(), target.attributes(), Directives.NONE));
    }

    /** MinIO copies the replica of an object onto itself after its tags or its object lock have changed. */
    public ObjectVersion changeReplica(Requester requester, NewObject object, NewObject.Replica replica) {
        requester.require(ObjectPermissions.WRITE, object.bucket(), object.key());
        // Refuses a lock that the bucket does not permit.
        var _ = puts.lockOf(object);
        return replicas.changeSettings(requester, object, replica);
    }

    /** @param bytes the bytes that will be read; null if none */
    public ObjectVersion findSource(Requester requester, Source source, Bucket target, @Nullable ByteSelection bytes) {
        ObjectGet.Target object = source.object();
        // The next error reveals the region of the source.
        requester.require(ObjectPermissions.read(object.version() != null), object.bucket(), object.key());
        requireSameRegion(object.bucket(), target);
        try {
            ObjectVersion found = gets.find(requester, object, bytes);
            source.conditions().accept(found);
            return found;
        } catch (S3ErrorException e) {
            throw e.code() == S3ErrorCode.METHOD_NOT_ALLOWED
                    ? new S3ErrorException(
                            S3ErrorCode.INVALID_REQUEST,
                            "The source of a copy request may not specifically refer to a delete marker by version id.")
                    : e;
        }
    }

    /** A copy can only refer to blobs in the same region. */
    private static void requireSameRegion(Bucket source, Bucket destination) {
        if (!source.region().equals(destination.region())) {
            throw new S3ErrorException(
                    S3ErrorCode.NOT_IMPLEMENTED,
                    "Copying between regions is not implemented. The source is in the region " + source.region()
                            + " and the destination in "
                            + destination.region()
                            + ". Download the object and upload it to the destination.");
        }
    }

    private static void requireCopyOfTags(
            Requester requester, ObjectGet.Target source, ObjectVersion found, NewObject target) {
        RequiredPermission readTags = ObjectPermissions.readTags(source.version() != null);
        requester.require(readTags, source.bucket(), source.key());
        requester.confirm(readTags, source.bucket(), found);
        requester.require(ObjectPermissions.WRITE_TAGS, target.bucket(), target.key());
    }

    private static void requireChange(ObjectGet.Target source, NewObject target, Directives directives) {
        boolean ontoItself = source.bucket().name().equals(target.bucket().name())
                && source.bucket().id().at() == null
                && source.key().equals(target.key())
                && source.version() == null;
        if (ontoItself
                && directives.equals(Directives.NONE)
                && target.encryption() == null
                && target.attributes().header(StoredHttpHeader.WEBSITE_REDIRECT) == null) {
            throw new S3ErrorException(
                    S3ErrorCode.INVALID_REQUEST,
                    "This copy request is illegal because it is trying to copy an object to itself without changing the "
                            + "object's metadata, storage class, website redirect location or encryption attributes.");
        }
    }

    /** The storage class, the redirect, the replication status, the lock and the access list are never copied. */
    private static ObjectAttributes attributes(
            ObjectAttributes source, ObjectAttributes requested, Directives directives) {
        ObjectAttributes metadata = directives.replaceMetadata() ? requested : source;
        Map<StoredHttpHeader, String> headers = new EnumMap<>(StoredHttpHeader.class);
        for (StoredHttpHeader header : StoredHttpHeader.values()) {
            String value = switch (header) {
                case WEBSITE_REDIRECT, STORAGE_CLASS -> requested.header(header);
                case REPLICATION_STATUS -> null;
                default -> metadata.header(header);
            };
            if (value != null) {
                headers.put(header, value);
            }
        }
        return ObjectAttributes.of(
                        headers, metadata.userMetadata(), (directives.replaceTags() ? requested : source).tags())
                .with(requested.protection())
                .withAcl(requested.acl());
    }

    /** The installation's own keys can be reused for the copy, but not those of a client. */
    private static boolean canShare(@Nullable Encryption sourceEncryption, @Nullable Encryption targetEncryption) {
        return switch (sourceEncryption) {
            case null -> targetEncryption == null;
            case Encryption.ServiceKey _ -> targetEncryption instanceof Encryption.ServiceKey;
            case Encryption.NamedKey source ->
                targetEncryption instanceof Encryption.NamedKey target
                        && target.key().equals(source.key())
                        && target.context().equals(source.context())
                        && target.bucketKey() == source.bucketKey();
            case Encryption.CustomerKeyCheck _ -> false;
        };
    }

    /** A composite checksum does not apply to a copy, which is a single part. */
    private static boolean hasChecksum(ObjectVersion sourceVersion, @Nullable Algorithm algorithm) {
        return algorithm == null
                || sourceVersion.checksums().stream()
                        .anyMatch(stored ->
                                !stored.composite() && stored.checksum().algorithm() == algorithm);
    }

    /** Returns empty if the source was overwritten, because the checks do not apply to its new content. */
    private Optional<ObjectPut.Stored> share(Source source, ObjectVersion found, ObjectPut.Admitted copy) {
        // Content that cannot be decrypted is not copied either.
        var _ = gets.content(found, source.key());
        ObjectGet.Target from = exactly(source.object(), found);
        NewObject target = copy.object();
        if (from.bucket().id().at() != null
                || !from.bucket().isOwnedBy(target.bucket().tenant())) {
            // The copy keeps bytes that may not count for its tenant yet.
            quotas.confirm(target.bucket(), found.size());
        }
        // The catalogue gives the copy the encryption of its source.
        ObjectAttributes attributes =
                copy.attributes().with(copy.attributes().protection().with(null));
        VersionId version = VersionId.create(clock.instant());
        try {
            CommittedVersion committed = bucketRetry.call(
                    target.bucket(),
                    bucket -> objects.copy(new ObjectCopyCommit(
                            from.bucket().id(),
                            from.key(),
                            from.version(),
                            WritePreconditions.onTag(found.etag().value(), null),
                            bucket.id(),
                            target.key(),
                            version,
                            attributes,
                            attributes.tags(),
                            target.conditions(),
                            copy.author())));
            return Optional.of(new ObjectPut.Stored(
                    committed, found.attributes().protection().encryption()));
        } catch (ServiceFailure e) {
            // The catalogue does not report whether the condition on the source or on the target failed.
            if (e.is(RefusalReason.PRECONDITION_FAILED) && !isSame(found, gets.lookUp(from, null))) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Returns empty if the source was overwritten. The copy has the checksum algorithms of its source by default. */
    private Optional<ObjectPut.Stored> rewrite(
            Source source, ObjectVersion found, ObjectPut.Admitted copy, @Nullable Algorithm checksum, long maxBytes)
            throws IOException {
        long limit = Math.min(maxBytes, ObjectPut.MAX_BYTES);
        if (found.size() > limit) {
            throw RefusalReason.ENTITY_TOO_LARGE.failure("the copy cannot share the data of its source, and "
                    + found.size() + " bytes are more than the " + limit + " that one call writes: copy it in parts");
        }
        ObjectVersion withLayout = gets.lookUp(exactly(source.object(), found), ByteSelection.ALL);
        if (!isSame(found, withLayout)) {
            return Optional.empty();
        }
        Set<Algorithm> checksums = checksum != null
                ? Set.of(checksum)
                : found.checksums().stream()
                        .map(stored -> stored.checksum().algorithm())
                        .collect(Collectors.toSet());
        try (InputStream bytes = gets.content(withLayout, source.key()).open(ByteRange.whole(found.size()))) {
            NewContent content = NewContent.of(bytes, OptionalLong.of(found.size()), buffers);
            return Optional.of(puts.store(copy, content.withChecksums(checksums)));
        }
    }

    /** The conditions were checked for this version, so exactly this one is copied. */
    private static ObjectGet.Target exactly(ObjectGet.Target requested, ObjectVersion found) {
        return found.version().isNull()
                ? requested
                : new ObjectGet.Target(requested.bucket(), requested.key(), found.version());
    }

    /** A null version keeps its id when it is overwritten. */
    private static boolean isSame(ObjectVersion first, ObjectVersion second) {
        return first.version().equals(second.version())
                && first.etag().equals(second.etag())
                && first.modified().equals(second.modified());
    }
}
