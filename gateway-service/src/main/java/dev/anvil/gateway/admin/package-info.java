/**
 * The operations of administrators. {@link AdminServices} lists them with the role that each requires. They build on
 * the protocols, because administrators execute the actions of IAM and store the documents of S3 for any tenant.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>{@code anvil admin verify} changes nothing, except that {@code --contents} requests repairs
 *       (BackupRestorationIT).
 *   <li>{@code anvil admin verify} calls a blob lost only if one of its stripes has too few intact units, and says so
 *       if it has not read the contents (VerificationTest, BlobVerificationTest, VerifyContentsIT).
 *   <li>While locked data exists, an access key alone can neither give up drives with shards nor resume a halted sweep
 *       (StolenKeyIT, LossConfirmationTest).
 *   <li>While locked data exists, an access key alone can neither drain nor remove a drive, also through several
 *       gateways at once (docs/operations/history.md has the limits) (DrainAdministrationTest).
 *   <li>The replacement of a drive is refused before its first change, or not for space at all. Shards on a removed
 *       drive do not count as space that writes can take (DrainForecastTest, DrainAdministrationTest, KeptBlobsIT,
 *       NearlyFullStoreIT).
 *   <li>An access key alone cannot export the secrets of other keys (ApplyIT).
 *   <li>Every method of the administration API requires an admin role and a token without scopes, and viewers only
 *       read. The one exception is that {@code policy:grant} lets users grant and revoke their own short policies
 *       (AdminAuthorizationTest, PolicyChangeCheckTest).
 *   <li>A user can grant only permissions that it has, within its tenant (PolicyChangeCheckTest).
 *   <li>With {@code ANVIL_ADMIN_BIND_ADDR}, no other port of the gateway serves the admin APIs, or the changes of a
 *       super-admin in IAM (AdminPortIT, ChartTest).
 * </ul>
 */
@NullMarked
package dev.anvil.gateway.admin;

import org.jspecify.annotations.NullMarked;
