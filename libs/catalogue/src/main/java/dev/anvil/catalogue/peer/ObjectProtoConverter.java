package dev.anvil.catalogue.peer;

import static dev.anvil.catalogue.peer.AttributeProtoConverter.ifPresent;

import com.google.protobuf.ByteString;
import dev.anvil.catalogue.CommittedVersion;
import dev.anvil.catalogue.DeleteMarker;
import dev.anvil.catalogue.DeletionRefused;
import dev.anvil.catalogue.DeletionRequest;
import dev.anvil.catalogue.DeletionResult;
import dev.anvil.catalogue.DeletionSucceeded;
import dev.anvil.catalogue.ObjectCommit;
import dev.anvil.catalogue.ObjectCopyCommit;
import dev.anvil.catalogue.ObjectPart;
import dev.anvil.catalogue.ObjectPartPage;
import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.Original;
import dev.anvil.catalogue.ResolvedVersion;
import dev.anvil.catalogue.UncommittedContent;
import dev.anvil.catalogue.VersionFingerprint;
import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.metadata.v1.CommitObjectRequest;
import dev.anvil.metadata.v1.CommitObjectResponse;
import dev.anvil.metadata.v1.CopyObjectRequest;
import dev.anvil.metadata.v1.DeleteObjectRequest;
import dev.anvil.metadata.v1.DeleteObjectResponse;
import dev.anvil.metadata.v1.DescribePartsResponse;
import dev.anvil.metadata.v1.Refusal;
import dev.anvil.metadata.v1.TagSet;
import dev.anvil.model.Author;
import dev.anvil.model.BucketId;
import dev.anvil.model.ByteSelection;
import dev.anvil.model.ETag;
import dev.anvil.model.ObjectBlobOffsets;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.VersionId;
import dev.anvil.runtime.failure.RefusalReason;
import java.time.Instant;

/** Converts object versions and the operations on them. */
public final class ObjectProtoConverter {
    private ObjectProtoConverter() {}

    static CommitObjectRequest message(ObjectCommit commit) {
        UncommittedContent content = commit.content();
        var message = CommitObjectRequest.newBuilder()
                .setBucketId(IdBytesConverter.of(commit.bucket()))
                .setKey(commit.key().value())
                .setVersionId(commit.version().value())
                .setSize(content.size())
                .setEtag(content.etag().value())
                .addAllChecksums(ChecksumProtoConverter.messages(content.checksums()))
                .setAttributes(AttributeProtoConverter.message(commit.attributes()))
                .setPreconditions(AttributeProtoConverter.message(commit.preconditions()))
                .setByForm(commit.byForm());
        ifPresent(content.blob(), blob -> message.setBlob(BlobProtoConverter.message(blob)));
        ifPresent(content.sha256(), sha256 -> message.setSha256(ByteString.copyFrom(sha256.bytes())));
        ifPresent(commit.author(), author -> message.setAuthor(author.id()));
        ifPresent(commit.original(), original -> message.setOriginal(message(original)));
        return message.build();
    }

    static dev.anvil.metadata.v1.OriginalVersion message(Original original) {
        var message = dev.anvil.metadata.v1.OriginalVersion.newBuilder()
                .setVersionId(original.id().value())
                .setRestores(original.restores());
        ifPresent(original.lostBlob(), blob -> message.setLostBlob(IdBytesConverter.of(blob)));
        ifPresent(original.modified(), modified -> message.setModifiedMillis(modified.toEpochMilli()));
        return message.build();
    }

    static Original original(dev.anvil.metadata.v1.OriginalVersion message) {
        return new Original(
                new VersionId(message.getVersionId()),
                message.hasModifiedMillis() ? PostgresTimestampValidator.instant(message.getModifiedMillis()) : null,
                message.getRestores(),
                message.getLostBlob().isEmpty() ? null : IdBytesConverter.blob(message.getLostBlob()));
    }

    public static ObjectCommit commit(CommitObjectRequest message) {
        return new ObjectCommit(
                IdBytesConverter.bucket(message.getBucketId()),
                new ObjectKey(message.getKey()),
                new VersionId(message.getVersionId()),
                new UncommittedContent(
                        message.getSize(),
                        new ETag(message.getEtag()),
                        ChecksumProtoConverter.checksums(message.getChecksumsList()),
                        message.hasBlob() ? BlobProtoConverter.layout(message.getBlob()) : null,
                        ChecksumProtoConverter.sha256(message.getSha256())),
                AttributeProtoConverter.attributes(message.getAttributes()),
                AttributeProtoConverter.preconditions(message.getPreconditions()),
                Author.parse(message.getAuthor()),
                message.hasOriginal() ? original(message.getOriginal()) : null,
                message.getByForm());
    }

