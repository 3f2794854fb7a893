package dev.anvil.gateway.s3.object;

import dev.anvil.catalogue.CommittedVersion;
import dev.anvil.catalogue.ObjectCatalogue;
import dev.anvil.catalogue.ObjectCommit;
import dev.anvil.catalogue.ObjectCopyCommit;
import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.UncommittedContent;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.attribute.Encryption;
import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.attribute.StoredChecksum;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.admission.QuotaGuard;
import dev.anvil.gateway.content.ContentCopier;
import dev.anvil.gateway.content.RequiredDigests;
import dev.anvil.gateway.encryption.DataKey;
import dev.anvil.gateway.encryption.NewObjectDataKey;
import dev.anvil.gateway.s3.CriticalHeaders;
import dev.anvil.gateway.s3.S3Operation;
import dev.anvil.gateway.s3.StaleBucketRetry;
import dev.anvil.gateway.s3.encryption.ObjectEncryptionKeyResolver;
import dev.anvil.gateway.s3.header.ChecksumCodec;
import dev.anvil.model.AppId;
import dev.anvil.model.ByteRange;
import dev.anvil.model.ByteSelection;
import dev.anvil.model.Checksum;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.VersionId;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.s3.http.RequestHeaders;
import java.io.IOException;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Copies objects. If source and target have the same encryption, the copy refers to the same blobs and no data is
 * moved. Otherwise the data is decrypted and encrypted again.
 */
@Component
public final class ServerSideObjectCopier {
    /** The object to create and its writer. */
    public record Target(
            Bucket bucket,
            ObjectKey key,
            ObjectAttributes attributes,
            WritePreconditions conditions,
            @Nullable AppId writer) {}

    /** The created version and its encryption. */
    public record Copied(CommittedVersion committed, Optional<Encryption> encryption) {}

    private final ContentCopier contents;
    private final ObjectEncryptionKeyResolver keys;
    private final ObjectLookup lookup;
    private final ObjectCatalogue objects;
    private final StaleBucketRetry bucketRetry;
    private final QuotaGuard quotas;
    private final InstantSource clock;
    private final EarlyWritePreconditionCheck earlyPreconditions;

    ServerSideObjectCopier(
            ContentCopier contents,
            ObjectEncryptionKeyResolver keys,
            ObjectLookup lookup,
            ObjectCatalogue objects,
            StaleBucketRetry bucketRetry,
            QuotaGuard quotas,
            InstantSource clock) {
        this.contents = contents;
        this.keys = keys;
        this.lookup = lookup;
        this.objects = objects;
        this.bucketRetry = bucketRetry;
        this.quotas = quotas;
        this.clock = clock;
        this.earlyPreconditions = new EarlyWritePreconditionCheck(objects, bucketRetry);
    }

    /**
     * Returns empty if the source was overwritten after it was looked up, because its conditions, metadata and key do
     * not apply to the new data.
     *
     * @param headers the headers of the request, of which those for encryption and checksums are read; the defaults are
     * those of the target's bucket
     */
    public Optional<Copied> copy(RequestHeaders headers, CopySourceLookup.Source source, Target target)
            throws IOException {
        Optional<DataKey> sourceKey = keys.toCopy(headers, source.version());
        Optional<NewObjectDataKey> targetKey = keys.forNewObject(headers, target.bucket());
        Encryption sourceEncryption = source.version().attributes().protection().encryption();
        Optional<Checksum.Algorithm> algorithm = requestedChecksum(headers);
        CriticalHeaders.requireRead(S3Operation.COPY_OBJECT, headers);
        if (canShare(sourceEncryption, targetKey) && hasChecksum(source.version(), algorithm)) {
            return share(source, target).map(committed -> new Copied(committed, Optional.ofNullable(sourceEncryption)));
        }
        ObjectVersion current = lookUp(source, ByteSelection.ALL);
        return isSame(source.version(), current)
                ? Optional.of(new Copied(
                        rewrite(current, sourceKey, targetKey, algorithm, target),
                        targetKey.map(NewObjectDataKey::encryption)))
                : Optional.empty();
    }

    private ObjectVersion lookUp(CopySourceLookup.Source source, @Nullable ByteSelection bytes) {
        return lookup.find(source.bucket(), source.requested().key(), versionToCopy(source), bytes);
    }

    /** A null version keeps its id when it is overwritten. */
    private static boolean isSame(ObjectVersion first, ObjectVersion second) {
        return first.version().equals(second.version())
                && first.etag().equals(second.etag())
                && first.modified().equals(second.modified());
    }

