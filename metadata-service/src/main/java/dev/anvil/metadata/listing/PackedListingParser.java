package dev.anvil.metadata.listing;

import dev.anvil.catalogue.attribute.StoredChecksum;
import dev.anvil.catalogue.listing.ObjectSummary;
import dev.anvil.metadata.database.VersionUuidConverter;
import dev.anvil.metadata.object.ObjectMetadataJsonCodec;
import dev.anvil.model.Checksum;
import dev.anvil.model.ETag;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.VersionId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Reads the result of {@code pack_objects}. Each object is its version id, its size and its time in binary form, then
 * five texts: entity tag, storage class, checksum algorithm (or all checksums as JSON), whether the checksum is
 * composite, and the key. The key ends with a zero byte, which no key contains, and the others with the byte 1.
 */
final class PackedListingParser {
    /** PostgreSQL counts microseconds from this time. */
    private static final Instant POSTGRESQL_EPOCH = Instant.parse("2000-01-01T00:00:00Z");

    private PackedListingParser() {}

    static List<ObjectSummary> parse(byte[] packed) {
        List<ObjectSummary> objects = new ArrayList<>();
        ByteBuffer buffer = ByteBuffer.wrap(packed);
        while (buffer.hasRemaining()) {
            objects.add(next(buffer));
        }
        return objects;
    }

    private static ObjectSummary next(ByteBuffer buffer) {
        VersionId version = VersionUuidConverter.ofUuid(new UUID(buffer.getLong(), buffer.getLong()));
        long size = buffer.getLong();
        Instant modified = POSTGRESQL_EPOCH.plus(buffer.getLong(), ChronoUnit.MICROS);
        ETag etag = new ETag(text(buffer, 1));
        String storageClass = text(buffer, 1);
        String algorithm = text(buffer, 1);
        boolean composite = text(buffer, 1).equals("t");
        List<Checksum.Algorithm> algorithms;
        if (algorithm.startsWith("[")) {
            List<StoredChecksum> checksums = ObjectMetadataJsonCodec.checksums(algorithm);
            algorithms = checksums.stream()
                    .map(stored -> stored.checksum().algorithm())
                    .toList();
            composite = checksums.stream().anyMatch(StoredChecksum::composite);
        } else {
            algorithms = algorithm.isEmpty() ? List.of() : List.of(Checksum.Algorithm.valueOf(algorithm));
        }
        return new ObjectSummary(
                new ObjectKey(text(buffer, 0)),
                version,
                true,
                false,
                size,
                etag,
                modified,
                storageClass.isEmpty() ? null : storageClass,
                algorithms,
                composite);
    }

    private static String text(ByteBuffer buffer, int terminator) {
        byte[] bytes = buffer.array();
        int start = buffer.position();
        int end = start;
        while (bytes[end] != terminator) {
            end++;
        }
        buffer.position(end + 1);
        return new String(bytes, start, end - start, StandardCharsets.UTF_8);
    }
}
