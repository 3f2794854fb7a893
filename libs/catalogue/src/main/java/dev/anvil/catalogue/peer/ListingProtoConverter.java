package dev.anvil.catalogue.peer;

import com.google.protobuf.ByteString;
import dev.anvil.catalogue.listing.CommonPrefix;
import dev.anvil.catalogue.listing.ListEntry;
import dev.anvil.catalogue.listing.ListQuery;
import dev.anvil.catalogue.listing.ObjectPage;
import dev.anvil.catalogue.listing.ObjectSummary;
import dev.anvil.catalogue.listing.PackedListingParser;
import dev.anvil.catalogue.listing.VersionPage;
import dev.anvil.catalogue.listing.VersionQuery;
import dev.anvil.metadata.v1.ListObjectsRequest;
import dev.anvil.metadata.v1.ListObjectsResponse;
import dev.anvil.metadata.v1.ListVersionsRequest;
import dev.anvil.metadata.v1.ListVersionsResponse;
import dev.anvil.model.ETag;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.VersionId;
import java.time.Instant;

/** Converts listings of objects and versions. */
public final class ListingProtoConverter {
    private ListingProtoConverter() {}

    static ListObjectsRequest message(ListQuery query) {
        return ListObjectsRequest.newBuilder()
                .setBucketId(IdBytesConverter.of(query.bucket()))
                .setPrefix(query.prefix())
                .setDelimiter(query.delimiter())
                .setAfter(query.after())
                .setLimit(query.limit())
                .setAcceptsPacked(true)
                .build();
    }

    public static ListQuery query(ListObjectsRequest message) {
        return new ListQuery(
                IdBytesConverter.bucketToRead(message.getBucketId()),
                PostgresTextValidator.of("the prefix", message.getPrefix()),
                PostgresTextValidator.delimiter(message.getDelimiter()),
                PostgresTextValidator.of("the marker", message.getAfter()),
                message.getLimit());
    }

    static ListVersionsRequest message(VersionQuery query) {
        return ListVersionsRequest.newBuilder()
                .setBucketId(IdBytesConverter.of(query.bucket()))
                .setPrefix(query.prefix())
                .setDelimiter(query.delimiter())
                .setKeyMarker(query.keyMarker())
                .setVersionIdMarker(query.versionMarker())
                .setLimit(query.limit())
                .build();
    }

    public static VersionQuery query(ListVersionsRequest message) {
        return new VersionQuery(
                IdBytesConverter.bucketToRead(message.getBucketId()),
                PostgresTextValidator.of("the prefix", message.getPrefix()),
                PostgresTextValidator.delimiter(message.getDelimiter()),
                PostgresTextValidator.of("the key marker", message.getKeyMarker()),
                message.getVersionIdMarker(),
                message.getLimit());
    }

    public static ListObjectsResponse message(ObjectPage page) {
        return ListObjectsResponse.newBuilder()
                .addAllEntries(page.entries().stream()
                        .map(ListingProtoConverter::message)
                        .toList())
                .setMore(page.more())
                .setNextAfter(page.nextAfter())
                .build();
    }

    public static ListObjectsResponse message(byte[] packed) {
        return ListObjectsResponse.newBuilder()
                .setPacked(ByteString.copyFrom(packed))
                .build();
    }

    static ObjectPage page(ListObjectsResponse message, int limit) {
        if (message.hasPacked()) {
            return PackedListingParser.parse(message.getPacked().toByteArray(), limit);
        }
        return new ObjectPage(
                message.getEntriesList().stream()
                        .map(ListingProtoConverter::entry)
                        .toList(),
                message.getMore(),
                message.getNextAfter());
    }

    public static ListVersionsResponse message(VersionPage page) {
        return ListVersionsResponse.newBuilder()
                .addAllEntries(page.entries().stream()
                        .map(ListingProtoConverter::message)
                        .toList())
                .setMore(page.more())
                .setNextKeyMarker(page.nextKeyMarker())
                .setNextVersionIdMarker(page.nextVersionMarker())
                .build();
    }

    static VersionPage page(ListVersionsResponse message) {
        return new VersionPage(
                message.getEntriesList().stream()
                        .map(ListingProtoConverter::entry)
                        .toList(),
                message.getMore(),
                message.getNextKeyMarker(),
                message.getNextVersionIdMarker());
    }

    private static dev.anvil.metadata.v1.ListEntry message(ListEntry entry) {
        var message = dev.anvil.metadata.v1.ListEntry.newBuilder();
        return switch (entry) {
            case CommonPrefix prefix -> message.setCommonPrefix(prefix.prefix()).build();
            case ObjectSummary summary -> message.setObject(message(summary)).build();
        };
    }

    private static ListEntry entry(dev.anvil.metadata.v1.ListEntry message) {
        return switch (message.getEntryCase()) {
            case OBJECT -> summary(message.getObject());
            case COMMON_PREFIX -> new CommonPrefix(message.getCommonPrefix());
            case ENTRY_NOT_SET -> throw new IllegalArgumentException("an empty entry in a listing");
        };
    }

    private static dev.anvil.metadata.v1.ObjectSummary message(ObjectSummary summary) {
        ETag etag = summary.etag();
        String storageClass = summary.storageClass();
        return dev.anvil.metadata.v1.ObjectSummary.newBuilder()
                .setKey(summary.key().value())
                .setVersionId(summary.version().value())
                .setLatest(summary.latest())
                .setDeleteMarker(summary.deleteMarker())
                .setSize(summary.size())
                .setEtag(etag == null ? "" : etag.value())
                .setModifiedMillis(summary.modified().toEpochMilli())
                .setStorageClass(storageClass == null ? "" : storageClass)
                .addAllChecksumAlgorithms(summary.checksumAlgorithms().stream()
                        .map(ChecksumProtoConverter::message)
                        .toList())
                .setChecksumComposite(summary.checksumComposite())
                .build();
    }

    private static ObjectSummary summary(dev.anvil.metadata.v1.ObjectSummary message) {
        return new ObjectSummary(
                new ObjectKey(message.getKey()),
                new VersionId(message.getVersionId()),
                message.getLatest(),
                message.getDeleteMarker(),
                message.getSize(),
                message.getEtag().isEmpty() ? null : new ETag(message.getEtag()),
                Instant.ofEpochMilli(message.getModifiedMillis()),
                message.getStorageClass().isEmpty() ? null : message.getStorageClass(),
                message.getChecksumAlgorithmsList().stream()
                        .map(ChecksumProtoConverter::algorithm)
                        .toList(),
                message.getChecksumComposite());
    }
}
