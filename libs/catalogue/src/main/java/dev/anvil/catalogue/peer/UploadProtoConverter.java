package dev.anvil.catalogue.peer;

import static dev.anvil.catalogue.peer.AttributeProtoConverter.ifPresent;

import com.google.protobuf.ByteString;
import dev.anvil.catalogue.UncommittedContent;
import dev.anvil.catalogue.listing.CommonPrefix;
import dev.anvil.catalogue.listing.Upload;
import dev.anvil.catalogue.listing.UploadEntry;
import dev.anvil.catalogue.listing.UploadId;
import dev.anvil.catalogue.listing.UploadPage;
import dev.anvil.catalogue.listing.UploadQuery;
import dev.anvil.catalogue.multipart.CompletedPart;
import dev.anvil.catalogue.multipart.NewUpload;
import dev.anvil.catalogue.multipart.Part;
import dev.anvil.catalogue.multipart.PartCommit;
import dev.anvil.catalogue.multipart.PartPage;
import dev.anvil.catalogue.multipart.UploadCompletion;
import dev.anvil.catalogue.multipart.UploadRef;
import dev.anvil.metadata.v1.CommitPartRequest;
import dev.anvil.metadata.v1.CompleteUploadRequest;
import dev.anvil.metadata.v1.CreateUploadRequest;
import dev.anvil.metadata.v1.ListPartsResponse;
import dev.anvil.metadata.v1.ListUploadsRequest;
import dev.anvil.metadata.v1.ListUploadsResponse;
import dev.anvil.model.Author;
import dev.anvil.model.ETag;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.VersionId;
import java.time.Instant;
import java.util.OptionalLong;

/** Converts multipart uploads and their parts. */
public final class UploadProtoConverter {
    private UploadProtoConverter() {}

    public static UploadRef reference(ByteString bucket, String key, String upload) {
        return new UploadRef(IdBytesConverter.bucket(bucket), new ObjectKey(key), new UploadId(upload));
    }

    static CreateUploadRequest message(NewUpload upload) {
        var message = CreateUploadRequest.newBuilder()
                .setBucketId(IdBytesConverter.of(upload.bucket()))
                .setKey(upload.key().value())
                .setAttributes(AttributeProtoConverter.message(upload.attributes()))
                .setChecksumFullObject(upload.fullObjectChecksum())
                .setPreconditions(AttributeProtoConverter.message(upload.preconditions()));
        ifPresent(
                upload.checksumAlgorithm(),
                algorithm -> message.setChecksumAlgorithm(ChecksumProtoConverter.message(algorithm)));
        ifPresent(upload.initiatedBy(), user -> message.setInitiatedBy(user.toString()));
        ifPresent(upload.original(), original -> message.setOriginal(ObjectProtoConverter.message(original)));
        return message.build();
    }

    public static NewUpload newUpload(CreateUploadRequest message) {
        return new NewUpload(
                IdBytesConverter.bucket(message.getBucketId()),
                new ObjectKey(message.getKey()),
                AttributeProtoConverter.attributes(message.getAttributes()),
                message.hasChecksumAlgorithm()
                        ? ChecksumProtoConverter.algorithm(message.getChecksumAlgorithm())
                        : null,
                message.getChecksumFullObject(),
                AttributeProtoConverter.user(message.getInitiatedBy()),
                message.hasOriginal() ? ObjectProtoConverter.original(message.getOriginal()) : null,
                AttributeProtoConverter.preconditions(message.getPreconditions()));
    }

    public static dev.anvil.metadata.v1.Upload message(Upload upload) {
        var message = dev.anvil.metadata.v1.Upload.newBuilder()
                .setUploadId(upload.id().value())
                .setKey(upload.key().value())
                .setInitiatedMillis(upload.initiated().toEpochMilli())
                .setAttributes(AttributeProtoConverter.message(upload.attributes()))
                .setChecksumFullObject(upload.fullObjectChecksum());
        ifPresent(upload.initiatedBy(), user -> message.setInitiatedBy(user.toString()));
        ifPresent(
                upload.checksumAlgorithm(),
                algorithm -> message.setChecksumAlgorithm(ChecksumProtoConverter.message(algorithm)));
        return message.build();
    }

