package dev.anvil.gateway.protocol.s3.listing;

import dev.anvil.catalogue.attribute.Encryption;
import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.gateway.protocol.s3.encryption.EncryptionHeaders;
import dev.anvil.gateway.protocol.s3.header.ObjectMetadataHeaders;
import dev.anvil.gateway.protocol.s3.lock.ObjectLockHeaders;
import dev.anvil.s3.http.RequestHeaders;
import dev.anvil.s3.xml.XmlText;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Writes the metadata and tags of a listed object with the names that MinIO uses, which {@code mc find} compares. */
final class ListedMetadataXml {
    private static final RequestHeaders NO_HEADERS = RequestHeaders.of(Map.of());

    private ListedMetadataXml() {}

    /** Appends the stored headers that HeadObject returns. Without the key of a client it returns none of them. */
    static void appendMetadata(StringBuilder xml, ObjectAttributes attributes) {
        Encryption encryption = attributes.protection().encryption();
        S3Response head = EncryptionHeaders.addTo(S3Response.ok(), encryption, NO_HEADERS);
        if (!(encryption instanceof Encryption.CustomerKeyCheck)) {
            head = ObjectLockHeaders.addTo(
                    ObjectMetadataHeaders.addTo(head, attributes.withTags(List.of())), attributes.protection());
        }
        xml.append("<UserMetadata>");
        for (S3Response.Header header : head.headers()) {
            // Names of metadata may contain characters that those of XML elements cannot.
            if (header.name().chars().allMatch(ListedMetadataXml::isNameCharacter)) {
                append(xml, elementName(header.name()), header.value());
            }
        }
        xml.append("</UserMetadata>");
    }

    static void appendTags(StringBuilder xml, List<Tag> tags) {
        append(xml, "UserTags", Tag.encode(tags));
    }

    private static boolean isNameCharacter(int c) {
        return (c < 0x80 && Character.isLetterOrDigit(c)) || c == '-' || c == '_' || c == '.';
    }

    /** User metadata and encryption have Go's canonical form, such as {@code X-Amz-Meta-Color}. */
    private static String elementName(String header) {
        char[] name = header.toLowerCase(Locale.ROOT).toCharArray();
        if (header.startsWith("x-amz-meta-") || header.startsWith("x-amz-server-side-encryption")) {
            for (int i = 0; i < name.length; i++) {
                if (i == 0 || name[i - 1] == '-') {
                    name[i] = Character.toUpperCase(name[i]);
                }
            }
        }
        return new String(name);
    }

    /** Replaces the characters that XML cannot contain, because one of them would make the whole page unreadable. */
    private static void append(StringBuilder xml, String name, String value) {
        char[] text = value.toCharArray();
        for (int i = 0; i < text.length; i++) {
            if ((text[i] < ' ' && text[i] != '\t') || text[i] >= 0xfffe) {
                text[i] = '\ufffd';
            }
        }
        xml.append('<').append(name).append('>');
        xml.append(XmlText.escape(new String(text)));
        xml.append("</").append(name).append('>');
    }
}
