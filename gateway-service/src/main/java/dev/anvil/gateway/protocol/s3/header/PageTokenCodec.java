package dev.anvil.gateway.protocol.s3.header;

import dev.anvil.s3.error.S3ErrorException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** Encodes the starting point of the next page as an opaque token. */
public final class PageTokenCodec {
    /** Allows changing the format while clients still hold older tokens. */
    private static final String VERSION = "1";

    private PageTokenCodec() {}

    public static String encode(String after) {
        return VERSION + Base64.getUrlEncoder().withoutPadding().encodeToString(after.getBytes(StandardCharsets.UTF_8));
    }

    /** An empty token means the beginning. */
    public static String decode(String token) {
        if (token.isEmpty()) {
            return "";
        }
        try {
            if (token.startsWith(VERSION)) {
                return new String(
                        Base64.getUrlDecoder().decode(token.substring(VERSION.length())), StandardCharsets.UTF_8);
            }
        } catch (IllegalArgumentException _) {
            throw incorrect();
        }
        throw incorrect();
    }

    private static S3ErrorException incorrect() {
        return S3ErrorException.invalidArgument("The continuation token provided is incorrect", "continuation-token");
    }
}
