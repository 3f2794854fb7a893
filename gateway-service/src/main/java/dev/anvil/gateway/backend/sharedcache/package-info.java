/**
 * An optional cache in Redis that gateways share, behind the cache in each process. It only saves calls to the
 * catalogue. Entries are encrypted and never older than the configured lifetime, even if messages are delayed or lost.
 * If Redis is not available, the gateway works without it.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>Data in the shared cache is encrypted and expires. If the cache fails, requests succeed without it
 *       (RedisCacheIT).
 * </ul>
 */
@NullMarked
package dev.anvil.gateway.backend.sharedcache;

import org.jspecify.annotations.NullMarked;
