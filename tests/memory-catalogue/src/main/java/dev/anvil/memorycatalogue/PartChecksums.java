package dev.anvil.memorycatalogue;

import dev.anvil.catalogue.attribute.StoredChecksum;
import dev.anvil.catalogue.multipart.Part;
import dev.anvil.checksum.Crc64Nvme;
import dev.anvil.checksum.XxHash;
import dev.anvil.model.Checksum;
import dev.anvil.model.ETag;
import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/** Computes the entity tag and the checksums of an object from those of its parts. */
record PartChecksums(List<Part> parts) {
    static Optional<Checksum> find(Checksum.Algorithm algorithm, List<StoredChecksum> checksums) {
        return checksums.stream()
                .map(StoredChecksum::checksum)
                .filter(one -> one.algorithm() == algorithm)
                .findFirst();
    }

    ETag etag() {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        parts.forEach(part -> all.writeBytes(HexFormat.of().parseHex(part.etag().value())));
        return new ETag(HexFormat.of().formatHex(digest("MD5", all.toByteArray())) + "-" + parts.size());
    }

    /** Returns empty if a part has no checksum of this algorithm, or if the algorithm cannot combine them. */
    Optional<StoredChecksum> combine(Checksum.Algorithm algorithm, boolean fullObject) {
        if (parts.stream().anyMatch(part -> find(algorithm, part.checksums()).isEmpty())) {
            return Optional.empty();
        } else if (!fullObject) {
            return Optional.of(new StoredChecksum(new Checksum(algorithm, composite(algorithm)), true, parts.size()));
        }
        return switch (algorithm) {
            case CRC32 -> Optional.of(crcOfAll(algorithm, 0xEDB88320L));
            case CRC32C -> Optional.of(crcOfAll(algorithm, 0x82F63B78L));
            case CRC64NVME -> Optional.of(crcOfAll(algorithm, 0x9A6C9329AC4BC9B5L));
            default -> Optional.empty();
        };
    }

    /** Appending a part shifts the CRC by its length, here bit by bit, and adds the CRC of the part. */
    private StoredChecksum crcOfAll(Checksum.Algorithm algorithm, long polynomial) {
        long crc = 0;
        for (Part part : parts) {
            for (long bit = 0; crc != 0 && bit < part.size() * Byte.SIZE; bit++) {
                crc = (crc >>> 1) ^ (-(crc & 1) & polynomial);
            }
            crc ^= new BigInteger(1, bytes(algorithm, part)).longValue();
        }
        return StoredChecksum.ofFullObject(new Checksum(algorithm, bytes(algorithm, crc)));
    }

    private byte[] composite(Checksum.Algorithm algorithm) {
        ByteArrayOutputStream concatenated = new ByteArrayOutputStream();
        parts.forEach(part -> concatenated.writeBytes(bytes(algorithm, part)));
        byte[] all = concatenated.toByteArray();
        return switch (algorithm) {
            case CRC32 -> bytes(algorithm, crc(new CRC32(), all));
            case CRC32C -> bytes(algorithm, crc(new CRC32C(), all));
            case CRC64NVME -> bytes(algorithm, crc(new Crc64Nvme(), all));
            case MD5, SHA1, SHA256, SHA512 -> digest(algorithm.name().replace("SHA", "SHA-"), all);
            case XXHASH64 -> XxHash.of64().hash(all);
            case XXHASH3 -> XxHash.of3().hash(all);
            case XXHASH128 -> XxHash.of128().hash(all);
        };
    }

    private static long crc(java.util.zip.Checksum crc, byte[] bytes) {
        crc.update(bytes);
        return crc.getValue();
    }

    private static byte[] digest(String algorithm, byte[] bytes) {
        try {
            return MessageDigest.getInstance(algorithm).digest(bytes);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private static byte[] bytes(Checksum.Algorithm algorithm, Part part) {
        return find(algorithm, part.checksums()).orElseThrow().bytes();
    }

    private static byte[] bytes(Checksum.Algorithm algorithm, long crc) {
        byte[] all = ByteBuffer.allocate(Long.BYTES).putLong(crc).array();
        return Arrays.copyOfRange(all, Long.BYTES - algorithm.length(), Long.BYTES);
    }
}
