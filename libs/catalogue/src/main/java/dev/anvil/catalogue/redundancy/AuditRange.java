package dev.anvil.catalogue.redundancy;

/** Blobs that a worker compares with the drives, and the round of the audit in which it has begun. */
public record AuditRange(BlobIdRange ids, long round) {}
