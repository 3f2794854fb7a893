/**
 * The usage of buckets. Commits append their changes instead of updating a shared row, so they do not wait for each
 * other. The maintenance aggregates the changes.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>History that can be dropped never causes {@code QuotaExceeded}, and is not dropped for the space that a restore
 *       or an undeletion reserves (BucketHistoryIT, AccountingIT).
 *   <li>The counted usage equals a full count of content and metadata. A snapshot or a branch holds exactly the rows
 *       that it shows (HistoryModelIT, CommitPathsIT).
 *   <li>Deleted buckets, held history and staged rows count for their tenant, and history ends with its tenant
 *       (AccountingIT).
 * </ul>
 */
@NullMarked
package dev.anvil.metadata.usage;

import org.jspecify.annotations.NullMarked;
