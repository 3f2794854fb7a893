package dev.anvil.metadata.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.catalogue.ResolvedVersion;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.catalogue.peer.ObjectProtoConverter;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.metadata.object.ObjectPartLister;
import dev.anvil.metadata.v1.ObjectVersion;
import dev.anvil.metadata.v1.PartLayout;
import dev.anvil.model.BlobId;
import dev.anvil.model.BucketId;
import dev.anvil.model.ByteSelection;
import dev.anvil.model.ObjectBlobOffsets;
import dev.anvil.model.ObjectKey;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Look-ups in an object of 10,000 parts return only the part of the layout that the reader needs. */
class ManyPartsIT {
    private static final RegionalCatalogue CATALOGUE = new RegionalCatalogue();
    private static final BucketId BUCKET = CATALOGUE.bucket(Versioning.OFF);
    private static final ObjectKey KEY = new ObjectKey("film");
    private static final int PARTS = 10_000;
    private static final int PART_BYTES = 5;
    private static final int SIZE = PARTS * PART_BYTES;
    private static final int A_FEW_KB = 4_096;

    @BeforeAll
    static void makeObject() {
        CATALOGUE.put(BUCKET, KEY.value(), PART_BYTES);
        CATALOGUE
                .jdbc
                .sql("""
                        with part as (
                            insert into blob (blob_id, length, born, refs, unit_bytes, data, parity, state, placement)
                            select (lpad(to_hex(i), 8, '0') || '-0000-7000-8000-000000000000')::uuid, :bytes, now(), 1,
                                unit_bytes, data, parity, state, placement
                            from blob, generate_series(1, :parts) as i
                            returning blob_id)
                        insert into version_part (bucket_id, commit_id, part_number, start, size, blob_id, etag)
                        select bucket_id, commit_id, i, (i - 1) * :bytes, :bytes, part.blob_id, md5(i::text)
                        from object_version, (select blob_id, row_number() over (order by blob_id) as i from part) part
                        where key = :key""")
                .param("parts", PARTS)
                .param("bytes", PART_BYTES)
                .param("key", KEY.value())
                .update();
        CATALOGUE
                .jdbc
                .sql("update object_version set blob_id = null, part_count = ?, size = ? where key = ?")
                .params(PARTS, SIZE, KEY.value())
                .update();
    }

    @AfterAll
    static void close() {
        CATALOGUE.close();
    }

    private static ObjectVersion lookUp(ByteSelection bytes) {
        ResolvedVersion current = CATALOGUE.lookups.lookUp(BUCKET, KEY, null, bytes);
        ResolvedVersion named = CATALOGUE.lookups.lookUp(BUCKET, KEY, current.version(), bytes);
        assertThat(named).isEqualTo(current);
        return ObjectProtoConverter.message(current);
    }

    @Test
    void lookUpOfOneByteReturnsOnePart() {
        for (int at : new int[] {0, 4, 5, 24_999, 25_000, SIZE - 1}) {
            ObjectVersion found = lookUp(ByteSelection.range(at, 1));
            assertThat(found.getPartsList())
                    .singleElement()
                    .extracting(PartLayout::getPartNumber, PartLayout::getOffset)
                    .containsExactly(at / PART_BYTES + 1, (long) at / PART_BYTES * PART_BYTES);
            assertThat(found.getSerializedSize()).isLessThan(A_FEW_KB);
            assertThat(found.getSize()).isEqualTo(SIZE);
            assertThat(found.getPartCount()).isEqualTo(PARTS);
        }
    }

    @Test
    void lookUpOfARangeReturnsItsPartsOnly() {
        assertThat(numbers(lookUp(ByteSelection.range(24_999, 7)))).containsExactly(5_000, 5_001, 5_002);
        assertThat(numbers(lookUp(ByteSelection.last(6)))).containsExactly(9_999, 10_000);
        assertThat(numbers(lookUp(ByteSelection.range(SIZE - 1, Long.MAX_VALUE))))
                .containsExactly(10_000);
        assertThat(numbers(lookUp(ByteSelection.part(77)))).containsExactly(77);
        assertThat(lookUp(ByteSelection.range(Long.MAX_VALUE, 1)).getSerializedSize())
                .isLessThan(A_FEW_KB);
    }

    private static List<Integer> numbers(ObjectVersion found) {
        return found.getPartsList().stream().map(PartLayout::getPartNumber).toList();
    }

    @Test
    void lookUpOfTheWholeObjectReturnsTheFirstLayoutsAndTheOtherBlobIds() {
        ObjectVersion found = lookUp(ByteSelection.ALL);
        assertThat(found.getPartsCount()).isEqualTo(64);
        assertThat(found.getSerializedSize()).isLessThan(300_000);
        ObjectBlobOffsets later = new ObjectBlobOffsets(found.getLaterBlobs().asReadOnlyByteBuffer());
        assertThat(later.count()).isEqualTo(PARTS - 64);
        assertThat(later.offset(0)).isEqualTo(64 * PART_BYTES);
        assertThat(later.offset(later.count() - 1)).isEqualTo(SIZE - PART_BYTES);
        List<BlobId> page = IntStream.range(0, 64).mapToObj(later::blob).toList();
        assertThat(CATALOGUE.blobs.lookUp(page)).containsOnlyKeys(page);
    }

    @Test
    void partsAreListedInPages() {
        var parts = new ObjectPartLister(CATALOGUE.database, RegionalCatalogue.DIGESTS);
        var page = parts.list(BUCKET, KEY, null, 9_998, 1);
        assertThat(page.parts())
                .singleElement()
                .extracting(part -> part.number())
                .isEqualTo(9_999);
        assertThat(page.more()).isTrue();
        assertThat(parts.list(BUCKET, KEY, null, 9_999, 1).more()).isFalse();
        assertThat(parts.list(BUCKET, KEY, null, 0, 0).more()).isTrue();
    }
}
