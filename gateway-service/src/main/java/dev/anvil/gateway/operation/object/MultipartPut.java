package dev.anvil.gateway.operation.object;

import dev.anvil.catalogue.CommittedVersion;
import dev.anvil.catalogue.UncommittedContent;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.attribute.Encryption;
import dev.anvil.catalogue.attribute.StoredChecksum;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.listing.Upload;
import dev.anvil.catalogue.listing.UploadId;
import dev.anvil.catalogue.multipart.CompletedPart;
import dev.anvil.catalogue.multipart.NewUpload;
import dev.anvil.catalogue.multipart.PartCommit;
import dev.anvil.catalogue.multipart.UploadCatalogue;
import dev.anvil.catalogue.multipart.UploadCompletion;
import dev.anvil.catalogue.multipart.UploadRef;
import dev.anvil.gateway.operation.bucket.BucketEncryption;
import dev.anvil.gateway.operation.bucket.CustomerKey;
import dev.anvil.gateway.operation.bucket.RequestedEncryption;
import dev.anvil.gateway.operation.bucket.StaleBucketRetry;
import dev.anvil.gateway.operation.encryption.DataKeyFactory;
import dev.anvil.gateway.operation.encryption.NewDataKey;
import dev.anvil.model.Checksum.Algorithm;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.VersionId;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** A put in several requests: the object is admitted at the beginning, written in parts, and committed at the end. */
@Component
public final class MultipartPut {
    /** The upload that a request names. */
    public record Target(Bucket bucket, ObjectKey key, UploadId id) {
        public UploadRef in(Bucket current) {
            return new UploadRef(current.id(), key, id);
        }
    }

    /** A new upload and its encryption. */
    public record Begun(UploadId id, @Nullable Encryption encryption) {}

    /** A new part and its upload. */
    public record StoredPart(Upload upload, UncommittedContent content, Instant modified) {}

    /**
     * The parts of the object, and the checksums and the size that the client expects.
     *
     * @param modified the time that a replica keeps, or null
     */
    public record Completion(
            List<CompletedPart> parts,
            WritePreconditions conditions,
            List<StoredChecksum> checksums,
            OptionalLong size,
            @Nullable Instant modified) {
        public Completion(List<CompletedPart> parts) {
            this(parts, WritePreconditions.NONE, List.of(), OptionalLong.empty(), null);
        }
    }

    private final ObjectPut puts;
    private final UploadCatalogue uploads;
    private final StaleBucketRetry bucketRetry;
    private final DataKeyFactory dataKeys;
    private final InstantSource clock;

    MultipartPut(
            ObjectPut puts,
            UploadCatalogue uploads,
            StaleBucketRetry bucketRetry,
            DataKeyFactory dataKeys,
            InstantSource clock) {
        this.puts = puts;
        this.uploads = uploads;
        this.bucketRetry = bucketRetry;
        this.dataKeys = dataKeys;
        this.clock = clock;
    }

    /** @param fullObject whether the checksum covers all bytes instead of the checksums of the parts */
    public Begun begin(Requester requester, NewObject object, @Nullable Algorithm checksum, boolean fullObject) {
        ObjectPut.Admitted admitted = puts.admit(requester, object, OptionalLong.empty());
        // S3 expects conditions with the completion, but MinIO's clients send them only here.
        puts.requireConditions(object);
        Upload upload = bucketRetry.call(
                object.bucket(),
                bucket -> uploads.create(new NewUpload(
                        bucket.id(),
                        object.key(),
                        admitted.attributes(),
                        checksum,
                        fullObject,
                        requester.id(),
                        admitted.original(),
                        object.conditions())));
        return new Begun(upload.id(), admitted.encryption());
    }

    public Upload find(Requester requester, Target target) {
        requester.require(ObjectPermissions.WRITE, target.bucket(), target.key());
        return bucketRetry.call(target.bucket(), bucket -> uploads.lookUp(target.in(bucket)));
    }

    public StoredPart putPart(
            Requester requester,
            Target target,
            int number,
            @Nullable RequestedEncryption encryption,
            NewContent content)
            throws IOException {
        if (number < 1 || number > UploadCatalogue.MAX_PARTS) {
            throw ServiceFailure.invalid(
                    "a part number must be from 1 to " + UploadCatalogue.MAX_PARTS + ", not " + number);
        }
        Bucket bucket = target.bucket();
        Upload upload = find(requester, target);
        puts.requireSpace(bucket, 0, content.length());
        NewContent part = content.withChecksums(checksums(upload, content.checksums()));
        ObjectPut.Written written = puts.write(bucket, upload.attributes(), dataKey(bucket, upload, encryption), part);
        Instant modified = puts.commit(
                bucket,
                written,
                current -> uploads.commitPart(new PartCommit(target.in(current), number, written.content())));
        return new StoredPart(upload, written.content(), modified);
    }

    /** The upload determines the checksum algorithm of its parts. A different one is refused. */
    private static Set<Algorithm> checksums(Upload upload, Set<Algorithm> declared) {
        Algorithm expected = upload.checksumAlgorithm();
        Set<Algorithm> all = EnumSet.of(expected == null ? NewContent.DEFAULT_CHECKSUM : expected);
        for (Algorithm algorithm : declared) {
            if (expected != null && algorithm != expected) {
                throw invalid("Checksum Type mismatch occurred, expected checksum Type: " + expected.name()
                        + ", actual checksum Type: " + algorithm.name());
            }
            all.add(algorithm);
        }
        return all;
    }

    /**
     * Returns the data key of the upload, or throws if the request contradicts its encryption. With SSE-C the client
     * must send the key again, and some clients repeat the other types too.
     */
    public @Nullable NewDataKey dataKey(Bucket bucket, Upload upload, @Nullable RequestedEncryption requested) {
        Encryption encryption = upload.attributes().protection().encryption();
        if (encryption instanceof Encryption.CustomerKeyCheck stored) {
            // The upload may be older than the setting.
            BucketEncryption.requireCustomerKeysAllowed(bucket);
            if (!(requested instanceof CustomerKey key)) {
                throw invalid("The multipart upload initiate requested encryption. Subsequent part requests must"
                        + " include the appropriate encryption parameters.");
            }
            return new NewDataKey(key.dataKey(dataKeys, stored), stored);
        }
        if (requested instanceof CustomerKey) {
            throw invalid("The multipart upload initiate did not request encryption with a customer key.");
        }
        if ((encryption instanceof Encryption.ServiceKey && requested instanceof RequestedEncryption.SseKms)
                || (encryption instanceof Encryption.NamedKey && requested instanceof RequestedEncryption.SseS3)) {
            throw invalid("A part cannot have another encryption than its multipart upload.");
        }
        return dataKeys.reuse(encryption);
    }

    public CommittedVersion complete(Requester requester, Target target, Completion completion) {
        requester.require(ObjectPermissions.WRITE, target.bucket(), target.key());
        VersionId version = VersionId.create(clock.instant());
        return bucketRetry.call(
                target.bucket(),
                bucket -> uploads.complete(new UploadCompletion(
                        target.in(bucket),
                        version,
                        completion.parts(),
                        completion.conditions(),
                        completion.checksums(),
                        completion.size(),
                        requester.author(),
                        completion.modified())));
    }

    private static S3ErrorException invalid(String message) {
        return new S3ErrorException(S3ErrorCode.INVALID_REQUEST, message);
    }
}
