package dev.anvil.gateway.protocol.s3.header;

import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.QueryParameters;
import dev.anvil.s3.http.RequestHeaders;
import dev.anvil.s3.xml.XmlElement;
import dev.anvil.s3.xml.XmlReader;
import dev.anvil.s3.xml.XmlWriter;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/** Parses tags in headers and documents, within the limits of S3. */
public final class TagCodec {
    public static final int MAX_OF_OBJECT = 10;
    public static final int MAX_OF_BUCKET = 50;
    private static final int MAX_KEY = 128;
    private static final int MAX_VALUE = 256;
    private static final String HEADER = "x-amz-tagging";
    /** The prefix of tags that only AWS can create. */
    private static final String RESERVED = "aws:";
    /** Letters, digits and spaces of all languages, and some punctuation. */
    private static final Pattern TEXT = Pattern.compile("[\\p{L}\\p{Z}\\p{N}_.:/=+\\-@]*");

    private static final Pattern INVALID_ESCAPE = Pattern.compile("%(?![0-9a-fA-F]{2})");

    private TagCodec() {}

    /** Parses {@code x-amz-tagging}: key-value pairs as in a query. */
    public static List<Tag> of(RequestHeaders headers) {
        return headers.first(HEADER).map(TagCodec::ofQuery).orElse(List.of());
    }

    private static List<Tag> ofQuery(String field) {
        if (INVALID_ESCAPE.matcher(field).find()) {
            throw invalidEncoding(field);
        }
        List<Tag> tags = QueryParameters.parse(field).all().stream()
                .map(pair -> new Tag(pair.name(), pair.value()))
                .sorted(Comparator.comparing(Tag::key))
                .toList();
        if (hasDuplicates(tags) || tags.stream().anyMatch(tag -> tag.key().isEmpty())) {
            throw invalidEncoding(field);
        }
        return checked(tags, MAX_OF_OBJECT);
    }

    private static S3ErrorException invalidEncoding(String field) {
        return S3ErrorException.invalidArgument(
                "The header 'x-amz-tagging' shall be encoded as UTF-8 then URLEncoded URL query parameters"
                        + " without tag name duplicates.",
                HEADER,
                field);
    }

    /** Parses a {@code Tagging} document. */
    public static List<Tag> of(byte[] document, int max) {
        return XmlReader.parse(document, "Tagging", root -> of(root.requiredChild("TagSet"), max));
    }

    /** Parses the {@code Tag} elements within another document. */
    public static List<Tag> of(XmlElement set, int max) {
        return checked(
                set.children("Tag").stream()
                        .map(tag -> new Tag(
                                tag.requiredChild("Key").text(),
                                tag.requiredChild("Value").text()))
                        .toList(),
                max);
    }

    public static void write(XmlWriter xml, List<Tag> tags) {
        write(xml, "TagSet", tags);
    }

    public static void write(XmlWriter xml, String element, List<Tag> tags) {
        xml.open(element);
        for (Tag tag : tags) {
            xml.open("Tag")
                    .element("Key", tag.key())
                    .element("Value", tag.value())
                    .close();
        }
        xml.close();
    }

    /** Returns the tags if they are within the limits. */
    public static List<Tag> checked(List<Tag> tags, int max) {
        if (tags.size() > max) {
            throw new S3ErrorException(
                    S3ErrorCode.INVALID_TAG,
                    (max == MAX_OF_OBJECT ? "Object" : "Bucket") + " tags cannot be greater than " + max);
        }
        for (Tag tag : tags) {
            if (tag.key().startsWith(RESERVED)) {
                throw new S3ErrorException(S3ErrorCode.INVALID_TAG, "System tags cannot be added/updated by requester");
            }
            if (tag.key().isEmpty()
                    || tag.key().length() > MAX_KEY
                    || !TEXT.matcher(tag.key()).matches()) {
                throw new S3ErrorException(S3ErrorCode.INVALID_TAG, "The TagKey you have provided is invalid");
            }
            if (tag.value().length() > MAX_VALUE || !TEXT.matcher(tag.value()).matches()) {
                throw new S3ErrorException(S3ErrorCode.INVALID_TAG, "The TagValue you have provided is invalid");
            }
        }
        if (hasDuplicates(tags)) {
            throw new S3ErrorException(S3ErrorCode.INVALID_TAG, "Cannot provide multiple Tags with the same key");
        }
        return tags;
    }

    private static boolean hasDuplicates(List<Tag> tags) {
        return tags.stream().map(Tag::key).distinct().count() < tags.size();
    }
}