    public static CommitObjectResponse message(CommittedVersion committed) {
        return CommitObjectResponse.newBuilder()
                .setVersionId(committed.version().value())
                .setModifiedMillis(committed.modified().toEpochMilli())
                .setEtag(committed.etag().value())
                .setSize(committed.size())
                .setVersioned(committed.versioned())
                .addAllChecksums(ChecksumProtoConverter.messages(committed.checksums()))
                .build();
    }

    static CommittedVersion committed(CommitObjectResponse message) {
        return new CommittedVersion(
                new VersionId(message.getVersionId()),
                Instant.ofEpochMilli(message.getModifiedMillis()),
                new ETag(message.getEtag()),
                message.getSize(),
                message.getVersioned(),
                ChecksumProtoConverter.checksums(message.getChecksumsList()));
    }

    static dev.anvil.metadata.v1.ByteSelection message(ByteSelection bytes) {
        return dev.anvil.metadata.v1.ByteSelection.newBuilder()
                .setOffset(bytes.offset())
                .setLength(bytes.length())
                .setPartNumber(bytes.part())
                .build();
    }

    public static ByteSelection selection(dev.anvil.metadata.v1.ByteSelection message) {
        return new ByteSelection(message.getOffset(), message.getLength(), message.getPartNumber());
    }

    public static dev.anvil.metadata.v1.ObjectVersion message(ResolvedVersion resolved) {
        var message = dev.anvil.metadata.v1.ObjectVersion.newBuilder()
                .setKey(resolved.key().value())
                .setVersionId(resolved.version().value())
                .setLatest(resolved.latest())
                .setModifiedMillis(resolved.modified().toEpochMilli());
        return switch (resolved) {
            case DeleteMarker _ -> message.setDeleteMarker(true).build();
            case ObjectVersion version -> {
                version.parts().forEach(part -> message.addParts(BlobProtoConverter.message(part)));
                yield message.setSize(version.size())
                        .setEtag(version.etag().value())
                        .addAllChecksums(ChecksumProtoConverter.messages(version.checksums()))
                        .setAttributes(AttributeProtoConverter.message(version.attributes()))
                        .setPartCount(version.partCount())
                        .setLaterBlobs(
                                ByteString.copyFrom(version.remainingBlobs().packed()))
                        .build();
            }
        };
    }

    static ResolvedVersion resolved(dev.anvil.metadata.v1.ObjectVersion message) {
        ObjectKey key = new ObjectKey(message.getKey());
        VersionId version = new VersionId(message.getVersionId());
        Instant modified = Instant.ofEpochMilli(message.getModifiedMillis());
        if (message.getDeleteMarker()) {
            return new DeleteMarker(key, version, message.getLatest(), modified);
        }
        return new ObjectVersion(
                key,
                version,
                message.getLatest(),
                message.getSize(),
                new ETag(message.getEtag()),
                modified,
                ChecksumProtoConverter.checksums(message.getChecksumsList()),
                AttributeProtoConverter.attributes(message.getAttributes()),
                message.getPartsList().stream().map(BlobProtoConverter::part).toList(),
                new ObjectBlobOffsets(message.getLaterBlobs().asReadOnlyByteBuffer()),
                message.getPartCount());
    }

    static dev.anvil.metadata.v1.VersionContent message(VersionFingerprint content) {
        return dev.anvil.metadata.v1.VersionContent.newBuilder()
                .setEtag(content.etag().value())
                .setModifiedMillis(content.modified().toEpochMilli())
                .build();
    }

    public static VersionFingerprint content(dev.anvil.metadata.v1.VersionContent message) {
        return new VersionFingerprint(new ETag(message.getEtag()), Instant.ofEpochMilli(message.getModifiedMillis()));
    }

    static DeleteObjectRequest message(BucketId bucket, DeletionRequest deletion) {
        var message = DeleteObjectRequest.newBuilder()
                .setBucketId(IdBytesConverter.of(bucket))
                .setKey(deletion.key().value())
                .setBypassGovernance(deletion.bypassGovernance())
                .setPreconditions(AttributeProtoConverter.message(deletion.preconditions()));
        ifPresent(deletion.version(), version -> message.setVersionId(version.value()));
        ifPresent(deletion.author(), author -> message.setAuthor(author.id()));
        ifPresent(deletion.original(), original -> message.setOriginal(message(original)));
        return message.build();
    }

