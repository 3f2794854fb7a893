/**
 * Invalidates the caches of gateways. A change is announced by PostgreSQL's NOTIFY within its transaction, so every
 * replica of this service receives it when it is committed. Each replica listens on one connection and forwards the
 * changes to its watchers. A watcher that may have missed changes is notified that everything changed: at its start, if
 * it is too slow, and if the connection to PostgreSQL was lost.
 */
@NullMarked
package dev.anvil.metadata.invalidation;

import org.jspecify.annotations.NullMarked;
