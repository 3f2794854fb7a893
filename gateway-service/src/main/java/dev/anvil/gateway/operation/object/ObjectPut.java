package dev.anvil.gateway.operation.object;

import dev.anvil.blob.BlobIoSettings;
import dev.anvil.blob.BlobWriter;
import dev.anvil.blob.TooFewDrivesException;
import dev.anvil.catalogue.CommittedVersion;
import dev.anvil.catalogue.ExpectedCatalogue;
import dev.anvil.catalogue.ObjectCatalogue;
import dev.anvil.catalogue.ObjectCommit;
import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.Original;
import dev.anvil.catalogue.UncommittedContent;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.attribute.Encryption;
import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.attribute.Protection;
import dev.anvil.catalogue.attribute.StoredChecksum;
import dev.anvil.catalogue.attribute.StoredHttpHeader;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.bucket.BucketSetting;
import dev.anvil.gateway.backend.catalogue.CatalogueAvailability;
import dev.anvil.gateway.backend.catalogue.StagingBucketCatalogue;
import dev.anvil.gateway.backend.cluster.HistorySpaceGuard;
import dev.anvil.gateway.backend.cluster.PlacementViewSource;
import dev.anvil.gateway.operation.body.BodyBufferPool;
import dev.anvil.gateway.operation.body.BodyDigests;
import dev.anvil.gateway.operation.body.BodyStream;
import dev.anvil.gateway.operation.bucket.BucketEncryption;
import dev.anvil.gateway.operation.bucket.BucketObjectLock;
import dev.anvil.gateway.operation.bucket.RequestedEncryption;
import dev.anvil.gateway.operation.bucket.StaleBucketRetry;
import dev.anvil.gateway.operation.encryption.DataKeyFactory;
import dev.anvil.gateway.operation.encryption.EncryptedRanges;
import dev.anvil.gateway.operation.encryption.NewDataKey;
import dev.anvil.gateway.security.admission.QuotaGuard;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.model.Author;
import dev.anvil.model.BlobId;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.BucketId;
import dev.anvil.model.Checksum.Algorithm;
import dev.anvil.model.DriveId;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.RedundancyScheme;
import dev.anvil.model.VersionId;
import dev.anvil.model.io.LimitedInputStream;
import dev.anvil.placement.PlacementView;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.EnumSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Stores an object, whichever protocol has brought it. The methods are in the order in which they run: the object is
 * admitted, its content is written to the drives, and the commit makes it visible. Copies and multipart uploads use
 * the same steps.
 */
@Component
public final class ObjectPut {
    /** S3's limit for an object that is uploaded at once, and for a part. */
    public static final long MAX_BYTES = 5L << 30;

    /** The stripe of an upload that begins while many slow ones fill the memory. */
    private static final int SMALL_STRIPE_BYTES = 128 << 10;

    private static final int OPEN_SHARDS_BYTES = 16 << 10;

    /** The buffers for encrypting a body, or for finding the file in a form. */
    private static final int FILTER_BYTES = 200 << 10;

    /**
     * An object that may be written.
     *
     * @param attributes those of the request, with the defaults of the bucket
     * @param original the id and time that a replica keeps, or null if the version gets new ones
     */
    public record Admitted(
            NewObject object,
            ObjectAttributes attributes,
            @Nullable NewDataKey dataKey,
            Author author,
            @Nullable Original original) {
        Admitted with(ObjectAttributes other) {
            return new Admitted(object, other, dataKey, author, original);
        }

        @Nullable
        Encryption encryption() {
            return attributes.protection().encryption();
        }
    }

    /** The new version and its encryption. */
    public record Stored(CommittedVersion version, @Nullable Encryption encryption) {}

    /** Content on the drives, and the generation of the {@link ExpectedCatalogue} that it was written for. */
    record Written(UncommittedContent content, long generation) {}

    private final ObjectCatalogue objects;
    private final StagingBucketCatalogue stagingBuckets;
    private final CatalogueAvailability catalogue;
    private final ExpectedCatalogue expectedCatalogue;
    private final StaleBucketRetry bucketRetry;
    private final QuotaGuard quotas;
    private final HistorySpaceGuard space;
    private final DataKeyFactory dataKeys;
    private final Replicas replicas;
    private final PlacementViewSource views;
    private final BlobWriter blobs;
    private final InstantSource clock;