    static Upload upload(dev.anvil.metadata.v1.Upload message) {
        return new Upload(
                new UploadId(message.getUploadId()),
                new ObjectKey(message.getKey()),
                Instant.ofEpochMilli(message.getInitiatedMillis()),
                AttributeProtoConverter.user(message.getInitiatedBy()),
                AttributeProtoConverter.attributes(message.getAttributes()),
                message.hasChecksumAlgorithm()
                        ? ChecksumProtoConverter.algorithm(message.getChecksumAlgorithm())
                        : null,
                message.getChecksumFullObject());
    }

    static CommitPartRequest message(PartCommit commit) {
        UploadRef upload = commit.upload();
        UncommittedContent content = commit.content();
        var message = CommitPartRequest.newBuilder()
                .setBucketId(IdBytesConverter.of(upload.bucket()))
                .setKey(upload.key().value())
                .setUploadId(upload.id().value())
                .setPartNumber(commit.number())
                .setSize(content.size())
                .setEtag(content.etag().value())
                .addAllChecksums(ChecksumProtoConverter.messages(content.checksums()));
        ifPresent(content.blob(), blob -> message.setBlob(BlobProtoConverter.message(blob)));
        ifPresent(content.sha256(), sha256 -> message.setSha256(ByteString.copyFrom(sha256.bytes())));
        return message.build();
    }

    public static PartCommit partCommit(CommitPartRequest message) {
        return new PartCommit(
                reference(message.getBucketId(), message.getKey(), message.getUploadId()),
                message.getPartNumber(),
                new UncommittedContent(
                        message.getSize(),
                        new ETag(message.getEtag()),
                        ChecksumProtoConverter.checksums(message.getChecksumsList()),
                        message.hasBlob() ? BlobProtoConverter.layout(message.getBlob()) : null,
                        ChecksumProtoConverter.sha256(message.getSha256())));
    }

    public static ListPartsResponse message(PartPage page) {
        return ListPartsResponse.newBuilder()
                .setUpload(message(page.upload()))
                .addAllParts(
                        page.parts().stream().map(UploadProtoConverter::message).toList())
                .setMore(page.more())
                .build();
    }

    static PartPage page(ListPartsResponse message) {
        return new PartPage(
                upload(message.getUpload()),
                message.getPartsList().stream().map(UploadProtoConverter::part).toList(),
                message.getMore());
    }

    private static dev.anvil.metadata.v1.Part message(Part part) {
        return dev.anvil.metadata.v1.Part.newBuilder()
                .setPartNumber(part.number())
                .setSize(part.size())
                .setEtag(part.etag().value())
                .setModifiedMillis(part.modified().toEpochMilli())
                .addAllChecksums(ChecksumProtoConverter.messages(part.checksums()))
                .build();
    }

    private static Part part(dev.anvil.metadata.v1.Part message) {
        return new Part(
                message.getPartNumber(),
                message.getSize(),
                new ETag(message.getEtag()),
                Instant.ofEpochMilli(message.getModifiedMillis()),
                ChecksumProtoConverter.checksums(message.getChecksumsList()));
    }

    static CompleteUploadRequest message(UploadCompletion completion) {
        UploadRef upload = completion.upload();
        var message = CompleteUploadRequest.newBuilder()
                .setBucketId(IdBytesConverter.of(upload.bucket()))
                .setKey(upload.key().value())
                .setUploadId(upload.id().value())
                .setVersionId(completion.version().value())
                .addAllParts(completion.parts().stream()
                        .map(UploadProtoConverter::message)
                        .toList())
                .setPreconditions(AttributeProtoConverter.message(completion.preconditions()))
                .addAllChecksums(ChecksumProtoConverter.messages(completion.checksums()));
        completion.size().ifPresent(message::setSize);
        ifPresent(completion.author(), author -> message.setAuthor(author.id()));
        ifPresent(
                completion.originalModified(), modified -> message.setOriginalModifiedMillis(modified.toEpochMilli()));
        return message.build();
    }

