package dev.anvil.gateway.s3.encryption;

import static dev.anvil.s3.error.S3ErrorException.invalidArgument;

import dev.anvil.model.crypto.Hashes;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.RequestHeaders;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The key that a client sends with each request (SSE-C). {@link #toString} does not reveal it. */
final class CustomerKey {
    private static final String TARGET_PREFIX = "x-amz-server-side-encryption-customer-";
    private static final String SOURCE_PREFIX = "x-amz-copy-source-server-side-encryption-customer-";
    private static final int KEY_BYTES = 32;

    private final byte[] bytes;
    private final String md5;

    private CustomerKey(byte[] bytes, String md5) {
        this.bytes = bytes;
        this.md5 = md5;
    }

    static Optional<CustomerKey> of(RequestHeaders headers) {
        return of(headers, TARGET_PREFIX);
    }

    static Optional<CustomerKey> ofSource(RequestHeaders headers) {
        return of(headers, SOURCE_PREFIX);
    }

    private static Optional<CustomerKey> of(RequestHeaders headers, String prefix) {
        String algorithm = headers.get(prefix + "algorithm");
        String key = headers.get(prefix + "key");
        String md5 = headers.get(prefix + "key-md5");
        if (algorithm == null && key == null && md5 == null) {
            return Optional.empty();
        }
        if (algorithm == null) {
            throw invalidArgument(
                    "Requests specifying Server Side Encryption with Customer provided keys must provide a valid "
                            + "encryption algorithm.",
                    prefix + "algorithm");
        }
        if (!algorithm.equals("AES256")) {
            throw new S3ErrorException(S3ErrorCode.INVALID_ENCRYPTION_ALGORITHM);
        }
        byte[] bytes = base64(key);
        if (bytes.length != KEY_BYTES) {
            throw invalidArgument(
                    "Requests specifying Server Side Encryption with Customer provided keys must provide an appropriate "
                            + "secret key.",
                    prefix + "key");
        }
        if (md5 == null
                || !MessageDigest.isEqual(base64(md5), Hashes.digest("MD5").digest(bytes))) {
            throw invalidArgument(
                    "The calculated MD5 hash of the key did not match the hash that was provided.", prefix + "key-md5");
        }
        return Optional.of(new CustomerKey(bytes, md5));
    }

    byte[] bytes() {
        return bytes;
    }

    /** Returns the MD5 as it was sent, for the response. */
    String md5() {
        return md5;
    }

    private static byte[] base64(@Nullable String text) {
        try {
            return text == null ? new byte[0] : Base64.getDecoder().decode(text.strip());
        } catch (IllegalArgumentException _) {
            return new byte[0];
        }
    }

    @Override
    public String toString() {
        return "CustomerKey[hidden]";
    }
}
