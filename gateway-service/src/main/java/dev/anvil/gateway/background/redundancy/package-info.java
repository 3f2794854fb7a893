/**
 * Which failures the store survives: combines the count of the stored blobs with the copies of the catalogue.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>The included catalogue is said to survive a node only if the other members can elect a primary and commit after
 *       the loss of any one, and never to survive two (RedundancyReporterTest, CatalogueNodeIT).
 *   <li>The reported redundancy exceeds neither that of the weakest blob nor that of a database. "Everything is fine"
 *       requires that it is known and that nothing is degraded (RedundancyReporterTest, CatalogueCopiesReaderIT,
 *       FindingCollectorTest, ConsoleIT).
 * </ul>
 */
@NullMarked
package dev.anvil.gateway.background.redundancy;

import org.jspecify.annotations.NullMarked;