    ObjectPut(
            ObjectCatalogue objects,
            StagingBucketCatalogue stagingBuckets,
            CatalogueAvailability catalogue,
            ExpectedCatalogue expectedCatalogue,
            StaleBucketRetry bucketRetry,
            QuotaGuard quotas,
            HistorySpaceGuard space,
            DataKeyFactory dataKeys,
            Replicas replicas,
            PlacementViewSource views,
            BlobWriter blobs,
            InstantSource clock) {
        this.objects = objects;
        this.stagingBuckets = stagingBuckets;
        this.catalogue = catalogue;
        this.expectedCatalogue = expectedCatalogue;
        this.bucketRetry = bucketRetry;
        this.quotas = quotas;
        this.space = space;
        this.dataKeys = dataKeys;
        this.replicas = replicas;
        this.views = views;
        this.blobs = blobs;
        this.clock = clock;
    }

    public Stored put(Requester requester, NewObject object, NewContent content) throws IOException {
        return store(admit(requester, object, content.length()), content);
    }

    /** Checks the permission and the quotas, and applies the defaults of the bucket. */
    public Admitted admit(Requester requester, NewObject object, OptionalLong length) {
        requester.require(ObjectPermissions.WRITE, object.bucket(), object.key());
        requireSpace(object.bucket(), 1, length);
        NewDataKey dataKey = createDataKey(object);
        ObjectAttributes attributes =
                object.attributes().with(lockOf(object).with(dataKey == null ? null : dataKey.encryption()));
        Admitted admitted = new Admitted(object, attributes, dataKey, requester.author(), null);
        return object.replica() == null ? admitted : replicas.admit(requester, admitted, object.replica());
    }

    /** Content of unknown length passes unless a quota is exhausted. Its real length is checked before the commit. */
    void requireSpace(Bucket bucket, int newObjects, OptionalLong length) {
        if (length.orElse(0) > MAX_BYTES) {
            throw RefusalReason.ENTITY_TOO_LARGE.failure(length.getAsLong() + " bytes are more than the " + MAX_BYTES
                    + " of one request: send them in parts");
        }
        quotas.admit(bucket, newObjects, length.orElse(1));
        if (catalogue.isFull()) {
            // Its copies may be on full drives, which no write could otherwise free.
            space.restoreHeadroom(1);
            throw RefusalReason.STORAGE_FULL.failure("the file system of the databases is nearly full");
        }
    }

    private @Nullable NewDataKey createDataKey(NewObject object) {
        RequestedEncryption encryption = object.encryption() == null
                ? BucketEncryption.defaultOf(object.bucket()).orElse(null)
                : object.encryption();
        return encryption == null ? null : encryption.createDataKey(dataKeys, object.bucket());
    }

    /** Returns the lock that the request specifies, or else the default retention of the bucket. */
    Protection lockOf(NewObject object) {
        Bucket bucket = object.bucket();
        Protection requested = object.attributes().protection();
        if (requested.retention() != null || requested.legalHold() != null) {
            BucketObjectLock.require(bucket);
        }
        if (requested.retention() != null) {
            bucket.quotas().requireLockAllowed(requested.retention().until(), clock.instant());
        }
        return object.statesRetention()
                ? requested
                : new Protection(
                        BucketObjectLock.defaultRetention(bucket, clock.instant()), requested.legalHold(), null);
    }

    Stored store(Admitted admitted, NewContent content) throws IOException {
        return store(admitted, content, null);
    }

    private Stored store(Admitted admitted, NewContent content, @Nullable BucketId staging) throws IOException {
        NewObject object = admitted.object();
        Bucket bucket = object.bucket();
        requireConditions(object);
        Written written = write(bucket, admitted.attributes(), admitted.dataKey(), content);
        VersionId version = VersionId.create(clock.instant());
        CommittedVersion committed = commit(
                bucket,
                written,
                current -> objects.commit(new ObjectCommit(
                        staging == null ? current.id() : staging,
                        object.key(),
                        version,
                        written.content(),
                        admitted.attributes(),
                        object.conditions(),
                        admitted.author(),
                        admitted.original(),
                        content.byForm())));
        return new Stored(committed, admitted.encryption());
    }

    /**
     * Checks the conditions before the content is read, so that a client with {@code Expect: 100-continue} never sends
     * a body that would be refused. The catalogue checks them again in its transaction.
     */
    void requireConditions(NewObject object) {
        WritePreconditions conditions = object.conditions();
        String match = conditions.ifMatch();
        String noneMatch = conditions.ifNoneMatch();
        Instant unmodifiedSince = conditions.ifUnmodifiedSince();
        if (match == null && noneMatch == null && unmodifiedSince == null) {
            return;
        }
        ObjectVersion version = current(object.bucket(), object.key());
        String current = version == null ? null : version.etag().value();
        if (match != null && current == null) {
            throw RefusalReason.NO_SUCH_KEY.failure("If-Match requires an existing object");
        }
        if (match != null && !matches(match, current) || noneMatch != null && matches(noneMatch, current)) {
            throw RefusalReason.PRECONDITION_FAILED.failure();
        }
        // In HTTP, If-Match overrides it, and dates have no fractions of a second.
        if (match == null
                && unmodifiedSince != null
                && version != null
                && version.modified().truncatedTo(ChronoUnit.SECONDS).isAfter(unmodifiedSince)) {
            throw RefusalReason.PRECONDITION_FAILED.failure();
        }
    }

