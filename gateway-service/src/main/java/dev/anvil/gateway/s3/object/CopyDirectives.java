package dev.anvil.gateway.s3.object;

import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.attribute.StoredHttpHeader;
import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.gateway.s3.header.ObjectMetadataHeaders;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.RequestHeaders;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * The properties that a copy takes over from its source. Metadata and tags are copied or replaced as a whole; the
 * storage class, the website redirect and the replication status are never copied.
 */
record CopyDirectives(
        boolean replaceMetadata, boolean replaceTags, boolean setsStorageClass, ObjectAttributes requested) {
    static CopyDirectives of(RequestHeaders headers) {
        return new CopyDirectives(
                isReplace(headers, "x-amz-metadata-directive", "metadata"),
                isReplace(headers, "x-amz-tagging-directive", "tagging"),
                headers.contains("x-amz-storage-class"),
                ObjectMetadataHeaders.of(headers));
    }

    private static boolean isReplace(RequestHeaders headers, String name, String property) {
        String directive = headers.first(name).orElse("COPY");
        return switch (directive) {
            case "COPY" -> false;
            case "REPLACE" -> true;
            default -> throw S3ErrorException.invalidArgument("Unknown " + property + " directive.", name, directive);
        };
    }

    boolean changeAnything() {
        return replaceMetadata
                || replaceTags
                || setsStorageClass
                || requested.header(StoredHttpHeader.WEBSITE_REDIRECT) != null;
    }

    ObjectAttributes attributes(ObjectAttributes source) {
        ObjectAttributes metadata = replaceMetadata ? requested : source;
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
        return ObjectAttributes.of(headers, metadata.userMetadata(), tags(source));
    }

    List<Tag> tags(ObjectAttributes source) {
        return replaceTags ? requested.tags() : source.tags();
    }
}
