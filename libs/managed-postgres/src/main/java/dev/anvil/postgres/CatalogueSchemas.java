package dev.anvil.postgres;

import dev.anvil.runtime.database.SchemaMigrations;

/** The schemas of the two databases. They belong to the metadata service; a move and a restore create them. */
public record CatalogueSchemas(SchemaMigrations global, SchemaMigrations regional) {}
