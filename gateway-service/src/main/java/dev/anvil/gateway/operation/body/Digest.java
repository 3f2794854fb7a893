package dev.anvil.gateway.operation.body;

import dev.anvil.checksum.Crc64Nvme;
import dev.anvil.checksum.Md5;
import dev.anvil.checksum.XxHash;
import dev.anvil.model.Checksum;
import dev.anvil.model.crypto.Hashes;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.function.Supplier;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/** A digest that is computed while the bytes of a body pass. */
interface Digest {
    void update(byte[] bytes, int offset, int length);

    /** Called at the end of a signed {@code aws-chunked} chunk. */
    default void endChunk(String signature) {}

    /** Allows later updates to be delayed for batching, until {@link #stopBatching()} is called. */
    default void allowBatching() {}

    /** Ends the delay, because more data is waiting. May be called from any thread. */
    default void stopBatching() {}

    byte[] finish();

    static Digest md5() {
        Md5 md5 = Md5.create();
        return new Digest() {
            @Override
            public void update(byte[] bytes, int offset, int length) {
                md5.update(bytes, offset, length);
            }

            @Override
            public void allowBatching() {
                md5.allowBatching();
            }

            @Override
            public void stopBatching() {
                md5.stopBatching();
            }

            @Override
            public byte[] finish() {
                return md5.digest();
            }
        };
    }

    static Digest of(Checksum.Algorithm algorithm) {
        return switch (algorithm) {
            case CRC32 -> of(new CRC32(), algorithm.length());
            case CRC32C -> of(new CRC32C(), algorithm.length());
            case CRC64NVME -> of(new Crc64Nvme(), algorithm.length());
            case SHA1 -> of("SHA-1");
            case SHA256 -> of("SHA-256");
            case SHA512 -> of("SHA-512");
            case MD5 -> of("MD5");
            case XXHASH64 -> of(XxHash.of64());
            case XXHASH3 -> of(XxHash.of3());
            case XXHASH128 -> of(XxHash.of128());
        };
    }

    private static Digest of(String name) {
        MessageDigest digest = Hashes.digest(name);
        return of(digest::update, digest::digest);
    }

    private static Digest of(XxHash hash) {
        return of(hash::update, hash::digest);
    }

    private static Digest of(java.util.zip.Checksum checksum, int length) {
        return of(checksum::update, () -> {
            byte[] all =
                    ByteBuffer.allocate(Long.BYTES).putLong(checksum.getValue()).array();
            return Arrays.copyOfRange(all, Long.BYTES - length, Long.BYTES);
        });
    }

    private static Digest of(Update update, Supplier<byte[]> finish) {
        return new Digest() {
            @Override
            public void update(byte[] bytes, int offset, int length) {
                update.accept(bytes, offset, length);
            }

            @Override
            public byte[] finish() {
                return finish.get();
            }
        };
    }

    /** The method that adds bytes to a hash. */
    interface Update {
        void accept(byte[] bytes, int offset, int length);
    }
}
