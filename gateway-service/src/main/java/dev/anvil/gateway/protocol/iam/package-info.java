/**
 * The IAM API: authorization of callers and validation of policy documents. The metadata service executes the actions.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>A change through IAM gives no permission that the caller does not have, and a permissions boundary always
 *       applies (IamApiTest, IamIT).
 *   <li>An access key with a policy of its own cannot change users, roles and policies, assume roles, or pass on
 *       permissions, and has no administrative role (IamApiTest, RoleSessionIssuerTest, PolicyChangeCheckTest, IamIT).
 * </ul>
 */
@NullMarked
package dev.anvil.gateway.protocol.iam;

import org.jspecify.annotations.NullMarked;
