package dev.anvil.metadata.database;

/**
 * The state of a database.
 *
 * @param required whether objects cannot be served without it
 * @param whyNoPrimary empty unless this node reaches no primary of the included PostgreSQL
 */
public record DatabaseState(Schema schema, boolean reachable, boolean required, String whyNoPrimary) {}
