/**
 * The only service that accesses PostgreSQL. It serves the global catalogue (regions, tenants, users, buckets, task
 * queue) if {@code GLOBAL_DATABASE_URL} is set, and the regional catalogue (object versions, uploads, blobs) if
 * {@code REGIONAL_DATABASE_URL} is set; usually both.
 */
@NullMarked
package dev.anvil.metadata;

import org.jspecify.annotations.NullMarked;
