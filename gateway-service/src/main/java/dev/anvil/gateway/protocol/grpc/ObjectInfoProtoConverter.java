package dev.anvil.gateway.protocol.grpc;

import dev.anvil.api.v1.ListObjectVersionsResponse;
import dev.anvil.api.v1.ListObjectsResponse;
import dev.anvil.api.v1.ObjectInfo;
import dev.anvil.api.v1.ObjectVersionSummary;
import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.attribute.StoredHttpHeader;
import dev.anvil.catalogue.listing.CommonPrefix;
import dev.anvil.catalogue.listing.ListEntry;
import dev.anvil.catalogue.listing.ObjectPage;
import dev.anvil.catalogue.listing.ObjectSummary;
import dev.anvil.catalogue.listing.VersionPage;
import dev.anvil.gateway.protocol.s3.header.PageTokenCodec;
import dev.anvil.runtime.message.ProtoTimestamps;

/** Converts objects to messages of the public API. */
final class ObjectInfoProtoConverter {
    private ObjectInfoProtoConverter() {}

    static ObjectInfo of(ObjectVersion version) {
        ObjectAttributes attributes = version.attributes();
        String contentType = attributes.header(StoredHttpHeader.CONTENT_TYPE);
        return ObjectInfo.newBuilder()
                .setKey(version.key().value())
                .setContentType(contentType == null ? "" : contentType)
                .setContentLength(version.size())
                .setEtag(version.etag().value())
                .setLastModified(ProtoTimestamps.message(version.modified()))
                .setVersionId(version.version().value())
                .putAllUserMetadata(attributes.userMetadata())
                .build();
    }

    static ListObjectsResponse of(ObjectPage page) {
        var response = ListObjectsResponse.newBuilder();
        for (ListEntry entry : page.entries()) {
            switch (entry) {
                case ObjectSummary object -> response.addObjects(message(object));
                case CommonPrefix common -> response.addCommonPrefixes(common.prefix());
            }
        }
        if (page.more()) {
            response.setNextPageToken(PageTokenCodec.encode(page.nextAfter()));
        }
        return response.build();
    }

    static ListObjectVersionsResponse of(VersionPage page) {
        var response = ListObjectVersionsResponse.newBuilder()
                .setMore(page.more())
                .setNextKeyMarker(page.nextKeyMarker())
                .setNextVersionMarker(page.nextVersionMarker());
        for (ListEntry entry : page.entries()) {
            switch (entry) {
                case ObjectSummary version ->
                    response.addVersions(ObjectVersionSummary.newBuilder()
                            .setObject(message(version))
                            .setVersionId(version.version().value())
                            .setLatest(version.latest())
                            .setDeleteMarker(version.deleteMarker()));
                case CommonPrefix common -> response.addCommonPrefixes(common.prefix());
            }
        }
        return response.build();
    }

    private static dev.anvil.api.v1.ObjectSummary message(ObjectSummary object) {
        return dev.anvil.api.v1.ObjectSummary.newBuilder()
                .setKey(object.key().value())
                .setSize(object.size())
                .setEtag(object.etag() == null ? "" : object.etag().value())
                .setLastModified(ProtoTimestamps.message(object.modified()))
                .build();
    }
}
