package dev.anvil.catalogue.listing;

import dev.anvil.model.Checksum;
import dev.anvil.model.ETag;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.VersionId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Reads the result of the SQL function {@code pack_objects}, which reaches the gateway unparsed. Each object is its
 * version id, its size and its time in binary form, then five texts: entity tag, storage class, checksum algorithms
 * separated by commas, whether a checksum is composite, and the key. The key ends with a zero byte, which no key
 * contains, and the others with the byte 1. A common prefix has the size -1, followed only by its text and a zero byte.
 */
public final class PackedListingParser {
    /** PostgreSQL counts microseconds from this time. */
    private static final Instant POSTGRESQL_EPOCH = Instant.parse("2000-01-01T00:00:00Z");

    /** The result of the SQL function {@code within_prefix}. */
    private static final String WITHIN_PREFIX = "\udbff\udfff\u0001\udbff\udfff\u0001\udbff\udfff";

    private final byte[] bytes;
    private final ByteBuffer buffer;

    /** Neighbouring objects usually have the same algorithms, which are then parsed once. */
    private String algorithmNames = "";

    private List<Checksum.Algorithm> algorithms = List.of();

    /** The last key or common prefix that was read. */
    private String lastKey = "";

    private PackedListingParser(byte[] packed) {
        bytes = packed;
        buffer = ByteBuffer.wrap(packed);
    }

    /** @param packed has more than {@code limit} entries if another page follows */
    public static ObjectPage parse(byte[] packed, int limit) {
        PackedListingParser parser = new PackedListingParser(packed);
        List<ListEntry> entries = new ArrayList<>();
        while (entries.size() < limit && parser.buffer.hasRemaining()) {
            entries.add(parser.next());
        }
        boolean more = parser.buffer.hasRemaining();
        return new ObjectPage(entries, more, more ? continuationAfter(parser.lastKey) : "");
    }

    /** Returns the positions at which the entity tags begin. */
    public static int[] tagPositions(byte[] packed) {
        IntStream.Builder positions = IntStream.builder();
        PackedListingParser parser = new PackedListingParser(packed);
        ByteBuffer buffer = parser.buffer;
        while (buffer.hasRemaining()) {
            long size = buffer.position(buffer.position() + 2 * Long.BYTES).getLong();
            if (size >= 0) {
                int start = buffer.position() + Long.BYTES;
                buffer.position(start);
                positions.add(start);
            }
            int _ = parser.skipPast(0);
        }
        return positions.build().toArray();
    }

    /** Has the same result as the SQL function {@code continuation_after}. */
    private static String continuationAfter(String key) {
        return key.endsWith(WITHIN_PREFIX) ? key + '\u0001' : key;
    }

    private ListEntry next() {
        VersionId version = version(buffer.getLong(), buffer.getLong());
        long size = buffer.getLong();
        if (size < 0) {
            lastKey = text(0);
            return new CommonPrefix(lastKey);
        }
        Instant modified = POSTGRESQL_EPOCH.plus(buffer.getLong(), ChronoUnit.MICROS);
        ETag etag = new ETag(text(1));
        String storageClass = text(1);
        readAlgorithms();
        boolean composite = text(1).equals("t");
        lastKey = text(0);
        return new ObjectSummary(
                new ObjectKey(lastKey),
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

    private static VersionId version(long high, long low) {
        return high == 0 && low == 0
                ? VersionId.NULL
                : new VersionId(
                        HexFormat.of().toHexDigits(high) + HexFormat.of().toHexDigits(low));
    }

    private void readAlgorithms() {
        String names = text(1);
        if (!names.equals(algorithmNames)) {
            algorithmNames = names;
            algorithms = names.isEmpty()
                    ? List.of()
                    : List.copyOf(Arrays.stream(names.split(",", -1))
                            .map(Checksum.Algorithm::valueOf)
                            .toList());
        }
    }

    private String text(int terminator) {
        int start = buffer.position();
        int end = skipPast(terminator);
        return end == start ? "" : new String(bytes, start, end - start, StandardCharsets.UTF_8);
    }

    /** Returns the position of the terminator. */
    private int skipPast(int terminator) {
        int end = buffer.position();
        while (bytes[end] != terminator) {
            end++;
        }
        buffer.position(end + 1);
        return end;
    }
}