    private @Nullable ObjectVersion current(Bucket bucket, ObjectKey key) {
        try {
            return bucketRetry.call(bucket, current -> objects.lookUp(current.id(), key, null, null))
                            instanceof ObjectVersion version
                    ? version
                    : null;
        } catch (ServiceFailure e) {
            if (e.is(RefusalReason.NO_SUCH_KEY)) {
                return null;
            }
            throw e;
        }
    }

    private static boolean matches(String condition, @Nullable String tag) {
        return tag != null && (condition.equals("*") || condition.equals(tag));
    }

    /** Writes the content to the drives and verifies its digests. */
    Written write(Bucket bucket, ObjectAttributes attributes, @Nullable NewDataKey dataKey, NewContent content)
            throws IOException {
        // Empty content needs no drive, but only the drives can tell whether the catalogue is the right one.
        if (views.current().defaultScheme().isEmpty()) {
            throw RefusalReason.NO_DRIVES.failure();
        }
        long generation = expectedCatalogue.generation();
        // Without a SHA-256, the catalogue lets no replica repair locked content. Content with a key of the client is
        // never repaired, and its digest would help to guess it.
        boolean withSha256 = (bucket.setting(BucketSetting.OBJECT_LOCK).isPresent()
                        || attributes.header(StoredHttpHeader.REPLICATION_STATUS) != null)
                && !(attributes.protection().encryption() instanceof Encryption.CustomerKeyCheck);
        Set<Algorithm> computed = EnumSet.copyOf(content.storedChecksums());
        if (withSha256) {
            computed.add(Algorithm.SHA256);
        }
        long expectedBytes = content.length().orElse(1);
        space.makeRoom(expectedBytes, () -> content.opener().apply(computed));
        try (BodyStream body = content.opener().apply(computed);
                InputStream metered = quotas.meter(bucket, content.length().orElse(0), body)) {
            int stripeBytes = body.pace().isUnderMemoryPressure()
                            && content.length().orElse(MAX_BYTES) > BlobIoSettings.DEFAULT.smallBytes()
                    ? SMALL_STRIPE_BYTES
                    : Integer.MAX_VALUE;
            body.pace().allowParking(heldBytes(content, body.pace().isUnderMemoryPressure(), dataKey != null));
            BlobLayout blob = writeBlob(metered, expectedBytes, dataKey, stripeBytes);
            BodyDigests digests = blob == null ? body.digests() : verify(body, blob, dataKey != null);
            List<StoredChecksum> checksums = content.storedChecksums().stream()
                    .sorted()
                    .flatMap(algorithm -> digests.checksum(algorithm).stream())
                    .map(StoredChecksum::ofFullObject)
                    .toList();
            UncommittedContent uncommitted = new UncommittedContent(
                    digests.length(),
                    dataKey == null ? digests.md5() : dataKey.etag(digests.md5()),
                    checksums,
                    blob,
                    withSha256 ? digests.checksum(Algorithm.SHA256).orElseThrow() : null);
            return new Written(uncommitted, generation);
        }
    }

    /** Returns the memory of an upload while it waits for its client. */
    private long heldBytes(NewContent content, boolean memoryPressure, boolean encrypted) {
        int dataUnits =
                views.current().schemeForWriting().map(RedundancyScheme::data).orElse(1);
        long stripe = memoryPressure
                ? SMALL_STRIPE_BYTES
                : (long) dataUnits * BlobIoSettings.DEFAULT.unitBytes() + BodyBufferPool.BLOCK_BYTES;
        return stripe + OPEN_SHARDS_BYTES + (encrypted ? FILTER_BYTES : 0) + (content.byForm() ? FILTER_BYTES : 0);
    }

