package dev.anvil.metadata.database;

import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Skips periodic work that depends only on rows, for as long as no transaction commits. */
public final class CommitWatch {
    private volatile List<String> handled = List.of();

    /** Changes with every commit. It includes the start, because a restored server uses the same ids again. */
    public static String snapshot(JdbcClient jdbc) {
        return jdbc.sql("select (pg_current_snapshot(), pg_postmaster_start_time())::text")
                .query(String.class)
                .single();
    }

    /** Also changes when a deleted bucket expires, which leaves the view {@code owned_bucket} without a commit. */
    public static String globalSnapshot(JdbcClient jdbc) {
        return snapshot(jdbc)
                + jdbc.sql("select count(*) from deleted_bucket where expires > now()")
                        .query(Long.class)
                        .single();
    }

    /** @param snapshots those of all databases that the work reads */
    public void runIfChanged(List<String> snapshots, Runnable work) {
        if (!snapshots.equals(handled)) {
            work.run();
            handled = snapshots;
        }
    }
}
