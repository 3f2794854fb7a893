package dev.anvil.gateway.operation.body;

import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.RequestHeaders;
import dev.anvil.signature.PayloadSigningMode;
import java.util.Base64;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The length and digests of a body that the request's headers declare. Unsupported ones are refused before the body is
 * read.
 */
record DeclaredDigests(
        OptionalLong length,
        PayloadSigningMode signingMode,
        byte @Nullable [] md5,
        @Nullable DeclaredChecksum checksum) {
    private static final int MD5_BYTES = 16;

    static DeclaredDigests parse(RequestHeaders headers, PayloadSigningMode signingMode) {
        return new DeclaredDigests(
                length(headers, signingMode),
                signingMode,
                headers.first("content-md5").map(DeclaredDigests::md5).orElse(null),
                DeclaredChecksum.parse(headers).orElse(null));
    }

    /** For requests whose checksum headers do not refer to their body. */
    static DeclaredDigests withoutChecksum(RequestHeaders headers, PayloadSigningMode signingMode) {
        return new DeclaredDigests(
                length(headers, signingMode),
                signingMode,
                headers.first("content-md5").map(DeclaredDigests::md5).orElse(null),
                null);
    }

    boolean isChunked() {
        return isChunked(signingMode);
    }

    private static boolean isChunked(PayloadSigningMode signingMode) {
        return signingMode instanceof PayloadSigningMode.SignedChunks
                || signingMode instanceof PayloadSigningMode.UnsignedChunks;
    }

    private static OptionalLong length(RequestHeaders headers, PayloadSigningMode signingMode) {
        Optional<String> length =
                headers.first(isChunked(signingMode) ? "x-amz-decoded-content-length" : "content-length");
        try {
            return length.map(Long::parseLong)
                    .filter(value -> value >= 0)
                    .map(OptionalLong::of)
                    .orElse(OptionalLong.empty());
        } catch (NumberFormatException _) {
            return OptionalLong.empty();
        }
    }

    private static byte[] md5(String header) {
        byte[] md5 = base64(header.strip());
        if (md5.length != MD5_BYTES) {
            throw new S3ErrorException(S3ErrorCode.INVALID_DIGEST).with("Content-MD5", header);
        }
        return md5;
    }

    /** Returns an empty array if the text is not valid Base64. */
    static byte[] base64(String text) {
        try {
            return Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException _) {
            return new byte[0];
        }
    }
}
