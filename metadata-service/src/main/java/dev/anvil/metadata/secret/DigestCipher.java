package dev.anvil.metadata.secret;

import dev.anvil.model.Checksum;
import dev.anvil.model.ETag;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.HexFormat;
import javax.crypto.Cipher;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;
import org.springframework.lang.Contract;

/**
 * Encrypts the entity tags and checksums in the catalogue, with which a stolen copy would confirm guesses about
 * encrypted content. SQL compares them, also between encrypted and unencrypted objects, so all are encrypted, and equal
 * digests stay equal. AES is applied to each block, which suffices because digests have no patterns. Thread-safe.
 */
public final class DigestCipher {
    private static final int BLOCK_BYTES = 16;

    private final Cipher encryption;
    private final Cipher decryption;

    public DigestCipher(byte[] key) {
        encryption = cipher(Cipher.ENCRYPT_MODE, key);
        decryption = cipher(Cipher.DECRYPT_MODE, key);
    }

    private static Cipher cipher(int mode, byte[] key) {
        try {
            Cipher cipher = Cipher.getInstance("AES/ECB/NoPadding");
            cipher.init(mode, new SecretKeySpec(key, "AES"));
            return cipher;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has AES", e);
        }
    }

    public byte[] encrypt(Checksum checksum) {
        byte[] bytes = checksum.bytes();
        return apply(encryption, Arrays.copyOf(bytes, Math.ceilDiv(bytes.length, BLOCK_BYTES) * BLOCK_BYTES));
    }

    public Checksum decrypt(Checksum.Algorithm algorithm, byte[] stored) {
        return new Checksum(algorithm, Arrays.copyOf(apply(decryption, stored), algorithm.length()));
    }

    /** The result is an entity tag again. Other values, such as "*" in a condition, stay as they are. */
    @Contract("!null -> !null")
    public @Nullable String encryptTag(@Nullable String tag) {
        return tag == null ? null : applyToTag(encryption, tag);
    }

    @Contract("!null -> !null")
    public @Nullable String decryptTag(@Nullable String stored) {
        return stored == null ? null : applyToTag(decryption, stored);
    }

    /** Decrypts the entity tags that begin at these positions, in place. One call for each would slow down listings. */
    public byte[] decryptTags(byte[] text, int[] positions) {
        byte[] blocks = new byte[positions.length * BLOCK_BYTES];
        for (int tag = 0; tag < positions.length; tag++) {
            for (int i = 0; i < BLOCK_BYTES; i++) {
                int digit = positions[tag] + 2 * i;
                blocks[tag * BLOCK_BYTES + i] =
                        (byte) ((HexFormat.fromHexDigit(text[digit]) << 4) | HexFormat.fromHexDigit(text[digit + 1]));
            }
        }
        byte[] digits = HexFormat.of().formatHex(apply(decryption, blocks)).getBytes(StandardCharsets.ISO_8859_1);
        for (int tag = 0; tag < positions.length; tag++) {
            System.arraycopy(digits, tag * 2 * BLOCK_BYTES, text, positions[tag], 2 * BLOCK_BYTES);
        }
        return text;
    }

    private static String applyToTag(Cipher cipher, String tag) {
        if (!ETag.isValid(tag)) {
            return tag;
        }
        HexFormat hex = HexFormat.of();
        return hex.formatHex(apply(cipher, hex.parseHex(tag, 0, 2 * BLOCK_BYTES))) + tag.substring(2 * BLOCK_BYTES);
    }

    private static byte[] apply(Cipher cipher, byte[] blocks) {
        try {
            synchronized (cipher) {
                return cipher.doFinal(blocks);
            }
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("a stored digest has " + blocks.length + " bytes", e);
        }
    }
}
