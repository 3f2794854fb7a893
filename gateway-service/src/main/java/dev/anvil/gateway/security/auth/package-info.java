/**
 * Authorization. A caller is anonymous or a user of a tenant, and only explicitly allowed actions are permitted.
 * Tenants are isolated: a user can access a bucket of another tenant only if that bucket's policy or access control
 * lists allow it. {@link dev.anvil.gateway.security.auth.Authorizer} combines all rules.
 *
 * <p>Invariants, with their tests:
 *
 * <ul>
 *   <li>In its own account a caller needs a permission of its policies or of the bucket policy, in other accounts of
 *       both. Boundaries and session policies limit both. As in AWS, a bucket policy of the same account that names the
 *       user or session itself is limited only by their denials (EvaluationTest).
 *   <li>Temporary credentials are valid until they expire, on gateways with the same secret, and only as long as their
 *       user or role exists (SessionTokenCodecTest, QueryIT).
 *   <li>The policy of an access key must allow every request with it and with its temporary credentials, whatever other
 *       policies and access control lists allow (EvaluationTest).
 * </ul>
 */
@NullMarked
package dev.anvil.gateway.security.auth;

import org.jspecify.annotations.NullMarked;