    public static DeletionRequest deletion(DeleteObjectRequest message) {
        return new DeletionRequest(
                new ObjectKey(message.getKey()),
                message.hasVersionId() ? new VersionId(message.getVersionId()) : null,
                AttributeProtoConverter.preconditions(message.getPreconditions()),
                message.getBypassGovernance(),
                message.hasOriginal() ? original(message.getOriginal()) : null,
                Author.parse(message.getAuthor()));
    }

    public static DeleteObjectResponse message(DeletionSucceeded deleted) {
        VersionId version = deleted.version();
        return DeleteObjectResponse.newBuilder()
                .setVersionId(version == null ? "" : version.value())
                .setDeleteMarker(deleted.deleteMarker())
                .setExisted(deleted.existed())
                .setVersioned(deleted.versioned())
                .build();
    }

    static DeletionSucceeded deleted(DeleteObjectResponse message) {
        return new DeletionSucceeded(
                message.getVersionId().isEmpty() ? null : new VersionId(message.getVersionId()),
                message.getDeleteMarker(),
                message.getExisted(),
                message.getVersioned());
    }

    public static dev.anvil.metadata.v1.DeletionResult message(DeletionResult result) {
        var message = dev.anvil.metadata.v1.DeletionResult.newBuilder();
        return switch (result) {
            case DeletionSucceeded deleted ->
                message.setDeleted(message(deleted)).build();
            case DeletionRefused refused ->
                message.setRefused(Refusal.newBuilder()
                                .setReasonName(refused.refusal().name())
                                .setMessage(refused.message()))
                        .build();
        };
    }

    static DeletionResult result(dev.anvil.metadata.v1.DeletionResult message) {
        return switch (message.getResultCase()) {
            case DELETED -> deleted(message.getDeleted());
            case REFUSED ->
                new DeletionRefused(
                        RefusalReason.named(message.getRefused().getReasonName()),
                        message.getRefused().getMessage());
            case RESULT_NOT_SET -> throw new IllegalArgumentException("a deletion without a result");
        };
    }

    static CopyObjectRequest message(ObjectCopyCommit copy) {
        var message = CopyObjectRequest.newBuilder()
                .setSourceBucketId(IdBytesConverter.of(copy.sourceBucket()))
                .setSourceKey(copy.sourceKey().value())
                .setSourcePreconditions(AttributeProtoConverter.message(copy.sourcePreconditions()))
                .setBucketId(IdBytesConverter.of(copy.bucket()))
                .setKey(copy.key().value())
                .setVersionId(copy.version().value())
                .setPreconditions(AttributeProtoConverter.message(copy.preconditions()));
        ifPresent(copy.sourceVersion(), version -> message.setSourceVersionId(version.value()));
        ifPresent(copy.attributes(), attributes -> message.setAttributes(AttributeProtoConverter.message(attributes)));
        ifPresent(
                copy.tags(),
                tags -> message.setTags(TagSet.newBuilder().addAllTags(AttributeProtoConverter.messages(tags))));
        ifPresent(copy.author(), author -> message.setAuthor(author.id()));
        return message.build();
    }

    public static ObjectCopyCommit copy(CopyObjectRequest message) {
        ObjectAttributes attributes =
                message.hasAttributes() ? AttributeProtoConverter.attributes(message.getAttributes()) : null;
        return new ObjectCopyCommit(
                IdBytesConverter.bucketToRead(message.getSourceBucketId()),
                new ObjectKey(message.getSourceKey()),
                message.hasSourceVersionId() ? new VersionId(message.getSourceVersionId()) : null,
                AttributeProtoConverter.preconditions(message.getSourcePreconditions()),
                IdBytesConverter.bucket(message.getBucketId()),
                new ObjectKey(message.getKey()),
                new VersionId(message.getVersionId()),
                attributes,
                message.hasTags()
                        ? AttributeProtoConverter.tags(message.getTags().getTagsList())
                        : null,
                AttributeProtoConverter.preconditions(message.getPreconditions()),
                Author.parse(message.getAuthor()));
    }

    public static DescribePartsResponse message(ObjectPartPage page) {
        var message = DescribePartsResponse.newBuilder().setMore(page.more());
        page.parts()
                .forEach(part -> message.addParts(dev.anvil.metadata.v1.Part.newBuilder()
                        .setPartNumber(part.number())
                        .setSize(part.size())
                        .addAllChecksums(ChecksumProtoConverter.messages(part.checksums()))));
        return message.build();
    }

    static ObjectPartPage parts(DescribePartsResponse message) {
        return new ObjectPartPage(
                message.getPartsList().stream()
                        .map(part -> new ObjectPart(
                                part.getPartNumber(),
                                part.getSize(),
                                ChecksumProtoConverter.checksums(part.getChecksumsList())))
                        .toList(),
                message.getMore());
    }
}