    /** Returns when the shards are durable. Empty content has no blob. */
    private @Nullable BlobLayout writeBlob(
            InputStream body, long expectedBytes, @Nullable NewDataKey dataKey, int maxStripeBytes) throws IOException {
        PushbackInputStream bytes = new PushbackInputStream(new LimitedInputStream(
                body,
                MAX_BYTES,
                () -> RefusalReason.ENTITY_TOO_LARGE.failure(
                        "the request body is longer than " + MAX_BYTES + " bytes")));
        int first = bytes.read();
        if (first < 0) {
            return null;
        }
        bytes.unread(first);
        PlacementView view = views.current();
        RedundancyScheme scheme = view.schemeForWriting()
                .orElseThrow(() -> RefusalReason.NO_DRIVES.failure("no drive is available for the object"));
        BlobId blob = BlobId.create(clock.instant());
        List<DriveId> drives = view.drivesFor(blob);
        try {
            InputStream written = dataKey == null ? bytes : dataKey.key().encryptingStream(blob, bytes);
            return blobs.write(blob, scheme, drives, view.minNodes(), maxStripeBytes, written);
        } catch (TooFewDrivesException e) {
            // The affected drives are named only in the log, because gRPC clients receive this message.
            throw e.isOutOfSpace() || view.isFull()
                    ? space.refusal(expectedBytes, e)
                    : RefusalReason.TOO_FEW_DRIVES.failure(
                            "too few drives are available for the object: try again later", e);
        }
    }

    private BodyDigests verify(BodyStream body, BlobLayout blob, boolean encrypted) {
        try {
            BodyDigests digests = body.digests();
            long expected = encrypted ? EncryptedRanges.encryptedLength(digests.length()) : digests.length();
            if (expected != blob.length()) {
                throw new IllegalStateException(
                        "content of " + digests.length() + " bytes was stored as " + blob.length() + " bytes");
            }
            return digests;
        } catch (RuntimeException e) {
            blobs.discard(blob);
            throw e;
        }
    }

    /**
     * Sends the commit that makes written content visible. If a quota of the bucket or the catalogue refuses it, the
     * shards are deleted; if its outcome is unknown, they remain, because the catalogue may refer to them
     * (docs/PROTOCOL.md, rules SILENT and REFUSED).
     *
     * @param commit throws a {@link ServiceFailure}, or an exception caused by one, if the content was not committed
     */
    <T> T commit(Bucket bucket, Written written, Function<Bucket, T> commit) {
        UncommittedContent content = written.content();
        boolean sent = false;
        try {
            quotas.confirm(bucket, content.size());
            sent = true;
            return expectedCatalogue.commit(written.generation(), () -> bucketRetry.call(bucket, commit));
        } catch (RuntimeException e) {
            BlobLayout blob = content.blob();
            if (blob != null && (!sent || isRefusal(e))) {
                blobs.discard(blob);
            }
            throw e;
        }
    }

    /** Returns whether the failure proves that nothing was committed. Other failures may occur after the commit. */
    private static boolean isRefusal(Throwable failure) {
        return switch (failure) {
            case ServiceFailure serviceFailure ->
                switch (serviceFailure.kind()) {
                    case NOT_FOUND, PRECONDITION, CONFLICT, DENIED -> true;
                    case INVALID, UNAVAILABLE, EXHAUSTED, UNAUTHENTICATED, LOST, INTERNAL -> false;
                };
            default -> failure.getCause() != null && isRefusal(failure.getCause());
        };
    }

    /** Begins a batch, after checking that the bucket accepts objects with the encryption and lock of this one. */
    public Batch beginBatch(NewObject example) {
        var _ = lockOf(example);
        var _ = createDataKey(example);
        return new Batch(example.bucket());
    }

    /** Objects that wait in a staging bucket and become visible together, such as the files of an archive. */
    public final class Batch {
        private final Bucket bucket;
        private final BucketId staging;

        private Batch(Bucket bucket) {
            this.bucket = bucket;
            this.staging = stagingBuckets.create(bucket.id());
        }

        /** The object is not locked before it is published, so that the batch can be discarded. */
        public Stored add(Admitted admitted, NewContent content) throws IOException {
            Protection unlocked = Protection.NONE.with(admitted.encryption());
            return store(admitted.with(admitted.attributes().with(unlocked)), content, staging);
        }

        public void publish(Caller caller) {
            try {
                stagingBuckets.publish(
                        staging,
                        bucket,
                        BucketObjectLock.defaultRetention(bucket, clock.instant()),
                        caller.author(),
                        caller.description());
            } catch (ServiceFailure e) {
                if (e.kind() != ServiceFailure.Kind.UNAVAILABLE && e.kind() != ServiceFailure.Kind.INTERNAL) {
                    discard(e);
                }
                throw e;
            }
        }

        public void discard(Exception cause) {
            try {
                stagingBuckets.delete(staging);
            } catch (ServiceFailure e) {
                cause.addSuppressed(e);
            }
        }
    }
}