    public static UploadCompletion completion(CompleteUploadRequest message) {
        return new UploadCompletion(
                reference(message.getBucketId(), message.getKey(), message.getUploadId()),
                new VersionId(message.getVersionId()),
                message.getPartsList().stream()
                        .map(UploadProtoConverter::completedPart)
                        .toList(),
                AttributeProtoConverter.preconditions(message.getPreconditions()),
                ChecksumProtoConverter.checksums(message.getChecksumsList()),
                message.hasSize() ? OptionalLong.of(message.getSize()) : OptionalLong.empty(),
                Author.parse(message.getAuthor()),
                message.hasOriginalModifiedMillis()
                        ? PostgresTimestampValidator.instant(message.getOriginalModifiedMillis())
                        : null);
    }

    private static dev.anvil.metadata.v1.CompletedPart message(CompletedPart part) {
        return dev.anvil.metadata.v1.CompletedPart.newBuilder()
                .setPartNumber(part.number())
                .setEtag(part.etag().value())
                .addAllChecksums(part.checksums().stream()
                        .map(ChecksumProtoConverter::message)
                        .toList())
                .build();
    }

    private static CompletedPart completedPart(dev.anvil.metadata.v1.CompletedPart message) {
        return new CompletedPart(
                message.getPartNumber(),
                new ETag(message.getEtag()),
                message.getChecksumsList().stream()
                        .map(ChecksumProtoConverter::checksum)
                        .toList());
    }

    static ListUploadsRequest message(UploadQuery query) {
        return ListUploadsRequest.newBuilder()
                .setBucketId(IdBytesConverter.of(query.bucket()))
                .setPrefix(query.prefix())
                .setDelimiter(query.delimiter())
                .setKeyMarker(query.keyMarker())
                .setUploadIdMarker(query.uploadMarker())
                .setLimit(query.limit())
                .build();
    }

    public static UploadQuery query(ListUploadsRequest message) {
        return new UploadQuery(
                IdBytesConverter.bucket(message.getBucketId()),
                PostgresTextValidator.of("the prefix", message.getPrefix()),
                PostgresTextValidator.delimiter(message.getDelimiter()),
                PostgresTextValidator.of("the key marker", message.getKeyMarker()),
                PostgresTextValidator.of("the upload marker", message.getUploadIdMarker()),
                message.getLimit());
    }

    public static ListUploadsResponse message(UploadPage page) {
        return ListUploadsResponse.newBuilder()
                .addAllEntries(page.entries().stream()
                        .map(UploadProtoConverter::message)
                        .toList())
                .setMore(page.more())
                .setNextKeyMarker(page.nextKeyMarker())
                .setNextUploadIdMarker(page.nextUploadMarker())
                .build();
    }

    static UploadPage page(ListUploadsResponse message) {
        return new UploadPage(
                message.getEntriesList().stream()
                        .map(UploadProtoConverter::entry)
                        .toList(),
                message.getMore(),
                message.getNextKeyMarker(),
                message.getNextUploadIdMarker());
    }

    private static dev.anvil.metadata.v1.UploadEntry message(UploadEntry entry) {
        var message = dev.anvil.metadata.v1.UploadEntry.newBuilder();
        return switch (entry) {
            case Upload upload -> message.setUpload(message(upload)).build();
            case CommonPrefix prefix -> message.setCommonPrefix(prefix.prefix()).build();
        };
    }

    private static UploadEntry entry(dev.anvil.metadata.v1.UploadEntry message) {
        return switch (message.getEntryCase()) {
            case UPLOAD -> upload(message.getUpload());
            case COMMON_PREFIX -> new CommonPrefix(message.getCommonPrefix());
            case ENTRY_NOT_SET -> throw new IllegalArgumentException("an empty entry in a listing");
        };
    }
}
