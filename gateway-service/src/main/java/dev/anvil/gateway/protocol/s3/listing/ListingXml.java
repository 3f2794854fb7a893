package dev.anvil.gateway.protocol.s3.listing;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.listing.CommonPrefix;
import dev.anvil.catalogue.listing.ListEntry;
import dev.anvil.catalogue.listing.ObjectSummary;
import dev.anvil.gateway.protocol.s3.header.ChecksumCodec;
import dev.anvil.gateway.protocol.s3.header.ObjectMetadataHeaders;
import dev.anvil.model.Checksum;
import dev.anvil.s3.xml.XmlText;
import dev.anvil.s3.xml.XmlWriter;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes the entries of listings.
 *
 * @param metadata additional XML elements of objects, see {@link ListingMetadataLoader}
 */
record ListingXml(XmlWriter xml, ListingKeyEncoder text, Map<ObjectSummary, String> metadata) {
    void contents(List<ListEntry> entries, @Nullable Bucket owner) {
        for (ListEntry entry : entries) {
            if (entry instanceof ObjectSummary object) {
                xml.open("Contents").element("Key", text.encode(object.key().value()));
                summary(object);
                optionalOwner(owner);
                xml.close();
            }
        }
    }

    void versions(List<ListEntry> entries, Bucket owner) {
        for (ListEntry entry : entries) {
            if (entry instanceof ObjectSummary version) {
                xml.open(version.deleteMarker() ? "DeleteMarker" : "Version")
                        .element("Key", text.encode(version.key().value()))
                        .element("VersionId", version.version().value())
                        .element("IsLatest", version.latest());
                if (version.deleteMarker()) {
                    xml.element("LastModified", version.modified());
                } else {
                    summary(version);
                }
                optionalOwner(owner);
                xml.close();
            }
        }
    }

    /** Writes the common prefixes, which follow all keys regardless of their order. */
    void commonPrefixes(List<ListEntry> entries) {
        for (ListEntry entry : entries) {
            if (entry instanceof CommonPrefix common) {
                xml.open("CommonPrefixes")
                        .element("Prefix", text.encode(common.prefix()))
                        .close();
            }
        }
    }

    void optional(String name, String value) {
        if (!value.isEmpty()) {
            xml.element(name, text.encode(value));
        }
    }

    private void summary(ObjectSummary object) {
        xml.element("LastModified", object.modified());
        if (object.etag() != null) {
            // An entity tag has no characters to escape.
            xml.fragment("<ETag>" + XmlText.QUOTE)
                    .fragment(object.etag().value())
                    .fragment(XmlText.QUOTE + "</ETag>");
        }
        for (Checksum.Algorithm algorithm : object.checksumAlgorithms()) {
            xml.element("ChecksumAlgorithm", algorithm.name());
        }
        if (!object.checksumAlgorithms().isEmpty()) {
            xml.element("ChecksumType", ChecksumCodec.typeName(object.checksumComposite()));
        }
        xml.element("Size", object.size())
                .element(
                        "StorageClass",
                        object.storageClass() == null ? ObjectMetadataHeaders.STANDARD : object.storageClass());
        if (!metadata.isEmpty()) {
            xml.fragment(metadata.getOrDefault(object, ""));
        }
    }

    private void optionalOwner(@Nullable Bucket owner) {
        if (owner != null) {
            xml.open("Owner")
                    .element("ID", owner.ownerId())
                    .element("DisplayName", owner.ownerName())
                    .close();
        }
    }
}
