package dev.anvil.client;

import java.time.Instant;

/** An entry of the audit log. */
public record AuditEntryInfo(long id, Instant at, String actor, String action, String subject, String detail) {
    static AuditEntryInfo of(dev.anvil.admin.v1.AuditEntry entry) {
        return new AuditEntryInfo(
                entry.getAuditId(),
                Instant.ofEpochMilli(entry.getAtMillis()),
                entry.getActor(),
                entry.getAction(),
                entry.getSubject(),
                entry.getDetail());
    }
}
