package dev.anvil.metadata.multipart;

import dev.anvil.catalogue.attribute.StoredChecksum;
import dev.anvil.catalogue.multipart.Part;
import dev.anvil.checksum.XxHash;
import dev.anvil.model.Checksum;
import dev.anvil.model.ETag;
import dev.anvil.model.crypto.Hashes;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** Computes the entity tag and the checksum of a multipart object from those of its parts. */
final class MultipartChecksum {
    private MultipartChecksum() {}

    /** Returns the MD5 of the parts' MD5s with the number of parts. */
    static ETag etag(List<Part> parts) {
        MessageDigest md5 = Hashes.digest("MD5");
        for (Part part : parts) {
            md5.update(HexFormat.of().parseHex(part.etag().value(), 0, 32));
        }
        return new ETag(HexFormat.of().formatHex(md5.digest()) + "-" + parts.size());
    }

    /** Returns empty if a part has no checksum of this algorithm, or if the algorithm does not allow combining. */
    static Optional<StoredChecksum> of(Checksum.Algorithm algorithm, boolean fullObject, List<Part> parts) {
        if (parts.stream().anyMatch(part -> find(algorithm, part.checksums()).isEmpty())) {
            return Optional.empty();
        }
        return fullObject ? CrcCombiner.of(algorithm, parts) : Optional.of(composite(algorithm, parts));
    }

    static Optional<Checksum> find(Checksum.Algorithm algorithm, List<StoredChecksum> checksums) {
        return checksums.stream()
                .map(StoredChecksum::checksum)
                .filter(checksum -> checksum.algorithm() == algorithm)
                .findFirst();
    }

    private static StoredChecksum composite(Checksum.Algorithm algorithm, List<Part> parts) {
        ByteBuffer all = ByteBuffer.allocate(parts.size() * algorithm.length());
        parts.forEach(
                part -> all.put(find(algorithm, part.checksums()).orElseThrow().bytes()));
        byte[] concatenated = all.array();
        byte[] value = switch (algorithm) {
            case SHA1 -> Hashes.digest("SHA-1").digest(concatenated);
            case SHA256 -> Hashes.digest("SHA-256").digest(concatenated);
            case SHA512 -> Hashes.digest("SHA-512").digest(concatenated);
            case MD5 -> Hashes.digest("MD5").digest(concatenated);
            case XXHASH64 -> XxHash.of64().hash(concatenated);
            case XXHASH3 -> XxHash.of3().hash(concatenated);
            case XXHASH128 -> XxHash.of128().hash(concatenated);
            case CRC32, CRC32C, CRC64NVME -> CrcCombiner.over(algorithm, concatenated);
        };
        return new StoredChecksum(new Checksum(algorithm, value), true, parts.size());
    }
}
