/**
 * Deletes shards that the catalogue does not refer to: those of failed puts, of unsuccessful repairs, and on drives
 * that returned late. Nothing else in Anvil deletes data that is not named by the catalogue, so it has several
 * safeguards: only the catalogue decides what is garbage (docs/PROTOCOL.md, rule S), nothing is deleted before the
 * whole drive was checked, and a sweep that finds too much garbage stops.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>No stored summary decides what a sweep deletes, or whether the catalogue has lost too many rows
 *       (GarbageSweepTest, BackgroundScansIT).
 *   <li>An interrupted sweep or lifecycle scan continues from its saved position (GarbageSweepTest,
 *       ExpirationHandlerTest, ScanStoreIT).
 *   <li>Clients cannot stop the sweep: it stops only if the catalogue does not know old shards (GarbageSweepTest).
 * </ul>
 */
@NullMarked
package dev.anvil.gc.sweep;

import org.jspecify.annotations.NullMarked;
