package dev.anvil.metadata.object;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.metadata.database.Schema;
import dev.anvil.metadata.database.TestPostgres;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * The shortcut in {@code R__ordinary_writes.sql} bypasses every rule unless {@code is_ordinary} excludes the writes
 * that it concerns. A new rule usually brings a new field, so each field must either be read by that function, or be
 * listed here with the reason why the shortcut is correct for all its values.
 */
class OrdinaryWritesIT {
    private static final JdbcClient JDBC =
            JdbcClient.create(TestPostgres.migrated(Schema.REGIONAL).dataSource());

    @Test
    void everyFieldOfABucketIsClassified() {
        requireClassified(
                "bucket",
                // The shortcut uses them as the general path does.
                "bucket_id cut has_feed",
                // They matter only in buckets that are layered or closed, or have versioning.
                "base_id base_at merged_at change_id published discarded metadata_over_quota replica_received",
                // They apply to the events when these are sent.
                "name notifications",
                // Only the history, snapshots and background work read them.
                "history_retention history_from unreliable_times max_history max_lock expires target_id reserved_until",
                "history_truncated shortened_for_space shortened_for_quota",
                "earlier_mass_deletion earlier_mass_deletion_objects",
                "mass_deletion mass_deletion_until mass_deletion_objects mass_deletion_checked mass_deletion_cleared");
    }

    @Test
    void everyFieldOfAPutIsClassified() {
        requireClassified(
                "put",
                // Both paths copy them to the row with new_version.
                "bucket_id key commit_id author size etag checksums attributes tags",
                // Both paths call check_id_ages.
                "created",
                // Only uploads have it.
                "initiated_by");
    }

    @Test
    void everyFieldOfADeletionIsClassified() {
        requireClassified(
                "deletion",
                // The shortcut uses them as the general path does.
                "bucket_id key author",
                // They matter only for locked rows, delete markers and replicas, none of which is ordinary.
                "bypass_governance marker_id restores");
    }

    @Test
    void everyFieldOfAReplacedRowIsClassified() {
        requireClassified(
                "object_version",
                // The shortcut uses them as the general path does.
                "bucket_id key latest ordinal modified since removed_by",
                // They come with a retention_mode, or with the size 0.
                "retain_until delete_marker",
                // They move to the history unchanged.
                "version_id commit_id origin blob_id part_count etag checksums attributes tags encryption",
                "tags_changed retention_changed legal_hold_changed by_form author skew");
    }

    private static void requireClassified(String type, String... harmlessFields) {
        List<String> unread = JDBC.sql("""
                        select attname from pg_attribute, pg_proc
                        where attrelid = ?::regclass and attnum > 0 and not attisdropped
                            and pg_proc.oid = ?::regprocedure and prosrc !~ (proargnames[1] || '[.]' || attname || '\\M')
                        """)
                .params(type, "is_ordinary(" + type + ")")
                .query((row, _) -> row.getString(1))
                .list();
        assertThat(unread)
                .as("the fields that is_ordinary(%s) ignores: check a new one there, or give the reason here", type)
                .containsExactlyInAnyOrderElementsOf(Stream.of(harmlessFields)
                        .flatMap(fields -> Stream.of(fields.split(" ", -1)))
                        .toList());
    }
}
