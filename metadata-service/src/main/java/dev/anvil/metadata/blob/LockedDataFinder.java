package dev.anvil.metadata.blob;

import dev.anvil.catalogue.bucket.BucketSetting;
import dev.anvil.metadata.database.Global;
import dev.anvil.metadata.database.RegionalComponent;
import dev.anvil.metadata.database.RegionalDatabase;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Finds out whether a loss of shards could affect locked data, without reading any versions. */
@RegionalComponent
public final class LockedDataFinder {
    private final RegionalDatabase database;
    private final Optional<JdbcClient> global;

    /** @param global without the global database, any bucket may have object lock */
    LockedDataFinder(RegionalDatabase database, @Global Optional<JdbcClient> global) {
        this.database = database;
        this.global = global;
    }

    public boolean mayExist() {
        return database.value(Boolean.class, "select exists (select from snapshot where locked_until > now())")
                || global.map(jdbc -> jdbc.sql("select exists (select from bucket where jsonb_exists(settings, ?))")
                                .param(BucketSetting.OBJECT_LOCK.documentName())
                                .query(Boolean.class)
                                .single())
                        .orElse(true);
    }
}
