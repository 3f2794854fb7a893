package dev.anvil.metadata.object;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.catalogue.ObjectCommit;
import dev.anvil.catalogue.UncommittedContent;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.attribute.StoredChecksum;
import dev.anvil.catalogue.attribute.StoredHttpHeader;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.model.Author;
import dev.anvil.model.BucketId;
import dev.anvil.model.Checksum;
import dev.anvil.model.ObjectKey;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The bytes that a typical object takes in the catalogue, as docs/operations/catalogue.md lists them. */
@RunsIn(Level.CI)
class FootprintIT {
    private static final int OBJECTS = Integer.getInteger("anvil.objects", 2_000);

    @Test
    void anObjectTakesLessThan780Bytes() {
        try (RegionalCatalogue catalogue = new RegionalCatalogue()) {
            BucketId bucket = catalogue.bucket(Versioning.OFF);
            String total = """
        select sum(pg_relation_size(oid))::bigint from pg_class where relname ~ '^(object_version|blob)'""";
            long empty = catalogue.database.value(Long.class, total);
            for (int i = 0; i < OBJECTS; i++) {
                catalogue.commits.commit(photo(bucket, i));
            }

            catalogue.jdbc.sql("""
        select relname, pg_relation_size(oid) / ? as bytes from pg_class
        where relname ~ '^(object_version|blob)' and pg_relation_size(oid) > 8192""").param(OBJECTS).query().listOfRows().forEach(System.out::println);
            System.out.println(catalogue.jdbc.sql("""
        select pg_column_size(key) as key, pg_column_size(etag) as etag, pg_column_size(author) as author,
            pg_column_size(checksums) as checksum, pg_column_size(attributes) as attributes,
            pg_column_size(placement) as placement
        from object_version join blob using (blob_id) limit 1""").query().singleRow());
            assertThat((catalogue.database.value(Long.class, total) - empty) / OBJECTS)
                    .isLessThan(780);
        }
    }

    /** The keys have 54 characters, and arrive in no order. The blobs are a millisecond apart. */
    private static ObjectCommit photo(BucketId bucket, int number) {
        StoredChecksum checksum = StoredChecksum.ofFullObject(new Checksum(Checksum.Algorithm.CRC32, new byte[4]));
        return new ObjectCommit(
                bucket,
                new ObjectKey("photos/summer/"
                        + UUID.nameUUIDFromBytes(BigInteger.valueOf(number).toByteArray()) + ".jpg"),
                RegionalCatalogue.versionId(),
                new UncommittedContent(
                        1,
                        RegionalCatalogue.etag(number),
                        List.of(checksum),
                        RegionalCatalogue.blob(1, Instant.now().plusMillis(number - OBJECTS))),
                ObjectAttributes.of(Map.of(StoredHttpHeader.CONTENT_TYPE, "image/jpeg"), Map.of(), List.of()),
                WritePreconditions.NONE,
                new Author("123456789012", "camera", "A".repeat(20)),
                null);
    }
}
