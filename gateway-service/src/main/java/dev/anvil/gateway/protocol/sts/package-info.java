/**
 * The Security Token Service: temporary credentials for users and roles.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>A session without a role has no permission that its user, its access key or its session policy lacks, whatever
 *       policies of buckets allow. It cannot renew itself, and does not pass to another user with the same access key
 *       id (UserSessionIssuerTest, EvaluationTest, RoleSessionIssuerTest).
 *   <li>Only callers that the trust policy of a role accepts get credentials for it (QueryIT).
 * </ul>
 */
@NullMarked
package dev.anvil.gateway.protocol.sts;

import org.jspecify.annotations.NullMarked;
