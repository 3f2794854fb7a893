package dev.anvil.gateway.protocol.s3.listing;

import dev.anvil.gateway.protocol.s3.S3RequestContext;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.xml.UrlEncoding;

/** The encoding of keys in a listing: plain, or percent-encoded because XML cannot contain every character. */
public record ListingKeyEncoder(boolean encoded) {
    public static ListingKeyEncoder of(S3RequestContext context) {
        String type = context.parameter("encoding-type").orElse("");
        return switch (type) {
            case "" -> new ListingKeyEncoder(false);
            case "url" -> new ListingKeyEncoder(true);
            default ->
                throw S3ErrorException.invalidArgument(
                        "Invalid Encoding Method specified in Request", "encoding-type", type);
        };
    }

    public String encode(String text) {
        return encoded ? UrlEncoding.encodePath(text) : text;
    }

    /** Encodes only a text with a character that XML 1.0 does not allow, not even as a character reference. */
    String encodeIfInvalidInXml(String text) {
        for (int i = 0; i < text.length(); i++) {
            char character = text.charAt(i);
            if ((character < ' ' && "\t\n\r".indexOf(character) < 0) || character >= 0xFFFE) {
                return encode(text);
            }
        }
        return text;
    }
}
