package dev.anvil.metadata.object;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.catalogue.ObjectCommit;
import dev.anvil.catalogue.UncommittedContent;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.attribute.StoredChecksum;
import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.metadata.Invariants;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.model.Author;
import dev.anvil.model.BucketId;
import dev.anvil.model.Checksum;
import dev.anvil.model.ObjectKey;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The fast paths of {@code commit_objects} write the same row as the general one, also in internal columns. */
class CommitPathsIT {
    private static final RegionalCatalogue CATALOGUE = new RegionalCatalogue();
    private static final Author WRITER = new Author("1", "writer", "KEY");

    @AfterAll
    static void close() {
        CATALOGUE.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void allPathsWriteTheSameRow(boolean replaces) {
        BucketId bucket = CATALOGUE.bucket(Versioning.OFF);
        if (replaces) {
            List.of("general", "alone", "batched").forEach(key -> CATALOGUE.put(bucket, key, 1));
            // Every column that a row can have without leaving the fast paths.
            CATALOGUE.jdbc.sql("""
                    update object_version set
                        author = '1:former:', origin = gen_random_uuid(), part_count = 1, checksums = '[]',
                        attributes = '{}', tags = '[]', encryption = '{}', tags_changed = now(),
                        retention_changed = now(), legal_hold_changed = now()
                    where bucket_id = ?""").param(bucket.value()).update();
        }
        ObjectCommit general = commit(bucket, "general", RegionalCatalogue.ifNoneMatch("other"));
        ObjectCommit alone = commit(bucket, "alone", WritePreconditions.NONE);
        ObjectCommit batched = commit(bucket, "batched", WritePreconditions.NONE);

        CATALOGUE.commits.commit(general);
        CATALOGUE.commits.commit(alone);
        CATALOGUE.commits.batchedCommits().executeBatch(List.of(RegionalCatalogue.commit(bucket, "other", 3), batched));

        assertThat(row(alone)).isEqualTo(row(general));
        assertThat(row(batched)).isEqualTo(row(general));
    }

    @Test
    void allPathsCountWhatASnapshotHolds() {
        try (RegionalCatalogue own = new RegionalCatalogue()) {
            BucketId bucket = own.bucket(Versioning.OFF);
            List.of("general", "alone", "batched").forEach(key -> own.put(bucket, key, 10));
            own.database.call("select create_snapshot(?, 'kept', null)", bucket.value());

            for (int round = 0; round < 2; round++) {
                own.commits.commit(commit(bucket, "general", RegionalCatalogue.ifNoneMatch("other")));
                own.commits.commit(commit(bucket, "alone", WritePreconditions.NONE));
                own.commits
                        .batchedCommits()
                        .executeBatch(List.of(
                                RegionalCatalogue.commit(bucket, "other", 3),
                                commit(bucket, "batched", WritePreconditions.NONE)));
            }

            assertThat(own.usage.of(List.of(bucket)).snapshotBytes()).isEqualTo(30);
            Invariants.hold(own);
        }
    }

    private static ObjectCommit commit(BucketId bucket, String key, WritePreconditions conditions) {
        StoredChecksum checksum = StoredChecksum.ofFullObject(new Checksum(Checksum.Algorithm.CRC32, new byte[4]));
        return new ObjectCommit(
                bucket,
                new ObjectKey(key),
                RegionalCatalogue.versionId(),
                new UncommittedContent(2, RegionalCatalogue.etag(2), List.of(checksum), RegionalCatalogue.blob(18)),
                ObjectAttributes.of(Map.of(), Map.of("a", "b"), List.of(new Tag("c", "d"))),
                conditions,
                WRITER,
                null);
    }

    /** Columns that differ between commits are replaced by whether they belong to this one. */
    private static String row(ObjectCommit commit) {
        return CATALOGUE
                .jdbc
                .sql("""
                        select jsonb_pretty(to_jsonb(o) - 'key' - 'blob_id' || jsonb_build_object(
                            'commit_id', o.commit_id = ?::uuid, 'modified', o.modified >= b.born,
                            'since', o.since >= b.born - interval '1 minute' and o.since >= all (
                                select h.until from object_history h where h.bucket_id = o.bucket_id and h.key = o.key),
                            'blob', to_jsonb(b) - 'blob_id' - 'born' - 'placement'))
                        from object_version o join blob b using (blob_id) where o.bucket_id = ? and o.key = ?""")
                .params(
                        commit.version().hyphenated(),
                        commit.bucket().value(),
                        commit.key().value())
                .query(String.class)
                .single();
    }
}
