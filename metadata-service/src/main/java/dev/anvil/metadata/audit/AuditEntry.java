package dev.anvil.metadata.audit;

import java.time.Instant;

/**
 * An entry of the audit log.
 *
 * @param actor the user or administrator that requested the change
 * @param action the kind of change, such as {@code tenant.create}
 * @param subject the changed resource
 */
public record AuditEntry(long id, Instant at, String actor, String action, String subject, String detail) {}
