/**
 * The policy language of AWS, for the policies of buckets, users, groups, roles and sessions, and for trust policies. A
 * document is parsed once and then evaluated for each request as a pure function; {@code auth} enforces the decisions.
 * Ambiguous or unknown elements are refused when the policy is set.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>A denial in a bucket policy overrides every permission. Only the root user of the bucket's account, and
 *       super-admins by the administration API, can change a policy that denies it to them (BucketPolicyTest,
 *       CrossTenantAccessTest, StolenKeyIT).
 *   <li>A policy with an unknown element is refused (BucketPolicyTest).
 *   <li>Policies can only be passed on if the caller certainly has all their permissions (PolicySupersetCheckTest).
 *   <li>The memory and time for a document or policy is proportional to the limits of S3. The body of a caller without
 *       permissions is not read (HostileDocumentsTest, BucketPolicyTest, WildcardTest).
 * </ul>
 */
@NullMarked
package dev.anvil.policy;

import org.jspecify.annotations.NullMarked;
