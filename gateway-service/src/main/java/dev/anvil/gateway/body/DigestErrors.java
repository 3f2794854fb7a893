package dev.anvil.gateway.body;

import dev.anvil.s3.error.S3ErrorException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HexFormat;
import java.util.function.BiFunction;

/** Creates the errors for digests that do not match the declared ones. */
final class DigestErrors {
    private DigestErrors() {}

    static void check(byte[] declared, byte[] computed, BiFunction<byte[], byte[], S3ErrorException> error) {
        if (!MessageDigest.isEqual(declared, computed)) {
            throw error.apply(declared, computed);
        }
    }

    static String hex(byte[] bytes) {
        return HexFormat.of().formatHex(bytes);
    }

    static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }
}
