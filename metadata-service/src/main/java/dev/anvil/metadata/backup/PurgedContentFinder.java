package dev.anvil.metadata.backup;

import dev.anvil.metadata.database.ExpectedBackupSettings;
import dev.anvil.metadata.database.RegionalComponent;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.database.SqlValues;
import dev.anvil.model.BucketId;
import dev.anvil.model.ObjectKey;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Tells which backups still contain the content of a purged object, and until when. */
@RegionalComponent
public final class PurgedContentFinder {
    private final RegionalDatabase database;
    private final Duration externalInterval;

    /** @param until when its place will no longer have the content; null if no schedule deletes the backup */
    public record Holder(String backup, @Nullable Instant until) {}

    PurgedContentFinder(RegionalDatabase database, ExpectedBackupSettings expected) {
        this.database = database;
        this.externalInterval = expected.interval();
    }

    /** A pack whose lock has ended is deleted by the next run. */
    public List<Holder> find(BucketId bucket, ObjectKey key) {
        return database.list(
                (row, _) -> new Holder(row.getString("name"), SqlValues.instantOrNull(row, "until")),
                """
                select name, case when runs * every is not null
                    then greatest(now() + runs * every, locked_until + every) end as until
                from backups_with_purged(?, ?),
                    (select coalesce(every, nullif(?::interval, '0')) as every from backup_status) as schedule""",
                bucket.value(),
                key.value(),
                SqlValues.interval(externalInterval));
    }
}
