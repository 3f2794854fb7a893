/**
 * The change feeds of buckets: reading them, waiting for events, and their upkeep.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>After a purge, the feed has only the deletions of the key, without sizes and entity tags (FeedStoreIT).
 *   <li>A reader that applies the feed to a listing after its cursor, or to the snapshot of its cursor, ends with
 *       exactly the bucket, also through restores, merges, purges and replicas (HistoryModelIT, FeedStoreIT).
 *   <li>All readers see the same events, those of a key in the order of its writes. A write that commits late is not
 *       skipped, and a repeated commit has one event (FeedStoreIT).
 *   <li>Events and cursors survive kills, power failures and failovers (DiskCampaignIT, FailoverCampaignIT).
 *   <li>A cursor gets an error if a later event has expired, if the feed was off, if it belongs to another bucket, or
 *       if the database was restored (FeedStoreIT, RestoredCatalogueIT).
 *   <li>Events count towards quotas, and are deleted early instead of causing a refusal. A bucket without readers and
 *       notifications has none (FeedStoreIT).
 * </ul>
 */
@NullMarked
package dev.anvil.metadata.feed;

import org.jspecify.annotations.NullMarked;
