package dev.anvil.metadata.alert;

import dev.anvil.metadata.database.RegionalComponent;
import dev.anvil.metadata.database.RegionalDatabase;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Rows from the future count as expired too, so that a clock that was set back does not silence the alerts. */
@RegionalComponent
public final class AlertStore {
    private final RegionalDatabase database;

    AlertStore(RegionalDatabase database) {
        this.database = database;
    }

    /** Returns the stored document, or empty if another gateway has the lease. */
    public Optional<String> lease(String receiver, UUID gateway, String document) {
        Optional<String> stored = database.list((row, _) -> row.getString(1), """
                insert into alert_lease as l select ?, ?, now(), '' where not is_drill()
                on conflict (receiver) do update set
                    gateway_id = excluded.gateway_id,
                    renewed = now(),
                    document = coalesce(case when l.gateway_id = excluded.gateway_id then nullif(?, '') end, l.document)
                where l.gateway_id = excluded.gateway_id or abs(extract(epoch from now() - l.renewed)) > 60
                returning document""", receiver, gateway, document).stream()
                .findFirst();
        // The table grows only by new receivers.
        if (stored.filter(String::isEmpty).isPresent()) {
            database.update("delete from alert_lease where renewed < now() - interval '30 days'");
        }
        return stored;
    }

    public void share(UUID gateway, String document) {
        database.update("delete from shared_findings where renewed < now() - interval '1 hour'");
        database.update("""
                insert into shared_findings values (?, now(), ?)
                on conflict (gateway_id) do update set renewed = now(), document = excluded.document""", gateway, document);
    }

    public List<String> sharedWith(UUID gateway) {
        return database.list((row, _) -> row.getString(1), """
                select distinct document from shared_findings
                where gateway_id <> ? and abs(extract(epoch from now() - renewed)) <= 120
                order by document limit 100""", gateway);
    }
}