    /** Returns the checksum algorithm that the request specifies, if any. */
    static Optional<Checksum.Algorithm> requestedChecksum(RequestHeaders headers) {
        return ChecksumCodec.algorithm(headers, "x-amz-checksum-algorithm");
    }

    /** A composite checksum does not apply to a copy, which is a single part. */
    private static boolean hasChecksum(ObjectVersion sourceVersion, Optional<Checksum.Algorithm> algorithm) {
        return algorithm.isEmpty()
                || sourceVersion.checksums().stream()
                        .anyMatch(stored ->
                                !stored.composite() && stored.checksum().algorithm() == algorithm.get());
    }

    /** The installation's own keys can be reused for the copy, but not those of a client. */
    private static boolean canShare(@Nullable Encryption sourceEncryption, Optional<NewObjectDataKey> targetKey) {
        Encryption targetEncryption =
                targetKey.map(NewObjectDataKey::encryption).orElse(null);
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

    private Optional<CommittedVersion> share(CopySourceLookup.Source source, Target target) {
        if (source.bucket().id().at() != null
                || !source.bucket().isOwnedBy(target.bucket().tenant())) {
            // The copy keeps bytes that may not count for its tenant yet.
            quotas.confirm(target.bucket(), source.version().size());
        }
        VersionId version = VersionId.create(clock.instant());
        WritePreconditions sourceConditions =
                WritePreconditions.onTag(source.version().etag().value(), null);
        try {
            return Optional.of(bucketRetry.call(
                    target.bucket(),
                    bucket -> objects.copy(new ObjectCopyCommit(
                            source.bucket().id(),
                            source.requested().key(),
                            versionToCopy(source),
                            sourceConditions,
                            bucket.id(),
                            target.key(),
                            version,
                            target.attributes(),
                            target.attributes().tags(),
                            target.conditions(),
                            target.writer()))));
        } catch (ServiceFailure e) {
            // The catalogue does not report whether the condition on the source or on the target failed.
            if (e.is(RefusalReason.PRECONDITION_FAILED) && !isSame(source.version(), lookUp(source, null))) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private CommittedVersion rewrite(
            ObjectVersion sourceVersion,
            Optional<DataKey> sourceKey,
            Optional<NewObjectDataKey> targetKey,
            Optional<Checksum.Algorithm> algorithm,
            Target target)
            throws IOException {
        Set<Checksum.Algorithm> checksums = algorithm.map(Set::of).orElseGet(() -> checksums(sourceVersion));
        earlyPreconditions.require(target.bucket(), target.key(), target.conditions());
        RequiredDigests digests = RequiredDigests.of(checksums, target.bucket(), target.attributes());
        UncommittedContent content = contents.copy(
                        sourceVersion,
                        sourceKey.orElse(null),
                        ByteRange.whole(sourceVersion.size()),
                        digests.algorithms(),
                        targetKey.orElse(null))
                .toStoredContent(digests);
        ObjectAttributes attributes = target.attributes();
        ObjectAttributes encryptedAttributes = attributes.with(attributes
                .protection()
                .with(targetKey.map(NewObjectDataKey::encryption).orElse(null)));
        VersionId version = VersionId.create(clock.instant());
        return contents.commit(
                target.bucket(),
                content,
                () -> bucketRetry.call(
                        target.bucket(),
                        bucket -> objects.commit(new ObjectCommit(
                                bucket.id(),
                                target.key(),
                                version,
                                content,
                                encryptedAttributes,
                                target.conditions(),
                                target.writer(),
                                null))));
    }

    /** The copy has the same checksum algorithm as its source, over all bytes. */
    private static Set<Checksum.Algorithm> checksums(ObjectVersion sourceVersion) {
        Set<Checksum.Algorithm> algorithms = EnumSet.noneOf(Checksum.Algorithm.class);
        for (StoredChecksum stored : sourceVersion.checksums()) {
            algorithms.add(stored.checksum().algorithm());
        }
        return algorithms.isEmpty() ? Set.of(Checksum.Algorithm.CRC64NVME) : algorithms;
    }

    /**
     * The conditions were checked for this version, so exactly this one is copied. Without versioning there is only
     * one.
     */
    private static @Nullable VersionId versionToCopy(CopySourceLookup.Source source) {
        VersionId found = source.version().version();
        return source.requested().version() != null || !found.isNull() ? found : null;
    }
}
